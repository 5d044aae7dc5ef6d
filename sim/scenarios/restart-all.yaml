# After a faulty release or a power cut, all nodes restart at the same moment and ask for what they
# missed. Intervals and jitter must prevent a thundering herd.
about: All nodes restart at once
federation: {nodes: 100}
topology: {kind: map}
links: {bandwidth: 100 Mbit/s, jitter: 1 ms}
workload:
  - {rate: 2/s, content: 2 KB}
faults:
  - {at: 1 min, what: restart}
run: {for: 2 min}
expect: {delivery: 100 %, converge: 30 s}
small: [federation.nodes=30, faults.0.at=15 s, run.for=40 s]
