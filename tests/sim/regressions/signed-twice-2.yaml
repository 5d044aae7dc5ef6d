about: Two heads were signed at one version
seed: 102208
federation: {nodes: 17, feeds: 34, start: seeded, active: 5}
topology: {kind: map}
links: {jitter: 5350 us, loss: 0.00 %, bandwidth: 50 Mbit/s, silence: 1 s}
workload:
  - {rate: 4/s, content: 89..2106, ops: 12, updates: 30 %, deletes: 15 %, from: 3 s, for: 20 s}
faults:
  - {at: 4 s, what: random, rate: 29/min, for: 20 s}
  - {at: 4 s, what: govern, rate: 13/min, for: 20 s}
run: {for: 30 s, settle: 5 min, probe: yes}
