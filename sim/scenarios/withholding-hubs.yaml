# Providers behind NAT depend on hubs. Here some hubs collude, and keep an authority's withdrawals
# from the providers in Portugal. A provider whose three hubs all collude learns of a withdrawal
# only when it audits an honest hub. last_max_us is the worst delay of a run. For the curve:
#   fedcat-sim sweep withholding-hubs --vary dishonest.0.count=0,7,13,20,24,26 --seeds 1..30
about: Colluding hubs withhold an authority's withdrawals from providers behind NAT
federation: {nodes: 48}
topology: {kind: map, countries: EU}
classes:
  - {name: authority, count: 1, countries: [FR]}
  - {name: hub, count: 27, publishes: no}
  - {name: victim, count: 20, countries: [PT], dials_only: yes, publishes: no}
workload:
  - {rate: 2/min, even: yes, content: 1 KB, class: authority, from: 40 s}
dishonest:
  - {what: withhold, class: hub, count: 13}
run: {for: 5 min, settle: 10 min}
measure: {from: 30 s}
expect: {delivery: 100 %}
small: [run.for=60 s]
