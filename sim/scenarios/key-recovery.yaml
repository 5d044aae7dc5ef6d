# Their feeds open a new incarnation, and all nodes switch to it.
about: Five participants lose their keys and recover, and the governors rotate the charter
federation: {nodes: 40}
links: {jitter: 5 ms}
workload:
  - {rate: 1/s, content: 1 KB}
faults:
  - {at: 20 s, what: recover, count: 5}
  - {at: 40 s, what: rotate}
run: {for: 90 s}
expect: {converge: 30 s}
small: [federation.nodes=15, faults.0.count=2, faults.0.at=10 s, faults.1.at=20 s, run.for=40 s]
