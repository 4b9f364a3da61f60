// Package exhaustive tries every small cluster there is, and checks what the cores decide about it.
//
// For each host a cluster has the role and health of its member, its Machine, its Node and its pods. Two things are made of
// it independently: the Snapshot that the cores see, and what they may and must do. The second is computed here from the
// rules, without the code of pkg/decide, so that faults in what the cores share are found too.
package exhaustive
