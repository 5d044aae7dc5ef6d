about: A head of an incarnation that no charter carried over was kept
seed: 5321766
federation: {nodes: 10, feeds: 10, start: join, active: 3}
topology: {kind: map}
links: {jitter: 10680 us, loss: 0.00 %, bandwidth: 63 Mbit/s, silence: 1 s}
workload:
  - {rate: 2/s, content: 212..6902, ops: 3, updates: 30 %, deletes: 15 %, from: 3 s, for: 20 s}
faults:
  - {at: 4 s, what: random, rate: 41/min, for: 20 s}
  - {at: 4 s, what: govern, rate: 26/min, for: 20 s}
run: {for: 30 s, settle: 5 min, probe: yes}
