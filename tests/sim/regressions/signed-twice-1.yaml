about: Two heads were signed at one version
seed: 101958
federation: {nodes: 4, feeds: 8, start: seeded, active: 5}
topology: {kind: whole}
links: {jitter: 7534 us, loss: 2.47 %, bandwidth: 3 Mbit/s, silence: 1 s}
workload:
  - {rate: 1/s, content: 473..8021, ops: 12, updates: 30 %, deletes: 15 %, from: 3 s, for: 20 s}
faults:
  - {at: 4 s, what: random, rate: 12/min, for: 20 s}
  - {at: 4 s, what: govern, rate: 27/min, for: 20 s}
run: {for: 30 s, settle: 5 min, probe: yes}
