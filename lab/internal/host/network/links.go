package network

import (
	"fmt"
	"strings"
)

// Link is the way from one host to a TCP port of another. Hosts are given by the groups of their cables.
type Link struct{ From, To uint32 }

// LinkFilter returns the nftables rules with which the bridge silently drops the connections of these links, new and
// established. Connections in the other direction pass. The rules replace those that were loaded before.
func LinkFilter(cut []Link, port uint16) string {
	var rules strings.Builder
	rules.WriteString("table bridge links\nflush table bridge links\n")
	rules.WriteString("table bridge links {\nchain forward {\ntype filter hook forward priority 0\n")
	for _, link := range cut {
		fmt.Fprintf(&rules, "iifgroup %d oifgroup %d tcp dport %d drop\n", link.From, link.To, port)
		fmt.Fprintf(&rules, "iifgroup %d oifgroup %d tcp sport %d drop\n", link.To, link.From, port)
	}
	return rules.String() + "}\n}\n"
}
