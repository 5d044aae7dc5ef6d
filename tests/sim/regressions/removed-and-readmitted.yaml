about: A removed feed was still shown where its readmission arrived at once
seed: 5420513
federation: {nodes: 4, feeds: 8, start: seeded, active: 5}
topology: {kind: whole}
links: {jitter: 15381 us, loss: 0.00 %, bandwidth: 35 Mbit/s, silence: 1 s}
workload:
  - {rate: 2/s, content: 81..11327, ops: 12, updates: 30 %, deletes: 15 %, from: 3 s, for: 20 s}
faults:
  - {at: 4 s, what: random, rate: 37/min, for: 20 s}
  - {at: 4 s, what: govern, rate: 24/min, for: 20 s}
dishonest: [{what: garbage, share: 21 %, from: 3 s}]
run: {for: 30 s, settle: 5 min, probe: yes}
