"""What a source shows only to a token or password is not published without --public, and a
source changes only the public entries of its own feed."""

import base64
import json
import time
import unittest

from support import CONTEXT, HOME, SCRATCH, fedcat, firms, get, request, serve

PREFIXES = """@prefix dcat: <http://www.w3.org/ns/dcat#> .
@prefix dct: <http://purl.org/dc/terms/> .
"""
AUTHORIZED = ["Bearer s3cret", "Basic " + base64.b64encode(b"me:s3cret@").decode()]
TOKEN_FILE = SCRATCH / "source.token"
TOKEN_FILE.write_text("s3cret\n")


def portal(name, authorized):
    """One public dataset; the credential sees a further distribution of it, and 12 others."""
    text = f'{PREFIXES}<urn:{name}:open> a dcat:Dataset ; dct:title "{name}-open" .\n'
    if authorized:
        text += f'<urn:{name}:open> dcat:distribution [ dct:title "{name}-private" ] .\n'
        for number in range(12):
            text += f'<urn:{name}:{number}> a dcat:Dataset ; dct:title "{name}-private" .\n'
    return "text/turtle", text


def connector(name, authorized):
    """Like EDC, it invents new offer ids for every response."""
    def dataset(title):
        uuid = f"{time.time_ns() % 10**8:08}-0000-4000-8000-000000000000"
        offer = ":".join(base64.b64encode(it.encode()).decode() for it in ["1", title, uuid])
        return {"@id": title, "@type": "Dataset", "dct:title": title,
                "hasPolicy": [{"@id": offer, "@type": "Offer", "permission": [{"action": "use"}]}]}

    titles = [f"{name}-open"] + [f"{name}-private"] * authorized
    return "application/json", json.dumps({
        "@context": ["https://w3id.org/dspace/2025/1/context.jsonld"], "@id": "urn:example:catalog",
        "@type": "Catalog", "participantId": "did:web:a.example",
        "dataset": [dataset(it) for it in titles]})


def event(title):
    """A credentials event of version 2."""
    document = {"@context": CONTEXT, "id": f"urn:example:{title}", "issuer": "did:web:a.example",
                "type": ["VerifiableCredential"], "credentialSubject": {"name": title}}
    return {"specversion": "1.0", "id": title, "type": "eu.gaia-x.credential", "source": "/test",
            "time": "2025-01-01T00:00:00Z", "datacontenttype": "application/json",
            "data_base64": base64.b64encode(json.dumps(document).encode()).decode()}


class Sources(unittest.TestCase):
    """Each test has one source, named after the test."""

    def setUp(self):
        self.name = self.id().rsplit(".test_", 1)[1].replace("_", "")
        self.anonymous_status = 200
        self.addCleanup(fedcat, "source", "remove", self.name)

    def respond(self, asked):
        """The ETag is the same for everybody, so a cached page would be reused."""
        authorized = asked.headers.get("Authorization") in AUTHORIZED
        if asked.path == "/.well-known/dspace-version":
            return 200, {}, '{"protocolVersions": [{"version": "2025-1", "path": "/dsp"}]}'
        if not authorized and self.anonymous_status != 200:
            return self.anonymous_status, {}, ""
        if asked.path.startswith("/v2/credentials-events"):
            titles = [f"{self.name}-open"] + [f"{self.name}-private"] * authorized
            events = [] if "lastReceivedID" in asked.path else [event(it) for it in titles]
            return 200, {"Content-Type": "application/json"}, json.dumps(events)
        if asked.headers.get("If-None-Match"):
            return 304, {}, ""
        kind, text = (connector if asked.command == "POST" else portal)(self.name, authorized)
        return 200, {"Content-Type": kind, **({"ETag": '"1"'} if "turtle" in kind else {})}, text

    def harvest(self, *options):
        """Runs a harvest, after the node's own if that is in progress; returns its output."""
        deadline = time.monotonic() + 60
        while "another process" in (said := fedcat("source", "run", self.name, *options).stdout):
            self.assertLess(time.monotonic(), deadline)
            time.sleep(0.05)
        return said

    def add(self, source, *options):
        """Adds or changes the source, harvests it, and returns what the API says of it."""
        added = fedcat("source", "add", source, "--name", self.name, "--any-address", *options)
        self.assertEqual(added.returncode, 0, added.stdout)
        self.harvest()
        return get(f"/v1/sources/{self.name}")["source"]

    def assert_published(self, public, private):
        """Whether the catalogue has the open and the private entries."""
        exported = fedcat("export").stdout
        self.assertEqual(f"{self.name}-open" in exported, public)
        self.assertEqual(f"{self.name}-private" in exported, private)

    def test_portal(self):
        """Changing the choice takes effect at once, in both directions."""
        url = serve(self, self.respond).url + "/catalog.ttl"
        source = self.add(url, "--token-file", TOKEN_FILE, "--no-public")
        self.assertEqual((source["access"], source["held_back"], source["reduced"]),
                         ("filtered", 12, 1))
        self.assert_published(True, False)
        self.assertRegex(fedcat("source", "list").stdout, "held back 12 entries.*--public")
        self.assertIn("held back: urn:portal:0", self.harvest("--anew"))
        self.assertNotIn("urn:portal:0", request("GET", "/v1/sources/portal")[1])
        self.assertEqual(self.add(self.name, "--public")["held_back"], 0)
        self.assert_published(True, True)
        self.add(self.name, "--no-public")
        self.assert_published(True, False)

    def test_connector(self):
        """New offer ids are no difference."""
        url = serve(self, self.respond).url + "/.well-known/dspace-version"
        source = self.add(url, "--token-file", TOKEN_FILE, "--for", "members")
        self.assertEqual((source["restricted"], source["reduced"]), (1, 0))
        self.assertIn("0 changed, 2 unchanged", self.harvest())
        self.assert_published(True, False)

    def test_events(self):
        """Its documents are published as they are."""
        url = serve(self, self.respond).url + "/v2/credentials-events"
        source = self.add(url, "--token-file", TOKEN_FILE, "--for", "members")
        self.assertEqual(source["restricted"], 1)
        self.assert_published(True, False)

    def test_closed(self):
        """It refuses anonymous requests, and later opens."""
        url = serve(self, self.respond).url + "/catalog.ttl"
        for self.anonymous_status in (401, 403):
            self.add(url, "--token-file", TOKEN_FILE, "--public")
            self.assert_published(True, True)
            source = self.add(url, "--token-file", TOKEN_FILE, "--no-public")
            self.assertEqual((source["result"], source["held_back"]), ("partly", 13))
            self.assert_published(False, False)
        self.anonymous_status = 200
        self.add(self.name, "--no-public")
        self.assert_published(True, False)

    def test_password(self):
        """A password in the URL is a credential too, and is shown nowhere."""
        url = serve(self, self.respond).url.replace("//", "//me:s3cret%40@") + "/catalog.ttl"
        self.assertEqual(self.add(url, "--for", "members")["restricted"], 12)
        self.assert_published(True, False)
        self.add(self.name, "--public")
        self.assert_published(True, True)
        self.assertNotIn("s3cret", request("GET", "/v1/sources")[1] + fedcat("export").stdout)

    def test_audience(self):
        """A credential has no default audience, and a new one does not inherit --public."""
        url = serve(self, self.respond).url + "/catalog.ttl"
        for source, *options in ([url, "--token-file", TOKEN_FILE], [url + "?api_key=s3cret"],
                                 [url.replace("//", "//me:s3cret%40@")]):
            refused = fedcat("source", "add", source, "--any-address", *options)
            self.assertEqual(refused.returncode, 2, refused.stdout)
            self.assertIn("--no-public", refused.stdout)
            self.assertNotIn("s3cret", refused.stdout)
        self.add(url, "--token-file", TOKEN_FILE, "--public")
        self.assertEqual(fedcat("source", "add", url, "--token-file", TOKEN_FILE).returncode, 2)
        self.harvest()
        self.assert_published(True, True)

    def test_reach(self):
        """It can take over an entry of its feed, but neither another feed's nor the reading key."""
        own, other, key = firms()[7][0], firms()[8][0], "urn:reach:1"
        reading_key = "urn:fedcat:reading-key"

        def dataset(iri, title):
            return f'{PREFIXES}<{iri}> a dcat:Dataset ; dct:title "{title}" .\n'

        def stored(iri, participant):
            got = fedcat("get", iri, "--participant", participant)
            self.assertEqual(got.returncode, 0, got.stdout)
            return got.stdout

        (SCRATCH / "reach.ttl").write_text(dataset(key, "genuine"))
        for participant in own, other:
            fedcat("import", SCRATCH / "reach.ttl", "--as", participant)
        fedcat("reading-key", "new", "--as", own)
        pages = [dataset(key, "harvested")]
        url = serve(self, lambda _: (200, {"Content-Type": "text/turtle"}, "".join(pages))).url
        self.add(url + "/catalog.ttl", "--as", own)
        self.assertIn("genuine", stored(key, own))
        self.harvest("--take-over")
        self.assertIn("harvested", stored(key, own))
        self.assertIn("genuine", stored(key, other))
        pages.append(dataset(reading_key, "harvested"))
        said = self.harvest("--anew")
        self.assertIn("X25519", stored(reading_key, own))
        self.assertIn("is reserved", said)

    def test_as_id(self):
        """A participant's sources are found by the name of its key, so that replaces an id."""
        own, url = firms()[9]
        self.add(serve(self, self.respond).url + "/catalog.ttl", "--as", own[:12])
        settings = json.loads((HOME / "sources" / self.name / "source.json").read_text())
        self.assertEqual(settings["as"], url.removeprefix("https://"))

    def test_as_legal_name(self):
        """--as takes the same names as for publish, including one that no key could have."""
        own, url = firms()[6]
        name = get(f"/v1/participants/{own}")["name"]
        self.assertIn(" ", name)
        self.add(serve(self, self.respond).url + "/catalog.ttl", "--as", name)
        settings = json.loads((HOME / "sources" / self.name / "source.json").read_text())
        self.assertEqual(settings["as"], url.removeprefix("https://"))

    def test_as_unknown(self):
        """The key may be created later, so the source is added, but with a warning."""
        url = serve(self, self.respond).url + "/catalog.ttl"
        options = ["source", "add", url, "--name", self.name, "--any-address", "--as"]
        self.assertEqual(fedcat(*options, "No Such Firm").returncode, 2)
        added = fedcat(*options, "later")
        self.assertEqual(added.returncode, 0, added.stdout)
        self.assertIn("fail until keys/feed-later.key exists", added.stdout)

    def test_earlier(self):
        """A source of an earlier release has no audience, and so publishes nothing private."""
        url = serve(self, self.respond).url + "/catalog.ttl"
        folder = HOME / "sources" / self.name
        folder.mkdir(parents=True)
        settings = {"url": url.replace("//", "//me:s3cret%40@"), "any_address": True,
                    "paused": True, "token_file": str(TOKEN_FILE)}
        (folder / "source.json").write_text(json.dumps(settings))
        advice = "held back.*source add earlier.*--public.*--no-public"
        self.assertRegex(self.harvest(), advice)
        self.assertRegex(fedcat("source", "list").stdout, advice)
        self.assert_published(False, False)  # even the open dataset has a private distribution
        for path in ("/v1/sources", "/sources/earlier"):
            self.assertNotIn("s3cret", request("GET", path)[1])
        self.assertIsNone(self.add(self.name, "--no-public")["warning"])
        self.assert_published(True, False)
        self.assertNotIn("token_file", json.loads((folder / "source.json").read_text()))
