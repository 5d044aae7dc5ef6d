# Links are ordered, like TCP: a lost message is retransmitted with growing delays. Timers that
# mistake a slow peer for a dead one would fetch everything twice.
about: Half of all messages are lost and retransmitted
federation: {nodes: 60}
links: {jitter: 5 ms, loss: 50 %}
workload:
  - {rate: 1/s, content: 1 KB, for: 2 min}
run: {for: 150 s, settle: 10 min}
expect: {delivery: 100 %}
small: [federation.nodes=20, workload.0.for=20 s, run.for=30 s]
