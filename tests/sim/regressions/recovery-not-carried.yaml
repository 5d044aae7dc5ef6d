about: A recovery that no charter carried over let nobody publish again
seed: 5200018
federation: {nodes: 5, feeds: 10, start: seeded, active: 5}
topology: {kind: whole}
links: {jitter: 15499 us, loss: 0.00 %, bandwidth: 2 Mbit/s, silence: 1 s}
workload:
  - {rate: 3/s, content: 85..7847, ops: 12, updates: 30 %, deletes: 15 %, from: 3 s, for: 20 s}
faults:
  - {at: 4 s, what: random, rate: 19/min, for: 20 s}
  - {at: 4 s, what: govern, rate: 27/min, for: 20 s}
run: {for: 30 s, settle: 5 min, probe: yes}
