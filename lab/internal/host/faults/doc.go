// Package faults lists what the lab can do to a host or to the operator, and how that is
// undone. Scenarios, random walks, the verdict, the report and `etcdlab host` all read
// it: a new fault is one entry.
package faults
