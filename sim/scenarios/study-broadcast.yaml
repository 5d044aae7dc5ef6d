# Compares broadcast protocols as the share of dial-only nodes grows: see simulate/guide.md.
# The second workload is a warm-up, in which each feed publishes once, as it would have on joining.
# The nodes are light because GossipSub runs only on those.
about: A thousand nodes on the European map, one 2 KB delta a second, most nodes behind NAT
federation: {kind: light, nodes: 1000, dials_only: 90 %}
topology: {kind: map}
modules:
  gossipsub: {d: 6}
  gossipsub-hubs: {file: gossipsub, d: 6, d_hi: 2000} # hubs accept all that graft
workload:
  - {rate: 1/s, content: 2 KB, from: 30 s}
  - {rate: 100/s, even: yes, in_turn: yes, content: 100, from: 10 s, count: 1000}
run: {for: 150 s, settle: 10 s}
measure: {from: 30 s}
expect: {delivery: 100 %}
small: [federation.nodes=300, workload.1.count=300]
