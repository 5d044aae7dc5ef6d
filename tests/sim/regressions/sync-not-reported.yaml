about: A node was in sync, but did not report it
seed: 100586
federation: {nodes: 5, feeds: 5, start: join, active: 3}
topology: {kind: map}
links: {jitter: 15398 us, loss: 0.00 %, bandwidth: 15 Mbit/s, silence: 1 s}
workload:
  - {rate: 1/s, content: 290..12496, ops: 9, updates: 30 %, deletes: 15 %, from: 3 s, for: 20 s}
faults:
  - {at: 4 s, what: random, rate: 41/min, for: 20 s}
  - {at: 4 s, what: govern, rate: 23/min, for: 20 s}
run: {for: 30 s, settle: 5 min, probe: yes}
