# broken_older_head says: still differ.* at 1.1 .* at 1.6
# Node 1 returns with a freeze that names an older head. That head must reach the nodes beyond its
# neighbours before their next audit.
about: An announcement of the older head that a freeze made the best was ignored
federation: {nodes: 30, feeds: 1, active: 3}
topology: {kind: map}
links: {jitter: 30 ms}
classes:
  - {name: behind, nodes: [1]}
  - {name: ahead}
workload: [{rate: 2/s, even: yes, from: 4 s, for: 2 s}]
faults:
  - {at: 3 s, what: crash, class: behind, for: 5 s}
  - {at: 7 s, what: freeze, class: ahead, for: 3 s}
  - {at: 9 s, what: revoke, nodes: [0]}
run: {for: 20 s, settle: 20 s}
