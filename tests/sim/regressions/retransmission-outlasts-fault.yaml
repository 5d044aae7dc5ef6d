about: A message lost during a fault still blocked its link when the broadcast was tested
size: small
seed: 3019909
small: []
federation:
  nodes: 13
  kind: full
  store: memory
  start: seeded
  join_over: 0
  feeds: 13
  governors: 3
  view: registry
  active: 3
  spread: plumtree
  fanout: 4
  dials_only: 0 %
  checkpoints: yes
  pace: 1
topology:
  kind: map
  latency: map
  inflation: 1.5
  hop: 1 ms
  hubs: 0
placement:
  by: site
  each: any
  largest_part: no
  site_latency: default
links:
  silence: 1 s
  jitter: 8263 us
  jitter_kind: uniform
  jitter_shape: default
  bandwidth: 19 Mbit/s
  access: any
  downlink: any
  loss: 0 %
  duplicate: 0 %
  reorder: 0 %
  queue: any
classes:
  - {name: "hub", nodes: [0, 1, 2], each: any, place: placement, verify: 0, active: federation, fanout: federation, dials_only: no, publishes: yes}
  - {name: "provider", each: any, place: placement, verify: 0, active: federation, fanout: federation, dials_only: yes, publishes: yes}
workload:
  - {from: 3 s, for: 20 s, rate: 7/s, even: no, in_turn: no, count: any, zipf: 0, burst: 1, ops: 6, content: 447..11629, updates: 30 %, deletes: 15 %}
faults:
  - {what: random, at: 4 s, every: once, for: 20 s, rate: 29/min}
  - {what: crash, at: 10 s, every: once, for: 5 s, count: 3, class: "hub"}
  - {what: crash, at: 14 s, every: once, for: good, count: 1, class: "hub"}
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
