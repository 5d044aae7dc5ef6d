about: Round trips of a full link delayed updates for seconds
seed: 5300201
federation: {nodes: 17, feeds: 17, start: seeded, active: 3}
topology: {kind: map}
links: {jitter: 10233 us, loss: 0.00 %, bandwidth: 1 Mbit/s, silence: 1 s}
workload:
  - {rate: 6/s, content: 384..17586, ops: 10, updates: 30 %, deletes: 15 %, from: 3 s, for: 20 s}
faults:
  - {at: 4 s, what: random, rate: 20/min, for: 20 s}
  - {at: 4 s, what: govern, rate: 8/min, for: 20 s}
run: {for: 30 s, settle: 5 min, probe: yes}
