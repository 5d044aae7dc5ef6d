"""Records that no command writes, built from sections 1 to 4 of docs/reference/protocol.md.

    hand_signed.py TYPE [--like FILE [--name NAME]] [--key KEYFILE]... [FIELD=VALUE]...

writes one record to standard output. --like starts from the fields of the last record of that type
in a file of records. A value is a number, +N to add to one, 64 hexadecimal digits, @KEYFILE for a
public key, a JSON array, or text. With --count, each further record has `--step FIELD` one higher;
further charters also name the one before as previous. The type `rule` is a takedown that sets
`section` to the line `data`, with `serial`."""
import argparse
import ctypes
import hashlib
import json
import pathlib
import re
import sys

from labels import sodium

LAST_NUMBER = 2 ** 53 - 1  # of g and of a serial
NO_HASH = bytes(32)
QUOTA = ["entries", "bytes", "operations", "nodes"]
GOVERNED = ["federation", "charter", "participant"]
# Name: number, personalisation and fields.
LAYOUTS = {
    "charter": (1, "charter", ["federation", "version", "name", "governors", "quorum", "admit",
                               "format", "heartbeat", *QUOTA, "previous", "carried_count",
                               "carried"]),
    "carry": (2, "carry", ["federation", "version", "hashes"]),
    "certificate": (3, "cert", ["federation", "participant", "g", "r", "charter", "name", "country",
                                "url", "feed_key", "recovery_key", "incarnation", "floor", *QUOTA,
                                "heartbeat", "node_key", "endpoints", "not_before", "not_after"]),
    "revocation": (4, "revoke", [*GOVERNED, "g", "last_valid", "last_head", "mode", "reason"]),
    "takedown": (5, "takedn", [*GOVERNED, "key", "commitment", "reason"]),
    "descriptor": (6, "descr", ["federation", "participant", "node_key", "endpoints", "region",
                                "seq", "time", "retired"]),
    "checkpoint": (8, "check", ["federation", "participant", "node_key", "charter", "digest",
                                "feeds", "entries", "time"]),
    "head": (9, "head", ["federation", "certificate", "participant", "version", "time", "previous",
                         "ops", "root", "entries", "bytes"]),
}
DEFAULTS = {
    "revocation": {"last_valid": 0, "last_head": NO_HASH, "mode": 1, "reason": "signed by hand"},
    "takedown": {"key": b"k" * 32, "commitment": b"c" * 32, "reason": "signed by hand"},
    "descriptor": {"endpoints": [], "region": "", "seq": 1, "time": 1, "retired": 0},
    "checkpoint": {"digest": NO_HASH, "feeds": 0, "entries": 0},
}
# For each kind of MessagePack item: its one-byte forms, then the width that each other tag reads.
FORMS = {int: (range(0x80), {0xcc: 1, 0xcd: 2, 0xce: 4, 0xcf: 8}),
         bytes: (range(0), {0xc4: 1, 0xc5: 2, 0xc6: 4}),
         str: (range(0xa0, 0xc0), {0xd9: 1, 0xda: 2}),
         list: (range(0x90, 0xa0), {0xdc: 2})}


def header(kind, number):
    short, widths = FORMS[kind]
    if number < len(short):
        return bytes([short[number]])
    tag = next(tag for tag, width in widths.items() if number < 256 ** width)
    return bytes([tag]) + number.to_bytes(widths[tag], "big")


def encode(value):
    if value is None:
        return b"\xc0"
    if isinstance(value, int):
        return header(int, value)
    if isinstance(value, list):
        return header(list, len(value)) + b"".join(encode(item) for item in value)
    data = value.encode() if isinstance(value, str) else value
    return header(type(value), len(data)) + data


def decode(stream):
    """The next value from an iterator of bytes."""
    def take(count):
        return bytes(next(stream) for _ in range(count))

    tag = next(stream)
    if tag == 0xc0:
        return None
    kind, (short, widths) = next((kind, forms) for kind, forms in FORMS.items()
                                 if tag in forms[0] or tag in forms[1])
    number = short.index(tag) if tag in short else int.from_bytes(take(widths[tag]), "big")
    if kind is int:
        return number
    if kind is list:
        return [decode(stream) for _ in range(number)]
    return take(number).decode() if kind is str else take(number)


def hash_of(purpose, data):
    return hashlib.blake2b(data, digest_size=32, person=f"fedcat.{purpose}.1".encode()).digest()


def key_line(path, name):
    return bytes.fromhex(re.search(rf"(?m)^{name} (\w+)", pathlib.Path(path).read_text())[1])


def public_key(path):
    return key_line(path, "public")


def signature(path, message):
    secret, result = ctypes.create_string_buffer(64), ctypes.create_string_buffer(64)
    seed = key_line(path, "secret")
    sodium.crypto_sign_seed_keypair(ctypes.create_string_buffer(32), secret, seed)
    sodium.crypto_sign_detached(result, None, message, ctypes.c_ulonglong(len(message)), secret)
    return [public_key(path), result.raw]


class Record:
    def __init__(self, kind, **fields):
        self.kind, self.fields = kind, {**DEFAULTS.get(kind, {}), **fields}

    def but(self, **changes):
        return Record(self.kind, **{**self.fields, **changes})

    def body(self):
        return encode([1, *(self.fields[name] for name in LAYOUTS[self.kind][2])])

    def hash(self):
        return hash_of(LAYOUTS[self.kind][1], self.body())

    def signed(self, *key_files, padding=b""):
        """`padding` is stored in signatures that do not verify."""
        signatures = [signature(path, self.hash()) for path in key_files]
        signatures += [[hash_of("key", bytes([at // 64])), padding[at:at + 64].ljust(64)]
                       for at in range(0, len(padding), 64)]
        return encode([LAYOUTS[self.kind][0], self.body(), sorted(signatures)])


def rule(federation, charter, section, data, serial):
    piece = data.encode() + b"\n"
    manifest = encode([1, len(piece), hash_of("rules", piece)])
    return Record("takedown", federation=federation, charter=charter, participant=federation,
                  key=hash_of("key", section.encode()), commitment=hash_of("rules", manifest),
                  reason=f"[rule {serial}: section {section}]")


def records_in(path, kind, name=None):
    """Those of one type in a file, such as `fedcat records` writes."""
    stream, found = iter(pathlib.Path(path).read_bytes()), []
    number, _, names = LAYOUTS[kind]
    while stream.__length_hint__():
        of_type, body, _ = decode(stream)
        if of_type == number:
            found.append(Record(kind, **dict(zip(names, decode(iter(body))[1:]))))
    return [record for record in found if name in (None, record.fields.get("name"))]


def series(record, count, step):
    for _ in range(count):
        yield record
        if record.kind == "charter":
            record = record.but(previous=record.hash(), version=record.fields["version"] + 1)
        elif isinstance(record.fields.get(step), int):
            record = record.but(**{step: record.fields[step] + 1})
        elif step:
            record = record.but(**{step: hash_of("key", record.fields[step])})


def parse_value(text, before):
    if re.fullmatch(r"[0-9a-f]{64}", text):
        return bytes.fromhex(text)
    if re.fullmatch(r"\+?\d+", text):
        return int(text) + (before if text[0] == "+" else 0)
    if text.startswith("@"):
        return public_key(text[1:])
    return json.loads(text) if text.startswith('["') or text == "[]" else text


def main():
    parser = argparse.ArgumentParser(usage=__doc__)
    parser.add_argument("type", choices=[*LAYOUTS, "rule"])
    parser.add_argument("fields", nargs="*")
    for option in ("--like", "--name", "--step"):
        parser.add_argument(option)
    parser.add_argument("--padding", default="")
    parser.add_argument("--key", action="append", default=[])
    parser.add_argument("--count", type=int, default=1)
    given = parser.parse_intermixed_args()
    fields = records_in(given.like, given.type, given.name)[-1].fields if given.like else {}
    for name, text in (field.split("=", 1) for field in given.fields):
        fields[name] = text.encode() if name == "hashes" else parse_value(text, fields.get(name))
    first = rule(**fields) if given.type == "rule" else Record(given.type, **fields)
    for record in series(first, given.count, given.step):
        sys.stdout.buffer.write(record.signed(*given.key, padding=given.padding.encode()))


if __name__ == "__main__":
    main()
