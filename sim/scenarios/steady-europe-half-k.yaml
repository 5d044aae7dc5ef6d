# Like steady-europe-4k but with small documents, so that announcements, membership and checkpoints
# are a larger share of the traffic.
about: A thousand nodes on the European map, one delta a second with half a kilobyte of content
size: large
federation: {nodes: 1000, feeds: 1000, view: registry, active: 7, spread: plumtree}
topology: {kind: map}
links: {bandwidth: 100 Mbit/s, jitter: 1 ms}
workload:
  - {rate: 20/s, content: 512, in_turn: yes, even: yes, from: 10 s, count: 1000} # warm-up
  - {rate: 20/s, content: 512, in_turn: yes, even: yes, from: 5 min, count: 1000}
  - {rate: 20/s, content: 512, in_turn: yes, even: yes, from: 10 min, count: 1000}
  - {rate: 1/s, content: 512, from: 11 min}
run: {for: 16 min}
measure: {from: 11 min}
expect: {delivery: 100 %, last_ratio: 3}
small: [federation.nodes=30, federation.feeds=30, workload.0.from=3 s, workload.0.count=30,
        workload.1.from=5 s, workload.1.count=30, workload.2.from=7 s, workload.2.count=30,
        workload.3.from=9 s, run.for=40 s, measure.from=10 s,
        expect.last_ratio=any]
