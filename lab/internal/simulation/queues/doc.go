// Package queues keeps client-go's work queues without metrics. Import it for that effect.
//
// A queue with metrics waits for their goroutine when it shuts down, and library-go's worker spins meanwhile. On one
// processor that lasts until Go preempts it, which costs half a second for each operator that exits.
package queues

import (
	_ "unsafe" // For go:linkname: client-go does not export its provider of no metrics.

	"k8s.io/client-go/util/workqueue"
)

//go:linkname none k8s.io/client-go/util/workqueue.globalMetricsProvider
var none workqueue.MetricsProvider

// Only the first call counts. Go initializes this package before Kubernetes' metrics, by the order of their paths.
func init() { workqueue.SetProvider(none) }
