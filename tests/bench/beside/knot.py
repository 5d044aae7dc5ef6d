"""Knot DNS: each offer is a TXT record in one zone."""

import base64
import os
import socket
import struct
from itertools import islice

from beside.place import connect
from beside.work import Pair, key

ZONE = "offers.example."
TXT, SOA = 16, 6
IN, ANY = 1, 255
QUERY, UPDATE = 0x0000, 0x2800


def label(offer):
    """An offer's name in the zone: the number that its identifier ends with."""
    return key(offer).rsplit(b"-", 1)[1]


def name(*labels):
    """As messages have it."""
    labels = [*labels, *(part.encode() for part in ZONE.rstrip(".").split("."))]
    return b"".join(bytes([len(one)]) + one for one in labels) + b"\0"


def pieces(offer):
    """A TXT record has texts of up to 255 bytes."""
    return [offer[at:at + 255] for at in range(0, len(offer), 255)]


def record(offer):
    """As messages have it."""
    data = b"".join(bytes([len(piece)]) + piece for piece in pieces(offer))
    return name(label(offer)) + struct.pack("!HHIH", TXT, IN, 3600, len(data)) + data


def removal(offer):
    """Of whatever has that name."""
    return name(label(offer)) + struct.pack("!HHIH", ANY, ANY, 0, 0)


def write_zone(offers, path):
    """The zone file with all offers."""
    with path.open("wb") as out:
        out.write(f"$ORIGIN {ZONE}\n$TTL 3600\n@ SOA ns admin 1 3600 600 86400 3600\n@ NS ns\n"
                  "ns A 127.0.0.1\n".encode())
        for offer in offers.all():
            texts = (b'"%s"' % piece.replace(b"\\", b"\\\\").replace(b'"', b'\\"')
                     for piece in pieces(offer))
            out.write(b"%s TXT %s\n" % (label(offer), b" ".join(texts)))


class Client:
    """Speaks DNS: queries over UDP, updates over TCP."""

    def __init__(self, port):
        self.stream = connect(port)
        self.file = self.stream.makefile("rb")
        self.datagrams = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
        self.datagrams.settimeout(60)
        self.datagrams.connect(("127.0.0.1", port))

    def ask(self, kind, *labels):
        """The answer's code, and all of it."""
        self.datagrams.send(struct.pack("!6H", 1, QUERY, 1, 0, 0, 0) + name(*labels)
                            + struct.pack("!HH", kind, IN))
        answer = self.datagrams.recv(65535)
        return answer[3] & 15, answer

    def serial(self):
        """The zone's, or None where there is no zone yet."""
        code, answer = self.ask(SOA)
        return answer[-20:-16] if code == 0 else None

    def update(self, records):
        """All of them at once, or none."""
        message = (struct.pack("!6H", 1, UPDATE, 1, 0, len(records), 0) + name()
                   + struct.pack("!HH", SOA, IN) + b"".join(records))
        self.stream.sendall(struct.pack("!H", len(message)) + message)
        answer = self.file.read(struct.unpack("!H", self.file.read(2))[0])
        if answer[3] & 15:
            raise RuntimeError(f"Knot answers {answer[3] & 15} to an update")


class Knot(Pair):
    """The secondary gets the zone by AXFR and changes by IXFR, both with TSIG."""

    title = "Knot DNS"
    packages = {"knotd": "knot"}
    settings = ("zonefile-sync -1, at the secondary also journal-content all and zonefile-load "
                "none; AXFR and IXFR with TSIG. A primary tells of changes once a second, so a "
                "round has only about five publishes, and the 99th percentile is their slowest")
    missing = {
        "fresh_searchable_s": "finds offers by their name only",
        "search": "finds offers by their name only",
        "unsynced": "its journal waits for the disk"}

    def __init__(self, place):
        super().__init__(place)
        self.ports = {side: place.free_port() for side in ("source", "replica")}
        self.folders = {side: place.folder(f"knot-{side}") for side in self.ports}
        self.clients = {}
        _, self.program = place.package("knot", "knotd")
        self.secret = base64.b64encode(os.urandom(32)).decode()

    def version(self):
        """As its program says."""
        return self.place.run(self.program, "--version").split()[-1]

    def configure(self, side, size):
        """Writes the configuration of one server."""
        other = "replica" if side == "source" else "source"
        zone = {
            "source": "notify: other\n    acl: [transfer, update]\n    zonefile-load: whole",
            "replica": "master: other\n    acl: notify\n    zonefile-load: none\n"
                       "    journal-content: all"}
        (self.folders[side] / "knot.conf").write_text(f"""server:
    rundir: "{self.folders[side]}"
    listen: 127.0.0.1@{self.ports[side]}
log:
  - target: stderr
    any: info
database:
    storage: "{self.folders[side]}"
    journal-db-max-size: {max(20 << 30, size * 50000)}
key:
  - id: between
    algorithm: hmac-sha256
    secret: {self.secret}
remote:
  - id: other
    address: 127.0.0.1@{self.ports[other]}
    key: between
acl:
  - id: transfer
    key: between
    action: transfer
  - id: notify
    key: between
    action: notify
  - id: update
    address: 127.0.0.1
    action: update
zone:
  - domain: {ZONE}
    storage: "{self.folders[side]}"
    file: offers.zone
    zonefile-sync: -1
    journal-max-usage: {max(100 << 20, size * 10000)}
    {zone[side]}
""", encoding="ascii")

    def serve(self, side):
        """One server."""
        process = self.place.start(self.program, "-c", self.folders[side] / "knot.conf")
        self.clients[side] = Client(self.ports[side])
        return process

    def fill(self, offers):
        for side in self.ports:
            self.configure(side, offers.count)
        kept = offers.prepared("knot", lambda folder: write_zone(offers, folder / "offers.zone"))
        (self.folders["source"] / "offers.zone").symlink_to(kept / "offers.zone")
        self.source = self.serve("source")
        while self.clients["source"].serial() is None:
            pass

    def replicate(self):
        self.replica = self.serve("replica")

    def complete(self):
        return self.clients["replica"].serial() == self.clients["source"].serial()

    def check(self, offers):
        """The last one; a zone comes as a whole."""
        last = next(offers.lines(offers.count - 1, 1, 1, 0))
        if not self.visible(last):
            raise RuntimeError("the secondary of Knot has not all offers")

    def change(self, offers):
        """As many to a message as fit."""
        lines = offers.changed()
        while some := list(islice(lines, 25)):
            self.clients["source"].update([part for offer in some
                                           for part in (removal(offer), record(offer))])

    def publish(self, offer):
        self.clients["source"].update([record(offer)])

    def visible(self, offer):
        """Also if the answer does not fit into a datagram, and only says so."""
        return self.clients["replica"].ask(TXT, label(offer))[0] == 0
