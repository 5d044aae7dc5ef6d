federation: {nodes: 20}
workload: [{rate: 1/s, from: 3 s}]
faults: [{at: 5 s, what: join, count: 10}]
dishonest: [{what: eclipse, count: 15}]
bootstrap: {peers: 16, honest: 1, eclipsed_after: 10 s}
run: {for: 20 s, settle: 30 s, probe: yes}
