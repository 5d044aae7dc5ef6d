# Each newcomer starts with five peers drawn from forty nodes, of which twenty collude: they look
# healthy, but show a newcomer only each other. 2.4 % of the lists have no honest peer, and only
# those newcomers are eclipsed.
# Vary bootstrap.peers and dishonest.0.share, or set bootstrap.honest=1.
about: Half of the nodes collude to eclipse newcomers that have five bootstrap peers
federation: {nodes: 40}
topology: {kind: map}
workload:
  - {rate: 10/min, content: 1 KB, from: 10 s}
faults:
  - {at: 30 s, what: join, count: 40}
dishonest:
  - {what: eclipse, share: 50 %}
bootstrap: {peers: 5, eclipsed_after: 60 s}
run: {for: 90 s}
expect: {eclipsed: 20 %}
small: [federation.nodes=20, faults.0.count=12, bootstrap.eclipsed_after=10 s, run.for=40 s]
