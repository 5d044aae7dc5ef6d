# broken_want says: still differ.*1 documents missing
# Node 1 misses a takedown and writes the next charter, so it alone has the document. The hub
# must find it among its peers.
about: A content came back too slowly after a takedown
federation: {nodes: 30, feeds: 1}
classes:
  - {name: hub, nodes: [0]}
  - {name: keeper, nodes: [1], dials_only: yes}
  - {name: provider, dials_only: yes}
workload: [{rate: 1/s, even: yes, from: 2 s, count: 1}]
faults:
  - {at: 4 s, what: crash, class: keeper, for: 4 s}
  - {at: 5 s, what: takedown, nodes: [0]}
  - {at: 7 s, what: crash, class: hub, for: 3 s}
  - {at: 7 s, what: crash, class: provider, for: 3 s}
  - {at: 9 s, what: rotate}
run: {for: 20 s, settle: 40 s}
