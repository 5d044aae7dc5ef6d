# broken_earlier_states says: still differ.* at 1.1 .* at 1.2
# The hub drops the feed of node 3, whose removal node 1 then does not carry over. Node 2 returns
# with the last head, in a state that the hub was once in.
about: A feed whose removal no charter carried over was not fetched again
federation: {nodes: 4}
classes:
  - {name: hub, nodes: [0]}
  - {name: owner, nodes: [3], dials_only: yes}
  - {name: provider, dials_only: yes}
workload: [{rate: 1/s, even: yes, from: 3 s, count: 1, class: owner}]
faults:
  - {at: 2 s, what: crash, nodes: [1], for: 6 s}
  - {at: 5 s, what: crash, nodes: [2], for: 25 s}
  - {at: 5 s, what: crash, nodes: [3]}
  - {at: 6 s, what: remove, nodes: [3]}
  - {at: 7 s, what: freeze, nodes: [0], for: 3 s}
  - {at: 9 s, what: rotate}
run: {for: 35 s, settle: 5 min, probe: yes}
