// Package endpoints keeps ConfigMap etcd-endpoints equal to the voters: the key is the member's id in hexadecimal, the value
// the address of its first peer URL. API servers and starting members find etcd through it, and a removal waits until it is
// right (rule R6.2).
//
// It is written only from a member list that was read right before. If the list or one address cannot be read, it stays. Each
// change restarts the API servers, so one change drops the replaced voter and adds the new one (rule R13.9):
// pkg/decide/membership says when.
package endpoints
