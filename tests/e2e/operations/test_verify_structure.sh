#!/bin/bash
# The database's own structure is damaged under a running node. `verify --repair` cannot mend that,
# so it must fail, and must not promise that peers will help.
. "$(dirname "$0")/../lib.sh"
. "$(dirname "$0")/../repair.sh"

# A large value has a run of pages to itself, and the first of them begins with its own number.
# The node never reads that number, so only a check of the structure notices that it is wrong.
misnumber_large_value() {
    python3 - "$SCRATCH/solo/store/data.mdb" <<'END'
import mmap, struct, sys
OVERFLOW_PAGE = 4
with open(sys.argv[1], "r+b") as file, mmap.mmap(file.fileno(), 0) as pages:
    for start in range(0, len(pages), mmap.PAGESIZE):
        number, _, flags, count = struct.unpack_from("=QHHI", pages, start)
        if number == start // mmap.PAGESIZE and flags == OVERFLOW_PAGE and count > 1:
            struct.pack_into("=Q", pages, start, 0)
END
}

found solo
stop solo
publish_large solo large
start solo
misnumber_large_value

expect 1 fc solo verify --repair >out
said "structure is damaged"
said "run fedcat repair"
not_said "fetched from peers"
