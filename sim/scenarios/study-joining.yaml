# Small providers join a federation of 27 national hubs, and publish. Each knows the same two
# bootstrap peers, and one of those fails for good halfway through. See simulate/guide.md.
about: Providers join at 5,000 an hour through two bootstrap peers, one of which fails
size: large
federation: {nodes: 29, entries: 1000, entry_size: 2 KB}
topology: {kind: map, countries: EU}
classes:
  - {name: hub, place: country, each: 1, up: 1 Gbit/s}
  - {name: bootstrap, count: 2, countries: [BE, DE], up: 100 Mbit/s, publishes: no}
  - {name: provider, count: 0, place: random, dials_only: yes, up: 10 Mbit/s, down: 50 Mbit/s}
bootstrap: {class: bootstrap, eclipsed_after: 10 s}
workload:
  - {rate: 5000/h, content: 2 KB, class: provider, from: 15 s}
faults:
  - {at: 10 s, every: 3600 ms, what: join, count: 5, class: provider}
  - {at: 190 s, what: crash, class: bootstrap, count: 1}
run: {for: 370 s}
measure: {from: 10 s}
expect: {delivery: 100 %}
small: [federation.entries=100, faults.1.at=25 s, run.for=40 s]
