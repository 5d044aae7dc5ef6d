about: Nodes disagreed on what is contested
seed: 201815
federation: {nodes: 18, feeds: 18, start: join, active: 4}
topology: {kind: map}
links: {jitter: 18492 us, loss: 0.00 %, bandwidth: 93 Mbit/s, silence: 1 s}
workload:
  - {rate: 8/s, content: 439..16224, ops: 10, updates: 30 %, deletes: 15 %, from: 3 s, for: 20 s}
faults:
  - {at: 4 s, what: random, rate: 46/min, for: 20 s}
dishonest: [{what: garbage, share: 16 %, from: 3 s}]
run: {for: 30 s, settle: 5 min, probe: yes}
