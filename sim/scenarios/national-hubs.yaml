# Each member state has a hub. Its providers are behind NAT and stay linked to it. All nodes begin
# with the same catalogue, and then Germany is cut off from the other countries for a minute.
# For the same run without the cut, add --set 'faults=[]'. See simulate/guide.md.
about: 27 national hubs and 300 providers, with Germany cut off for a minute
size: large
federation: {nodes: 327, entries: 3000, entry_size: 2 KB}
topology: {kind: map, countries: EU}
classes:
  - {name: hub, place: country, each: 1, publishes: no}
  - {name: provider, dials_only: yes, hubs: hub, hubs_by: country}
workload:
  - {rate: 1/s, content: 2 KB, updates: 50 %, from: 10 s}
faults:
  - {at: 60 s, what: partition, countries: [DE], for: 60 s}
run: {for: 200 s}
measure: {from: 30 s}
expect: {delivery: 100 %}
small: [federation.nodes=50, federation.entries=200, faults.0.at=20 s, faults.0.for=15 s,
        run.for=45 s, measure.from=15 s]
