about: An announcement of the older head that a freeze made the best was ignored
size: small
seed: 3014655
small: []
federation:
  nodes: 14
  kind: full
  store: memory
  start: join
  join_over: 0
  feeds: 14
  governors: 3
  view: registry
  active: 3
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
  jitter: 3761 us
  jitter_kind: uniform
  jitter_shape: default
  bandwidth: 25 Mbit/s
  access: any
  downlink: any
  loss: 0.58 %
  duplicate: 0 %
  reorder: 0 %
  queue: 47
classes:
  - {name: "hub", nodes: [0, 1], each: any, place: placement, verify: 0, active: federation, fanout: federation, dials_only: no, publishes: yes}
  - {name: "provider", each: any, place: placement, verify: 0, active: federation, fanout: federation, dials_only: yes, publishes: yes}
workload:
  - {from: 3 s, for: 20 s, rate: 2/s, even: no, in_turn: no, count: any, zipf: 0, burst: 1, ops: 4, content: 348..997, updates: 30 %, deletes: 15 %}
faults:
  - {what: random, at: 4 s, every: once, for: 20 s, rate: 43/min}
  - {what: govern, at: 4 s, every: once, for: 20 s, rate: 29/min}
  - {what: crash, at: 28 s, every: once, for: good, count: 1, class: "hub"}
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
