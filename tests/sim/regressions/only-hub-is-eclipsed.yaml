# broken_eclipsed_hub says: still differ
# A new hub knows only the attacker. Both other hubs die, and the providers go on publishing.
about: The only hub left is an eclipsed newcomer, which refuses the providers
federation: {nodes: 4}
classes:
  - {name: hub, nodes: [0, 1]}
  - {name: provider, dials_only: yes}
workload: [{rate: 2/s, from: 10 s, for: 5 s}]
faults:
  - {at: 4 s, what: crash, nodes: [0]}
  - {at: 6 s, what: join, count: 1, class: hub}
  - {at: 9 s, what: crash, nodes: [1]}
dishonest: [{what: eclipse, nodes: [1]}]
bootstrap: {peers: 1, honest: 0, eclipsed_after: 10 s}
run: {for: 20 s, settle: 5 min, probe: yes}
