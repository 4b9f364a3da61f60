package plane

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"
	"net/netip"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"

	"github.com/openshift/cluster-etcd-operator/lab/internal/cluster/apiserver"
	"github.com/openshift/cluster-etcd-operator/lab/internal/cluster/certs"
	"github.com/openshift/cluster-etcd-operator/lab/internal/cluster/gateway"
	"github.com/openshift/cluster-etcd-operator/lab/internal/cluster/installed"
	"github.com/openshift/cluster-etcd-operator/lab/internal/cluster/members"
	"github.com/openshift/cluster-etcd-operator/lab/internal/cluster/payload"
	"github.com/openshift/cluster-etcd-operator/lab/internal/cluster/today"
	"github.com/openshift/cluster-etcd-operator/lab/internal/host/hosts"
	"github.com/openshift/cluster-etcd-operator/lab/internal/host/network"
	"github.com/openshift/cluster-etcd-operator/lab/internal/host/process"
	"github.com/openshift/cluster-etcd-operator/pkg/etcdclient"
)

// Family is a family of addresses.
type Family string

// The families.
const (
	IPv4 Family = "ipv4"
	IPv6 Family = "ipv6"
)

// families have the bridge's address and the network of all hosts, and the
// network of services.
var families = map[Family]struct {
	network netip.Prefix
	service string
}{
	IPv4: {netip.MustParsePrefix("10.199.0.1/24"), apiserver.ServiceNetwork},
	IPv6: {netip.MustParsePrefix("fd00:199::1/64"), apiserver.ServiceNetwork6},
}

// gatewayAddresses are where the API server finds etcd; members' certificates are
// good for it.
var gatewayAddresses = []string{"127.0.0.1:2379", "127.0.0.1:2378", "127.0.0.1:2377"}

// Addresses of an etcd that the API server has to itself.
const (
	privateAddress     = "127.0.0.1:2389"
	privatePeerAddress = "127.0.0.1:2390"
)

// Deadlines of the phases of Up. They are generous: a busy machine is no fault.
const (
	etcdDeadline   = 5 * time.Minute
	apiDeadline    = 5 * time.Minute
	objectDeadline = 5 * time.Minute
	nodeDeadline   = 5 * time.Minute
)

// Options say what to bring up.
type Options struct {
	Reaper        *process.Reaper `json:"-"`
	ControlPlanes int
	// Arbiters is how many of the ControlPlanes are arbiters.
	Arbiters int
	Workers  int
	// UserProvisioned says that nobody works on Machines; those of the first hosts
	// stay in phase Provisioning.
	UserProvisioned bool
	// Work is an existing folder for everything that is written.
	Work string
	// Programs is the folder of package parts.
	Programs string
	// Families are those of all addresses, the one that members use first; none is
	// IPv4 alone.
	Families []Family
	// Etcd is the folder with another version of etcd and its tools, empty for that
	// of the parts.
	Etcd string
	// NextEtcd is such a folder for image next-etcd; empty for the same etcd.
	NextEtcd string
	// API is the folder with the CRDs and feature gates of another release; empty for those of the parts.
	API string
	// UserNamespace says that the lab runs without real root.
	UserNamespace bool
	// Operator is the operator's program, an absolute path; empty for none.
	Operator string
	// Broken is a folder whose etcd-member and oc-etcd take the place of the checkout's; empty for none.
	Broken string
	// OperatorPod runs the Operator as the Deployment of its manifests, and not as a process beside the hosts.
	OperatorPod bool
	// OperatorOn is the node that the scheduler prefers for that pod. ShortLease gives it the lease of operatorConfig.
	OperatorOn string
	ShortLease bool
	// DefaultNodeMonitor leaves it at Kubernetes' 50 s until the Node of a dead host is NotReady.
	DefaultNodeMonitor bool
	// Release is a directory with the binaries of an earlier release, which image `released` has. The cluster begins with it.
	Release string
	// PrivateEtcd keeps the API server's data out of the managed cluster.
	PrivateEtcd bool
	// Fsync makes etcd wait for the machine's disk.
	Fsync bool
	// DataDisks is as in hosts.Settings.
	DataDisks bool
	// MachineSet runs the operator of ControlPlaneMachineSets, too.
	MachineSet bool
	// ClusterAPI runs the Machine controller of Cluster API, and lets Machines migrate to it.
	ClusterAPI bool
	// APIServerPods runs an API server on each master, as a static pod, and none beside the hosts.
	APIServerPods bool
	// EncryptionControllers makes the keys of APIServerPods with library-go's controllers. Without, they have one key.
	EncryptionControllers bool
	// Bootstrap begins the cluster on a bootstrap host, as OpenShift's installer does. The lab
	// is ready when the API server there serves, and the Operator goes on. Without, the cluster
	// was installed earlier.
	Bootstrap bool
	// Delayed makes the last control-plane host of the bootstrap host, when that is done.
	Delayed bool
	// FormerOperator begins with a cluster of the operator that OpenShift ships today. The
	// Operator is stopped at first.
	FormerOperator bool
	// CertificatesLive is how long etcd's certificates are valid from now on; 0 is as long
	// as usual. The operator is stopped at first: it would renew them.
	CertificatesLive time.Duration
}

// Plane is a control plane that is up or on its way.
type Plane struct {
	options       Options
	files         apiserver.Files
	kubeAuthority *certs.Authority
	etcd          *installed.Etcd
	// former is the etcd in its place of a cluster that another operator has installed.
	former *today.Etcd
	hosts  *hosts.Manager
	// first is the host that the cluster began on, if that was installed here. last takes its place
	// in a delayed installation.
	first, last *hosts.Host
	observer    *members.Observer
	gateway     *gateway.Gateway
	client      kubernetes.Interface
	dynamic     dynamic.Interface
	installer   *payload.Installer
	audit       apiserver.Audit
	failed      chan error
	// apiWay leads clients to the API server, which has its data at the URLs apiEtcd.
	apiWay  *way
	apiEtcd string
	// apiRevisions are those of the API servers, from 1 on. apiSeen is what the next one may be made from.
	apiRevisions []apiServerInput
	apiSeen      apiServerInput
	apiSeenSince time.Time
	// apiFollowed is the revision whose credentials the lab has.
	apiFollowed int
	// apiPods is nil where there is one API server beside the hosts.
	apiPods *apiServerPods
	// apiTurn chooses the host whose files the API server begins with after a power cut.
	apiTurn int

	mu    sync.Mutex
	phase Phase
	// apiServer is the one that runs. It ends when the last host loses power; powerCut is the last time without any.
	apiServer *child
	powerCut  time.Time
	// operatorWay leads the operator to the API server.
	operatorWay *way
	// bootHeld are hosts that the cloud makes and does not power on.
	bootHeld map[string]bool
	// operatorHeld is there while the operator is not to be started again.
	operatorHeld chan struct{}
	began        time.Time
	ready        time.Time
}

// Phase says what Up is doing, in words.
type Phase string

// Ready is the last phase.
const Ready Phase = "ready"

// New returns a Plane that nothing was done for yet.
func New(options Options) *Plane {
	if len(options.Families) == 0 {
		options.Families = []Family{IPv4}
	}
	var held chan struct{}
	if options.CertificatesLive > 0 || options.FormerOperator {
		held = make(chan struct{})
	}
	address := net.JoinHostPort(families[options.Families[0]].network.Addr().String(), strconv.Itoa(apiserver.Port))
	return &Plane{
		options: options, phase: "starting", failed: make(chan error, 1), began: time.Now(), bootHeld: map[string]bool{}, operatorHeld: held,
		apiWay: newWay(address, ""), operatorWay: newWay(operatorAPI, address),
	}
}

// Failed delivers the first error that the lab cannot go on after.
func (p *Plane) Failed() <-chan error { return p.failed }

func (p *Plane) fail(err error) {
	select {
	case p.failed <- err:
	default:
	}
}

func (p *Plane) enter(phase Phase) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.phase = phase
	if phase == Ready {
		p.ready = time.Now()
	}
	fmt.Printf("%s %6.1fs %s\n", time.Now().UTC().Format(time.RFC3339), time.Since(p.began).Seconds(), phase)
}

// networks are the bridge's addresses and the networks of all hosts, services those
// of services, both in the order of families.
func (p *Plane) networks() []netip.Prefix {
	var networks []netip.Prefix
	for _, family := range p.options.Families {
		networks = append(networks, families[family].network)
	}
	return networks
}

func (p *Plane) services() []string {
	var services []string
	for _, family := range p.options.Families {
		services = append(services, families[family].service)
	}
	return services
}

func (p *Plane) apiURL() string { return "https://" + p.apiWay.from }

func (p *Plane) makeFolders() error {
	if err := os.MkdirAll(filepath.Join(p.options.Work, "log"), 0o755); err != nil {
		return fmt.Errorf("make log folder: %w", err)
	}
	if err := os.MkdirAll(p.temporary(), 0o700); err != nil {
		return fmt.Errorf("make the temporary folder: %w", err)
	}
	return nil
}

// Up returns when all control-plane hosts are Ready with an etcd that answers,
// and the API server serves all objects.
func (p *Plane) Up(ctx context.Context) error {
	p.enter("making certificates")
	if err := p.prepare(); err != nil {
		return err
	}
	p.enter("powering on hosts")
	if err := p.startHosts(ctx); err != nil {
		return err
	}
	p.enter("waiting for etcd")
	if err := p.waitEtcd(ctx); err != nil {
		return err
	}
	p.enter("starting the API server")
	if err := p.startAPIServer(ctx); err != nil {
		return err
	}
	p.enter("creating objects")
	if err := p.createObjects(ctx); err != nil {
		return err
	}
	if p.inPlace() {
		p.enter("making a node of the first host")
		if err := p.pivot(ctx); err != nil {
			return err
		}
	}
	if p.options.EncryptionControllers {
		controllers := &child{name: "encryption", program: "labencryption", arguments: []string{"-kubeconfig=" + p.kubeconfig()}}
		if err := p.start(controllers, p.fail); err != nil {
			return err
		}
	}
	go keep(ctx, "other components", keepInterval, p.playOthers)
	if err := p.startMonitoring(ctx); err != nil {
		return err
	}
	if !p.options.Bootstrap {
		p.enter("waiting for nodes")
		if err := p.waitNodes(ctx); err != nil {
			return err
		}
	}
	p.enter("waiting for machines")
	if err := p.startMachines(ctx); err != nil {
		return err
	}
	p.enter("waiting for the other API servers")
	if err := p.startAPIServerOperators(ctx); err != nil {
		return err
	}
	if p.options.MachineSet {
		if err := p.startMachineSets(); err != nil {
			return err
		}
	}
	if p.options.Operator != "" {
		start := p.keepOperator
		if p.options.OperatorPod {
			start = p.deployOperator
		}
		if err := start(ctx); err != nil {
			return err
		}
	}
	if p.options.Bootstrap {
		go func() {
			if err := p.finishInstall(ctx); err != nil {
				p.fail(err)
			}
		}()
	}
	p.enter(Ready)
	return nil
}

// prepare makes what hosts need before they start.
func (p *Plane) prepare() error {
	if err := p.makeFolders(); err != nil {
		return err
	}
	if err := p.makeCertificates(time.Now()); err != nil {
		return err
	}
	if err := p.mountRun(); err != nil {
		return err
	}
	if err := p.linkPrograms(); err != nil {
		return err
	}
	if err := network.SetUpBridge(p.networks()); err != nil {
		return err
	}
	if err := p.serveImages(); err != nil {
		return err
	}
	record, err := p.shareRecord()
	if err != nil {
		return err
	}
	tls := certs.ClientTLS(etcdclient.TLSFiles{
		Certificate: p.files.EtcdClient() + ".crt", Key: p.files.EtcdClient() + ".key", Authorities: p.files.EtcdAuthority(),
	})
	p.mu.Lock()
	p.observer = members.NewObserver(tls)
	p.gateway = gateway.New(tls)
	p.hosts = hosts.NewManager(hosts.Settings{
		Reaper:        p.options.Reaper,
		Folder:        filepath.Join(p.options.Work, "hosts"),
		Programs:      p.options.Programs,
		Record:        record,
		Store:         p.imageStore(),
		Registry:      p.registry(),
		Networks:      p.networks(),
		APIServer:     p.apiURL(),
		KubeAuthority: p.kubeAuthority,
		UserNamespace: p.options.UserNamespace,
		DataDisks:     p.options.DataDisks,
	})
	p.mu.Unlock()
	return nil
}

func (p *Plane) startHosts(ctx context.Context) error {
	var created []*hosts.Host
	for i := range p.options.ControlPlanes {
		spec := hosts.Spec{Name: fmt.Sprintf("master-%d", i), Role: hosts.Master, Zone: fmt.Sprintf("zone-%d", i%3)}
		if first := p.options.ControlPlanes - p.options.Arbiters; i >= first {
			spec.Name, spec.Role = fmt.Sprintf("arbiter-%d", i-first), hosts.Arbiter
		}
		host, err := p.hosts.Create(spec)
		if err != nil {
			return err
		}
		created = append(created, host)
	}
	if p.options.Bootstrap {
		if p.options.Delayed {
			created, p.last = created[:len(created)-1], created[len(created)-1]
		}
		if err := p.bootstrap(ctx, created[0]); err != nil {
			return err
		}
	} else if err := p.installEtcd(ctx, created); err != nil {
		return err
	}
	for i := range p.options.Workers {
		host, err := p.hosts.Create(hosts.Spec{Name: fmt.Sprintf("worker-%d", i), Role: hosts.Worker, Zone: fmt.Sprintf("zone-%d", i%3)})
		if err != nil {
			return err
		}
		created = append(created, host)
	}
	group, _ := errgroup.WithContext(ctx)
	for _, host := range created {
		group.Go(host.Start)
	}
	return group.Wait()
}

// manager is nil until the hosts are made; commands may come before.
func (p *Plane) manager() *hosts.Manager {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.hosts
}

// addresses of all hosts that may have a member.
func (p *Plane) addresses() []string {
	var addresses []string
	for _, host := range p.manager().List() {
		if host.Role != hosts.Worker {
			addresses = append(addresses, host.Address.String())
		}
	}
	return addresses
}

func (p *Plane) waitEtcd(ctx context.Context) error {
	ctx, cancel := context.WithTimeoutCause(ctx, etcdDeadline, errors.New("etcd did not form a cluster in time"))
	defer cancel()
	wanted := p.options.ControlPlanes
	if p.options.Bootstrap {
		wanted = 1
	}
	return p.wait(ctx, func(ctx context.Context) (bool, string) {
		list, err := p.observer.Observe(ctx, p.addresses())
		if err != nil {
			return false, err.Error()
		}
		voters, healthy := members.Voters(list)
		return voters == wanted && healthy == voters, fmt.Sprintf("%d of %d members are healthy", healthy, wanted)
	})
}

// wait asks until the answer is yes; the last text goes into the error. It ends
// at once when a part of the lab has failed.
func (p *Plane) wait(ctx context.Context, ask func(context.Context) (bool, string)) error {
	ticker := time.NewTicker(200 * time.Millisecond)
	defer ticker.Stop()
	for {
		done, state := ask(ctx)
		if done {
			return nil
		}
		select {
		case err := <-p.failed:
			return err
		case <-ctx.Done():
			return fmt.Errorf("%w: %s", context.Cause(ctx), state)
		case <-ticker.C:
		}
	}
}

// provideEtcd returns the URLs of what the API server keeps its data in: the
// gateway to the managed cluster, or an etcd of its own.
func (p *Plane) provideEtcd(ctx context.Context) (string, error) {
	if p.options.PrivateEtcd {
		return "https://" + privateAddress, p.startPrivateEtcd()
	}
	for _, address := range gatewayAddresses {
		listener, err := net.Listen("tcp", address)
		if err != nil {
			return "", fmt.Errorf("listen for the API server: %w", err)
		}
		go func() {
			if err := p.gateway.ServeEndpoint(ctx, listener); err != nil {
				p.fail(fmt.Errorf("etcd gateway: %w", err))
			}
		}()
	}
	return "https://" + strings.Join(gatewayAddresses, ",https://"), nil
}

func (p *Plane) startPrivateEtcd() error {
	pair, err := p.etcd.Server.Issue(certs.Subject{
		CommonName: "private-etcd",
		DNSNames:   []string{"localhost"},
		Addresses:  []net.IP{net.IPv4(127, 0, 0, 1)},
	}, time.Now())
	if err != nil {
		return err
	}
	folder := filepath.Join(p.options.Work, "private-etcd")
	if err := os.MkdirAll(folder, 0o700); err != nil {
		return fmt.Errorf("make folder of the private etcd: %w", err)
	}
	if err := pair.Write(filepath.Join(folder, "serving")); err != nil {
		return err
	}
	return p.start(&child{
		name:    "private-etcd",
		program: filepath.Join(p.etcdPrograms(), "etcd"),
		arguments: []string{
			"--name=private", "--data-dir=" + filepath.Join(folder, "data"), "--unsafe-no-fsync",
			"--listen-client-urls=https://" + privateAddress, "--advertise-client-urls=https://" + privateAddress,
			"--listen-peer-urls=http://" + privatePeerAddress, "--initial-advertise-peer-urls=http://" + privatePeerAddress,
			"--initial-cluster=private=http://" + privatePeerAddress,
			"--cert-file=" + filepath.Join(folder, "serving.crt"), "--key-file=" + filepath.Join(folder, "serving.key"),
			"--trusted-ca-file=" + p.files.EtcdAuthority(), "--client-cert-auth",
		},
	}, p.fail)
}

func (p *Plane) startAPIServer(ctx context.Context) error {
	var err error
	if p.apiEtcd, err = p.provideEtcd(ctx); err != nil {
		return err
	}
	p.audit = apiserver.NewAudit(p.apiServerFolder())
	if err := p.audit.WritePolicy(); err != nil {
		return err
	}
	start := p.exchangeAPIServer
	if p.options.APIServerPods {
		start = p.startAPIServerPods
	}
	if err := start(ctx); err != nil {
		return err
	}
	config, err := p.adminConfig()
	if err != nil {
		return err
	}
	client, err := kubernetes.NewForConfig(config)
	if err != nil {
		return fmt.Errorf("make client: %w", err)
	}
	dynamicClient, err := dynamic.NewForConfig(config)
	if err != nil {
		return fmt.Errorf("make client: %w", err)
	}
	p.mu.Lock()
	p.client, p.dynamic = client, dynamicClient
	p.mu.Unlock()
	if p.installer, err = payload.NewInstaller(config, p.options.Programs, cmp.Or(p.options.API, p.options.Programs)); err != nil {
		return err
	}
	if err := p.installer.InstallNamespaces(ctx); err != nil {
		return err
	}
	if err := p.startScheduler(); err != nil {
		return err
	}
	return p.startControllerManager()
}

// startControllerManager starts it again, as a kubelet would, when it exits because the API was away.
func (p *Plane) startControllerManager() error {
	const name = "kube-controller-manager"
	manager := &child{name: name, program: "kubernetes", arguments: p.controllerManagerArguments(), environment: []string{"GOGC=50"}}
	return p.start(manager, func(err error) {
		// Its controllers go on logging while it exits.
		tail := process.Tail(p.logPath(name), 100)
		lostAPI := strings.Contains(tail, "leaderelection lost") || strings.Contains(tail, "failed to wait for apiserver")
		if crash, ok := errors.AsType[*CrashError](err); ok && crash.ExitCode == 1 && lostAPI {
			err = p.startControllerManager()
		}
		if err != nil {
			p.fail(err)
		}
	})
}

// startScheduler starts it again, as a kubelet would, when it exits because a restore has moved a pod.
func (p *Plane) startScheduler() error {
	arguments := []string{"kube-scheduler", "--kubeconfig=" + p.kubeconfig(), "--leader-elect=false", "--secure-port=0"}
	return p.start(&child{name: "kube-scheduler", program: "kubernetes", arguments: arguments}, func(err error) {
		if strings.Contains(process.Tail(p.logPath("kube-scheduler"), 1), "Scheduler cache is corrupted") {
			err = p.startScheduler()
		}
		if err != nil {
			p.fail(err)
		}
	})
}

func (p *Plane) apiServerFolder() string { return filepath.Join(p.options.Work, "apiserver") }

// waitAPI returns when the API server at an address is ready.
func (p *Plane) waitAPI(ctx context.Context, address string) error {
	config, err := p.adminConfig()
	if err != nil {
		return err
	}
	config.Host = address
	client, err := kubernetes.NewForConfig(config)
	if err != nil {
		return fmt.Errorf("make client: %w", err)
	}
	ctx, cancel := context.WithTimeoutCause(ctx, apiDeadline, errors.New("the API server did not become ready in time"))
	defer cancel()
	return p.wait(ctx, func(ctx context.Context) (bool, string) {
		answer, err := client.Discovery().RESTClient().Get().AbsPath("/readyz").DoRaw(ctx)
		if err != nil {
			return false, err.Error()
		}
		return string(answer) == "ok", string(answer)
	})
}

// adminConfig returns a client configuration without a limit of requests: the
// lab's own are few, and waiting for permission only slows it.
func (p *Plane) adminConfig() (*rest.Config, error) {
	config, err := clientcmd.BuildConfigFromFlags("", p.kubeconfig())
	if err != nil {
		return nil, fmt.Errorf("load kubeconfig: %w", err)
	}
	config.QPS = -1
	return config, nil
}

func (p *Plane) createObjects(ctx context.Context) error {
	ctx, cancel := context.WithTimeoutCause(ctx, objectDeadline, errors.New("objects were not created in time"))
	defer cancel()
	if err := p.installClusterAPI(ctx); err != nil {
		return err
	}
	if err := p.installer.Install(ctx, p.cluster()); err != nil {
		return err
	}
	if p.options.Bootstrap {
		return p.installer.CreateFolder(ctx, filepath.Join(p.first.Root(), rendered, "manifests"))
	}
	return p.publishEtcd(ctx)
}

func (p *Plane) cluster() payload.Cluster {
	var machineNetworks []string
	for _, network := range p.networks() {
		machineNetworks = append(machineNetworks, network.Masked().String())
	}
	topology := "HighlyAvailable"
	switch {
	case p.options.ControlPlanes == 1:
		topology = "SingleReplica"
	case p.options.Arbiters > 0:
		topology = "HighlyAvailableArbiter"
	}
	return payload.Cluster{
		ID:              "11111111-2222-4333-8444-555555555555",
		Name:            "lab",
		Version:         payload.Version,
		Topology:        topology,
		APIServer:       p.apiURL(),
		MachineNetworks: machineNetworks,
		ServiceNetworks: p.services(),
		ControlPlanes:   p.options.ControlPlanes - p.options.Arbiters,
		Arbiters:        p.options.Arbiters,
		Workers:         p.options.Workers,
		InPlace:         p.inPlace(),
		Installed:       p.began.UTC().Format(time.RFC3339),
	}
}

func (p *Plane) controllerManagerArguments() []string {
	arguments := apiserver.ControllerManagerArguments(p.files, p.controllerManagerKubeconfig(), p.apiServerFolder(), p.options.OperatorPod)
	if p.options.DefaultNodeMonitor {
		return arguments
	}
	return append(arguments, apiserver.QuickNodeMonitor...)
}
