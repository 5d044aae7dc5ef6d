# The node keeps publishing to its own replica, and it and the others catch up soon afterwards.
about: One node is isolated for a minute
federation: {nodes: 50}
links: {jitter: 5 ms}
workload:
  - {rate: 2/s, content: 1 KB}
faults:
  - {at: 30 s, what: isolate, nodes: [7], for: 1 min}
run: {for: 2 min}
expect: {delivery: 100 %, converge: 30 s}
small: [federation.nodes=15, faults.0.at=10 s, faults.0.for=10 s, run.for=35 s]
