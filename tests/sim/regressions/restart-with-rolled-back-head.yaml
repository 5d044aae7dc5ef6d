# broken_hidden_as_lost says: lost version
# Node 0 recovers its feed, and node 1 does so again before it hears of that. Node 0 restarts
# between the second certificate and its head.
about: A node restarted while a second recovery had rolled back the head that it held
federation: {nodes: 2, feeds: 1}
topology: {kind: whole, latency: 100 ms}
workload: [{rate: 1/s, even: yes, from: 2 s, count: 1}]
faults:
  - {at: 5 s, what: freeze, nodes: [1], for: 2 ms}
  - {at: 5001 ms, what: recover, nodes: [0]}
  - {at: 5010 ms, what: freeze, nodes: [0], for: 2 ms}
  - {at: 5011 ms, what: recover, nodes: [0]}
  - {at: 5200 ms, what: restart, nodes: [0]}
run: {for: 20 s, settle: 5 min, probe: yes}
