federation: {nodes: 5}
workload: [{rate: 1/s, from: 3 s}]
faults: [{at: 5 s, what: remove, nodes: [0]}]
run: {for: 10 s, probe: yes}
