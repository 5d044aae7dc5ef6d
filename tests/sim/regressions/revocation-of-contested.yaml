about: A head that a revocation names was held back where its feed was contested
seed: 5610052
federation: {nodes: 4, feeds: 8, start: seeded, active: 3}
topology: {kind: whole}
links: {jitter: 1021 us, loss: 4.87 %, bandwidth: 30 Mbit/s, queue: 46, silence: 1 s}
workload:
  - {rate: 8/s, content: 462..14821, ops: 1, updates: 30 %, deletes: 15 %, from: 3 s, for: 20 s}
faults:
  - {at: 4 s, what: random, rate: 30/min, for: 20 s}
  - {at: 4 s, what: govern, rate: 5/min, for: 20 s}
dishonest: [{what: fork, share: 21 %, from: 3 s}]
run: {for: 30 s, settle: 5 min, probe: yes}
