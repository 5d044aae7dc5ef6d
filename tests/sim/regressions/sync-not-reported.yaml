# broken_in_sync says: does not report
# Node 0 misses the checkpoints and revokes node 3, whose checkpoint the others then offer it.
about: A node was in sync, but did not report it
federation: {nodes: 4}
faults:
  - {at: 2 s, what: crash, nodes: [0], for: 1498 s}
  - {at: 1499 s, what: crash, nodes: [1, 2, 3], for: 3 s}
  - {at: 1501 s, what: revoke, nodes: [3]}
run: {for: 26 min}
