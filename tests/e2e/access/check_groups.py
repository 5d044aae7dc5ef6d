"""Publishing to a group: by command, from catalogues, sheets and sources, and over HTTP."""

import contextlib
import json
import os
import time
import unittest
from pathlib import Path

from support import HOME, SCRATCH, fedcat, firms, get, request, serve

PREFIXES = """@prefix dcat: <http://www.w3.org/ns/dcat#> .
@prefix dct: <http://purl.org/dc/terms/> .
"""
SECRET = "quetzalcoatl"
FIRM = 17  # no other test uses this participant


def catalogue(*names):
    """Datasets with these names as key and title."""
    return PREFIXES + "".join(
        f'<urn:set:{it}> a dcat:Dataset ; dct:title "{it}" .\n' for it in names)


def large(name):
    """Distributions that make a dataset too large for one restricted offer."""
    return "".join(f'<urn:set:{name}> dcat:distribution [ dct:title "{n} {"word " * 120}" ] .\n'
                   for n in range(1100))


def document(name, title="Prices"):
    """One dataset as JSON-LD."""
    return {"@context": {"dct": "http://purl.org/dc/terms/"}, "@id": f"urn:set:{name}",
            "@type": "http://www.w3.org/ns/dcat#Dataset", "dct:title": title}


def write(name, text):
    """Returns the path of a new file."""
    (SCRATCH / name).write_text(text if isinstance(text, str) else json.dumps(text))
    return SCRATCH / name


class Groups(unittest.TestCase):
    """The marker word is only in offers that are never public."""

    @classmethod
    def setUpClass(cls):
        cls.firm = firms()[FIRM][0]
        done = fedcat("group", "new", "partners", "--as", cls.firm)
        assert done.returncode == 0, done.stdout
        cls.writer, cls.editor = (
            json.loads(fedcat("token", "new", name, "--participant", cls.firm, *more, "--json",
                              "--quiet").stdout)["token"]
            for name, *more in (["writer"], ["editor", "--read"]))

    def tearDown(self):
        for path in (Path(folder, name) for folder, _, names in os.walk(HOME) for name in names):
            if path.is_file() and not path.relative_to(HOME).parts[0].startswith("views"):
                with contextlib.suppress(FileNotFoundError):  # the node renames its drafts
                    self.assertFalse(SECRET.encode() in path.read_bytes(), path)
        self.assertNotIn(SECRET, (SCRATCH / "solo.log").read_text())
        self.assertNotIn(SECRET, fedcat("export").stdout)

    def run_as(self, *words, status=0):
        """Runs a command for the participant; returns its output."""
        done = fedcat(*words, "--as", self.firm)
        self.assertEqual(done.returncode, status, done.stdout)
        return done.stdout

    def is_public(self, name):
        """Whether everyone can read the dataset."""
        return f'"urn:set:{name}"' in fedcat("export").stdout

    def test_publish(self):
        """Only --public opens an offer; its real key changes its status and deletes it."""
        path = write("one.json", document("one"))
        self.assertIn("partnres", self.run_as("publish", "--for", "partnres", path, status=2))
        self.run_as("publish", "--for", "", path, status=2)
        self.run_as("publish", "--for", "partners", "--public", path, status=2)
        self.assertIn("stolen reading key", self.run_as("publish", "--for", "partners", path))
        self.assertIn("1 unchanged", self.run_as("publish", "--for", "partners", path))
        self.run_as("publish", path, status=3)
        self.assertFalse(self.is_public("one"))
        self.assertIn("1 changed", self.run_as("set-status", "deprecated", "urn:set:one"))
        self.assertIn("0 changed", self.run_as("set-status", "deprecated", "urn:set:one"))
        self.run_as("publish", "--public", path)
        self.assertTrue(self.is_public("one"))
        self.run_as("publish", "--for", "members", path)
        self.assertFalse(self.is_public("one"))
        self.assertIn("1 deleted", self.run_as("delete", "urn:set:one"))
        self.assertIn("1 not found", fedcat("delete", "urn:set:one", "--as", self.firm).stdout)

    def export(self):
        """Exports the restricted offers; returns the file and its lines by key."""
        path = SCRATCH / "restricted.ndjson"
        self.run_as("export", "--restricted", "--out", path)
        self.assertEqual(path.stat().st_mode & 0o777, 0o600)
        return path, {it["key"]: it for it in map(json.loads, path.read_text().splitlines())}

    def test_export(self):
        """Publishing an export restores each offer exactly, and only to its own group."""
        self.run_as("group", "new", "resellers")
        path = write("big.ttl", catalogue("big") + large("big"))
        self.run_as("import", "--for", "resellers", path)
        entries = f"/v1/participants/{self.firm}/entries"
        href = json.loads(
            request("POST", f"{entries}?for=partners", document("typed"), self.editor)[1])["href"]
        text = json.dumps(document("renamed", SECRET), indent=2)  # the entry keeps its key
        request("PUT", href, text, self.editor)
        self.run_as("set-status", "deprecated", "urn:set:typed")
        path, before = self.export()
        self.assertEqual([before["urn:set:typed"][it] for it in ("group", "status", "document")],
                         ["partners", "deprecated", text])
        self.assertTrue(any("urn:set:big#fedcat-part-" in key for key in before))

        self.run_as("delete", "urn:set:big", "urn:set:typed")
        self.assertIn("add --for GROUP", self.run_as("publish", path, status=5))
        self.run_as("import", path, status=2)
        self.assertIn("other groups", self.run_as("publish", "--for", "resellers", path))
        self.assertNotIn("urn:set:typed", self.export()[1])
        path = write("kept.ndjson", "".join(json.dumps(it) + "\n" for it in before.values()))
        self.run_as("publish", "--for", "partners", path)
        self.assertEqual(self.export()[1], before)
        self.assertFalse(self.is_public("big"))

    def test_import(self):
        """Each audience is compared by itself, and a large dataset is split to fit."""
        self.run_as("group", "new", "buyers")
        names = [f"{SECRET}{n}" for n in range(3)]
        path = write("set.ttl", catalogue(*names) + large(names[1]))
        self.assertIn("3 new", self.run_as("import", "--for", "buyers", path))
        again = self.run_as("import", "--for", "buyers", path)
        self.assertIn("3 unchanged, 0 deleted, 0 failed\n", again)
        self.assertIn("0 deleted", self.run_as("import", write("open.ttl", catalogue("open"))))
        path = write("set.ttl", catalogue(names[0], names[2], f"{SECRET}3"))
        self.assertIn("Add --for GROUP", self.run_as("import", path, status=3))
        for more in (["--dry-run"], []):
            self.assertIn("1 new, 0 changed, 2 unchanged, 1 deleted",
                          self.run_as("import", "--for", "buyers", path, *more))
        self.assertTrue(self.is_public("open"))

    def test_sheet(self):
        """A sheet moves its offers even if no cell has changed."""
        path = write("offers.csv", "ID,Title\nurn:set:row,Row\n")
        self.run_as("import", path)
        self.assertIn("1 changed", self.run_as("import", "--for", "partners", path))
        self.assertFalse(self.is_public("row"))
        self.assertIn("1 unchanged", self.run_as("import", "--for", "partners", path))
        path = write("offers.csv", f"ID,Title\nurn:set:new,{SECRET}\nurn:set:row,Row\n")
        self.assertIn("Add --for GROUP", self.run_as("import", path, status=3))
        self.assertIn("1 new", self.run_as("import", "--for", "partners", path))

    def test_http(self):
        """An edit keeps the group, and needs the right to read."""
        entries = f"/v1/participants/{self.firm}/entries"
        for query in ("for=", "for=partnres", "group=partners", "for=partners&public=true"):
            status, _ = request("POST", f"{entries}?{query}", document(SECRET), self.writer)
            self.assertEqual(status, 400, query)
        status, text = request("POST", f"{entries}?for=partners", document("web"), self.writer)
        self.assertEqual(status, 200, text)
        path = json.loads(text)["href"]
        self.assertEqual(request("POST", entries, document("web"), self.editor)[0], 403)
        self.assertEqual(request("PUT", path, document("web", SECRET), self.writer)[0], 404)
        status, text = request("PUT", path, document("web", SECRET), self.editor)
        self.assertEqual((status, json.loads(text).get("group")), (200, "partners"))
        self.assertEqual(request("PUT", f"{path}/status", {"status": "ended"}, self.editor)[0], 200)
        self.assertFalse(self.is_public("web"))
        request("PUT", f"{path}?public=true", document("web"), self.editor)
        self.assertEqual(request("GET", path)[0], 200)
        request("PUT", f"{path}?for=members", document("web"), self.editor)
        self.assertEqual(request("DELETE", path, token=self.editor)[0], 200)
        self.assertEqual(request("DELETE", path, token=self.editor)[0], 404)

    def test_group_route_and_audit(self):
        """The path can name the group. No request leaves the hash of a real key in a log."""
        feed = f"/v1/participants/{self.firm}"
        offer = document(f"{SECRET}-path")
        for rest in ("partnres/entries", "partners/entries?public=true",
                     "partners/entries?for=members"):
            self.assertEqual(request("POST", f"{feed}/groups/{rest}", offer, self.writer)[0], 400)
        written = json.loads(
            request("POST", f"{feed}/groups/partners/entries", offer, self.writer)[1])
        self.assertEqual(written["group"], "partners")
        path = written["href"]
        for method, target, body, token, status in (
                ("POST", f"{feed}/entries", offer, self.editor, 403),
                ("PUT", path, offer, self.writer, 404),
                ("PUT", path, offer, self.editor, 200),
                ("PUT", f"{path}/status", {"status": "ended"}, self.editor, 200),
                ("DELETE", path, None, self.editor, 200),
                ("DELETE", path, None, self.editor, 404)):
            self.assertEqual(request(method, target, body, token)[0], status, (method, target))
        shown = json.loads(request("POST", f"{feed}/entries", document("shown"), self.writer)[1])
        request("DELETE", shown["href"], token=self.writer)
        for log in (fedcat("audit", "--json").stdout, (SCRATCH / "solo.log").read_text()):
            self.assertIn(shown["href"], log)
            self.assertNotIn(written["key_hash"], log)

    def harvest(self, name, *options):
        """Runs a harvest, after the node's own if that is in progress; returns its output."""
        deadline = time.monotonic() + 60
        while "another process" in (said := fedcat("source", "run", name, *options).stdout):
            self.assertLess(time.monotonic(), deadline)
            time.sleep(0.05)
        return said

    def test_source_with_token(self):
        """Records move between the open and the group as the source opens and closes them."""
        shown, hidden = ["stays", "moves"], [SECRET, f"{SECRET}b"]
        date = "<http://www.w3.org/2001/XMLSchema#date>"
        broken = f'<urn:set:{SECRET}> dct:issued "{SECRET}"^^{date} .'

        def respond(asked):
            text = catalogue(*shown)
            if asked.headers.get("Authorization"):
                text = catalogue(*shown, *hidden) + broken
            return 200, {"Content-Type": "text/turtle"}, text

        self.addCleanup(fedcat, "source", "remove", "both")
        self.run_as("source", "add", serve(self, respond).url + "/catalog.ttl", "--name", "both",
                    "--any-address", "--token-file", write("both.token", "t"), "--for", "partners")
        self.harvest("both")
        self.assertIn("0 new, 0 changed, 4 unchanged, 0 deleted", self.harvest("both"))
        self.assertTrue(self.is_public("moves"))
        hidden.append(shown.pop())
        self.assertIn("0 new, 1 changed, 3 unchanged, 0 deleted", self.harvest("both"))
        self.assertFalse(self.is_public("moves"))
        self.assertEqual(get("/v1/sources/both")["source"]["restricted"], 3)
        shown.append(hidden.pop())
        self.assertIn("0 new, 1 changed, 3 unchanged, 0 deleted", self.harvest("both"))
        self.assertTrue(self.is_public("moves"))
        hidden.pop()
        self.assertIn("1 deleted", self.harvest("both", "--max-delete", "1"))
        self.assertNotIn("partners", request("GET", "/v1/sources/both")[1])

    def test_source_with_marked_rows(self):
        """They are left out until the source has a group, or --public."""
        sheet = ("ID,Title,Description,Audience\nurn:set:plain,Plain,Text,public\n"
                 "urn:set:flagged,Flagged,Text,partners\n")
        server = serve(self, lambda _: (200, {"Content-Type": "text/csv"}, sheet))
        add = ["source", "add", server.url + "/offers.csv", "--any-address", "--name", "rows"]
        self.addCleanup(fedcat, "source", "remove", "rows")
        self.run_as(*add)
        self.assertIn("--for GROUP", self.harvest("rows", "--anew"))
        self.assertEqual((self.is_public("plain"), self.is_public("flagged")), (True, False))
        self.run_as(*add, "--public")
        self.harvest("rows")
        self.assertTrue(self.is_public("flagged"))
        self.run_as(*add, "--for", "partners")
        self.harvest("rows")
        self.assertFalse(self.is_public("flagged"))
        self.assertIn("2 unchanged", self.harvest("rows", "--anew"))
        self.run_as(*add, "--for", "members")
        self.assertIn("members of the group cannot read", self.harvest("rows"))

    def test_whole_source(self):
        """It is not listed, and only --public opens it."""
        server = serve(self, lambda _: (200, {"Content-Type": "text/turtle"}, catalogue("whole")))
        add = ["source", "add", server.url + "/catalog.ttl", "--any-address"]
        self.addCleanup(fedcat, "source", "remove", "restricted")
        self.run_as(*add, "--for", "partnres", status=2)
        self.run_as(*add, "--for", "partners")
        stored = json.loads((HOME / "sources/restricted/source.json").read_text())
        self.assertEqual(stored["kind"], "restricted")
        self.assertNotIn(server.url, request("GET", "/v1/sources")[1])
        self.assertEqual(request("GET", "/sources/restricted")[0], 404)
        for options, public in ((["--no-public"], False), (["--public"], True),
                                (["--for", "members"], False)):
            self.run_as(*add, *options)
            self.harvest("restricted")
            self.assertIn("1 unchanged", self.harvest("restricted", "--anew"))
            self.assertEqual(self.is_public("whole"), public, options)
