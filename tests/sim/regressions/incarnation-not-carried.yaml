# broken_aside says: still differ.* at 2.1 .* at 0.0
# Node 3 has no head until it is renewed and recovers. Node 0 misses both, and then writes the next
# charter.
about: A head of an incarnation that no charter carried over was kept
federation: {nodes: 4, feeds: 1}
faults:
  - {at: 4 s, what: crash, nodes: [0], for: 6 s}
  - {at: 5 s, what: renew, nodes: [3]}
  - {at: 6 s, what: recover, nodes: [3]}
  - {at: 9 s, what: crash, nodes: [1, 2, 3], for: 3 s}
  - {at: 11 s, what: rotate}
run: {for: 20 s, settle: 5 min, probe: yes}
