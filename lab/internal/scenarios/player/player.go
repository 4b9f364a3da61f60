package player

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"

	"github.com/openshift/cluster-etcd-operator/lab/internal/cluster/members"
	"github.com/openshift/cluster-etcd-operator/lab/internal/scenarios/load"
	"github.com/openshift/cluster-etcd-operator/lab/internal/scenarios/scenario"
	"github.com/openshift/cluster-etcd-operator/lab/internal/verdict/facts"
	"github.com/openshift/cluster-etcd-operator/lab/internal/verdict/history"
	"github.com/openshift/cluster-etcd-operator/lab/internal/verdict/observer"
)

const (
	// finallyDeadline is how long the end state may take to be reached.
	finallyDeadline = time.Minute
	// wholeDeadline has room for the minute in which a member stays weak after a fault (R21.6), and for its guard's probes.
	wholeDeadline = 90 * time.Second
	// aftermath is how long a run is watched after a step has failed: what went
	// wrong may only show then.
	aftermath = 5 * time.Second
	// readBackDeadline bounds reading everything back.
	readBackDeadline = 30 * time.Second
	// fetchDeadline bounds all questions to Prometheus.
	fetchDeadline = 2 * time.Minute
)

// Config says what to play.
type Config struct {
	// File and Source are the scenario's name for messages, and its text.
	File, Source string
	Seed         int64
	// Folder is where the recording goes; it exists.
	Folder string
	// Operator is the operator's program, an absolute path; empty for none.
	Operator    string
	PrivateEtcd bool
	// Release is the directory with an earlier release of the operator, or empty.
	Release string
	// EtcdVersion is another version than that of the parts, or empty.
	EtcdVersion string
	// Manifests is the folder with those of the operator.
	Manifests string
	// MostWrites caps the scenario's writes per second, unless it is 0.
	MostWrites int
}

// ErrStopped says that the scenario was not played to its end; the recording
// says why.
var ErrStopped = errors.New("the scenario was not played to its end")

// errUntaken says that the lab could not do a fault.
var errUntaken = errors.New("the lab could not do it")

// Player is a scenario that is being played.
type Player struct {
	// signalled is the operator's process that the last fault was done to.
	signalled int
	// intercepted end the interceptions that are in force.
	intercepted []func(lose bool)

	loadPrefix string
	config     Config
	scenario   *scenario.Scenario
	typed      *rest.Config
	client     kubernetes.Interface
	dynamic    dynamic.Interface
	target     Target
	writer     *history.Writer
	progress   *progressWriter
	random     *rand.Rand
	load       *load.Load
	// places are the roles and zones of the Machines that the lab began with.
	places map[string]place

	mu         sync.Mutex
	latest     facts.Facts
	samples    int
	sampled    chan struct{}
	events     []facts.Event
	assertions []*assertion
	// drains end those that go on in the background, by node.
	drains     map[string]func()
	background sync.WaitGroup
}

// PlayOn plays a scenario, and reports progress on out.
func PlayOn(ctx context.Context, target Target, parsed *scenario.Scenario, config Config, out io.Writer) (err error) {
	if config.MostWrites > 0 {
		parsed.Load.Writes = min(parsed.Load.Writes, config.MostWrites)
		// Clients that write less than once a second would all be silent in most seconds.
		parsed.Load.Clients = min(parsed.Load.Clients, config.MostWrites)
	}
	p := &Player{target: target, config: config, scenario: parsed, progress: newProgressWriter(out), sampled: make(chan struct{}), drains: map[string]func(){}, random: scenario.Random(config.Seed, "steps")}
	p.loadPrefix = load.NewPrefix()
	if err := p.connect(); err != nil {
		return err
	}
	if err := p.learnPlaces(ctx); err != nil {
		return err
	}
	if p.writer, err = history.Create(config.Folder, p.start()); err != nil {
		return err
	}
	stopped := p.play(ctx)
	if ctx.Err() != nil {
		// Somebody ended it: what is recorded is no failure of the scenario.
		return errors.Join(context.Cause(ctx), p.writer.Leave())
	}
	text := ""
	if stopped != nil {
		text = stopped.Error()
	}
	if err := errors.Join(p.writer.Close(text), target.Monitoring(ctx, time.Now().Add(-p.writer.Now())).Write(config.Folder)); err != nil {
		return err
	}
	if stopped != nil {
		return fmt.Errorf("%w: %w", ErrStopped, stopped)
	}
	return nil
}

func (p *Player) start() history.Start {
	s := p.scenario
	return history.Start{
		Scenario: s.Name, Source: s.Source, Seed: p.config.Seed, PrivateEtcd: p.config.PrivateEtcd, EtcdVersion: p.config.EtcdVersion, ByHand: s.ByHand, FormerOperator: s.FormerOperator,
		DefaultNodeMonitor: s.DefaultNodeMonitor, Unreliable: s.Unreliable,
		ControlPlanes: s.ControlPlanes, Victims: s.Chosen, LoadClients: s.Load.Clients, LoadWrites: s.Load.Writes,
		MaxWriteGap: time.Duration(s.MaxWriteGap), MinVoters: s.MinVoters, Gone: s.Gone,
		Release: s.Release, Unfinished: s.Unfinished, Delayed: s.Delayed, Assertions: s.Assertions(), Alerts: s.Alerts,
	}
}

func (p *Player) connect() (err error) {
	config := rest.CopyConfig(p.target.API)
	// Looking must cost the API server little.
	config.QPS, config.DisableCompression = -1, true
	p.typed = rest.CopyConfig(config)
	p.typed.ContentType = cmp.Or(config.ContentType, runtime.ContentTypeProtobuf)
	if p.client, err = kubernetes.NewForConfig(p.typed); err == nil {
		p.dynamic, err = dynamic.NewForConfig(config)
	}
	return err
}

// play returns nil if every step was taken and everything that was expected
// came.
func (p *Player) play(ctx context.Context) error {
	watching, stopWatching := context.WithCancel(ctx)
	var around sync.WaitGroup
	watcher := observer.New(observer.Settings{
		Client: p.client, Dynamic: p.dynamic, Etcd: p.target.Member, Addresses: p.target.Addresses, Processes: p.target.Processes,
		Now: p.writer.Now, Sample: p.addSample, Event: p.event, Pod: p.writer.Pod, AnswerWithin: time.Duration(p.scenario.AnswerWithin),
	})
	around.Go(func() { watcher.Run(watching) })
	around.Go(func() { p.updateRegularly(watching) })
	if !p.scenario.ByHand {
		around.Go(func() { p.recordUsage(watching) })
	}
	defer around.Wait()
	defer stopWatching()

	if err := p.await(ctx, "the first sample", time.Minute, func(f facts.Facts) (bool, error) {
		return f.MembersProblem == "" && f.ObjectsProblem == "" && len(f.Members) > 0, nil
	}); err != nil {
		return err
	}
	loading, stopLoading := context.WithCancel(ctx)
	var loaded sync.WaitGroup
	p.startLoad(loading, &loaded)

	err := p.takeSteps(ctx)
	if err != nil && ctx.Err() == nil {
		p.say("failed: %v", err)
		p.pass(ctx, aftermath)
	}
	stopLoading()
	loaded.Wait()
	if p.scenario.Load.Clients > 0 {
		readErr := p.readBack(ctx, stopWatching)
		if err == nil {
			err = readErr
		}
	}
	return err
}

// hashTime is how long the members may take for their digests, one after the other; 0 for small databases.
func (p *Player) hashTime() (sum time.Duration) {
	const bytesPerSecond = 100 << 20
	f, _, _ := p.now()
	for _, m := range f.Members {
		sum += time.Duration(m.DatabaseBytes/bytesPerSecond) * time.Second
	}
	return sum
}

func (p *Player) takeSteps(ctx context.Context) error {
	whole, cancel := context.WithTimeoutCause(ctx, time.Duration(p.scenario.Deadline), fmt.Errorf("the scenario's deadline of %s has passed", time.Duration(p.scenario.Deadline)))
	defer cancel()
	background, stopBackground := context.WithCancel(whole)
	defer p.background.Wait()
	defer stopBackground()
	if p.scenario.CertificatesLive > 0 || p.scenario.FormerOperator {
		// Nobody has started it yet.
		p.writer.Interval(history.Interval{From: p.writer.Now(), What: history.OperatorDown})
	}
	for _, a := range p.scenario.Always {
		p.begin(a)
	}
	for i, step := range p.scenario.Steps {
		if err := p.take(whole, background, i, step); err != nil {
			return err
		}
	}
	for _, expression := range p.scenario.Finally {
		began := p.writer.Now()
		p.doing(len(p.scenario.Steps), "finally "+expression.Text)
		err := p.await(whole, expression.Text, finallyDeadline, expression.Holds)
		p.record(expression.Line, "finally "+expression.Text, began, err)
		if err != nil {
			return fmt.Errorf("%s:%d: finally: %w", p.config.File, expression.Line, err)
		}
	}
	if !p.scenario.Unfinished {
		began := p.writer.Now()
		p.doing(len(p.scenario.Steps), "the cluster is whole again")
		err := p.awaitWhole(whole)
		p.record(0, "the cluster is whole again", began, err)
		if err != nil {
			return err
		}
	}
	return p.brokenAssertion()
}

// awaitWhole waits until every member is where it belongs.
func (p *Player) awaitWhole(ctx context.Context) error {
	var missing []string
	began := p.writer.Now()
	err := p.await(ctx, "the cluster is whole again", wholeDeadline, func(f facts.Facts) (bool, error) {
		missing = f.Missing(!p.scenario.ByHand)
		if !p.scenario.ByHand && f.Revision == 0 {
			// A single node has no guard to wait for.
			missing = append(missing, "the operator has reported no revision")
		}
		// An earlier sample may lack the last steps.
		return len(missing) == 0 && f.ObjectsAt >= began, nil
	})
	if err != nil {
		return fmt.Errorf("%w: %s", err, strings.Join(missing, "; "))
	}
	return nil
}

func (p *Player) take(whole, background context.Context, i int, step scenario.Step) error {
	text := step.String()
	if run, is := step.Action.(*scenario.Run); is && run.OnlyChecks && p.target.Intercept != nil {
		step.Action, text = &scenario.Sleep{}, "the lab alone checks this"
	}
	began := p.writer.Now()
	p.doing(i+1, text)
	p.say("%s", text)
	err := p.do(whole, background, step)
	p.record(step.Line, text, began, err)
	if err != nil {
		return fmt.Errorf("%s:%d: %s: %w", p.config.File, step.Line, text, err)
	}
	return nil
}

func (p *Player) record(line int, name string, began time.Duration, err error) {
	step := history.Step{Line: line, Name: name, From: began, To: p.writer.Now()}
	if err != nil {
		step.Failed, step.Untaken = err.Error(), errors.Is(err, errUntaken)
	}
	p.writer.Step(step)
}

func (p *Player) doing(step int, text string) {
	p.progress.update(func(t *Progress) {
		t.Step, t.Steps, t.Doing, t.Elapsed = step, len(p.scenario.Steps), text, p.writer.Now()
	})
}

func (p *Player) say(format string, arguments ...any) {
	p.progress.update(func(t *Progress) { t.Line, t.Elapsed = fmt.Sprintf(format, arguments...), p.writer.Now() })
}

// addSample takes one sample from the observer.
func (p *Player) addSample(f facts.Facts) {
	p.writer.Facts(f)
	p.mu.Lock()
	defer p.mu.Unlock()
	p.latest = f
	p.samples++
	close(p.sampled)
	p.sampled = make(chan struct{})
	for _, a := range p.assertions {
		a.check(f, func(text string) {
			p.writer.Failure(history.Failure{At: f.At, Line: a.Line, Name: a.Name, Text: text})
			go p.say("no longer so: %s (%s)", a.Name, text)
		})
	}
}

func (p *Player) event(e facts.Event) {
	p.writer.Event(e)
	p.mu.Lock()
	defer p.mu.Unlock()
	p.events = append(p.events, e)
}

// now returns the latest sample, its number, and a channel that is closed by the
// next one.
func (p *Player) now() (facts.Facts, int, <-chan struct{}) {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.latest, p.samples, p.sampled
}

// await returns when ask says yes about a sample; what names it in the error.
func (p *Player) await(ctx context.Context, what string, within time.Duration, ask func(facts.Facts) (bool, error)) error {
	ctx, cancel := context.WithTimeoutCause(ctx, within, fmt.Errorf("not so within %s: %s", within, what))
	defer cancel()
	var last error
	for {
		f, number, next := p.now()
		if number > 0 {
			done, err := ask(f)
			if done && err == nil {
				return nil
			}
			last = err
		}
		select {
		case <-ctx.Done():
			return errors.Join(context.Cause(ctx), last)
		case <-next:
		}
	}
}

// pass lets time pass, or ctx end.
func (p *Player) pass(ctx context.Context, span time.Duration) {
	select {
	case <-ctx.Done():
	case <-time.After(span):
	}
}

// startLoad starts the load, if there is to be one.
func (p *Player) startLoad(ctx context.Context, running *sync.WaitGroup) {
	if p.scenario.Load.Clients == 0 {
		return
	}
	addresses := func(wanted func(facts.Member) bool) func() []string {
		return func() []string {
			f, _, _ := p.now()
			var addresses []string
			for _, m := range f.Members {
				if wanted(m) {
					addresses = append(addresses, m.Address)
				}
			}
			return addresses
		}
	}
	p.load = load.New(load.Settings{
		Prefix: p.loadPrefix, Clients: p.scenario.Load.Clients, Writes: p.scenario.Load.Writes,
		Random:  func(part string) *rand.Rand { return scenario.Random(p.config.Seed, "load "+part) },
		Client:  p.target.Connect,
		Members: addresses(func(m facts.Member) bool { return m.Voter && m.Started }),
		Healthy: addresses(func(m facts.Member) bool { return m.Voter && m.Healthy }),
		Now:     p.writer.Now, Record: p.writer.Operation,
	})
	running.Go(func() {
		from := p.writer.Now()
		p.load.Run(ctx)
		p.writer.Load(history.LoadSpan{From: from, To: p.writer.Now()})
	})
}

// readBack records what is there in the end: every key, and every member's
// digest of all its data.
func (p *Player) readBack(ctx context.Context, stopWatching func()) error {
	p.say("reading everything back")
	ctx, cancel := context.WithTimeoutCause(ctx, readBackDeadline+p.hashTime(), errors.New("reading back took too long"))
	defer cancel()
	var healthy []facts.Member
	if err := p.await(ctx, "a member that answers", readBackDeadline, func(f facts.Facts) (bool, error) {
		healthy = slices.DeleteFunc(slices.Clone(f.Members), func(m facts.Member) bool { return !m.Voter || !m.Healthy })
		return len(healthy) > 0, nil
	}); err != nil {
		return err
	}
	client, err := p.target.Connect(healthy[0].Address)
	if err != nil {
		return err
	}
	defer client.Close()
	if err := load.ReadBack(ctx, client, p.loadPrefix, p.writer.Now, p.writer.Final); err != nil {
		return err
	}
	// The digest is of one revision that everybody has, or will have soon.
	response, err := client.Get(ctx, p.loadPrefix, clientv3.WithCountOnly())
	if err != nil {
		return fmt.Errorf("read the store's revision: %w", err)
	}
	if p.hashTime() > 0 {
		// A member serves nobody while it makes its digest, and that is the lab's own doing.
		stopWatching()
		p.writer.EndWatch()
	}
	for _, m := range healthy {
		p.writer.Hash(p.hash(ctx, m, response.Header.Revision))
	}
	return nil
}

func (p *Player) hash(ctx context.Context, m facts.Member, revision int64) history.Hash {
	hash := history.Hash{Member: m.Name, Revision: revision}
	client, err := p.target.Member(m.Address)
	if err == nil {
		for {
			var response *clientv3.HashKVResponse
			response, err = client.HashKV(ctx, members.ClientURL(m.Address), revision)
			if err == nil {
				hash.Hash, hash.Compact = response.Hash, response.CompactRevision
				return hash
			}
			if ctx.Err() != nil {
				break
			}
			// A follower that has not got there yet.
			p.pass(ctx, 200*time.Millisecond)
		}
	}
	hash.Error = err.Error()
	return hash
}

func (p *Player) updateRegularly(ctx context.Context) {
	ticker := time.NewTicker(time.Second)
	defer ticker.Stop()
	var before int64
	at := p.writer.Now()
	for {
		select {
		case <-ctx.Done():
			return
		case <-ticker.C:
		}
		var acknowledged, failed int64
		if p.load != nil {
			acknowledged, failed = p.load.Counts()
		}
		now := p.writer.Now()
		rate := float64(acknowledged-before) / (now - at).Seconds()
		before, at = acknowledged, now
		f, _, _ := p.now()
		p.progress.update(func(t *Progress) {
			t.Elapsed, t.Acknowledged, t.Failed, t.PerSecond, t.Waits = now, acknowledged, failed, rate, waits(f)
		})
	}
}

// waits takes from conditions what the operator says it waits for.
func waits(f facts.Facts) []string {
	var found []string
	for _, condition := range f.EtcdConditions {
		progressing := strings.HasSuffix(condition.Type, "Progressing") || strings.HasSuffix(condition.Type, "Degraded")
		if progressing && condition.Status == "True" && condition.Message != "" {
			found = append(found, condition.Message)
		}
	}
	return found
}
