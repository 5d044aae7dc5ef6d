# Each class has its own bandwidth and verification time, and its own row in the results.
about: Fast hubs, providers with a range of bandwidths, and slow readers behind firewalls
federation: {nodes: 100}
links: {jitter: 2 ms, jitter_kind: lognormal}
classes:
  - {name: hub, count: 5, up: 1 Gbit/s, down: 1 Gbit/s, verify: 1 ms, active: 12, publishes: no}
  - {name: provider, up: 50 Mbit/s..150 Mbit/s, down: 200 Mbit/s, verify: 5 ms}
  - {name: reader, share: 20 %, up: 5 Mbit/s, down: 20 Mbit/s, verify: 20 ms, dials_only: yes,
     publishes: no}
workload:
  - {rate: 1/s, content: 100 KB, from: 10 s, for: 40 s}
faults:
  - {at: 30 s, what: crash, class: hub, count: 2, for: 10 s}
run: {for: 60 s}
expect: {delivery: 100 %}
small: [federation.nodes=25, workload.0.content=20 KB]
