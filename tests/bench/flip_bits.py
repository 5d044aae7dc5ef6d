"""Flips one bit in each of COUNT stored documents of a stopped node, for tests/bench/healing.

    python3 flip_bits.py DATA.MDB SKIP COUNT

The documents are taken in a fixed random order, after the first SKIP.
"""

import random
import re
import struct
import sys
from collections import defaultdict
from pathlib import Path

# A row of the table of documents, as an LMDB leaf node: the value's size, no flags, and a key of 36
# bytes. The value is a byte that names its format, and a zstd frame.
ROW = re.compile(rb"(..)\x00\x00\x00\x00\x24\x00(.{36}).\x28\xb5\x2f\xfd", re.DOTALL)
KEPT_BYTES = 5  # of a value, so that ROW finds the same rows the next time


def find_values(data):
    """The offsets and sizes of each document's copies. All but one lie in free space."""
    values = defaultdict(list)
    for row in ROW.finditer(data):
        values[row[2]].append((row.end(2), struct.unpack("<H", row[1])[0]))
    return values


def main():
    path, skip, count = Path(sys.argv[1]), int(sys.argv[2]), int(sys.argv[3])
    data = path.read_bytes()
    # A stale copy may be partly overwritten by live rows, which must stay intact.
    single = sorted(copies[0] for copies in find_values(data).values() if len(copies) == 1)
    if len(single) < skip + count:
        sys.exit(f"{path}: found only {len(single)} documents")
    draw = random.Random(1)
    draw.shuffle(single)
    with path.open("r+b") as file:
        for start, size in single[skip:skip + count]:
            at = start + draw.randrange(KEPT_BYTES, size)
            file.seek(at)
            file.write(bytes([data[at] ^ 1 << draw.randrange(8)]))


main()
