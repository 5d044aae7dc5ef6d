about: A simultaneous freeze and recovery ended in two ways
seed: 101322
federation: {nodes: 5, feeds: 5, start: join, active: 3}
topology: {kind: whole}
links: {jitter: 1984 us, loss: 0.68 %, bandwidth: 85 Mbit/s, silence: 1 s}
workload:
  - {rate: 5/s, content: 281..11891, ops: 8, updates: 30 %, deletes: 15 %, from: 3 s, for: 20 s}
faults:
  - {at: 4 s, what: random, rate: 39/min, for: 20 s}
  - {at: 4 s, what: govern, rate: 16/min, for: 20 s}
dishonest: [{what: signature, share: 13 %, from: 3 s}]
run: {for: 30 s, settle: 5 min, probe: yes}
