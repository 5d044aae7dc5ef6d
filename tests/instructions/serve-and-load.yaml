about: A new node fetches 1,000 entries from a peer
federation: {nodes: 2, feeds: 1, store: lmdb, entries: 1000, entry_size: 1 KB}
faults:
  - {at: 2 s, what: join, count: 1}
run: {for: 10 s}
