# broken_contested_named says: still differ
# Node 3 forks, and governors freeze its feed. Node 0 misses the freeze and takes a recovery, so it
# must return to the named head of the contested incarnation.
about: A head that a revocation names was held back where its feed was contested
federation: {nodes: 4}
workload: [{rate: 10/s, from: 1 s, for: 2 s}]
dishonest: [{what: fork, nodes: [3]}]
faults:
  - {at: 4 s, what: crash, nodes: [0], for: 6 s}
  - {at: 5 s, what: revoke, nodes: [3]}
  - {at: 9 s, what: crash, nodes: [1, 2, 3], for: 3 s}
  - {at: 11 s, what: recover, nodes: [3]}
run: {for: 20 s, settle: 5 min, probe: yes}
