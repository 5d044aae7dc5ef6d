# broken_aside says: still differ
# Three owners that are gone for good are removed and readmitted while node 0 is down.
about: A removed feed was still shown where its readmission arrived at once
federation: {nodes: 6}
faults:
  - {at: 3 s, what: crash, nodes: [3, 4, 5]}
  - {at: 4 s, what: crash, nodes: [0], for: 6 s}
  - {at: 5 s, what: remove, nodes: [3, 4, 5]}
  - {at: 6 s, what: readmit, nodes: [3, 4, 5]}
run: {for: 20 s, settle: 5 min, probe: yes}
