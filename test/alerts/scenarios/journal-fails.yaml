name: journal-fails
about: All hosts miss a compaction, so their journals have a gap; then their backups leave no room for the journal.
control-planes: 3
deadline: 10m
steps:
- wait: {until: 'healthyVoters == 3 and condition("EtcdJournalCurrent").status == "True"', within: 4m}
- run: {command: [pkill, -STOP, -f, "[b]ackup --hourly"]}
- run: {command: [sh, -c, 'etcdctl put a 1 && etcdctl put a 2 && sleep 30 && etcdctl put a 3'], within: 1m}
- run:
    command: [sh, -c, 'etcdctl compact --physical "$$(etcdctl put a 4 -w fields | sed -n "s/.Revision. : //p")" && pkill -KILL -f "[b]ackup --hourly"']
- wait: {until: 'condition("EtcdJournalCurrent").reason == "JournalGap"', within: 3m}
# Each backup claims to take the whole share of the disk.
- run: {command: [sh, -c, 'sed -i "s/\"bytes\": [0-9]*/\"bytes\": 600000000/" hosts/*/root/var/lib/etcd-auto-backup/20*/backup_*.json']}
- wait: {until: 'condition("EtcdJournalCurrent").reason == "JournalWaitsForRoom"', within: 3m}
- sleep: {for: 20s}
finally:
- operator("Degraded").status != "True"
