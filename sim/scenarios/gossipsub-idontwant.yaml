# After "Libp2p GossipSub IDONTWANT Message Performance Impact" (Vac, 28 October 2024), which finds
# 18 to 21 % less traffic with IDONTWANT for 500 KB messages. own-protocols.md compares:
#   fedcat-sim sweep gossipsub-idontwant --vary modules.gossipsub.idontwant=no,yes --seeds 1..5
# The post gives all values but degree, d_lazy and prune_backoff, which are from Vac's test node.
# As in the post, the links are fixed instead of chosen by the daemon's view.
about: GossipSub with and without IDONTWANT, two thousand nodes and 500 KB messages
federation: {kind: light, nodes: 2000, view: static, spread: gossipsub}
topology: {kind: regular, degree: 16, latency: 40 ms..130 ms}
classes:
  - {name: mbit50, share: 20 %, up: 50 Mbit/s, down: 50 Mbit/s}
  - {name: mbit75, share: 20 %, up: 75 Mbit/s, down: 75 Mbit/s}
  - {name: mbit100, share: 20 %, up: 100 Mbit/s, down: 100 Mbit/s}
  - {name: mbit125, share: 20 %, up: 125 Mbit/s, down: 125 Mbit/s}
  - {name: mbit150, share: 20 %, up: 150 Mbit/s, down: 150 Mbit/s}
modules:
  gossipsub:
    d: 8
    d_lo: 6
    d_hi: 12
    d_lazy: 6
    gossip_factor: 0.05
    heartbeat: 1000 ms
    prune_backoff: 3 s
    flood_publish: no
    idontwant_cancels: no # in the post, IDONTWANT counts only before a node starts relaying
workload:
  - {rate: 15/min, even: yes, from: 20 s, count: 10, content: 500 KB}
run: {for: 65 s, settle: 10 s}
measure: {from: 20 s}
expect: {delivery: 100 %}
small: [federation.nodes=200]
