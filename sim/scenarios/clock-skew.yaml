# Clock skew within the limit for future-dated heads must not matter: acceptance depends only on the
# records held.
about: Two fifths of the nodes have clocks that are five minutes fast or slow
federation: {nodes: 60}
links: {jitter: 5 ms}
workload:
  - {rate: 2/s, content: 1 KB}
faults:
  - {at: 10 s, what: skew, share: 20 %, skew: 5 min}
  - {at: 10 s, what: skew, share: 20 %, skew: -5 min}
run: {for: 2 min}
expect: {delivery: 100 %}
small: [federation.nodes=20, run.for=30 s]
