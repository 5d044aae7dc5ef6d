about: A hundred thousand full nodes with one shared registry receive ten deltas within 16 GB
size: large
federation: {nodes: 100000, feeds: 100}
topology: {kind: map}
links: {bandwidth: 100 Mbit/s, jitter: 1 ms}
workload:
  - {rate: 1/s, even: yes, from: 20 s, count: 10, content: 1 KB}
run: {for: 40 s, settle: 1 min}
expect: {delivery: 100 %, memory: 16 GB}
small: [federation.nodes=50, federation.feeds=10, workload.0.from=5 s, run.for=20 s]
