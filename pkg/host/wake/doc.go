// Package wake gives a host new certificates for etcd after all of them expired while the cluster slept (rule R14.8).
//
// etcd accepts no expired certificate, no host has the signer's key, and without etcd there is no API server to ask. But API
// servers have a key with which they log in to etcd, and the operator has it too. Whoever has that key can read and write
// everything in etcd, so it may as well be the key of a signer. The first host makes that signer, and a file with it for the
// others. Each host issues its own certificates, for the keys that it has.
//
//	signer.go  the signer; the operator makes the same one
//	host.go    what is on the host, and why nothing may be done
//	wake.go    says what will be done, and does it
//	end.go     ends etcd, so that the kubelet starts it again
//
// Hosts whose addresses have changed need certificates in the same way (rule R5.8):
//
//	readdress.go  checks the new addresses, and leaves them for the next start of etcd
package wake
