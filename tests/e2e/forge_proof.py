"""Writes a proof, dated 2020, of an entry that was never published (protocol.md, sections 7 to 9).

    forge_proof.py PROOF FEED_KEY SEQ [--recovery KEY --governor KEY...] [--charter FILE]

It keeps the charters, certificates and checkpoints of the genuine PROOF. With --governor, it keeps
only the first charter, whose governors admit an invented participant with these keys; --charter
adds a second charter, under which they do so."""
import argparse
import pathlib
import sys

from hand_signed import NO_HASH, LAYOUTS, Record, decode, encode, hash_of, public_key

KEY, CONTENT, SALT = "https://offers.example/forged", b'{"name": "never published"}', b"s" * 16
YEAR_2020_MS = 1577836800000
ACTIVE = 1


def record_of(kind, data):
    body = decode(iter(data))[1]
    return Record(kind, **dict(zip(LAYOUTS[kind][2], decode(iter(body))[1:])))


def invent_participant(proof, given):
    proof[1] = proof[1][:1] + ([pathlib.Path(given.charter).read_bytes()] if given.charter else [])
    feed_key, recovery_key = public_key(given.feed_key), public_key(given.recovery)
    certificate = record_of("certificate", proof[2][-1]).but(
        participant=hash_of("party", feed_key + recovery_key), g=1, incarnation=1, floor=0,
        charter=record_of("charter", proof[1][-1]).hash(), feed_key=feed_key,
        recovery_key=recovery_key)
    proof[2], proof[3], proof[10] = [certificate.signed(*given.governor)], [], []


def main():
    parser = argparse.ArgumentParser(usage=__doc__)
    for name in ("proof", "feed_key", "--recovery", "--charter"):
        parser.add_argument(name)
    parser.add_argument("seq", type=int)
    parser.add_argument("--governor", action="append")
    given = parser.parse_args()
    proof = decode(iter(pathlib.Path(given.proof).read_bytes()))
    if given.governor:
        invent_participant(proof, given)
    certificate = record_of("certificate", proof[2][0])
    version = certificate.fields["incarnation"] << 48 | given.seq
    leaf = encode([hash_of("key", KEY.encode()), version, ACTIVE, hash_of("commit", SALT + CONTENT),
                   "application/json", len(CONTENT)])
    root = hash_of("leaf", leaf)
    for _ in range(4):
        root = hash_of("bucket", root + NO_HASH)
    is_first = given.seq == certificate.fields["floor"] + 1
    head = record_of("head", proof[4]).but(
        certificate=certificate.hash(), participant=certificate.fields["participant"],
        version=version, time=YEAR_2020_MS, previous=NO_HASH if is_first else b"p" * 32, root=root,
        entries=1, bytes=len(CONTENT))
    proof[4:10] = [head.signed(given.feed_key), encode([0, [None] * 4, 0, [leaf]]),
                   certificate.fields["participant"], KEY, SALT, CONTENT]
    sys.stdout.buffer.write(encode(proof))


if __name__ == "__main__":
    main()
