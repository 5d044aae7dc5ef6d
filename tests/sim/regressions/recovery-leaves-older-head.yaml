about: A recovery left an older head with some nodes and nothing with others
seed: 5423067
federation: {nodes: 10, feeds: 10, start: seeded, active: 4}
topology: {kind: whole}
links: {jitter: 13179 us, loss: 4.58 %, bandwidth: 9 Mbit/s, silence: 1 s}
workload:
  - {rate: 7/s, content: 269..6575, ops: 3, updates: 30 %, deletes: 15 %, from: 3 s, for: 20 s}
faults:
  - {at: 4 s, what: random, rate: 58/min, for: 20 s}
  - {at: 4 s, what: govern, rate: 15/min, for: 20 s}
run: {for: 30 s, settle: 5 min, probe: yes}
