package backup

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts/factstest"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason"
	"github.com/openshift/cluster-etcd-operator/pkg/decide/reason/reasontest"
)

const gib = int64(1 << 30)

var (
	noon = time.Date(2026, 3, 1, 12, 0, 0, 0, time.UTC)
	well = Member{Runs: facts.True, Current: facts.True, Corrupt: facts.False}
)

func ago(d time.Duration) Backup { return before(noon, d) }

func before(now time.Time, d time.Duration) Backup {
	return Backup{Name: d.String(), Time: now.Add(-d), Bytes: gib}
}

func TestWhenAHostMakesABackup(t *testing.T) {
	for name, test := range map[string]struct {
		now     time.Duration // after noon
		backups []Backup
		member  Member
		place   int
		free    int64
		away    string
		want    reason.Reason
	}{
		"there is none yet":                                        {want: reason.BackupDue},
		"the last one is of the hour before":                       {backups: []Backup{ago(time.Second)}, want: reason.BackupDue},
		"there is one of this hour":                                {now: 59 * time.Minute, backups: []Backup{ago(0)}, want: reason.BackupsCurrent},
		"the newest of several is of this hour":                    {now: time.Minute, backups: []Backup{ago(time.Hour), ago(0)}, want: reason.BackupsCurrent},
		"the member's turn has not come":                           {now: 20*time.Minute - 1, place: 1, backups: []Backup{ago(40 * time.Minute)}, want: reason.BackupsCurrent},
		"the member's turn has come":                               {now: 20 * time.Minute, place: 1, backups: []Backup{ago(time.Minute)}, want: reason.BackupDue},
		"the only one is of the future, since the clock was wrong": {backups: []Backup{ago(-365 * 24 * time.Hour)}, want: reason.BackupDue},
		"another member defragments":                               {now: 30*time.Minute - 1, away: "b", want: reason.WaitingForDefragmentation},
		"it still does after half an hour":                         {now: 30 * time.Minute, away: "b", want: reason.BackupDue},
		"etcd does not run":                                        {member: Member{Runs: facts.False}, want: reason.BackupOfStoppedMember},
		"it is not known whether etcd runs":                        {member: Member{Current: facts.True, Corrupt: facts.False}, want: reason.BackupOfStoppedMember},
		"the member is cut off":                                    {member: Member{Runs: facts.True, Current: facts.False}, want: reason.BackupOfLateMember},
		"it is not known whether the member is cut off":            {member: Member{Runs: facts.True, Corrupt: facts.False}, want: reason.BackupOfLateMember},
		"the member is corrupt":                                    {member: Member{Runs: facts.True, Current: facts.True, Corrupt: facts.True}, want: reason.BackupOfCorruptMember},
		"the alarms are not known":                                 {member: Member{Runs: facts.True, Current: facts.True}, want: reason.BackupOfCorruptMember},
		"less than a fifth of the disk would stay free":            {free: 21*gib - 1, want: reason.BackupWaitsForRoom},
		"a fifth of the disk would stay free":                      {free: 21 * gib, want: reason.BackupDue},
	} {
		s := Situation{Now: noon.Add(test.now), Backups: test.backups, Member: test.member, Place: test.place, Members: 3, Defragmenting: test.away, Database: gib, Disk: Disk{Bytes: 100 * gib, Free: test.free}}
		if test.member == (Member{}) {
			s.Member = well
		} else {
			// Who does not answer has no place.
			s.Members = 0
		}
		if test.free == 0 {
			s.Disk.Free = 50 * gib
		}
		why := Decide(s)
		if why.Reason != test.want {
			t.Errorf("%s: got %s, want %s", name, why.Reason, test.want)
		}
		if why.Reason == reason.BackupWaitsForRoom && (why.Have != 21503 || why.Need != 21505) {
			t.Errorf("%s: got %+v", name, why)
		}
		reasontest.Complete(t, why)
		if doubt := Doubt(s.Member); (doubt.Reason == "") != (s.Member == well) {
			t.Errorf("%s: a person's backup is marked with %v", name, doubt)
		}
	}
}

// Each set of up to five backups of these ages and sizes, on each of these disks (invariant I14).
func TestTheNewestBackupNeverGoesAndNoneGoesWithoutNeed(t *testing.T) {
	ages := []time.Duration{-time.Hour, time.Hour, 2 * time.Hour, 26 * time.Hour, Oldest, Oldest + time.Second}
	worlds := 0
	// The backup of an even hour can stand for more others than that of an odd one.
	for _, now := range []time.Time{noon, noon.Add(time.Hour)} {
		for set := range 1 << len(ages) {
			for _, size := range []int64{1, gib} {
				for _, bytes := range []int64{gib, 25 * gib, 1000 * gib} {
					for _, free := range []int64{0, 3 * gib, 4 * gib, 201 * gib, 500 * gib} {
						// One may have been restored in a trial.
						for proved := -1; proved < len(ages); proved++ {
							worlds++
							backups := []Backup{{Name: "made", Time: now, Bytes: gib}}
							for i, age := range ages {
								if set&(1<<i) != 0 {
									b := before(now, age)
									b.Bytes, b.Proved = size, i == proved
									backups = append(backups, b)
								}
							}
							judge(t, now, backups, Disk{Bytes: bytes, Free: free})
						}
					}
				}
			}
		}
	}
	t.Logf("%d small worlds", worlds)
}

func judge(t *testing.T, now time.Time, backups []Backup, disk Disk) {
	t.Helper()
	given := slices.Clone(backups)
	gone, tight := Prune(now, backups, "made", disk, gib)
	world := fmt.Sprintf("%v on %v: %v is deleted, %v", backups, disk, gone, tight)
	if !slices.Equal(given, backups) {
		t.Fatalf("%s: the list was changed", world)
	}
	if slices.Contains(gone, "made") {
		t.Fatalf("%s: the newest one", world)
	}
	fits := func(without []string) bool {
		var used, freed int64
		for _, b := range backups {
			if slices.Contains(without, b.Name) {
				freed += b.Bytes
			} else {
				used += b.Bytes
			}
		}
		return used <= disk.Bytes/10 && disk.Free+freed >= max(disk.Bytes/5, 2*gib)+2*gib
	}
	if !fits(gone) && len(gone) < len(backups)-1 {
		t.Fatalf("%s: more could go, and has to", world)
	}
	if (tight.Reason != "") != (disk.Bytes/10 < gib) {
		t.Fatalf("%s: it is said if the newest one alone is too large", world)
	}
	if i := slices.IndexFunc(backups, func(b Backup) bool { return b.Proved }); i >= 0 && len(gone) < len(backups)-1 && slices.Contains(gone, backups[i].Name) {
		t.Fatalf("%s: the one that was restored in a trial is deleted before others", world)
	}
	expired := func(b Backup) bool { return !b.Proved && (b.Time.After(now) || now.Sub(b.Time) > Oldest) }
	if stay := slices.DeleteFunc(given, func(b Backup) bool { return slices.Contains(gone, b.Name) }); len(gone) == 0 && slices.ContainsFunc(stay, expired) {
		t.Fatalf("%s: one that is too old stays for ever", world)
	}
	for i, name := range gone {
		last := backups[slices.IndexFunc(backups, func(b Backup) bool { return b.Name == name })]
		if fits(gone[:i]) && !(i == len(gone)-1 && expired(last)) {
			t.Fatalf("%s: %s is deleted without need", world, name)
		}
	}
}

// A host whose clock is a year ahead for an hour must not lose its backups for that.
func TestAWrongClockCostsNotMoreThanOneBackupAnHour(t *testing.T) {
	backups := []Backup{ago(3 * time.Hour), ago(2 * time.Hour), ago(time.Hour), {Name: "made", Time: noon.AddDate(1, 0, 0), Bytes: gib}}
	disk := Disk{Bytes: 1000 * gib, Free: 1000 * gib}
	if gone, _ := Prune(noon.AddDate(1, 0, 0), backups, "made", disk, gib); len(gone) != 1 || gone[0] != backups[0].Name {
		t.Errorf("%v is deleted", gone)
	}
}

func TestWhenAHostRestoresABackupInATrial(t *testing.T) {
	const day = 24 * time.Hour
	roomy := Trial{AllHealthy: facts.True, Memory: 100 * gib, Situation: Situation{Disk: Disk{Free: 100 * gib}}}
	with := func(change func(*Trial)) Trial {
		changed := roomy
		change(&changed)
		return changed
	}
	last, hour := ago(time.Minute), ago(time.Hour)
	for name, test := range map[string]struct {
		backups []Backup
		trial   Trial
		want    reason.Reason
	}{
		"none was restored yet":                   {[]Backup{hour, last}, roomy, reason.TrialDue},
		"there is no backup":                      {nil, roomy, reason.TrialsCurrent},
		"there is none any more":                  {nil, with(func(t *Trial) { t.Tried = "gone" }), reason.TrialsCurrent},
		"the host has begun a moment ago":         {[]Backup{ago(30*time.Minute - 1), last}, roomy, reason.TrialsCurrent},
		"it has begun half an hour ago":           {[]Backup{ago(30 * time.Minute), last}, roomy, reason.TrialDue},
		"one was restored since the turn":         {[]Backup{hour, last}, with(func(t *Trial) { t.Proved = noon.Add(-12 * time.Hour) }), reason.TrialsCurrent},
		"the turn has come since":                 {[]Backup{hour, last}, with(func(t *Trial) { t.Proved = noon.Add(-12*time.Hour - 1) }), reason.TrialDue},
		"the turn of the second has not come":     {[]Backup{hour, last}, with(func(t *Trial) { t.Place, t.Proved = 2, noon.Add(-20*time.Hour) }), reason.TrialsCurrent},
		"the turn of the second has come":         {[]Backup{hour, last}, with(func(t *Trial) { t.Place, t.Proved = 1, noon.Add(-5*time.Hour) }), reason.TrialDue},
		"the last one is of the future":           {[]Backup{hour, last}, with(func(t *Trial) { t.Proved = noon.Add(day) }), reason.TrialDue},
		"the newest one was tried, and failed":    {[]Backup{hour, last}, with(func(t *Trial) { t.Tried = last.Name }), reason.TrialsCurrent},
		"the one before was tried, and failed":    {[]Backup{last, hour}, with(func(t *Trial) { t.Tried = hour.Name }), reason.TrialDue},
		"a person wants one every six hours":      {[]Backup{hour, last}, with(func(t *Trial) { t.Every, t.Proved = 6*time.Hour, noon.Add(-time.Hour) }), reason.TrialDue},
		"the clock went back by a day":            {[]Backup{ago(-day), hour, last}, with(func(t *Trial) { t.Tried = ago(-day).Name }), reason.TrialDue},
		"a member is away":                        {[]Backup{hour, last}, with(func(t *Trial) { t.AllHealthy = facts.False }), reason.TrialWaitsForMembers},
		"it is not known whether a member is":     {[]Backup{hour, last}, with(func(t *Trial) { t.AllHealthy = facts.Unknown }), reason.TrialWaitsForMembers},
		"less than two sizes would stay free":     {[]Backup{hour, last}, with(func(t *Trial) { t.Disk.Free = 3*gib + besides - 1 }), reason.TrialWaitsForRoom},
		"two sizes would stay free":               {[]Backup{hour, last}, with(func(t *Trial) { t.Disk.Free = 3*gib + besides }), reason.TrialDue},
		"it would take more than half the memory": {[]Backup{hour, last}, with(func(t *Trial) { t.Memory = 2*(gib+besides) - 1 }), reason.TrialWaitsForMemory},
		"it would take half of the memory":        {[]Backup{hour, last}, with(func(t *Trial) { t.Memory = 2 * (gib + besides) }), reason.TrialDue},
	} {
		s := test.trial
		s.Now, s.Members, s.Database, s.Backups = noon, 3, gib, test.backups
		backup, why := Try(s)
		if why.Reason != test.want || (backup == last.Name) != (test.want == reason.TrialDue) {
			t.Errorf("%s: got %q, %s, want %s", name, backup, why.Reason, test.want)
		}
		if need := map[reason.Reason]int{reason.TrialWaitsForRoom: 3329, reason.TrialWaitsForMemory: 2561}[why.Reason]; why.Need != need {
			t.Errorf("%s: it asks for %d MiB, want %d", name, why.Need, need)
		}
		reasontest.Complete(t, why)
	}
}

// K2: each backup takes the place of the last one, so none gets an hour old.
func TestAHostWithRoomForOneBackupRestoresItInATrial(t *testing.T) {
	s := Trial{AllHealthy: facts.True, Memory: 100 * gib, Situation: Situation{Backups: []Backup{ago(0)}, Disk: Disk{Free: 100 * gib}}}
	for s.Now = noon; !s.isDue(); s.Now = s.Now.Add(time.Minute) {
		if name, _ := Try(s); name != "" {
			return
		}
	}
	t.Error("it is deleted without a trial")
}

func TestAScheduleLeavesRoomForTheHourlyBackup(t *testing.T) {
	for free, want := range map[int64]reason.Finding{4 * gib: {}, 4*gib - 1: {Reason: reason.BackupWaitsForRoom, Have: 4095, Need: 4097}} {
		s := Situation{Database: gib, Disk: Disk{Free: free}}
		if host, volume := RoomForSchedule(s, true), RoomForSchedule(s, false); host != want || volume.Reason != "" {
			t.Errorf("%d bytes are free: got %+v on the host, and %+v on a volume", free, host, volume)
		}
	}
}

// Old ones are deleted only after a new one, so they must leave room for it.
func TestTheBackupsOfAScheduleDoNotKeepTheNextOneOut(t *testing.T) {
	for name, test := range map[string]struct {
		ofHost            bool
		free, bytes, want int64
	}{
		"there is just enough room":       {true, 5 * gib, 0, 3 * gib},
		"one has to go":                   {true, 4 * gib, 0, 2 * gib},
		"all but the new one have to go":  {true, 2 * gib, 0, 1},
		"its owner allows less":           {true, 5 * gib, gib, gib},
		"its owner allows more":           {true, 5 * gib, 9 * gib, 3 * gib},
		"a volume has its owner's limit":  {false, 0, gib, gib},
		"a volume needs to have no limit": {false, 0, 0, 0},
	} {
		s := Situation{Database: gib, Disk: Disk{Free: test.free}, Backups: []Backup{{Bytes: gib}, {Bytes: 2 * gib}}}
		if got := BytesForSchedule(s, test.ofHost, test.bytes); got != test.want {
			t.Errorf("%s: got %d, want %d", name, got, test.want)
		}
	}
}

// K2.
func TestWhatAScheduleKeeps(t *testing.T) {
	backups := []Backup{ago(time.Hour), ago(3 * time.Hour), ago(0), ago(2 * time.Hour)}
	for name, test := range map[string]struct {
		most  int
		bytes int64
		gone  []string
	}{
		"no limit":                         {0, 0, nil},
		"as many as there are":             {4, 4 * gib, nil},
		"two":                              {2, 0, []string{"3h0m0s", "2h0m0s"}},
		"the size of two and a half":       {0, 5 * gib / 2, []string{"3h0m0s", "2h0m0s"}},
		"less than one, and the new stays": {0, 1, []string{"3h0m0s", "2h0m0s", "1h0m0s"}},
	} {
		if diff := cmp.Diff(test.gone, Retain(backups, "0s", test.most, test.bytes)); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
	// The clock was wrong when it was made.
	if gone := Retain(backups, "3h0m0s", 1, 0); len(gone) != 3 || slices.Contains(gone, "3h0m0s") {
		t.Errorf("%v is deleted", gone)
	}
}

func TestAnswersToARequest(t *testing.T) {
	for name, test := range map[string]struct {
		request Request
		step    Step
		want    reason.Reason
	}{
		"it is new":                          {Request{Node: "a"}, Make, reason.RequestUnderWay},
		"another one is under way":           {Request{Node: "a", Before: "b"}, Wait, reason.RequestWaitsForAnother},
		"no host has a member":               {Request{}, Wait, reason.RequestWaitsForMember},
		"the pod was made":                   {Request{Pod: PodStarts, Age: Starts}, Wait, reason.RequestUnderWay},
		"the pod cannot start":               {Request{Pod: PodStarts, Age: blockedTimeout, Said: "no volume"}, Wait, reason.RequestWaitsForPod},
		"the pod has not started in time":    {Request{Pod: PodStarts, Age: Starts + 1}, Fail, reason.RequestFailed},
		"the pod still cannot start":         {Request{Pod: PodStarts, Age: blockedTimeout + 1, Said: "no volume"}, Fail, reason.RequestFailed},
		"the pod runs, and others wait":      {Request{Pod: PodRuns, Age: Starts + Takes, Before: "self", Said: "copying"}, Wait, reason.RequestUnderWay},
		"the pod copies 8 GB":                {Request{Pod: PodRuns, Age: time.Hour, Database: 8 << 30}, Wait, reason.RequestUnderWay},
		"the pod has not ended in time":      {Request{Pod: PodRuns, Age: Starts + Takes + 1}, Fail, reason.RequestFailed},
		"its old pod was deleted":            {Request{Node: "a", Age: 24 * time.Hour}, Make, reason.RequestUnderWay},
		"it has failed":                      {Request{Pod: PodFailed, Said: "the disk is full"}, Fail, reason.RequestFailed},
		"it was made, and its node has gone": {Request{Pod: PodSucceeded, Age: 24 * time.Hour, Place: "x", Said: "revision 7"}, Complete, reason.RequestDone},
	} {
		step, why := Answer(test.request)
		if step != test.step || why.Reason != test.want {
			t.Errorf("%s: got %d, %s", name, step, why.Reason)
		}
		reasontest.Complete(t, why)
	}
}

func TestWhichHostMakesARequestedBackup(t *testing.T) {
	const a, b, c = factstest.A, factstest.B, factstest.C
	for name, test := range map[string]struct {
		edits []factstest.Edit
		want  factstest.Host
	}{
		"the first follower":                      {nil, b},
		"not one that is unhealthy":               {[]factstest.Edit{factstest.Unhealthy(b, 0)}, c},
		"the leader if nobody else can":           {[]factstest.Edit{factstest.Unhealthy(b, 0), factstest.Unhealthy(c, 0)}, a},
		"the leader before one that is unhealthy": {[]factstest.Edit{factstest.Unhealthy(a, 0), factstest.Unhealthy(c, 0)}, b},
		"the leader before an arbiter":            {[]factstest.Edit{factstest.Arbiter(b), factstest.Unhealthy(c, 0)}, a},
		"not a learner":                           {[]factstest.Edit{factstest.Member(b, func(m *facts.Member) { m.Learner = true })}, c},
		"not one that has not started":            {[]factstest.Edit{factstest.Member(a, func(m *facts.Member) { m.Started = false }), factstest.Unhealthy(a, 0), factstest.Unhealthy(b, 0), factstest.Unhealthy(c, 0)}, b},
		"not one whose kubelet is away":           {[]factstest.Edit{factstest.Node(b, func(n *facts.Node) { n.Ready = facts.False })}, c},
		"not one whose Node was not read":         {[]factstest.Edit{factstest.Facts(func(s *facts.Snapshot) { s.Nodes = slices.Delete(s.Nodes, 1, 2) })}, c},
		"one that is unhealthy, with mark":        {[]factstest.Edit{factstest.Unhealthy(a, 0), factstest.Unhealthy(b, 0), factstest.Unhealthy(c, 0)}, a},
	} {
		s := factstest.New(test.edits...)
		if got := Host(facts.NewView(&s)); got != test.want.Node() {
			t.Errorf("%s: got %s", name, got)
		}
	}
	if got := Host(facts.NewView(&facts.Snapshot{})); got != "" {
		t.Errorf("of no hosts it is %s", got)
	}
}

func TestANewBackupThatTakesMoreThanItsShareIsNamed(t *testing.T) {
	// Its name was taken, so it has the next second.
	made := Backup{Name: "made", Time: noon.Add(time.Second), Bytes: 10 * gib}
	for size, want := range map[int64]reason.Finding{
		100 * gib: {},
		99 * gib:  {Reason: reason.BackupExceedsShare, Subject: "made", Have: 10240, Need: 10137},
	} {
		gone, tight := Prune(noon, []Backup{made}, "made", Disk{Bytes: size, Free: 50 * gib}, gib)
		if diff := cmp.Diff(want, tight); diff != "" || len(gone) > 0 {
			t.Errorf("%v is deleted, and it is said (-want +got):\n%s", gone, diff)
		}
	}
}

func TestBackupsReachFarBackWithLittleRoom(t *testing.T) {
	for room, want := range map[int]struct {
		// reach is how old the oldest one is at least. wider is how many times older than one backup the next may be.
		reach time.Duration
		wider int
	}{
		4:      {4 * time.Hour, 5},
		Enough: {24 * time.Hour, 5},
		10:     {5 * 24 * time.Hour, 3},
		1000:   {11 * 24 * time.Hour, 2},
	} {
		var backups []Backup
		reach, wider := 1000*time.Hour, 0
		for hour := range 60 * 24 {
			now := noon.Add(time.Duration(hour) * time.Hour)
			made := Backup{Name: now.String(), Time: now, Bytes: gib}
			backups = append(backups, made)
			disk := 10 * int64(room) * gib
			gone, _ := Prune(now, backups, made.Name, Disk{Bytes: disk, Free: disk}, gib)
			backups = slices.DeleteFunc(backups, func(b Backup) bool { return slices.Contains(gone, b.Name) })
			if len(backups) > min(room, Most) {
				t.Fatalf("with room for %d there are %d backups", room, len(backups))
			}
			if hour < 20*24 {
				continue
			}
			reach = min(reach, now.Sub(backups[0].Time))
			for i := 1; i < len(backups)-1; i++ {
				wider = max(wider, int(now.Sub(backups[i-1].Time)/now.Sub(backups[i].Time)))
			}
		}
		t.Logf("with room for %d they reach back %s, and the next one is at most %d times as old", room, reach, wider)
		if reach < want.reach || wider > want.wider {
			t.Errorf("want %v", want)
		}
	}
}

func TestANodeIsLateAfterTwoHours(t *testing.T) {
	for newest, since := range map[time.Time]string{
		noon.Add(-2 * Every): "", noon.Add(-2*Every - 1): noon.Add(-2*Every - 1).Format(time.RFC3339), {}: "it began",
	} {
		if late := Late(noon, "a", newest); late.Other != since || (late.Reason == reason.BackupLate) != (since != "") {
			t.Errorf("%s: got %+v", newest, late)
		}
	}
}
