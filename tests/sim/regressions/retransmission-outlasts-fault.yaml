# broken_retransmission says: did not receive
# Heavy loss at the end of the run leaves messages that wait a minute for their next retransmission.
about: A message lost during a fault still blocked its link when the broadcast was tested
federation: {nodes: 3}
faults: [{at: 12 s, what: loss, nodes: [0], loss: 85 %, for: 8 s}]
run: {for: 20 s, settle: 5 min, probe: yes}
