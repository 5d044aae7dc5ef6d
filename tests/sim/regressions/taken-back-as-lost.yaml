# broken_taken_back_as_lost says: lost version
# Node 0 misses renewals and the recoveries that extend them, and writes the next charter. The
# owners return to their older heads, and restart.
about: What a recovery takes back counted as lost
federation: {nodes: 4}
workload: [{rate: 10/s, from: 7 s, for: 1 s}]
faults:
  - {at: 4 s, what: crash, nodes: [0], for: 6 s}
  - {at: 5 s, what: renew, nodes: [1, 2, 3]}
  - {at: 6 s, what: recover, nodes: [1, 2, 3]}
  - {at: 9 s, what: crash, nodes: [1, 2, 3], for: 3 s}
  - {at: 11 s, what: rotate}
  - {at: 18 s, what: restart, nodes: [1, 2, 3]}
run: {for: 20 s, settle: 5 min, probe: yes}
