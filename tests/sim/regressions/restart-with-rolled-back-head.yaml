about: A node restarted while a second recovery had rolled back the head that it held
size: small
seed: 1000857
small: []
federation:
  nodes: 14
  kind: full
  store: memory
  start: seeded
  join_over: 0
  feeds: 14
  governors: 3
  view: registry
  active: 5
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
  jitter: 8821 us
  jitter_kind: uniform
  jitter_shape: default
  bandwidth: 72 Mbit/s
  access: any
  downlink: any
  loss: 0 %
  duplicate: 0 %
  reorder: 0 %
  queue: any
classes:
  - {name: "hub", nodes: [0, 1, 2, 3, 4], each: any, place: placement, verify: 0, active: federation, fanout: federation, dials_only: no, publishes: yes}
  - {name: "provider", each: any, place: placement, verify: 0, active: federation, fanout: federation, dials_only: yes, publishes: yes}
workload:
  - {from: 3 s, for: 20 s, rate: 7/s, even: no, in_turn: no, count: any, zipf: 0, burst: 1, ops: 4, content: 365..954, updates: 30 %, deletes: 15 %}
faults:
  - {what: random, at: 4 s, every: once, for: 20 s, rate: 48/min}
  - {what: crash, at: 16 s, every: once, for: 5 s, count: 5, class: "hub"}
  - {what: join, at: 16 s, every: once, count: 1}
dishonest:
  - {what: root, from: 3 s, class: "hub", count: 3}
bootstrap:
  peers: 4
  honest: 1
  dishonest: drawn
  eclipsed_after: 10 s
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
