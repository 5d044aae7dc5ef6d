# broken_contested_new says: still differ.*is contested
# Node 3 forks, and a newcomer finds its feed contested.
about: Nodes disagreed on what is contested
federation: {nodes: 4}
workload: [{rate: 10/s, from: 1 s, for: 2 s}]
dishonest: [{what: fork, nodes: [3]}]
faults: [{at: 5 s, what: join, count: 1}]
run: {for: 20 s, settle: 5 min, probe: yes}
