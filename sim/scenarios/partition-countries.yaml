# Both sides keep publishing. When the partition heals, nodes fetch what they missed and little
# else.
about: A third of the countries are cut off for an hour
size: large
federation: {nodes: 1000, feeds: 1000, view: registry, active: 7, spread: plumtree}
topology: {kind: map}
links: {bandwidth: 100 Mbit/s, jitter: 1 ms}
workload:
  - {rate: 1/s, content: 4 KB}
faults:
  - {at: 10 min, what: partition, countries: 33 %, for: 1 h}
run: {for: 75 min}
measure: {from: 5 min}
expect: {delivery: 100 %, converge: 10 s, heal_bytes: 1.5}
small: [federation.nodes=30, federation.feeds=30, faults.0.at=10 s, faults.0.for=20 s,
        run.for=45 s, measure.from=5 s, expect.heal_bytes=any, expect.converge=30 s]
