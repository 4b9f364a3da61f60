// Command labclusterapi runs Cluster API's own Machine controller in the lab. It is a module of its own, so that only
// the scenarios with `cluster-api: true` download and build it. Package lab/internal/cluster/twins plays the rest.
package main
