package factstest

// Arbiter gives hosts that have a Machine and a Node the role of an arbiter.
func Arbiter(hosts ...Host) Edit {
	return each(hosts, func(w *World, h Host) { w.Machine(h).Arbiter, w.Node(h).Arbiter = true, true })
}

// InZone puts hosts that have a Machine and a Node into a zone.
func InZone(zone string, hosts ...Host) Edit {
	return each(hosts, func(w *World, h Host) { w.Machine(h).Zone, w.Node(h).Zone = zone, zone })
}
