package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/signal"
	"path/filepath"

	"github.com/spf13/cobra"
	"golang.org/x/sys/unix"

	"github.com/openshift/cluster-etcd-operator/lab/internal/cli/parts"
	"github.com/openshift/cluster-etcd-operator/lab/internal/cli/session"
	"github.com/openshift/cluster-etcd-operator/lab/internal/cli/view"
)

func newUp() *cobra.Command {
	var options session.Options
	var etcd string
	command := &cobra.Command{
		Use:   "up",
		Short: "Start the lab and watch it until Ctrl-C",
		Long: `Start the lab and watch it. On a terminal a table is redrawn each second;
elsewhere a line is printed when something has changed. Ctrl-C ends the lab.

The first time, the parts are built, and how long that takes is printed. Later
starts build only what has changed.`,
		Args: noArguments,
		RunE: func(command *cobra.Command, _ []string) error {
			if err := checkCounts(options); err != nil {
				return err
			}
			if options.OperatorPod && options.Operator == "" {
				return usageError{errors.New("--operator-pod needs --operator-binary")}
			}
			if options.APIServerPods && options.PrivateEtcd {
				return usageError{errors.New("--api-server-pods cannot be combined with --private-etcd")}
			}
			if options.Operator != "" {
				if err := findOperator(&options); err != nil {
					return err
				}
			}
			if err := checkEtcd(etcd); err != nil {
				return err
			}
			return up(command.Context(), options, etcd)
		},
	}
	flags := command.Flags()
	flags.IntVar(&options.ControlPlanes, "control-planes", 3, "number of control-plane hosts, each with an etcd member (1, 3 or 5)")
	flags.IntVar(&options.Workers, "workers", 0, "number of worker hosts")
	flags.StringVar(&options.Keep, "keep", "", "empty or new folder to work in; it is kept afterwards, with logs and data")
	flags.StringVar(&etcd, "etcd-version", "", etcdVersionHelp)
	flags.StringVar(&options.Operator, "operator-binary", "", "program to run as the operator, and to start again when it ends; its log is log/operator.log in the work folder")
	flags.BoolVar(&options.OperatorPod, "operator-pod", false, "run --operator-binary as the Deployment in manifests/, with Services and NetworkPolicies")
	flags.BoolVar(&options.APIServerPods, "api-server-pods", false, "run an API server on each control-plane host, as a static pod")
	flags.BoolVar(&options.PrivateEtcd, "private-etcd", false, "give the API server an etcd of its own, to watch what happens without quorum")
	flags.BoolVar(&options.MachineSet, "machine-set", false, "run the operator of ControlPlaneMachineSets as well")
	flags.BoolVar(&options.ClusterAPI, "cluster-api", false, "run the Machine controller of Cluster API as well")
	flags.BoolVar(&options.Fsync, "fsync", false, "let etcd wait for the disk at each write, as in production; the faults of slow disks need it")
	flags.BoolVar(&options.DataDisks, "data-disks", false, "give each etcd a file system of its own, in memory; the fill-disk fault needs it")
	return command
}

const etcdVersionHelp = "version of etcd, such as v3.6.4, which is built from the Go module proxy and kept; +27s adds the request timeout of OpenShift's build (default: " + parts.DefaultEtcd + ")"

// checkEtcd checks the form of a version, if one is given.
func checkEtcd(version string) error {
	if version == "" {
		return nil
	}
	if err := parts.CheckEtcdVersion(version); err != nil {
		return usageError{fmt.Errorf("--etcd-version: %w", err)}
	}
	return nil
}

// provideEtcd builds that version of etcd, if one is given, below the folder of
// programs in options.
func provideEtcd(ctx context.Context, options *session.Options, version string) error {
	if version == "" {
		return nil
	}
	var err error
	options.Etcd, err = parts.BuildEtcd(ctx, options.Programs, version, os.Stderr)
	if errors.Is(err, parts.ErrEtcdVersion) {
		return usageError{fmt.Errorf("--etcd-version: %w", err)}
	}
	return err
}

// provide builds the controllers that few labs need, if there is a checkout to build from.
func provide(ctx context.Context, machineSet, clusterAPI, encryption bool) error {
	repository, missing := parts.Repository()
	if missing != nil {
		return nil
	}
	if machineSet {
		if err := parts.BuildMachineSet(ctx, repository, os.Stderr); err != nil {
			return err
		}
	}
	if encryption {
		if err := parts.BuildEncryption(ctx, repository, os.Stderr); err != nil {
			return err
		}
	}
	if clusterAPI {
		return parts.BuildClusterAPI(ctx, repository, os.Stderr)
	}
	return nil
}

func checkCounts(options session.Options) error {
	if n := options.ControlPlanes; n != 1 && n != 3 && n != 5 {
		return usageError{fmt.Errorf("--control-planes must be 1, 3 or 5, not %d", n)}
	}
	if n := options.Workers; n < 0 || n > 20 {
		return usageError{fmt.Errorf("--workers must be between 0 and 20, not %d", n)}
	}
	return nil
}

// findOperator makes the path absolute: the lab runs elsewhere.
func findOperator(options *session.Options) error {
	path, err := filepath.Abs(options.Operator)
	if err != nil {
		return fmt.Errorf("find the operator: %w", err)
	}
	info, err := os.Stat(path)
	if err != nil {
		return usageError{fmt.Errorf("--operator-binary: %w", err)}
	}
	if info.IsDir() || info.Mode()&0o111 == 0 {
		return usageError{fmt.Errorf("--operator-binary: %s is no program", path)}
	}
	options.Operator = path
	return nil
}

func up(ctx context.Context, options session.Options, etcd string) error {
	ctx, stop := signal.NotifyContext(ctx, os.Interrupt, unix.SIGTERM, unix.SIGHUP)
	defer stop()
	claimed, err := session.Claim()
	if err != nil {
		return err
	}
	if err := removeLeftovers(os.TempDir()); err != nil {
		return err
	}
	if options.Programs, err = programs(ctx); err != nil {
		return err
	}
	if err := provideEtcd(ctx, &options, etcd); err != nil {
		return err
	}
	if err := provide(ctx, options.MachineSet, options.ClusterAPI, options.EncryptionControllers); err != nil {
		return err
	}
	lab, err := claimed.Start(options)
	if err != nil {
		return err
	}
	screen := view.New(os.Stdout, isTerminal(os.Stdout))
	if err := lab.Run(ctx, screen.Show); err != nil {
		return err
	}
	if options.Keep != "" {
		fmt.Println("the lab has ended; its logs and data are in", lab.Work)
	}
	return nil
}

// programs brings the parts up to date, if there is a checkout to build from,
// and returns their folder: the checkout's, or the one beside this program.
func programs(ctx context.Context) (string, error) {
	repository, missing := parts.Repository()
	if missing == nil {
		return parts.Build(ctx, repository, os.Stderr)
	}
	executable, err := os.Executable()
	if err != nil {
		return "", fmt.Errorf("find this program: %w", err)
	}
	beside := filepath.Join(filepath.Dir(executable), "lab")
	if _, err := os.Stat(filepath.Join(beside, "kubernetes")); err == nil {
		return beside, nil
	}
	return "", fmt.Errorf("the lab's parts are neither built nor can they be: %w", missing)
}

func newBuild() *cobra.Command {
	var version string
	build := &cobra.Command{
		Use:   "build",
		Short: "Build the parts that `up` needs, where they are not up to date",
		Args:  noArguments,
		RunE: func(command *cobra.Command, _ []string) error {
			ctx, stop := signal.NotifyContext(command.Context(), os.Interrupt, unix.SIGTERM)
			defer stop()
			folder, err := programs(ctx)
			if err != nil {
				return err
			}
			var options session.Options
			options.Programs = folder
			if err := provideEtcd(ctx, &options, version); err != nil {
				return err
			}
			fmt.Println("all parts are in", folder)
			return nil
		},
	}
	build.Flags().StringVar(&version, "etcd-version", "", "also build this version of etcd, into etcd-VERSION beside the parts")
	return build
}

func isTerminal(file *os.File) bool {
	_, err := unix.IoctlGetTermios(int(file.Fd()), unix.TCGETS)
	return err == nil
}
