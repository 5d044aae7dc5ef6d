# docs/reference/figures.md has the command, which also gives the map and the number of nodes.
about: 400 reachable nodes on GEANT, one 2 KB delta a second, no faults
federation: {kind: light, nodes: 400}
placement: {by: site, site_latency: 1 ms}
classes:
  - {name: hub, place: even, up: 1 Gbit/s, verify: 1 ms}
modules:
  gossipsub: {d: 6}
workload:
  - {rate: 1/s, content: 2 KB, from: 30 s}
run: {for: 150 s, settle: 20 s}
measure: {from: 30 s}
