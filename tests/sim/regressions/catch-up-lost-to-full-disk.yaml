# no broken build: it needs a commit that fails
# Node 0 is rolled back, fetches its lost heads, and cannot commit them. It still counted as having
# caught up, and signed a version again.
about: A catch-up that was not stored opened the signing gate
federation: {nodes: 3, feeds: 1, batch: 40 ms}
workload:
  - {rate: 2/s, even: yes, from: 5 s, for: 2 s}
  - {rate: 10/s, even: yes, from: 15 s, for: 3 s}
faults:
  - {at: 4 s, what: rollback, nodes: [0], for: 8 s}
  - {at: 11900 ms, what: disk-full, nodes: [0], for: 4 s}
run: {for: 20 s, settle: 5 min, probe: yes}
