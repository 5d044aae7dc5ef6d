# Each country has one hub; all further nodes belong to providers. With as many nodes as countries,
# the hubs host all feeds; with as many nodes as feeds, each provider runs its own node. Set
# topology.file to use a real network: see simulate/guide.md.
about: The feeds of 370 providers, on one node per country or on a node each
federation: {nodes: 370, feeds: 370}
topology: {kind: map}
placement: {by: country, site_latency: 1 ms}
classes:
  - {name: hub, place: country, each: 1}
  - {name: provider, dials_only: yes}
workload:
  - {rate: 1/s, content: 2 KB, from: 30 s}
run: {for: 90 s}
measure: {from: 30 s}
expect: {delivery: 100 %}
small: [federation.nodes=50, federation.feeds=74, workload.0.from=15 s, measure.from=15 s,
        run.for=30 s]
