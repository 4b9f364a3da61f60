package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"strings"

	"github.com/spf13/cobra"

	"github.com/openshift/cluster-etcd-operator/lab/internal/cli/view"
	"github.com/openshift/cluster-etcd-operator/lab/internal/cluster/control"
	"github.com/openshift/cluster-etcd-operator/lab/internal/cluster/plane"
	"github.com/openshift/cluster-etcd-operator/lab/internal/host/faults"
)

func newStatus() *cobra.Command {
	var asJSON bool
	command := &cobra.Command{
		Use:   "status",
		Short: "Print how the running lab is",
		Args:  noArguments,
		RunE: func(*cobra.Command, []string) error {
			reply, err := control.Ask(control.Request{Operation: control.Status})
			if err != nil {
				return err
			}
			if asJSON {
				fmt.Println(string(reply.Status))
				return nil
			}
			var status plane.Status
			if err := json.Unmarshal(reply.Status, &status); err != nil {
				return fmt.Errorf("read status: %w", err)
			}
			fmt.Print(view.Table(status))
			return nil
		},
	}
	command.Flags().BoolVar(&asJSON, "json", false, "print everything as JSON")
	return command
}

func newHost() *cobra.Command {
	var help strings.Builder
	help.WriteString("Do something to a host of the running lab. The actions:\n\n")
	for _, act := range faults.Acts() {
		fmt.Fprintf(&help, "  %-16s %s\n", act.Name, act.Help)
	}
	return &cobra.Command{
		Use:   "host NAME ACTION [PEER]",
		Short: "Power off, partition, pause a host, and undo it",
		Long:  strings.TrimRight(help.String(), "\n"),
		Args: func(_ *cobra.Command, arguments []string) error {
			if len(arguments) != 2 && len(arguments) != 3 {
				return usageError{fmt.Errorf("want the host's name and an action, got %d arguments; see `etcdlab host --help`", len(arguments))}
			}
			act, found := faults.ActNamed(arguments[1])
			if !found {
				return usageError{fmt.Errorf("unknown action %q; see `etcdlab host --help`", arguments[1])}
			}
			if err := act.CheckPeer(arguments[0], strings.Join(arguments[2:], "")); err != nil {
				return usageError{err}
			}
			return nil
		},
		RunE: func(_ *cobra.Command, arguments []string) error {
			peer := strings.Join(arguments[2:], "")
			_, err := control.Ask(control.Request{Operation: control.Host, Name: arguments[0], Action: arguments[1], Peer: peer})
			return err
		},
	}
}

func newExec() *cobra.Command {
	return &cobra.Command{
		Use:   "exec [-- COMMAND [ARGUMENT...]]",
		Short: "Run a command inside the running lab; without one, a shell",
		Long: `Run a command inside the lab's namespaces. kubectl, oc, etcdctl, etcdutl and
lab-ssh are there and set up; whatever else this machine has can be used
too. It exits with the command's own exit status.`,
		RunE: func(_ *cobra.Command, arguments []string) error {
			if len(arguments) == 0 {
				arguments = []string{"sh"}
			}
			return execute(arguments)
		},
	}
}

// execute runs the command with this program's terminal, or, where it has none,
// with its standard streams.
func execute(arguments []string) error {
	request := control.Request{Operation: control.Exec, Arguments: arguments}
	for _, name := range []string{"TERM", "LANG", "LC_ALL"} {
		if value, set := os.LookupEnv(name); set {
			request.Environment = append(request.Environment, name+"="+value)
		}
	}
	if isTerminal(os.Stdin) && isTerminal(os.Stdout) {
		return executeOnTerminal(request)
	}
	reply, err := control.Ask(request, os.Stdin, os.Stdout, os.Stderr)
	return exitWith(reply, err)
}

func exitWith(reply control.Reply, err error) error {
	if err != nil {
		return err
	}
	if reply.ExitCode != 0 {
		return exitStatus(reply.ExitCode)
	}
	return nil
}

var errNoTerminal = errors.New("this machine gives no terminal")
