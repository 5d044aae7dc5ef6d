# broken_dispute says: lost version
# Two isolated nodes get rival charters. Under one of them its node is renewed, recovers and
# publishes. The nodes meet, pin that charter, and restart.
about: A dispute between charters made all nodes discard heads that the pin restored
federation: {nodes: 5}
workload: [{rate: 10/s, from: 42 s, for: 2 s}]
links: {silence: 1 s}
faults:
  - {at: 2 s, what: isolate, for: 43 s}
  - {at: 4 s, what: rivals, for: 76 s}
  - {at: 5 s, what: renew, count: 5, every: 1 s}
  - {at: 5500 ms, what: recover, count: 5, every: 1 s}
  - {at: 80100 ms, what: restart}
run: {for: 81 s, settle: 5 min}
