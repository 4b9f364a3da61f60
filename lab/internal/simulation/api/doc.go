// Package api is an API server in memory, with the real server-side apply. It has no admission, RBAC, validation or
// defaults.
//
//	store.go   the objects and their history, also for the stand-ins of Kubernetes' controllers
//	write.go   what a create, update, patch, deletion or eviction does
//	http.go    requests and answers
//	watch.go   watches
package api
