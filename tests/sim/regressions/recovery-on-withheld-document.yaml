# broken_withheld says: still differ.*1 documents missing
# Forking owners recover at honest nodes, some of which hold the head without a document.
about: A recovery builds on a forked head whose document nobody was sent
federation: {nodes: 12}
topology: {kind: map}
links: {jitter: 50 ms}
workload: [{rate: 10/s, from: 2 s, for: 10 s}]
dishonest: [{what: fork, count: 9, from: 8 s}]
faults: [{at: 14 s, what: recover, count: 12}]
run: {for: 20 s, settle: 5 min, probe: yes}
