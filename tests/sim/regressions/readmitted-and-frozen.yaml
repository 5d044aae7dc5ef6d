about: A feed frozen after readmission was shown by nodes with an older head
seed: 5421702
federation: {nodes: 9, feeds: 18, start: seeded, active: 4}
topology: {kind: map}
links: {jitter: 13283 us, loss: 0.00 %, bandwidth: 30 Mbit/s, silence: 1 s}
workload:
  - {rate: 1/s, content: 329..19019, ops: 8, updates: 30 %, deletes: 15 %, from: 3 s, for: 20 s}
faults:
  - {at: 4 s, what: random, rate: 47/min, for: 20 s}
  - {at: 4 s, what: govern, rate: 30/min, for: 20 s}
run: {for: 30 s, settle: 5 min, probe: yes}
