about: The only hub left is an eclipsed newcomer, which refuses the providers
size: small
seed: 2001841
small: []
federation:
  nodes: 5
  kind: full
  store: memory
  start: seeded
  join_over: 0
  feeds: 5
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
  jitter: 12169 us
  jitter_kind: uniform
  jitter_shape: default
  bandwidth: 44 Mbit/s
  access: any
  downlink: any
  loss: 0 %
  duplicate: 0 %
  reorder: 0 %
  queue: any
classes:
  - {name: "hub", nodes: [0, 1], each: any, place: placement, verify: 0, active: federation, fanout: federation, dials_only: no, publishes: yes}
  - {name: "provider", each: any, place: placement, verify: 0, active: federation, fanout: federation, dials_only: yes, publishes: yes}
workload:
  - {from: 3 s, for: 20 s, rate: 7/s, even: no, in_turn: no, count: any, zipf: 0, burst: 1, ops: 1, content: 209..562, updates: 30 %, deletes: 15 %}
faults:
  - {what: random, at: 4 s, every: once, for: 20 s, rate: 9/min}
  - {what: govern, at: 4 s, every: once, for: 20 s, rate: 17/min}
  - {what: crash, at: 8 s, every: once, for: 13 s, count: 1, class: "hub"}
  - {what: crash, at: 13 s, every: once, for: good, count: 1, class: "hub"}
  - {what: join, at: 9 s, every: once, count: 3}
dishonest:
  - {what: eclipse, from: 3 s, class: "hub", count: 1}
bootstrap:
  peers: 2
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
