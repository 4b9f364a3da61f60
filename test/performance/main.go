package main

import (
	"crypto/tls"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"time"
)

// cluster is three voters, and whoever looks after them. Its methods panic if they fail.
type cluster interface {
	// replace returns the time from the readiness of the new host until the old one may go.
	replace(old string) time.Duration
	backUp()
	restartAll()
}

type figures struct {
	Replacement, Away, Stall               time.Duration
	ReplacementSnapshots, RolloutSnapshots int
	WritesPerSecond, FinalMegabytes        int64
}

func main() {
	megabytes, err := strconv.Atoi(os.Args[len(os.Args)-1])
	if err != nil || len(os.Args) != 3 {
		fmt.Fprintln(os.Stderr, "usage: performance BIN MEGABYTES")
		os.Exit(2)
	}
	if os.Args[1] == insideLab {
		measureLab(megabytes)
		return
	}
	bin := must(filepath.Abs(os.Args[1]))
	plain, ours := measurePlain(bin, megabytes), runLab(bin, megabytes)
	fmt.Printf("%-36s %10s %10s %10s\n", fmt.Sprint(megabytes, " MB"), "plain etcd", "operator", "goal")
	row := func(name string, plain, ours, goal time.Duration) {
		fmt.Printf("%-36s %8.1f s %8.1f s %8.1f s  met: %t\n", name, plain.Seconds(), ours.Seconds(), goal.Seconds(), ours <= goal)
	}
	row("new host ready to old host free", plain.Replacement, ours.Replacement, plain.Replacement*12/10+10*time.Second)
	row("a voter away in a rollout", plain.Away, ours.Away, plain.Away*12/10+8*time.Second)
	row("another voter does not answer", plain.Stall, ours.Stall, max(plain.Stall, time.Second))
	const counts = "%-36s %10d %10d %10v\n"
	fmt.Printf(counts, "snapshots in the replacement", plain.ReplacementSnapshots, ours.ReplacementSnapshots, 1)
	fmt.Printf(counts, "snapshots in the rollout", plain.RolloutSnapshots, ours.RolloutSnapshots, 0)
	fmt.Printf(counts, "writes/s", plain.WritesPerSecond, ours.WritesPerSecond, writesPerSecond)
	fmt.Printf(counts, "MB at the end", plain.FinalMegabytes, ours.FinalMegabytes, "")
	if ours.ReplacementSnapshots != 1 || ours.RolloutSnapshots != 0 {
		os.Exit(1)
	}
}

// measure fills a cluster, waits until it is at rest, and plays both cases under load. A follower is replaced.
func measure(c cluster, endpoint string, config *tls.Config, megabytes int, awaitRest func()) (f figures) {
	voters := connect(endpoint, config)
	say("filling the database")
	fill(voters[0], megabytes)
	awaitRest()
	old := slices.IndexFunc(voters, func(v voter) bool { s := v.status(); return s.Leader != s.Header.MemberId })
	staying := slices.Delete(slices.Clone(voters), old, old+1)

	say("replacing " + voters[old].name)
	const sent = "etcd_network_snapshot_send_success"
	before := count(staying, config, sent)
	replacing := underLoad(staying, func() {
		f.Replacement = c.replace(voters[old].name)
		say("backing up")
		c.backUp()
	})
	f.ReplacementSnapshots = count(staying, config, sent) - before
	awaitRest()

	say("restarting all members")
	voters = connect(staying[0].url, config)
	restarting := underLoad(voters, c.restartAll)
	// Each member counts from its restart.
	f.RolloutSnapshots = count(voters, config, "etcd_network_snapshot_receive_success")

	for _, gaps := range replacing.gaps {
		f.Stall = max(f.Stall, gaps[0])
	}
	for _, gaps := range restarting.gaps {
		f.Away, f.Stall = max(f.Away, gaps[0]), max(f.Stall, gaps[1])
	}
	f.WritesPerSecond = (replacing.writes + restarting.writes) * int64(time.Second) / int64(replacing.took+restarting.took)
	f.FinalMegabytes = voters[0].status().DbSize / 1e6
	say(fmt.Sprintf("%+v", f))
	return f
}

func say(text string) { fmt.Fprintln(os.Stderr, time.Now().Format(time.TimeOnly), text) }

// stepTimeout ends a step that hangs.
const stepTimeout = 20 * time.Minute

// retry returns once attempt has succeeded.
func retry(interval time.Duration, attempt func() error) {
	for began := time.Now(); ; time.Sleep(interval) {
		if err := attempt(); err == nil || time.Since(began) > stepTimeout {
			check(err)
			return
		}
	}
}

func run(name string, arguments ...string) (string, error) {
	output, err := exec.Command(name, arguments...).CombinedOutput()
	if err != nil {
		err = fmt.Errorf("%s %v: %w: %s", name, arguments, err, output)
	}
	return string(output), err
}

func check(err error) {
	if err != nil {
		panic(err)
	}
}

func must[T any](value T, err error) T {
	check(err)
	return value
}
