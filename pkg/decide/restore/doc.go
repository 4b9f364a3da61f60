// Package restore decides what a host may do before etcd starts there with restored data (rules R17.1, R17.5). Only one cluster may live: the
// others that had a vote in the old one must have lost it, or must not run. It also decides how a rebuild on new hosts is finished (R17.11).
package restore
