# Slow nodes must not be treated as dead: they keep their links, and downstream nodes do not wait
# for them.
about: Messages to and from a tenth of the nodes take twenty times as long
federation: {nodes: 100}
topology: {kind: map}
links: {bandwidth: 100 Mbit/s, jitter: 1 ms}
workload:
  - {rate: 2/s, content: 2 KB}
faults:
  - {at: 10 s, what: slow, share: 10 %, factor: 20}
run: {for: 2 min}
expect: {delivery: 100 %}
small: [federation.nodes=20, run.for=30 s]
