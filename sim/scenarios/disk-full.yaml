# Commits fail on those nodes: nothing is acknowledged or lost, and they recover once space is free.
about: The disks of a third of the nodes are full for a minute
federation: {nodes: 60}
links: {jitter: 5 ms}
workload:
  - {rate: 2/s, content: 2 KB}
faults:
  - {at: 30 s, what: disk-full, share: 33 %, for: 1 min}
run: {for: 2 min}
expect: {delivery: 100 %, converge: 1 min}
small: [federation.nodes=20, faults.0.at=10 s, faults.0.for=10 s, run.for=40 s]
