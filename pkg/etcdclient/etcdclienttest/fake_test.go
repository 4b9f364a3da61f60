package etcdclienttest

import (
	"testing"
	"testing/synctest"
)

func TestFakeKeepsTheContract(t *testing.T) {
	RunContract(t, Implementation{
		New: func(t *testing.T, spec Options) Subject { return New(t, spec) },
		Run: synctest.Test,
	})
}
