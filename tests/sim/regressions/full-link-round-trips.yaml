# broken_round_trip says: did not receive
# Pings measure long round trips until the run ends. Few seeds then need grafts over several hops.
about: Round trips of a full link delayed updates for seconds
federation: {nodes: 16, active: 3}
topology: {kind: whole, latency: 30 ms}
workload: [{rate: 2/s, from: 2 s, for: 8 s}]
faults: [{at: 10 s, what: slow, factor: 130, for: 60 s}]
run: {for: 70 s, settle: 5 min, probe: yes}
