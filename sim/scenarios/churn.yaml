# Nodes crash and restart after five minutes on average, over lossy links. As in steady-europe-4k, a
# warm-up first builds the trees that feeds borrow.
about: A fifth of a thousand nodes crash every hour, and one message in a hundred is lost
size: large
federation: {nodes: 1000, feeds: 1000, view: registry, active: 7, spread: plumtree}
topology: {kind: map}
links: {bandwidth: 100 Mbit/s, jitter: 1 ms, loss: 1 %}
workload:
  - {rate: 20/s, content: 4 KB, in_turn: yes, even: yes, from: 10 s, count: 1000} # warm-up
  - {rate: 20/s, content: 4 KB, in_turn: yes, even: yes, from: 2 min, count: 1000}
  - {rate: 1/s, content: 4 KB, from: 4 min}
faults:
  - {what: churn, rate: 20 %/h, down: 5 min}
run: {for: 30 min, settle: 15 min}
measure: {from: 5 min}
expect: {delivery: 100 %, redundancy: 0.5}
# The small variant has a higher churn rate to make up for its short run.
small: [federation.nodes=30, federation.feeds=30, workload.0.from=3 s, workload.0.count=30,
        workload.1.from=5 s, workload.1.count=30, workload.2.from=8 s,
        faults.0.rate=10000 %/h, faults.0.down=5 s, run.for=40 s, run.settle=5 min,
        measure.from=10 s, expect.redundancy=any]
