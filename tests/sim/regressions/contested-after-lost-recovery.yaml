# broken_contested_aside says: still differ.*is contested
# Node 3 forks, is renewed and recovers. Node 0 misses the last two, and then writes the next
# charter.
about: "A rotation drops the recovery of a contested feed: nodes that had followed it return to the contested one"
federation: {nodes: 4}
workload: [{rate: 10/s, from: 1 s, for: 2 s}]
dishonest: [{what: fork, nodes: [3]}]
faults:
  - {at: 4 s, what: crash, nodes: [0], for: 6 s}
  - {at: 5 s, what: renew, nodes: [3]}
  - {at: 6 s, what: recover, nodes: [3]}
  - {at: 9 s, what: crash, nodes: [1, 2, 3], for: 3 s}
  - {at: 11 s, what: rotate}
run: {for: 20 s, settle: 5 min, probe: yes}
