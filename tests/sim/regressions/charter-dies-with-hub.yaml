about: A newcomer is a member only under a rival charter that died with its hub
size: small
seed: 5015793
small: []
federation:
  nodes: 6
  kind: full
  store: memory
  start: seeded
  join_over: 0
  feeds: 12
  governors: 3
  view: registry
  active: 4
  spread: plumtree
  fanout: 4
  dials_only: 0 %
  checkpoints: yes
  pace: 1
topology:
  kind: whole
  latency: 10 ms
  inflation: 1.5
  hop: 1 ms
placement:
  by: site
  each: any
  largest_part: no
  site_latency: default
links:
  silence: 1 s
  jitter: 9130 us
  jitter_kind: uniform
  jitter_shape: default
  bandwidth: 1 Mbit/s
  access: any
  downlink: any
  loss: 0 %
  duplicate: 0 %
  reorder: 0 %
  queue: 53
classes:
  - {name: "hub", nodes: [0, 1], each: any, place: placement, verify: 0, active: federation, fanout: federation, dials_only: no, publishes: yes}
  - {name: "provider", each: any, place: placement, verify: 0, active: federation, fanout: federation, dials_only: yes, publishes: yes}
workload:
  - {from: 3 s, for: 20 s, rate: 5/s, even: no, in_turn: no, count: any, zipf: 0, burst: 1, ops: 9, content: 109..15710, updates: 30 %, deletes: 15 %}
faults:
  - {what: random, at: 4 s, every: once, for: 20 s, rate: 1/s}
  - {what: govern, at: 4 s, every: once, for: 20 s, rate: 23/min}
  - {what: crash, at: 14 s, every: once, for: 12 s, count: 2, class: "hub"}
  - {what: crash, at: 11 s, every: once, for: good, count: 1, class: "hub"}
dishonest: []
bootstrap:
  peers: none
  honest: drawn
  dishonest: drawn
  eclipsed_after: 1 min
run:
  for: 30 s
  settle: 5 min
  probe: yes
measure:
  from: 0
expect:
  delivery: any
  redundancy: any
  bytes_ratio: any
  last_ratio: any
  converge: any
  heal_bytes: any
  growth: any
  memory: any
  speed: any
  eclipsed: any
