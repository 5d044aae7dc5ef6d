# broken_counter says: signed two heads
# Node 0 misses the heads and the removal of node 1, and writes the next charter. Node 1 has dropped
# its feed, gets an older head back, and publishes again.
about: Two heads were signed at one version
federation: {nodes: 3, feeds: 2}
workload:
  - {rate: 10/s, from: 4500 ms, for: 2 s}
  - {rate: 10/s, from: 17 s, for: 2 s}
faults:
  - {at: 4 s, what: crash, nodes: [0], for: 6 s}
  - {at: 7 s, what: remove, nodes: [1]}
  - {at: 9 s, what: crash, nodes: [1, 2], for: 3 s}
  - {at: 11 s, what: rotate}
run: {for: 20 s, settle: 5 min, probe: yes}
