# At this pace ten minutes are a year. Each certificate is renewed every year and governors change
# twice a year. Participants join, leave, lose their keys, and are frozen, removed and readmitted.
# Only the retained governance records may grow; all other state must stay bounded.
about: Ten years of a federation, with every action of governors and owners
size: large
federation: {nodes: 20, pace: 52560}
links: {jitter: 5 ms}
workload:
  - {rate: 6/s, content: 200..1000, ops: 2, updates: 94 %, deletes: 3 %}
faults:
  - {at: 9 min, what: renew, every: 10 min}
  - {at: 4 min, what: rotate, every: 5 min}
  - {at: 1 min, what: join, count: 1, every: 4 min}
  - {at: 7 min, what: leave, count: 1, every: 4 min}
  - {at: 2 min, what: recover, count: 1, every: 6 min}
  - {at: 3 min, what: remove, nodes: [18, 19], every: 20 min}
  - {at: 8 min, what: readmit, nodes: [18, 19], every: 20 min}
  - {at: 13 min, what: revoke, nodes: [16, 17], every: 20 min}
  - {at: 18 min, what: readmit, nodes: [16, 17], every: 20 min}
  - {at: 5 min, what: takedown, count: 1, every: 5 min}
  - {at: 90 s, what: expire, count: 1, for: 30 s, every: 3 min}
  - {at: 100 s, what: crash, count: 2, for: 20 s, every: 2 min}
run: {for: 100 min, settle: 5 min}
expect: {delivery: 100 %, growth: 1.5}
small:
  - federation.pace=5256000
  - "faults=[{at: 5 s, what: renew, every: 6 s}, {at: 4 s, what: rotate, every: 5 s},
    {at: 3 s, what: join, count: 1, every: 9 s}, {at: 8 s, what: leave, count: 1, every: 9 s},
    {at: 7 s, what: recover, count: 1, every: 7 s}, {at: 6 s, what: remove, nodes: [9], every: 20 s},
    {at: 12 s, what: readmit, nodes: [9], every: 20 s}, {at: 9 s, what: takedown, count: 1, every: 8 s}]"
  - run.for=60 s
  - expect.growth=any
