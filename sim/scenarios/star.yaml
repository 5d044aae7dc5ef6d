# The worst-case topology: all updates pass through one node.
about: Fifty nodes that reach each other only through the first
federation: {nodes: 50, view: static}
topology: {kind: star, latency: 10 ms}
links: {bandwidth: 100 Mbit/s, jitter: 1 ms}
workload:
  - {rate: 1/s, content: 2 KB}
run: {for: 1 min}
expect: {delivery: 100 %}
small: [federation.nodes=15, run.for=30 s]
