about: What a recovery takes back counted as lost
seed: 5000147
federation: {nodes: 4, feeds: 4, start: seeded, active: 4}
topology: {kind: map}
links: {jitter: 14912 us, loss: 3.59 %, bandwidth: 6 Mbit/s, silence: 1 s}
workload:
  - {rate: 6/s, content: 228..16435, ops: 9, updates: 30 %, deletes: 15 %, from: 3 s, for: 20 s}
faults:
  - {at: 4 s, what: random, rate: 32/min, for: 20 s}
  - {at: 4 s, what: govern, rate: 14/min, for: 20 s}
run: {for: 30 s, settle: 5 min, probe: yes}
