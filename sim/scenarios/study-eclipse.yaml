# The eclipse scenario with light nodes, so that a thousand newcomers can be judged in each run:
# see simulate/guide.md. Vary bootstrap.peers and dishonest.0.share.
about: A thousand newcomers join a thousand nodes, of which some collude to eclipse them
federation: {kind: light, nodes: 1000}
topology: {kind: map}
workload:
  - {rate: 10/min, content: 1 KB, from: 10 s}
faults:
  - {at: 30 s, what: join, count: 1000}
dishonest:
  - {what: eclipse, share: 50 %}
bootstrap: {peers: 5, eclipsed_after: 60 s}
run: {for: 90 s, settle: 0}
expect: {eclipsed: 10 %}
small: [federation.nodes=60, faults.0.count=60, bootstrap.eclipsed_after=20 s, run.for=50 s]
