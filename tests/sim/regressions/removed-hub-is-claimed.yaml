# broken_claimed_node says: linked to 1 of 2 hubs
# A false claim keeps hub 1's key in the ledger after its removal, but without an endpoint.
about: A removed hub that another member claims is no hub that providers could dial
federation: {nodes: 4}
classes:
  - {name: hub, nodes: [0, 1]}
  - {name: provider, dials_only: yes}
faults:
  - {at: 4 s, what: claim-node, nodes: [1]}
  - {at: 6 s, what: crash, nodes: [1], for: 6 s}
  - {at: 8 s, what: remove, nodes: [1]}
run: {for: 20 s, settle: 5 min, probe: yes}
