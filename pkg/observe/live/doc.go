// Package live reads a running cluster for all controllers at once (rule R10.2).
//
//   - Objects come from caches that the API server filters. Workers are not cached, except for their Cluster API Machines.
//   - A cache that has not synced, or whose watch fails, makes its facts unknown (rule R10.1).
//   - An object that is not in a filtered cache may exist: it is read live, by name. Whether anybody has a member's address
//     is read live too, but only while no Machine owns that member (rules R6.4, R6.5).
//   - Between two passes it keeps a call open to each voter, so that a lost voter is noticed at once
//     (docs/adr/0011-idle-passes-and-what-ends-them.md).
//
// It writes nothing.
package live
