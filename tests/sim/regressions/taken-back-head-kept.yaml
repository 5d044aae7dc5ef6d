about: A head that a recovery took back was kept
seed: 100428
federation: {nodes: 7, feeds: 7, start: seeded, active: 4}
topology: {kind: map}
links: {jitter: 4153 us, loss: 0.00 %, bandwidth: 90 Mbit/s, silence: 1 s}
workload:
  - {rate: 2/s, content: 373..4097, ops: 1, updates: 30 %, deletes: 15 %, from: 3 s, for: 20 s}
faults:
  - {at: 4 s, what: random, rate: 53/min, for: 20 s}
  - {at: 4 s, what: govern, rate: 28/min, for: 20 s}
run: {for: 30 s, settle: 5 min, probe: yes}
