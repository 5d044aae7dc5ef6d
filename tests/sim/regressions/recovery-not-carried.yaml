# broken_stale_author says: cannot publish: older
# Node 0 misses renewals and the recoveries that extend them, and writes the next charter. The
# owners publish before they have returned to their older heads.
about: A recovery that no charter carried over let nobody publish again
federation: {nodes: 4}
topology: {kind: whole, latency: 50 ms}
workload: [{rate: 40/s, from: 12 s, for: 3 s}]
faults:
  - {at: 4 s, what: crash, nodes: [0], for: 6 s}
  - {at: 5 s, what: renew, nodes: [1, 2, 3]}
  - {at: 6 s, what: recover, nodes: [1, 2, 3]}
  - {at: 9 s, what: crash, nodes: [1, 2, 3], for: 3 s}
  - {at: 11 s, what: rotate}
run: {for: 20 s, settle: 5 min, probe: yes}
