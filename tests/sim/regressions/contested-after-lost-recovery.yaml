about: "A rotation drops the recovery of a contested feed: nodes that had followed it return to the contested one"
size: small
seed: 4002271
small: []
federation:
  nodes: 4
  kind: full
  store: memory
  start: seeded
  join_over: 0
  feeds: 4
  governors: 3
  view: registry
  active: 5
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
  jitter: 9500 us
  jitter_kind: uniform
  jitter_shape: default
  bandwidth: 8 Mbit/s
  access: any
  downlink: any
  loss: 0 %
  duplicate: 0 %
  reorder: 0 %
  queue: any
classes: []
workload:
  - {from: 3 s, for: 20 s, rate: 3/s, even: no, in_turn: no, count: any, zipf: 0, burst: 1, ops: 2, content: 204..857, updates: 30 %, deletes: 15 %}
faults:
  - {what: random, at: 4 s, every: once, for: 20 s, rate: 43/min}
  - {what: govern, at: 4 s, every: once, for: 20 s, rate: 30/min}
  - {what: join, at: 4 s, every: once, count: 3}
dishonest:
  - {what: fork, from: 3 s, count: 1}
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
