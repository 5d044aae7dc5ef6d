# no broken build: the median is no single check
# Node 2 starts eight hours ahead. Its peers' two votes differ, and it took the later one.
about: A node far ahead dated a head by a peer that was half an hour ahead
federation: {nodes: 3}
workload: [{rate: 5/s, even: yes, in_turn: yes, from: 13 s, for: 1 s}]
faults:
  - {at: 4 s, what: crash, nodes: [2], for: 5 s}
  - {at: 8 s, what: clock-jump, nodes: [2], skew: 8 h, for: 7 s}
  - {at: 8 s, what: clock-jump, nodes: [0], skew: 30 min, for: 7 s}
run: {for: 20 s, settle: 5 min, probe: yes}
