# broken_counter says: signed two heads
# Node 1 recovers the feed of node 0 and dies before its new head is fetched. Node 0 then opens the
# same incarnation.
about: Two heads were signed at one version
federation: {nodes: 3, feeds: 1}
topology: {kind: whole, latency: 100 ms}
faults:
  - {at: 5 s, what: freeze, nodes: [0, 2], for: 2 ms}
  - {at: 5001 ms, what: recover, nodes: [0]}
  - {at: 5150 ms, what: crash, nodes: [1]}
run: {for: 20 s, settle: 5 min, probe: yes}
