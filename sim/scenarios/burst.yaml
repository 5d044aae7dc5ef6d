# Models a nightly import: a quiet period, then two hundred deltas at once.
about: Repeated bursts of two hundred deltas over slow uplinks
federation: {nodes: 60}
links: {access: 20 Mbit/s, jitter: 5 ms}
workload:
  - {rate: 5/s, burst: 200, content: 1 KB..16 KB, even: yes, for: 100 s}
run: {for: 2 min}
expect: {delivery: 100 %}
small: [federation.nodes=20, workload.0.burst=40, workload.0.for=20 s, run.for=30 s]
