"""find_word.py DIRECTORY WORD: lists the files that contain a word, in any letter case, either
plainly or inside a Zstandard frame, with or without the store's dictionary."""

import pathlib
import sys
from compression.zstd import ZstdDecompressor, ZstdDict, ZstdError

MAGIC = bytes.fromhex("28b52ffd")
FRAME_BYTES = 1 << 20
VECTORS = pathlib.Path(__file__).parent / "../vectors"
DICTIONARY = ZstdDict((VECTORS / "dictionary_1.zdict").read_bytes())


def decompress(data, dictionary):
    """The frame at the start of the data, or nothing."""
    try:
        return ZstdDecompressor(dictionary).decompress(data, 4 * FRAME_BYTES)
    except ZstdError:
        return b""


def contains(data, word):
    start = data.find(MAGIC)
    while start >= 0:
        frame = data[start:start + FRAME_BYTES]
        if any(word in decompress(frame, dictionary).lower() for dictionary in (DICTIONARY, None)):
            return True
        start = data.find(MAGIC, start + 1)
    return word in data.lower()


def read(path):
    """A running node may remove a temporary file at any time."""
    try:
        return path.read_bytes()
    except FileNotFoundError:
        return b""


def main():
    root, word = pathlib.Path(sys.argv[1]), sys.argv[2].lower().encode()
    for path in sorted(root.rglob("*")):
        if path.is_file() and contains(read(path), word):
            print(path.relative_to(root))


if __name__ == "__main__":
    main()
