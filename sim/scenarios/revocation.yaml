# Afterwards no peer talks to their nodes, whatever those publish. They include the first node,
# through which the others joined.
about: Governors revoke six of forty participants, five at once, then one more
federation: {nodes: 40}
links: {jitter: 5 ms}
workload:
  - {rate: 4/s, content: 1 KB}
faults:
  - {at: 20 s, what: revoke, count: 5}
  - {at: 35 s, what: revoke, nodes: [0]}
  - {at: 45 s, what: recover, count: 3}
run: {for: 1 min}
expect: {delivery: 100 %, converge: 30 s}
small: [federation.nodes=15, faults.0.count=2, faults.0.at=10 s, faults.1.at=15 s,
        faults.2.at=20 s, faults.2.count=2, run.for=30 s]
