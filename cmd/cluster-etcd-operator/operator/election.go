package operator

import (
	"context"
	"errors"
	"fmt"
	"time"

	configv1 "github.com/openshift/api/config/v1"
	"github.com/openshift/library-go/pkg/config/client"
	"github.com/openshift/library-go/pkg/config/clusterstatus"
	"github.com/openshift/library-go/pkg/config/leaderelection"
	"github.com/openshift/library-go/pkg/controller/controllercmd"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"
	"k8s.io/klog/v2"

	"github.com/openshift/cluster-etcd-operator/pkg/operator"
	"github.com/openshift/cluster-etcd-operator/pkg/operator/lease"
)

// startTimeout is how long a start waits for the API server. library-go's server cannot start without it.
const startTimeout = 30 * time.Second

// waitForAPI spares the pod a crash loop during a short outage. What follows reports every error.
func waitForAPI(ctx context.Context, kubeconfig string) {
	config, err := client.GetKubeConfigOrInClusterConfig(kubeconfig, nil)
	if err != nil {
		return
	}
	config.Timeout = 3 * time.Second
	if kube, err := kubernetes.NewForConfig(config); err == nil {
		_ = wait.PollUntilContextTimeout(ctx, time.Second, startTimeout, true, func(context.Context) (bool, error) {
			_, err := kube.Discovery().ServerVersion()
			return err == nil, nil
		})
	}
}

// lead runs the operator while it holds the lease. The lease's times are OpenShift's, unless they are configured.
func lead(ctx context.Context, cc *controllercmd.ControllerContext, configured configv1.LeaderElection, s operator.Settings) error {
	times := leaderelection.LeaderElectionDefaulting(configured, cc.OperatorNamespace, lease.DefaultName)
	if configured.LeaseDuration.Duration == 0 && configured.RenewDeadline.Duration == 0 && configured.RetryPeriod.Duration == 0 {
		limited, cancel := context.WithTimeout(ctx, 5*time.Second)
		defer cancel()
		if infrastructure, err := clusterstatus.GetClusterInfraStatus(limited, cc.KubeConfig); err != nil {
			klog.ErrorS(err, "The topology is not known, so the lease is that of a highly available cluster")
		} else if infrastructure.ControlPlaneTopology == configv1.SingleReplicaTopologyMode {
			times = leaderelection.LeaderElectionSNOConfig(times)
		}
	}
	config := rest.CopyConfig(cc.ProtoKubeConfig)
	config.Timeout = times.RenewDeadline.Duration
	election, err := leaderelection.ToLeaderElectionWithLease(config, times, component, s.Identity)
	if err != nil {
		return fmt.Errorf("prepare the leader election: %w", err)
	}
	kube, err := kubernetes.NewForConfig(config)
	if err != nil {
		return fmt.Errorf("prepare the leader election: %w", err)
	}
	return lease.Lead(ctx, election, kube.CoreV1().Pods(cc.OperatorNamespace), func(ctx context.Context) error {
		err := operator.Run(ctx, cc, s)
		if errors.Is(err, operator.ErrRestored) {
			klog.InfoS("Exiting to start with empty caches", "cause", err)
			return nil
		}
		return err
	})
}
