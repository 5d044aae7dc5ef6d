# broken_known_elsewhere says: still differ
# Hub 1 admits a newcomer while the others are down, and dies before they return.
about: A newcomer is a member only under a rival charter that died with its hub
federation: {nodes: 4}
classes:
  - {name: hub, nodes: [0, 1]}
  - {name: provider, dials_only: yes}
faults:
  - {at: 4 s, what: crash, nodes: [0, 2, 3], for: 6 s}
  - {at: 5 s, what: join, count: 1, class: provider}
  - {at: 7 s, what: rotate}
  - {at: 9 s, what: crash, nodes: [1]}
run: {for: 20 s, settle: 5 min, probe: yes}
