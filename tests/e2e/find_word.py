"""find_word.py DIRECTORY WORD: lists the files that contain a word, in any letter case, either
plainly or inside a Zstandard frame, with or without the store's dictionary."""

import ctypes
import pathlib
import sys

MAGIC = bytes.fromhex("28b52ffd")
FRAME_BYTES = 1 << 20
DICTIONARY = (pathlib.Path(__file__).parent / "../vectors/dictionary_1.zdict").read_bytes()

zstd = ctypes.CDLL("libzstd.so.1")
zstd.ZSTD_findFrameCompressedSize.argtypes = [ctypes.c_char_p, ctypes.c_size_t]
zstd.ZSTD_findFrameCompressedSize.restype = ctypes.c_size_t
zstd.ZSTD_decompress_usingDict.argtypes = [ctypes.c_void_p] + [ctypes.c_char_p, ctypes.c_size_t] * 3
zstd.ZSTD_decompress_usingDict.restype = ctypes.c_size_t
zstd.ZSTD_createDCtx.restype = ctypes.c_void_p
context = zstd.ZSTD_createDCtx()
output = ctypes.create_string_buffer(4 * FRAME_BYTES)


def decompress(data, dictionary):
    """The frame at the start of the data, or nothing. Zstandard's error codes are huge sizes."""
    length = zstd.ZSTD_findFrameCompressedSize(data, len(data))
    if length > len(data):
        return b""
    length = zstd.ZSTD_decompress_usingDict(
        context, output, len(output), data, length, dictionary, len(dictionary)
    )
    return ctypes.string_at(output, length) if length <= len(output) else b""


def contains(data, word):
    start = data.find(MAGIC)
    while start >= 0:
        frame = data[start:start + FRAME_BYTES]
        if any(word in decompress(frame, dictionary).lower() for dictionary in (DICTIONARY, b"")):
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
