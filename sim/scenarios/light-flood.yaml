# Plain flooding, to measure events per second. The links are those of a fixed random graph, not of
# the daemon's view, so that other simulators can do the same work. With 100,000 nodes:
#   fedcat-sim run light-flood --nodes 100000
about: Flooding among ten thousand nodes with ten links each
size: large
federation: {kind: light, nodes: 10000, view: static, spread: flood}
topology: {kind: regular, degree: 10, latency: 10 ms}
workload:
  - {rate: 10/s, even: yes, from: 4 s, count: 100, content: 100}
run: {for: 20 s, settle: 10 s}
expect: {delivery: 100 %}
small: [federation.nodes=1000, workload.0.count=20, run.for=8 s]
