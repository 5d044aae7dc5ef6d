# no broken build: the budget and the rules for a full line are no single check
# Seed 9000179 of `check`. The joiners asked for more than their lines carry, blamed each peer in
# turn, and had not caught up after five minutes.
about: Joiners with 500 kbit/s never caught up
seed: 9000179
federation: {nodes: 6, start: join, join_over: 0, feeds: 6, active: 3, checkpoints: yes}
topology: {kind: whole, latency: 10 ms}
links: {jitter: 18045 us, bandwidth: 27 Mbit/s, loss: 0.21 %}
classes: [{name: joiner, count: 0, down: 500 kbit/s}]
workload:
  - {from: 3 s, for: 20 s, rate: 7/s, ops: 12, content: 130..17320, updates: 30 %, deletes: 15 %}
  - {from: 12 s, for: 11 s, rate: 1/s, content: 1 KB, updates: 50 %, class: joiner}
faults:
  - {what: random, at: 4 s, for: 20 s, rate: 52/min}
  - {what: govern, at: 4 s, for: 20 s, rate: 12/min}
  - {what: join, at: 11 s, count: 1, class: joiner}
  - {what: join, at: 12 s, count: 1, class: joiner}
  - {what: join, at: 13 s, count: 1, class: joiner}
  - {what: join, at: 14 s, count: 1, class: joiner}
  - {what: crash, at: 11 s, for: 3 s, count: 1}
dishonest: [{what: flood, from: 3 s, share: 12 %}]
run: {for: 30 s, settle: 5 min, probe: yes}
