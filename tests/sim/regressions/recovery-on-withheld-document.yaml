about: A recovery builds on a forked head whose document nobody was sent
size: small
seed: 5000010
small: []
federation:
  nodes: 7
  kind: full
  store: memory
  start: seeded
  join_over: 0
  feeds: 7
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
  jitter: 13231 us
  jitter_kind: uniform
  jitter_shape: default
  bandwidth: 99 Mbit/s
  access: any
  downlink: any
  loss: 0 %
  duplicate: 0 %
  reorder: 0 %
  queue: 9
classes: []
workload:
  - {from: 3 s, for: 20 s, rate: 4/s, even: no, in_turn: no, count: any, zipf: 0, burst: 1, ops: 2, content: 388..836, updates: 30 %, deletes: 15 %}
faults:
  - {what: random, at: 4 s, every: once, for: 20 s, rate: 28/min}
dishonest:
  - {what: fork, from: 3 s, share: 22 %}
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
