"""OpenLDAP: each offer is an entry, with its text as one attribute and its keywords as others."""

import json
import re
import subprocess

from beside.place import connect, sync
from beside.work import Pair, key

SUFFIX = "o=offers"
ADMIN = f"cn=admin,{SUFFIX}"
PASSWORD = "of this run only"
SCHEMA = """
attributetype ( 1.3.6.1.4.1.32473.1.1 NAME 'offerText'
    SYNTAX 1.3.6.1.4.1.1466.115.121.1.40 SINGLE-VALUE )
attributetype ( 1.3.6.1.4.1.32473.1.2 NAME 'offerKeyword' EQUALITY caseIgnoreMatch
    SYNTAX 1.3.6.1.4.1.1466.115.121.1.15 )
objectclass ( 1.3.6.1.4.1.32473.2.1 NAME 'offer' SUP top STRUCTURAL
    MUST ( cn $ offerText ) MAY offerKeyword )
"""
KEYWORDS = re.compile(rb'"gx:keyword":(\[[^]]*\])')


def tlv(tag, *parts):
    """A value in BER: its tag, its length, and what it is made of."""
    body = b"".join(part.encode() if isinstance(part, str) else part for part in parts)
    size = len(body)
    if size < 128:
        return bytes([tag, size]) + body
    return bytes([tag, 0x84]) + size.to_bytes(4, "big") + body


def attribute(name, values):
    """A name with its values, as requests have them."""
    return tlv(0x30, tlv(4, name), tlv(0x31, *(tlv(4, value) for value in values)))


def keywords(offer):
    """Those of an offer, each once."""
    return sorted(set(json.loads(KEYWORDS.search(offer)[1])))


class Client:
    """Speaks as much of LDAP as is needed here, as the administrator."""

    def __init__(self, port):
        self.socket = connect(port)
        self.file = self.socket.makefile("rb")
        self.request(tlv(0x60, tlv(2, b"\x03"), tlv(4, ADMIN), tlv(0x80, PASSWORD)))

    def value(self, file):
        """The next one: its tag and what it is made of."""
        head = file.read(2)
        if len(head) < 2:
            raise RuntimeError("slapd went away")
        size = head[1]
        if size & 0x80:
            size = int.from_bytes(file.read(size & 0x7f), "big")
        return head[0], file.read(size)

    def request(self, operation, allowed=(0,)):
        """The entries that answer it, as they come."""
        self.socket.sendall(tlv(0x30, tlv(2, b"\x01"), operation))
        entries = []
        while True:
            _, message = self.value(self.file)
            answer = message[3:]  # after the number of the request
            if answer[0] == 0x64:
                entries.append(answer)
                continue
            start = 2 + (answer[1] & 0x7f if answer[1] & 0x80 else 0)
            status = answer[start + 2]
            if status not in allowed:
                raise RuntimeError(f"slapd answers {status}: {answer[start + 3:]!r}")
            return entries

    def search(self, base, whole, condition, wanted="1.1"):
        """Below `base`, or there alone. Nothing is found where there is nothing."""
        return self.request(
            tlv(0x63, tlv(4, base), tlv(10, b"\x02" if whole else b"\x00"), tlv(10, b"\x00"),
                tlv(2, b"\x00"), tlv(2, b"\x00"), tlv(1, b"\x00"), condition,
                tlv(0x30, tlv(4, wanted))), allowed=(0, 32))


class OpenLdap(Pair):
    """The provider is loaded with slapadd, the consumer by syncrepl."""

    title = "OpenLDAP"
    packages = {"slapd": "slapd"}
    searches = True
    missing = {"search": "neither ranks nor counts facets"}
    settings = ("syncrepl refreshAndPersist, syncprov-sessionlog 10000, indexes on entryUUID, "
                "entryCSN and keywords, by which it searches; dbnosync and one sync at the end, "
                "except where disks are waited for")

    def __init__(self, place):
        super().__init__(place)
        self.ports = {name: place.free_port() for name in ("source", "replica")}
        self.folders = {name: place.folder(f"openldap-{name}") for name in self.ports}
        self.clients = {}
        self.size = 0
        self.root, self.program = place.package("slapd", "slapd")

    def version(self):
        """As its program says."""
        said = subprocess.run([self.program, "-VV"], capture_output=True, text=True, check=True,
                              env=self.place.environment)
        return re.search(r"slapd ([0-9.]+)", said.stderr)[1]

    def configure(self, name, synced=False):
        """Writes the configuration of one server; where."""
        follows = f"""
syncrepl rid=1 provider=ldap://127.0.0.1:{self.ports["source"]} type=refreshAndPersist
    searchbase="{SUFFIX}" bindmethod=simple binddn="{ADMIN}" credentials="{PASSWORD}" retry="1 +"
"""
        leads = """
overlay syncprov
syncprov-sessionlog 10000
"""
        path = self.folders[name] / "slapd.conf"
        path.write_text(f"""include {self.root / "etc/ldap/schema/core.schema"}{SCHEMA}
modulepath {self.root / "usr/lib/ldap"}
moduleload back_mdb
moduleload syncprov
sizelimit unlimited
database mdb
suffix "{SUFFIX}"
rootdn "{ADMIN}"
rootpw "{PASSWORD}"
directory {self.folders[name]}
maxsize {max(1 << 30, self.size * 20000)}
index objectClass,entryUUID,entryCSN,offerKeyword eq
{"" if synced else "dbnosync"}
{leads if name == "source" else follows}""", encoding="ascii")
        return path

    def serve(self, name, synced=False):
        """One server."""
        process = self.place.start(self.program, "-d", "0", "-f", self.configure(name, synced),
                                   "-h", f"ldap://127.0.0.1:{self.ports[name]}")
        self.clients[name] = Client(self.ports[name])
        return process

    def load(self, offers, folder):
        """Makes the provider's database, in that folder."""
        ldif = self.place.path / "offers.ldif"
        with ldif.open("wb") as out:
            out.write(b"dn: %s\nobjectClass: organization\n\n" % SUFFIX.encode())
            for offer in offers.all():
                out.write(b"dn: cn=%s,%s\nobjectClass: offer\nofferText: %s\n"
                          % (key(offer), SUFFIX.encode(), offer))
                out.writelines(b"offerKeyword: %s\n" % word.encode() for word in keywords(offer))
                out.write(b"\n")
        self.place.run(self.program, "-T", "add", "-q", "-w", "-f", self.configure("source"),
                       "-l", ldif)
        ldif.unlink()
        (self.folders["source"] / "data.mdb").rename(folder / "data.mdb")

    def fill(self, offers):
        self.size = offers.count
        kept = offers.prepared("openldap", lambda folder: self.load(offers, folder))
        self.place.run("cp", "--reflink=never", kept / "data.mdb", self.folders["source"])
        self.source = self.serve("source")

    def replicate(self):
        self.replica = self.serve("replica")

    def state(self, name):
        """How far a server is."""
        return self.clients[name].search(SUFFIX, False, tlv(0x87, "objectClass"), "contextCSN")

    def complete(self):
        return self.state("replica") == self.state("source")

    def settle(self):
        """What a checkpoint does."""
        sync(self.folders["replica"] / "data.mdb")

    def check(self, offers):
        """Also those under a keyword."""
        everything = tlv(0xa3, tlv(4, "objectClass"), tlv(4, "offer"))
        if len(self.clients["replica"].search(SUFFIX, True, everything)) != offers.count:
            raise RuntimeError("the consumer of OpenLDAP has not all offers")
        some = tlv(0xa3, tlv(4, "offerKeyword"), tlv(4, "storage"))
        hits = [len(client.search(SUFFIX, True, some)) for client in self.clients.values()]
        if hits[0] == 0 or hits[0] != hits[1]:
            raise RuntimeError(f"OpenLDAP finds {hits} offers by a keyword")

    def change(self, offers):
        for offer in offers.changed():
            changes = (tlv(0x30, tlv(10, b"\x02"), attribute(name, values)) for name, values in
                       (("offerText", [offer]), ("offerKeyword", keywords(offer))))
            self.clients["source"].request(
                tlv(0x66, tlv(4, b"cn=%s,%s" % (key(offer), SUFFIX.encode())), tlv(0x30, *changes)))

    def publish(self, offer):
        self.clients["source"].request(
            tlv(0x68, tlv(4, b"cn=%s,%s" % (key(offer), SUFFIX.encode())),
                tlv(0x30, attribute("objectClass", ["offer"]), attribute("cn", [key(offer)]),
                    attribute("offerText", [offer]), attribute("offerKeyword", keywords(offer)))))

    def visible(self, offer):
        name = b"cn=%s,%s" % (key(offer), SUFFIX.encode())
        return self.clients["replica"].search(name, False, tlv(0x87, "objectClass")) != []

    def wait_for_disk(self):
        """Both start anew without dbnosync."""
        self.place.stop(self.replica)
        self.place.stop(self.source)
        self.source = self.serve("source", synced=True)
        self.replica = self.serve("replica", synced=True)
