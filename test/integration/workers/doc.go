// Package workers measures, on a real API server, that thousands of workers cost the operator nothing.
package workers
