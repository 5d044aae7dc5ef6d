# New nodes join through a single node, and later through any member. They must not displace the
# links between existing members.
about: Two hundred nodes join within five seconds, fifty more a minute later
federation: {nodes: 200, start: join, join_over: 5 s, feeds: 50}
topology: {kind: map}
links: {bandwidth: 100 Mbit/s, jitter: 1 ms}
workload:
  - {rate: 2/s, content: 1 KB, from: 10 s}
faults:
  - {at: 1 min, what: join, count: 50}
run: {for: 2 min}
expect: {delivery: 100 %, converge: 30 s}
small: [federation.nodes=20, federation.feeds=5, faults.0.count=5, faults.0.at=20 s, run.for=40 s]
