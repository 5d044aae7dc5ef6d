"""A source with the same bytes as last time is not converted again, unless that could matter."""

import json
import shutil

from kinds import Ckan, Connector, Csw, DataJson, Hydra, Repository, as_json
from one_source import ABSENCES, COMPLETE_MS, FEED, MAPPING, PAGES, REREADS, OneSource
from portal import Answer, Node, Request

DATASET = "http://www.w3.org/ns/dcat#Dataset"


class Repeat(OneSource):
    """Each test changes one thing between two harvests."""

    def test_reports_the_same_and_misses_no_change(self):
        """Also if the server stamps its responses."""
        for kind in (Hydra, Ckan, Repository, Csw, DataJson):
            with self.subTest(kind.__name__):
                self.begin(kind)
                self.patch(PAGES, 1)
                self.assertTrue(self.converts())
                output, report = self.output, self.node.report()
                self.portal.clock += 48
                self.patch(COMPLETE_MS, 1)
                self.assertFalse(self.converts())
                self.assertGreater(self.number(COMPLETE_MS), 1)
                self.assertEqual(self.output, output)
                times = {"started": None, "ended": None}
                self.assertEqual({**self.node.report(), **times}, {**report, **times})
                self.portal.edit(self.portal.newest_first()[0])
                self.converts_once("0 new, 1 changed, 5 unchanged")
                self.portal.withdraw(self.portal.newest_first()[0])
                self.node.harvest("--max-delete", "1")
                self.assertEqual(self.node.names(), set(self.portal.live))

    def test_the_feed_has_changed(self):
        """Whatever happened to an entry, the harvest does what it would without its digests."""
        self.begin(DataJson)
        key = "https://data.example/rec000"
        other = self.node.home / "other.jsonld"
        other.write_text(json.dumps({"@id": key, "@type": DATASET}))
        self.command("publish", other)
        self.converts_once("0 new, 1 changed")
        self.command("import", "--keep", "--force=replaces", other)
        self.converts_once("0 new, 1 changed")
        self.command("set-status", "deprecated", key)
        self.converts_once()
        participant = json.loads(self.command("list", "--json").splitlines()[0])["participant"]
        self.command("takedown", "--local", "--reason=test", participant, key)
        self.assertTrue(self.converts())

    def test_the_feed_is_older_than_the_ledger(self):
        """As after a restore."""
        self.begin(DataJson)
        older = shutil.copytree(self.node.home, self.node.home.with_name("older"))
        self.portal.edit("rec000")
        self.converts_once("1 changed")
        for name in ("sources", "imports"):
            shutil.copytree(self.node.home / name, older / name, dirs_exist_ok=True)
        self.node.home = older
        self.converts_once("1 changed")

    def test_another_source_has_an_entry(self):
        """That is reported, and the entry is updated once it is free again."""
        self.begin(DataJson)
        other = shutil.copytree(self.node.home / "sources/it", self.node.home / "sources/other")
        self.assertTrue(self.converts())
        self.assertEqual(self.node.report()["elsewhere"], 6)
        self.portal.edit("rec000")
        self.assertTrue(self.converts())
        shutil.rmtree(other)
        self.converts_once("1 changed")

    def test_an_entry_outlives_its_description(self):
        """Whether that is reported as a failure or not, the entry does not count as unchanged."""
        rdf = '<RDF xmlns="http://www.w3.org/1999/02/22-rdf-syntax-ns#"/>'
        for kind, pattern, instead in (
            (Hydra, r"<\S*rec000> a dcat:Dataset.*", ""),
            (Repository, r"<dc [^>]*><dc:title>Table rec000.*?</dc>", rdf),
        ):
            self.begin(kind)
            self.rewrite(pattern, instead)
            for _ in range(2):
                self.assertTrue(self.converts())
                self.assertIn("5 unchanged", self.output)

    def test_the_state_has_changed(self):
        """Another release, an incomplete harvest, a missing entry, and lost or damaged files."""
        self.begin(Repository)
        imports = self.node.home / "imports"
        for change in (
            lambda: self.patch(MAPPING, 1),
            lambda: self.patch(COMPLETE_MS, 0),
            lambda: self.patch(ABSENCES, 1, bytes(32) + b"\1\0\1"),
            lambda: shutil.rmtree(imports),
            lambda: (shutil.rmtree(imports), self.patch(FEED, 0)),
            lambda: self.configure(catalogue=f"{self.portal.url}/oai#other"),
        ):
            change()
            self.converts_once()

    def test_the_response_has_changed_but_not_its_body(self):
        """Its media type, its base URL or its link to a next page."""
        self.begin(DataJson)
        page = self.portal.answer(Request("/data.json", {}, ""))._replace(type="a/b")
        self.portal.disturb = lambda *_: page
        self.converts_once()
        moved = Answer(302, "text/plain", "", [("Location", "/moved.json")])
        self.portal.disturb = lambda request, _: moved if request.path == "/data.json" else page
        self.converts_once("6 changed")
        first = page._replace(headers=[("Link", '</more.json>; rel="next"')])
        more = page._replace(body=page.body.replace("rec000", "rec001"))
        pages = {"/data.json": moved, "/moved.json": first, "/more.json": more}
        self.portal.disturb = lambda request, _: pages[request.path]
        self.assertTrue(self.converts())
        self.assertIn("rec001", self.node.names())

    def test_contexts(self):
        """A downloaded one may change at any time; the operator's are compared."""
        self.begin(DataJson)
        terms = {"@context": {"name": "http://purl.org/dc/terms/title"}}
        url = f"{self.portal.url}/terms"
        page = {"@context": url, "@id": "urn:test:rec000", "@type": DATASET, "name": "Trees"}
        self.portal.disturb = lambda it, _: as_json(terms if it.path == "/terms" else page)
        self.node = Node(self.portal)
        self.node.harvest()
        self.assertTrue(self.converts())
        folder = self.node.home / "terms"
        with (self.node.home / "fedcat.yaml").open("a") as config:
            config.write(f"\ncontexts: {folder}\n")
        file = folder / url.removeprefix("http://")
        file.parent.mkdir(parents=True)
        for name in ("alternative", "description"):
            file.write_text(json.dumps(terms).replace("title", name))
            self.converts_once("1 changed")

    def test_warnings_are_repeated(self):
        """A bad value, a failed entry, and an entry that came from this federation."""
        self.begin(Hydra)
        status = json.loads(self.command("status", "--json"))
        origin = f"urn:fedcat:federation:{status['federation']}"
        influence = f"<http://www.w3.org/ns/prov#wasInfluencedBy> <{origin}>"
        for extra, warning in (
            ('<urn:a> dct:title "A"@en_GB .', "en_GB"),
            ("<urn:a> a dcat:Catalog; dcat:service <urn:b> .", "not described"),
            (f"<urn:a> a dcat:DataService; {influence} .", "came from this federation"),
        ):
            self.begin(Hydra, extra)
            self.assertTrue(self.converts())
            self.assertIn(warning, self.output)

    def test_a_scheduled_harvest_keeps_the_warnings(self):
        """The last report stays, as if the server had said that nothing has changed."""
        self.begin(Hydra, '<urn:a> dct:title "A"@en_GB .')
        rewrite = self.portal.disturb
        self.portal.disturb = lambda *it: rewrite(*it)._replace(headers=[("ETag", '"useless"')])
        self.node.harvest("--anew")
        report = self.node.report()
        self.assertEqual(report["result"], "partly")
        self.patch(REREADS, 7)
        self.assertIn("0 changed, 6 unchanged", self.node.harvest("--scheduled").stdout)
        self.assertEqual((self.number(REREADS), self.node.report()), (7, report))
        self.assertIn('"partly"', self.command("source", "list", "--json"))
        self.assertIn("en_GB", self.node.harvest().stdout)
        self.portal.edit(self.portal.newest_first()[0])
        self.assertIn("1 changed", self.node.harvest("--scheduled").stdout)
        self.assertIn("en_GB", json.dumps(self.node.report()))
        self.node.harvest("--scheduled")
        self.assertRegex(self.command("source", "list", "--json"), '"changed":0,"unchanged":6')

    def test_always_converted(self):
        """A connector has its own state, and what a token sees is compared with the pages."""
        self.begin(Connector)
        self.assertTrue(self.converts())
        self.begin(DataJson)
        token = self.node.home / "token"
        token.write_text("secret")
        token.chmod(0o600)
        self.command("source", "add", "it", "--token-file", token, "--no-public")
        self.assertTrue(self.converts())
        self.assertEqual(self.number(PAGES), 0)
