# Checks two targets: bytes on all links (including membership and anti-entropy) relative to the
# minimum for any scheme, and time to the last node relative to the direct latency to the farthest.
# Both are measured after a warm-up, which builds the trees that feeds borrow.
about: A thousand nodes on the European map, one delta a second with 4 KB of content
size: large
federation: {nodes: 1000, feeds: 1000, view: registry, active: 7, spread: plumtree}
topology: {kind: map}
links: {bandwidth: 100 Mbit/s, jitter: 1 ms}
workload:
  - {rate: 20/s, content: 4 KB, in_turn: yes, even: yes, from: 10 s, count: 1000} # warm-up
  - {rate: 20/s, content: 4 KB, in_turn: yes, even: yes, from: 5 min, count: 1000}
  - {rate: 20/s, content: 4 KB, in_turn: yes, even: yes, from: 10 min, count: 1000}
  - {rate: 1/s, content: 4 KB, from: 11 min}
run: {for: 16 min}
measure: {from: 11 min}
expect: {delivery: 100 %, bytes_ratio: 1.15, last_ratio: 3}
# The cost of membership does not shrink with the number of nodes, so the small variant is laxer.
small: [federation.nodes=30, federation.feeds=30, workload.0.from=3 s, workload.0.count=30,
        workload.1.from=5 s, workload.1.count=30, workload.2.from=7 s, workload.2.count=30,
        workload.3.from=9 s, run.for=40 s, measure.from=10 s,
        expect.bytes_ratio=any, expect.last_ratio=any]
