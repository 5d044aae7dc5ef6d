about: Heads under a renewal that was not carried over were refused
seed: 203660
federation: {nodes: 14, feeds: 28, start: seeded, active: 4}
topology: {kind: map}
links: {jitter: 1675 us, loss: 0.00 %, bandwidth: 68 Mbit/s, silence: 1 s}
workload:
  - {rate: 6/s, content: 423..14266, ops: 6, updates: 30 %, deletes: 15 %, from: 3 s, for: 20 s}
faults:
  - {at: 4 s, what: random, rate: 49/min, for: 20 s}
dishonest: [{what: withhold, share: 14 %, from: 3 s}]
run: {for: 30 s, settle: 5 min, probe: yes}
