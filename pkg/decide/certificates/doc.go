// Package certificates decides what may happen next to the certificates of one signer (rule R14): whether a new signer is made,
// who is trusted, and which certificate is issued from which signer. So the certificates of a running cluster change one after
// the other, and nobody meets one that he does not trust (invariant I13).
//
//	facts.go     what is asked about
//	decide.go    the answers
//	hold.go      what an administrator's hold delays
//	restored.go  when hosts may get the certificates of a restored backup
//
// pkg/operator/certs carries them out. It begins anew with what is stored, so it may end at any moment.
package certificates
