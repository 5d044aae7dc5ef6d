# After Plumtree (Leitao, Pereira, Rodrigues, SRDS 2007): one shared tree over HyParView, one sender.
# Two broadcasts prune the overlay to a tree; from then on each node gets each message once.
# It repeats the paper's experiment, so neither the view nor the single tree is the daemon's.
about: Plumtree's shared tree over HyParView, ten thousand nodes and one sender
size: large
federation: {kind: light, nodes: 10000, feeds: 1, start: join, join_over: 500 s, view: hyparview, active: 5, spread: plumtree-shared}
topology: {kind: whole, latency: 10 ms}
workload:
  - {rate: 6/min, even: yes, from: 800 s, content: 100}
run: {for: 1300 s, settle: 30 s}
measure: {from: 900 s}
expect: {delivery: 100 %, redundancy: 0.01}
small: [federation.nodes=300, federation.join_over=20 s, workload.0.from=50 s, measure.from=100 s,
        run.for=150 s]
