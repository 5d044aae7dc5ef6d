# After HyParView (Leitao, Pereira, Rodrigues, DSN 2007): 10,000 nodes join one after the other,
# shuffle for fifty cycles of 10 s, then a share of them fails at once and a thousand messages are
# flooded over the active views. Vary faults.0.share from 10 % to 95 %.
# The subject is HyParView, which the daemon does not use.
about: HyParView with ten thousand nodes, of which four fifths fail at once
size: large
federation: {kind: light, nodes: 10000, start: join, join_over: 500 s, view: hyparview, active: 5, spread: flood}
topology: {kind: whole, latency: 10 ms}
workload:
  - {rate: 100/s, even: yes, from: 1010 s, count: 1000, content: 100}
faults:
  - {at: 1005 s, what: crash, share: 80 %}
run: {for: 1040 s, settle: 10 s}
expect: {delivery: 90 %}
small: [federation.nodes=300, federation.join_over=20 s, faults.0.at=100 s,
        workload.0.from=102 s, workload.0.count=100, run.for=110 s, expect.delivery=any]
