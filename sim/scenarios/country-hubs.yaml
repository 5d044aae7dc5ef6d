# Each country has one hub, linked to all other hubs; providers link to their country's hub.
about: Two hundred providers, each linked to its country's hub
federation: {nodes: 200, view: static}
topology: {kind: two-tier, hubs: 1}
links: {bandwidth: 100 Mbit/s, jitter: 1 ms}
workload:
  - {rate: 1/s, content: 2 KB}
run: {for: 1 min}
expect: {delivery: 100 %}
small: [federation.nodes=50, run.for=30 s]
