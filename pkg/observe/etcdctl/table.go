package etcdctl

import (
	"cmp"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/openshift/cluster-etcd-operator/pkg/decide/facts"
)

// unknownLeader is the Leader of a row of a table that lacks the leader's own row.
const unknownLeader = math.MaxUint64

// tableRows returns the rows, by column, of the tables of `-w table` that have a certain column.
// Of a command that was run again, the last answer counts.
func tableRows(output []byte, column string) (all []map[string]string) {
	var head []string
	earlier := 0
	for line := range strings.Lines(string(output)) {
		cells := strings.Split(line, "|")
		for i := range cells {
			cells[i] = strings.TrimSpace(cells[i])
		}
		if slices.Contains(cells, "ENDPOINT") || slices.Contains(cells, "PEER ADDRS") {
			head, earlier = cells, len(all)
		} else if len(cells) > 1 && len(cells) == len(head) && slices.Contains(head, column) {
			// A long cell continues in the next line, whose first cell is empty.
			if cells[1] != "" || len(all) == 0 {
				switch i := slices.IndexFunc(all, func(row map[string]string) bool { return row[head[1]] == cells[1] }); {
				case i >= 0 && i < earlier && column != "HEALTH":
					// A former leader or member may have no row now.
					all, earlier = all[earlier:], 0
				case i >= 0:
					all = slices.Delete(all, i, i+1)
				}
				all = append(all, map[string]string{})
			}
			for i, name := range head {
				all[len(all)-1][name] = strings.TrimSpace(all[len(all)-1][name] + " " + cells[i])
			}
		}
	}
	return all
}

// plainStatus matches a row of `endpoint status` without -w. etcd 3.6 has added the optional columns.
var plainStatus = regexp.MustCompile(`(?m)^(\S+), ([0-9a-f]+), (3\S+), (?:\S*, )?([\d.]+ \w?B), (?:([^,]+), \S+%, ([^,]+), )?` +
	`(true|false), (true|false), (\d+), (\d+), (\d+),(.*)`)

const plainStatusHead = "|ENDPOINT|ID|VERSION|DB SIZE|IN USE|QUOTA|IS LEADER|IS LEARNER|RAFT TERM|RAFT INDEX|RAFT APPLIED INDEX|ERRORS\n"

// statusTable parses `endpoint status` without -w json, which has no cluster ID and no revision.
func statusTable(output []byte) (statuses []StatusRow) {
	rows := tableRows(plainStatus.ReplaceAll(output, []byte(plainStatusHead+"|$1|$2|$3|$4|$5|$6|$7|$8|$9|$10|$11|$12")), "RAFT TERM")
	leader := facts.First(rows, func(row map[string]string) bool { return row["IS LEADER"] == "true" })
	for _, row := range rows {
		s := StatusRow{
			Endpoint: row["ENDPOINT"], MemberID: number(row["ID"], 16), Leader: cmp.Or(number(leader["ID"], 16), unknownLeader),
			Learner: row["IS LEARNER"] == "true", Version: row["VERSION"], Errors: []string{row["ERRORS"]},
			Term: number(row["RAFT TERM"], 10), Index: number(row["RAFT INDEX"], 10), AppliedIndex: number(row["RAFT APPLIED INDEX"], 10),
			Size: size(row["DB SIZE"]), InUse: size(row["IN USE"]), Quota: size(row["QUOTA"]),
		}
		if row["IS LEADER"] == "true" {
			s.Leader = s.MemberID
		} else if strings.Contains(row["ERRORS"], "no leader") {
			s.Leader = 0
		}
		statuses = append(statuses, s)
	}
	return statuses
}

// number and size return 0, which means unknown, for a cell that is missing or not a number.
func number(cell string, base int) uint64 {
	n, _ := strconv.ParseUint(cell, base, 64)
	return n
}

func size(cell string) int64 {
	digits, unit, _ := strings.Cut(cell, " ")
	n, _ := strconv.ParseFloat(digits, 64)
	return int64(n * map[string]float64{"B": 1, "kB": 1e3, "MB": 1e6, "GB": 1e9}[unit])
}
