# broken_halves says: did not receive
# With two links for each node, the crash in the final check splits the network.
about: Two halves find each other by their audits alone
federation: {nodes: 24, active: 2}
run: {for: 20 s, settle: 5 min, probe: yes}
