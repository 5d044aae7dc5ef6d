about: A content came back too slowly after a takedown
seed: 5420121
federation: {nodes: 17, feeds: 17, start: seeded, active: 5}
topology: {kind: map}
links: {jitter: 15034 us, loss: 0.00 %, bandwidth: 56 Mbit/s, silence: 1 s}
workload:
  - {rate: 3/s, content: 114..13284, ops: 3, updates: 30 %, deletes: 15 %, from: 3 s, for: 20 s}
faults:
  - {at: 4 s, what: random, rate: 49/min, for: 20 s}
  - {at: 4 s, what: govern, rate: 15/min, for: 20 s}
dishonest: [{what: withhold, share: 22 %, from: 3 s}]
run: {for: 30 s, settle: 5 min, probe: yes}
