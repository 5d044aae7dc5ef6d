"""Flips one bit wherever a stopped node's database holds the given text, as a failing disk might.

Usage: flip_bit.py DATA.MDB [TEXT]. Without a text, it damages the middle of the data that does not
compress, which is a large random document.
"""

import sys
import zlib
from pathlib import Path

PAGE_BYTES = 4096


def places(data: bytes, text: str | None) -> list[int]:
    if text is not None:
        return [at for at in range(len(data)) if data.startswith(text.encode(), at)]
    pages = [at for at in range(0, len(data), PAGE_BYTES)
             if len(zlib.compress(data[at:at + PAGE_BYTES])) > PAGE_BYTES - 96]
    return [pages[len(pages) // 2] + 100]


def main(path: str, text: str | None = None) -> None:
    data = bytearray(Path(path).read_bytes())
    found = places(bytes(data), text)
    if not found:
        sys.exit(f"{path} does not contain {text}")
    for at in found:
        data[at] ^= 4
    with open(path, "r+b") as file:
        file.write(data)


if __name__ == "__main__":
    main(*sys.argv[1:])
