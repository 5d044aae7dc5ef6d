# The worst case: only one node accepts connections, so all updates pass through it.
about: Fifty nodes that reach each other only through the first
federation: {nodes: 50}
topology: {kind: star, latency: 10 ms}
classes:
  - {name: hub, nodes: [0]}
  - {name: provider, dials_only: yes}
links: {bandwidth: 100 Mbit/s, jitter: 1 ms}
workload:
  - {rate: 1/s, content: 2 KB, from: 5 s}
run: {for: 1 min}
expect: {delivery: 100 %}
small: [federation.nodes=15, run.for=30 s]
