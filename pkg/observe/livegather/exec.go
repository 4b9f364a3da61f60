package livegather

import (
	"context"
	"io"

	"k8s.io/client-go/tools/remotecommand"
)

// Exec runs a command in a container of a pod in openshift-etcd. It fails if the command does.
func (c *Cluster) Exec(ctx context.Context, pod, container string, command []string, stdout, stderr io.Writer) error {
	request := c.request(etcdCore+"pods/"+pod+"/exec?stdout=true&stderr=true").Param("container", container)
	for _, word := range command {
		request.Param("command", word)
	}
	executor, err := c.executor(request.URL())
	if err != nil {
		return err
	}
	return executor.StreamWithContext(ctx, remotecommand.StreamOptions{Stdout: stdout, Stderr: stderr})
}
