about: Two halves find each other by their audits alone
seed: 5100036
federation: {nodes: 10, feeds: 20, start: seeded, active: 3}
topology: {kind: whole}
links: {jitter: 6947 us, loss: 0.00 %, bandwidth: 97 Mbit/s, silence: 1 s}
workload:
  - {rate: 4/s, content: 465..13148, ops: 8, updates: 30 %, deletes: 15 %, from: 3 s, for: 20 s}
faults:
  - {at: 4 s, what: random, rate: 21/min, for: 20 s}
  - {at: 4 s, what: govern, rate: 25/min, for: 20 s}
run: {for: 30 s, settle: 5 min, probe: yes}
