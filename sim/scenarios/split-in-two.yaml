about: The federation splits into two random halves for a minute
federation: {nodes: 100}
topology: {kind: map}
links: {bandwidth: 100 Mbit/s, jitter: 1 ms}
workload:
  - {rate: 2/s, content: 2 KB}
faults:
  - {at: 30 s, what: partition, parts: 2, for: 1 min}
run: {for: 2 min}
expect: {delivery: 100 %, converge: 30 s}
small: [federation.nodes=20, faults.0.at=10 s, faults.0.for=10 s, run.for=35 s]
