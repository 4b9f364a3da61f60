package explain

import "testing"

func TestOnlyEvidenceNamesTheStockOperator(t *testing.T) {
	g := stockGather(t)
	g.says("", "STOCK", "!which operator")
	g.remove("namespaces/openshift-etcd/")
	g.says("", "STOCK", "!which operator")
	g.remove("cluster-scoped-resources/")
	g.says("", "not known which operator runs", "!STOCK", "!takeover")
}
