# broken_aside says: still differ.* at 1.2 .* at 0.0
# Node 1 recovers the feed of node 0 while its last head is on its way. Both die before anyone has
# fetched the new head, and a newcomer refuses the old one.
about: A recovery left an older head with some nodes and nothing with others
federation: {nodes: 4, feeds: 1}
topology: {kind: whole, latency: 100 ms}
workload: [{rate: 1/s, even: yes, from: 4950 ms, count: 1}]
faults:
  - {at: 5 s, what: freeze, nodes: [0, 2, 3], for: 2 ms}
  - {at: 5001 ms, what: recover, nodes: [0]}
  - {at: 5150 ms, what: crash, nodes: [0, 1]}
  - {at: 8 s, what: join, count: 1}
run: {for: 20 s, settle: 5 min, probe: yes}
