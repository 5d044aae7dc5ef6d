# broken_early_charter says: delivery
# Governors rotate while nodes join, and some of those know only the first charter. A federation
# without members violates no invariant, so the scenario expects deliveries.
about: A charter written where nobody was known yet carried nobody over
federation: {nodes: 6, start: join}
topology: {kind: whole, latency: 200 ms}
workload: [{rate: 2/s, from: 10 s, for: 5 s}]
faults: [{at: 100 ms, what: rotate, every: 1 s}]
run: {for: 20 s, settle: 5 min, probe: yes}
expect: {delivery: 100 %}
