about: A thousand full nodes receive ten thousand deltas, ten per second, faster than real time
size: large
federation: {nodes: 1000, feeds: 1000}
topology: {kind: map}
links: {bandwidth: 100 Mbit/s, jitter: 1 ms}
workload:
  - {rate: 10/s, even: yes, from: 10 s, count: 10000, content: 1 KB}
run: {for: 1020 s}
expect: {delivery: 100 %, speed: 1}
small: [federation.nodes=30, federation.feeds=30, workload.0.count=200, run.for=35 s]
