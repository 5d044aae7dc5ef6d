# How the simulator's cost grows: run it with --nodes 1000 and --nodes 10000.
about: Full nodes with a feed each idle for a minute, and then publish 30 deltas
federation: {nodes: 1000}
topology: {kind: map}
links: {bandwidth: 100 Mbit/s, jitter: 1 ms}
workload: [{rate: 1/s, even: yes, from: 100 s, count: 30, content: 2 KB}]
run: {for: 135 s}
measure: {from: 40 s}
