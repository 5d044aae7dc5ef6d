# A dial-only node that has lost all its hubs tries those of its own country. Here attackers have
# had twenty hubs certified in the victims' country, and they pass nothing on. The victims lose all
# their links twice: first their own lines fail, then the country is cut off. The victims' delivery
# shows how long they stay captured, and links.csv with whom they end up.
about: Colluding hubs in the victims' country wait for dial-only nodes to lose their links
federation: {kind: light, nodes: 347}
topology: {kind: map, countries: EU}
classes:
  - {name: hub, place: country, each: 1}
  - {name: colluder, count: 20, countries: [DE], publishes: no}
  - {name: victim, countries: [DE], dials_only: yes, publishes: no}
workload:
  - {rate: 1/s, from: 10 s}
faults:
  - {at: 30 s, what: isolate, class: victim, for: 20 s}
  - {at: 120 s, what: partition, countries: [DE], for: 60 s}
dishonest:
  - {what: withhold, class: colluder}
run: {for: 240 s, settle: 0}
expect: {delivery: 45 %}
small: [federation.nodes=100]
