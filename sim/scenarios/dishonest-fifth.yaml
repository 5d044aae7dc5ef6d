# Each Byzantine behaviour runs on one node in forty. Honest nodes must still receive everything
# that honest nodes publish, and must never show data that its participant did not sign.
about: A fifth of the nodes are Byzantine, with eight different behaviours
size: large
federation: {nodes: 1000, feeds: 1000, view: registry, active: 7, spread: plumtree}
topology: {kind: map}
links: {bandwidth: 100 Mbit/s, jitter: 1 ms}
workload:
  - {rate: 1/s, content: 4 KB}
dishonest:
  - {what: fork, share: 2.5 %}
  - {what: withhold, share: 2.5 %}
  - {what: stale, share: 2.5 %}
  - {what: flood, share: 2.5 %}
  - {what: signature, share: 2.5 %}
  - {what: root, share: 2.5 %}
  - {what: announce, share: 2.5 %}
  - {what: garbage, share: 2.5 %}
run: {for: 10 min}
expect: {delivery: 100 %}
small: [federation.nodes=40, federation.feeds=40, run.for=40 s,
        dishonest.0.count=1, dishonest.1.count=1, dishonest.2.count=1, dishonest.3.count=1,
        dishonest.4.count=1, dishonest.5.count=1, dishonest.6.count=1, dishonest.7.count=1]
