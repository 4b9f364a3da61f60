package network

import (
	"fmt"
	"strings"
	"time"
)

// Link is the way from one host to a TCP port of another. Hosts are given by the groups of their cables.
type Link struct{ From, To uint32 }

// Damage is what happens to the packets of a link's connections, in both directions. The zero value drops them all.
type Damage struct {
	// Loss is the share of packets that is dropped at random.
	Loss float64
	// MaxFrame is the size above which frames are dropped; 0 for no limit.
	MaxFrame int
	Delay    time.Duration
	// All packets are dropped for Down, of each Every.
	Down, Every time.Duration
}

// LinkFilter returns the nftables rules with which the bridge silently drops the connections of these links, new and
// established. Connections in the other direction pass. The rules replace those that were loaded before. A Relay passes
// on what survives a link's Damage.
func LinkFilter(damaged map[Link]Damage, port uint16) string {
	var rules strings.Builder
	rules.WriteString("table bridge links\nflush table bridge links\n")
	rules.WriteString("table bridge links {\nchain forward {\ntype filter hook forward priority 0\n")
	for link := range damaged {
		fmt.Fprintf(&rules, "iifgroup %d oifgroup %d tcp dport %d drop\n", link.From, link.To, port)
		fmt.Fprintf(&rules, "iifgroup %d oifgroup %d tcp sport %d drop\n", link.To, link.From, port)
	}
	return rules.String() + "}\n}\n"
}
