package model

// takeoverWorlds have a second operator, which takes the lease beside any write of the first.
func takeoverWorlds() []*world {
	return []*world{
		of(3, 3, "a takeover, a drain and revisions", 3, faults{takeover: 1, upkeep: 1, revisionWish: 2}, prompt),
		of(3, 3, "a takeover, drains and changed guards", 3, faults{takeover: 1, upkeep: 2, guardChange: 1}, prompt),
		of(3, 3, "a takeover, a drain and a voter cut off", 3, faults{takeover: 1, upkeep: 1, peerCut: 2}, prompt),
		of(3, 3, "a takeover, a drain and a new address", 3, faults{takeover: 1, upkeep: 1, newAddress: 1}, prompt),
		of(3, 3, "a takeover, drains and a deletion", 4, faults{takeover: 1, upkeep: 2, deletion: 1}, prompt),
		of(3, 3, "a takeover, a late call and a dead host", 4, faults{takeover: 1, lateCall: 1, hostDeath: 1}, prompt),
		of(3, 3, "a takeover and lost data", 3, faults{takeover: 1, dataLoss: 1, upkeep: 1}, prompt),
	}
}

// faultsOfTakeovers show that a check of the lease before each write is not enough.
var faultsOfTakeovers = []earlierFault{
	{
		name: "a new operator claims nothing", granted: faults{takeover: 1, upkeep: 1, revisionWish: 2}, found: "I10",
		putBack: func(c *cores) { c.claimsNothing = true },
	},
	{
		name: "a restart is not recorded", granted: faults{takeover: 1, upkeep: 1, revisionWish: 1}, found: "I10",
		putBack: func(c *cores) { c.recordsNoRestart = true },
	},
	{
		name: "a guard is created with its label", granted: faults{takeover: 1, upkeep: 1, guardChange: 1}, found: "I10",
		putBack: func(c *cores) { c.createsGuardAtOnce = true },
	},
}
