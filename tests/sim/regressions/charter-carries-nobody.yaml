about: A charter written where nobody was known yet carried nobody over
seed: 5312226
federation: {nodes: 10, feeds: 10, start: join, active: 5}
topology: {kind: map}
links: {jitter: 16762 us, loss: 0.88 %, bandwidth: 1 Mbit/s, silence: 1 s}
workload:
  - {rate: 6/s, content: 162..16639, ops: 5, updates: 30 %, deletes: 15 %, from: 3 s, for: 20 s}
faults:
  - {at: 4 s, what: random, rate: 36/min, for: 20 s}
  - {at: 4 s, what: govern, rate: 20/min, for: 20 s}
run: {for: 30 s, settle: 5 min, probe: yes}
