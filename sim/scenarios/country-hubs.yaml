# Each country has one reachable hub. The providers are behind NAT: they only dial out, and choose
# their hubs as the daemon does.
about: Two hundred nodes, of which only one hub per country accepts connections
federation: {nodes: 200}
topology: {kind: map, countries: EU}
classes:
  - {name: hub, place: country, each: 1}
  - {name: provider, dials_only: yes}
links: {bandwidth: 100 Mbit/s, jitter: 1 ms}
workload:
  - {rate: 1/s, content: 2 KB, from: 10 s}
run: {for: 70 s}
expect: {delivery: 100 %}
small: [federation.nodes=50, run.for=30 s]
