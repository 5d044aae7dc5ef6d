"""An API key in a source's URL is a credential: nothing shows, logs or signs it."""

import hashlib
import json
import time
import unittest
from urllib.parse import parse_qs, urlsplit

from support import HOME, SCRATCH, fedcat, get, request, serve

KEY, NEW_KEY = "made-up-key-4711", "made-up-key-4712"
PREFIXES = """@prefix dcat: <http://www.w3.org/ns/dcat#> .
@prefix dct: <http://purl.org/dc/terms/> .
@prefix hydra: <http://www.w3.org/ns/hydra/core#> .
"""


class UrlKeys(unittest.TestCase):
    """Each test has one source, named after the test."""

    def setUp(self):
        self.name = "key" + self.id().rsplit(".test_", 1)[1].replace("_", "")
        self.public, self.private = ["trees"], ["shelters"]
        self.lacks_page = False
        self.server = serve(self, self.respond)
        self.url = self.server.url + "/catalog.ttl"
        self.addCleanup(fedcat, "source", "remove", self.name)

    def respond(self, asked):
        """Two pages. As real portals do, they repeat the request's query in every link."""
        query = urlsplit(asked.path).query
        values = parse_qs(query)
        has_key = any(it in ([KEY], [NEW_KEY]) for it in values.values())
        names = self.private if "page" in values else self.public
        base = self.url if "page" in values or not query else f"{self.url}?{query}"
        text = PREFIXES + "".join(
            f'<{base}#{it}> a dcat:Dataset ; '
            f'dct:title "{self.name}-{it}" ; '
            f'dcat:landingPage <{self.url}?view=1{query and "&"}{query}> .\n'
            for it in names if has_key or it in self.public)
        if "page" not in values:
            next_page = f"{self.url}?{query}{query and '&'}page=2"
            text += f'<{self.url}> a hydra:PagedCollection ; hydra:nextPage "{next_page}" .\n'
        elif self.lacks_page:
            text += f'<{self.url}?page=2> hydra:previousPage "{self.url}?page=0" .\n'
        if "page" in values:
            text += f'<{self.url}?page=2> a hydra:PagedCollection .\n'
        etag = f'"{hashlib.sha256(text.encode()).hexdigest()}"'
        if asked.headers.get("If-None-Match") == etag:
            return 304, {}, ""
        return 200, {"Content-Type": "text/turtle", "ETag": etag}, text

    def add(self, source, *options):
        """Adds or changes the source, and returns the output."""
        added = fedcat("source", "add", source, "--name", self.name, "--any-address", *options)
        self.assertEqual(added.returncode, 0, added.stdout)
        return added.stdout

    def harvest(self):
        """Runs a harvest, after the node's own if that is in progress; returns its output."""
        deadline = time.monotonic() + 60
        while "another process" in (said := fedcat("source", "run", self.name).stdout):
            self.assertLess(time.monotonic(), deadline)
            time.sleep(0.05)
        return said

    def published(self):
        """The names of this source's public datasets, once for each entry."""
        exported = fedcat("export").stdout.splitlines()
        return sorted(it for it in self.public + self.private for line in exported
                      if f"{self.name}-{it}" in line)

    def shown(self):
        """All that the node says of its sources."""
        paths = ["/v1/sources", f"/v1/sources/{self.name}", f"/sources/{self.name}", "/metrics"]
        commands = [["source", "list"], ["source", "list", "--json"], ["status"],
                    ["source", "report", self.name]]
        return "".join([request("GET", it)[1] for it in paths] +
                       [fedcat(*it).stdout for it in commands])

    def test_new(self):
        """The key reaches every page, and nothing else."""
        said = self.add(f"{self.url}?api_key={KEY}", "--for", "members") + self.harvest()
        self.assertEqual(get(f"/v1/sources/{self.name}")["source"]["restricted"], 1)
        self.assertEqual(self.published(), ["trees"])
        said += self.add(self.name, "--public") + self.harvest()
        self.assertEqual(self.published(), ["shelters", "trees"])
        self.assertIn("unchanged", self.harvest())
        said += fedcat("source", "check", f"{self.url}?Token={KEY}", "--any-address").stdout
        said += fedcat("source", "run", f"{self.url}x?key={KEY}").stdout
        self.assertNotIn(KEY, said + self.shown() + fedcat("export").stdout)

        backup = SCRATCH / self.name
        self.assertEqual(fedcat("backup", backup).returncode, 0)
        for path in [*backup.rglob("*"), *SCRATCH.glob("*.log")]:
            self.assertFalse(path.is_file() and KEY.encode() in path.read_bytes(), path)

    def test_other_account(self):
        """A key under another name is another source, and replaces no key."""
        self.add(f"{self.url}?api_key={KEY}", "--no-public")
        self.addCleanup(fedcat, "source", "remove", "second")
        added = fedcat("source", "add", f"{self.url}?api_key={NEW_KEY}", "--name", "second",
                       "--any-address", "--no-public")
        self.assertEqual(added.returncode, 0, added.stdout)
        self.assertIn(KEY, (HOME / "sources" / self.name / "source.json").read_text())
        self.assertIn(NEW_KEY, (HOME / "sources/second/source.json").read_text())

    def harvest_as_before(self):
        """Settings with an empty "url_key" make the node harvest as release 0.7 did."""
        file = HOME / "sources" / self.name / "source.json"
        file.parent.mkdir(parents=True)
        settings = {"url": f"{self.url}?api_key={KEY}", "any_address": True, "paused": True}
        file.write_text(json.dumps({**settings, "url_key": ""}))
        self.harvest()
        self.assertIn(KEY, fedcat("export").stdout)
        file.write_text(json.dumps(settings))

    def test_published_before_with_a_missing_page(self):
        """An incomplete harvest still takes back the key and the private records that it sees."""
        self.lacks_page = True
        self.harvest_as_before()
        self.add(f"{self.url}?api_key={NEW_KEY}", "--no-public")
        self.assertIn("missing", self.harvest())
        self.assertEqual(self.published(), ["trees"])
        self.assertNotIn(KEY, fedcat("export").stdout)

    def test_published_before(self):
        """The entries are published again without the key."""
        self.harvest_as_before()
        self.assertNotIn(KEY, self.shown())
        self.assertIn("Replace the key", fedcat("source", "list").stdout)
        self.assertNotIn("Replace the key", request("GET", "/v1/sources")[1])
        self.public.append("benches")
        self.private.append("cameras")
        self.assertIn("Replace the key", self.harvest())
        self.assertNotIn(KEY, fedcat("export").stdout)
        self.assertEqual(self.published(), ["benches", "shelters", "trees"])

        self.assertNotIn("Replace the key", self.add(f"{self.url}?api_key={NEW_KEY}", "--public"))
        self.harvest()
        self.assertEqual(self.published(), ["benches", "cameras", "shelters", "trees"])
        self.assertNotIn("made-up-key", self.shown() + fedcat("export").stdout)
