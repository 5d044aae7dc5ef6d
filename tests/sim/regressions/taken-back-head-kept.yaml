# broken_taken_back says: still differ
# Node 1 recovers the feed of node 0 while its last heads are on their way. Both die before anyone
# has fetched the new head. Only node 4 has a head that still counts.
about: A head that a recovery took back was kept
federation: {nodes: 5, feeds: 1}
topology: {kind: whole, latency: 100 ms}
workload: [{rate: 20/s, even: yes, from: 4 s, for: 1 s}]
faults:
  - {at: 4500 ms, what: crash, nodes: [4], for: 3 s}
  - {at: 5 s, what: freeze, nodes: [0, 2, 3], for: 2 ms}
  - {at: 5001 ms, what: recover, nodes: [0]}
  - {at: 5150 ms, what: crash, nodes: [0, 1]}
run: {for: 20 s, settle: 5 min, probe: yes}
