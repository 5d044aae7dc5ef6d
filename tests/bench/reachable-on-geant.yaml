# Give the map with --set topology.file=Geant2012.graphml; docs/figures.md has the command.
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
