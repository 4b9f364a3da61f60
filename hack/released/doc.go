// Command released fails if something that a release offered is gone. It compares subcommands, flags and make targets with
// released.txt, and the Go names of pkg with the tree of the commit in commit.txt, using apidiff.
//
//	go run ./hack/released --release DIRECTORY BINARY...   # check; hack/verify.sh runs this
//	go run ./hack/released --add BINARY...                 # add to released.txt; hack/release.sh runs this
package main
