# broken_renewal says: still differ
# Node 0 misses the renewals and the heads that name them, and then writes the next charter.
about: Heads under a renewal that was not carried over were refused
federation: {nodes: 4}
workload: [{rate: 5/s, from: 6 s, for: 2 s}]
faults:
  - {at: 4 s, what: crash, nodes: [0], for: 6 s}
  - {at: 5 s, what: renew, nodes: [1, 2, 3]}
  - {at: 9 s, what: crash, nodes: [1, 2, 3], for: 3 s}
  - {at: 11 s, what: rotate}
run: {for: 20 s, settle: 5 min, probe: yes}
