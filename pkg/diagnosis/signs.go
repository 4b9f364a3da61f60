package diagnosis

import "strings"

// counts says when the lines of a sign are a finding.
type counts int

const (
	// atExit: only as the reason why etcd exits.
	atExit counts = iota
	// once: also a single line in the last hour.
	once
	// ongoing: only while they go on. ofPeer: the same, and only if both members run.
	ongoing
	ofPeer
	// never: healthy clusters log them.
	never
)

// sign is a class of lines that etcd 3.4 to 3.7 logs.
type sign struct {
	code   string
	counts counts
	// what is a clause. remedy has the placeholders of fill.
	what, remedy string
	// phrases are in lower case and divided by "|". A line has the first sign of which it contains one.
	phrases string
}

const (
	keepData = "Leave /var/lib/etcd/member alone: the member resumes with its data"
	newData  = "check that /var/lib/etcd is mounted, and keep a copy of it. While the other members have quorum, give this one new data, not a backup: see {repair}"
)

var signs = []sign{
	{"DiskFull", once, "the disk is full", "free space on that disk: `{host} df -h /var/lib/etcd`. " + keepData,
		"no space left on device|disk quota exceeded"},
	{"DiskFault", once, "the disk cannot be read or written", "repair the disk or its mount: `{host} dmesg --level=err,crit`. " + keepData,
		"read-only file system|input/output error|structure needs cleaning|stale file handle"},
	{"OutOfFiles", once, "file descriptors run out", "find the client that opens the connections: `{host} ss -tn sport = :2379`",
		"too many open files|file descriptors are used|file descriptor limit"},
	{"OutOfMemory", atExit, "memory runs out", "check what uses the host's memory: `{host} ps aux --sort=-rss`",
		"out of memory|cannot allocate memory|killed process"},
	{"", never, "", "", "etcdserver: permission denied|auth: permission denied"},
	{"FileNotAccessible", atExit, "a file is missing or not accessible", "restore the file that it names, or its owner, mode and SELinux label",
		"permission denied|operation not permitted|.crt: no such file|.key: no such file|.pem: no such file"},
	{"PortOrDataInUse", atExit, "another process has its port or its data", "find that process: `{host} ss -tlnp`",
		"address already in use|file already locked|another etcd process|flocked by another process"},
	{"StoppedFromOutside", atExit, "it keeps being told to stop",
		"look for failed probes, or a container runtime that keeps replacing the pod: `{host} journalctl -u kubelet -n 200`", "received signal"},
	{"AddressNotLocal", atExit, "the host does not have the address that it listens on",
		"compare it with `{host} ip address`, and give the host its address back", "bind: cannot assign requested address"},
	{"MemberRemoved", atExit, "its member was removed from the cluster", newData,
		"permanently removed|data-dir used by this member must be removed"},
	{"ClusterIDMismatch", ongoing, "members belong to different etcd clusters (split brain)", joinSides, "cluster id mismatch"},
	{"HashesDiffer", once, "the members' data differs", "back up every member, and see {different data}",
		"hash mismatch|mismatched hashes|, peer revision |different hash values|data inconsistency|checkinitialhashkv failed|hashes must match"},
	{"DataLost", atExit, "its data is missing, or older than what the cluster knows of it", newData,
		"is out of range [lastindex|already been bootstrapped|state.commit|datadir has been destroyed"},
	{"MemberListDiffers", atExit, "its initial cluster does not match the member list",
		"compare {members} with its --initial-cluster, which must name the same members and URLs",
		"member count is unequal|error validating peerurls|couldn't find local name|--initial-cluster has|unmatched member|but missing from --initial-cluster"},
	{"VersionMismatch", ongoing, "the etcd version does not fit the data or the cluster",
		"run the version that the other members have: etcd skips no minor version, and goes back only by `etcdctl downgrade`",
		"invalid downgrade|cannot be downgraded|is not compatible|version incompatib|version compatibility check|illegal v2store|" +
			"detected disallowed|failed to validate schema|than the maximum cluster version|than the minimal cluster version|unexpected non-metadata legacy|" +
			"storage version is not supported"},
	{"BadSetting", atExit, "a setting is not valid", "correct the setting that it names",
		"flag provided but not defined|verify flags|verifying flags|invalid value|conflicting environment variable|unsupported arch"},
	{"DataDamaged", atExit, "its data is damaged", newData,
		// Only proof belongs here. "failed to open database" or "assertion failed" can have any cause.
		"crc mismatch|checksum error|snap file is corrupt|snapshot file doesn't exist|wal: file not found|" +
			"wal: snapshot mismatch|wal: snapshot not found|wal: slice bounds|" +
			"cannot be repaired: unexpected eof|invalid freelist page|all reachable pages|already freed|invalid database|invalid page type|" +
			"page expected to be|file size too small|unexpected smaller revision|unmarshal mvccpb.keyvalue|cannot unmarshal event|" +
			"unmarshal raft entry|illegal tag|illegal wiretype"},
	{"ClientCertificateRejected", ongoing, "TLS with a client fails over a certificate",
		"check the dates and the CA of that client's certificate, and of etcd's serving certificate",
		"client endpoint: tls: failed to verify|client endpoint: remote error: tls"},
	{"CertificateRejected", ongoing, "a certificate is rejected",
		"check the dates, the addresses and the CA of the certificates at both ends, and the hosts' clocks: see {certificates}",
		"x509:|tls: bad certificate|tls: expired|tls: unknown cert|does not match any of dnsnames|private key does not match|" +
			"failed to find any pem"},
	{"TLSMismatch", ongoing, "only one end of a peer connection uses TLS",
		"make the scheme of each member's --listen-peer-urls match its peer URL in {members}",
		"http response to https|malformed http response|peer endpoint: tls: first record"},
	{"NameNotResolved", ongoing, "a member's name is not found in DNS", "repair the DNS record, or the host's resolver",
		"no such host|server misbehaving|failed to resolve|failure in name resolution"},
	{"StrayPeer", ongoing, "the member list disagrees with who connects",
		"compare {members} with the list of the other members. Stop the etcd that differs from the majority, and see {repair}",
		"because it was removed|since it was removed|from removed member|from removed peer|failed to find remote peer|failed to find member|" +
			"to mismatch member|streaming request; id mismatch|streaming request ignored"},
	{peerUnreachable, ofPeer, "connections to the peer port fail",
		"if the connection is refused, find out why etcd does not run at the other end. Otherwise check that host, and the " +
			"firewalls, routes and MTU for TCP port 2380",
		"prober detected unhealthy|failed to reach the peer|could not connect|failed to get version|cannot get the version|" +
			"failed to get cluster response|could not get cluster response|cannot fetch cluster info"},
	{peerNetwork, ofPeer, "the network drops messages or connections",
		"check the link for packet loss, saturation and a wrong MTU: `{host} ip -s link`",
		"buffer is full|lost tcp streaming|lost the tcp streaming|became inactive|read raft message|decode raft message|" +
			"save incoming database snapshot"},
	{"Overloaded", ongoing, "requests are refused, because etcd cannot apply them fast enough", checkDisk, "too many requests"},
	{noLeaderCode, ongoing, "etcd has no leader", "find out why the other members do not answer it: read their logs too",
		"no leader|starting a new election|failed to publish local member|publish error"},
	{"SlowReads", ongoing, "reads time out while waiting for the leader", checkElections, "read index|readindex|sending read state"},
	{"MaintenanceFails", ongoing, "compaction or defragmentation fails", checkDisk, "failed to defragment|failed compaction|failed auto |compaction encountered"},
	{"", never, "", "", "request stats|: eof|error \"eof\"|closed tcp streaming|closed an existing tcp|watch request|watch response|" +
		"watch control|lease keepalive|lease not found|has been compacted|context canceled|rejecting promote|promote a member|" +
		"rejecting member|higher-versioned|has a higher version|is not up-to-date|mismatching etcd version|storage version|" +
		"schema version|grpc service status|embedded etcd failed|grpc server due to|deprecated|not recommended|server is likely overloaded"},
}

// signOf returns the sign of a text. It is the zero sign, which counts only at an exit, if the text has none.
func signOf(text string) *sign {
	text = strings.ToLower(text)
	for i := range signs {
		for phrase := range strings.SplitSeq(signs[i].phrases, "|") {
			if strings.Contains(text, phrase) {
				return &signs[i]
			}
		}
	}
	return unknownSign
}

var unknownSign = &sign{}

// endsEtcd reports whether a sign names a fault of the member itself, as opposed to one that it may log and outlive.
func (s *sign) endsEtcd() bool { return s.code != "" && s.counts <= once }

// breaksLink reports whether a sign, if it is about a peer, means that no connection to that peer succeeds.
func (s *sign) breaksLink() bool {
	return among("PeerUnreachable CertificateRejected TLSMismatch NameNotResolved", s.code)
}
