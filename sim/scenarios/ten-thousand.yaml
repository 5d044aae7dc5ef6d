about: Ten thousand full nodes receive a thousand deltas within 8 GB
size: large
federation: {nodes: 10000, feeds: 1000}
topology: {kind: map}
links: {bandwidth: 100 Mbit/s, jitter: 1 ms}
workload:
  - {rate: 10/s, even: yes, from: 10 s, count: 1000, content: 1 KB}
run: {for: 2 min}
expect: {delivery: 100 %, memory: 8 GB}
small: [federation.nodes=40, federation.feeds=40, workload.0.from=5 s, workload.0.count=50,
        run.for=20 s]
