package livegather

import (
	"context"
	"io"
	"net/http"

	"k8s.io/client-go/tools/remotecommand"
	"k8s.io/streaming/pkg/httpstream"
)

// Exec runs a command in a container of a pod in openshift-etcd. It fails if the command does.
func (c *Cluster) Exec(ctx context.Context, pod, container string, command []string, stdout, stderr io.Writer) error {
	request := c.request(etcdCore+"pods/"+pod+"/exec?stdout=true&stderr=true").Param("container", container)
	for _, word := range command {
		request.Param("command", word)
	}
	// As kubectl does, it uses WebSockets, and SPDY where the API server or a proxy has none.
	websocket, err := remotecommand.NewWebSocketExecutor(c.config, http.MethodGet, request.URL().String())
	if err != nil {
		return err
	}
	spdy, err := remotecommand.NewSPDYExecutor(c.config, http.MethodPost, request.URL())
	if err != nil {
		return err
	}
	executor, err := remotecommand.NewFallbackExecutor(websocket, spdy, func(err error) bool {
		return httpstream.IsUpgradeFailure(err) || httpstream.IsHTTPSProxyError(err)
	})
	if err != nil {
		return err
	}
	return executor.StreamWithContext(ctx, remotecommand.StreamOptions{Stdout: stdout, Stderr: stderr})
}
