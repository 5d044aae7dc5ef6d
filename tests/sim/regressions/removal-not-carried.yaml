about: A feed whose removal no charter carried over was not fetched again
size: small
seed: 30762
small: []
federation:
  nodes: 8
  kind: full
  store: memory
  start: seeded
  join_over: 0
  feeds: 16
  governors: 3
  view: registry
  active: 4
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
  jitter: 10095 us
  jitter_kind: uniform
  jitter_shape: default
  bandwidth: 64 Mbit/s
  access: any
  downlink: any
  loss: 2.09 %
  duplicate: 0 %
  reorder: 0 %
  queue: any
classes:
  - {name: "hub", nodes: [0], each: any, place: placement, verify: 0, active: federation, fanout: federation, dials_only: no, publishes: yes}
  - {name: "provider", each: any, place: placement, verify: 0, active: federation, fanout: federation, dials_only: yes, publishes: yes}
workload:
  - {from: 3 s, for: 20 s, rate: 1/s, even: no, in_turn: no, count: any, zipf: 0, burst: 1, ops: 7, content: 417..3593, updates: 30 %, deletes: 15 %}
faults:
  - {what: random, at: 4 s, every: once, for: 20 s, rate: 47/min}
  - {what: govern, at: 4 s, every: once, for: 20 s, rate: 22/min}
  - {what: crash, at: 4 s, every: once, for: 9 s, count: 1, class: "hub"}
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
