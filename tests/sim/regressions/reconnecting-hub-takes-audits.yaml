# no broken build: since freezes start comparisons, no known fault leaves work to periodic audits; test_sync.c tests the fix
about: A dishonest hub that kept reconnecting took every audit of its neighbours
size: small
seed: 2010290
small: []
federation:
  nodes: 10
  kind: full
  store: memory
  start: seeded
  join_over: 0
  feeds: 10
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
  jitter: 16606 us
  jitter_kind: uniform
  jitter_shape: default
  bandwidth: 4 Mbit/s
  access: any
  downlink: any
  loss: 0 %
  duplicate: 0 %
  reorder: 0 %
  queue: 38
classes:
  - {name: "hub", nodes: [0, 1], each: any, place: placement, verify: 0, active: federation, fanout: federation, dials_only: no, publishes: yes}
  - {name: "provider", each: any, place: placement, verify: 0, active: federation, fanout: federation, dials_only: yes, publishes: yes}
workload:
  - {from: 3 s, for: 20 s, rate: 3/s, even: no, in_turn: no, count: any, zipf: 0, burst: 1, ops: 1, content: 278..987, updates: 30 %, deletes: 15 %}
faults:
  - {what: random, at: 4 s, every: once, for: 20 s, rate: 58/min}
  - {what: govern, at: 4 s, every: once, for: 20 s, rate: 14/min}
  - {what: join, at: 16 s, every: once, count: 1}
dishonest:
  - {what: stale, from: 3 s, class: "hub", count: 1}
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
