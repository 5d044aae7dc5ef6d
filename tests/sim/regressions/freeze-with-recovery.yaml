# broken_named_stale says: still differ
# Governors freeze the feed of node 0 at a head that its recovery at node 1 rolls back.
about: A simultaneous freeze and recovery ended in two ways
federation: {nodes: 4, feeds: 1}
workload: [{rate: 5/s, even: yes, from: 4 s, for: 2 s}]
faults:
  - {at: 3 s, what: crash, nodes: [1], for: 6 s}
  - {at: 7 s, what: revoke, nodes: [0]}
  - {at: 8 s, what: crash, nodes: [0, 2, 3], for: 3 s}
  - {at: 10 s, what: recover, nodes: [0]}
run: {for: 20 s, settle: 5 min, probe: yes}
