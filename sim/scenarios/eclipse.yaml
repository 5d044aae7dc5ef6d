# Each newcomer starts with three peers drawn from forty nodes, of which sixteen collude: they look
# healthy, but show a newcomer only each other. 5.7 % of the lists have no honest peer. More
# newcomers are eclipsed, because the registry view asks only two of its peers at first.
# Vary bootstrap.peers and dishonest.0.share, or set bootstrap.honest=1.
about: Two fifths of the nodes collude to eclipse newcomers that have three bootstrap peers
federation: {nodes: 40}
topology: {kind: map}
workload:
  - {rate: 1/s, content: 1 KB, from: 5 s}
faults:
  - {at: 10 s, what: join, count: 40}
dishonest:
  - {what: eclipse, share: 40 %}
bootstrap: {peers: 3, eclipsed_after: 60 s}
run: {for: 75 s}
expect: {eclipsed: 50 %}
small: [federation.nodes=20, faults.0.count=12, bootstrap.eclipsed_after=15 s, run.for=30 s]
