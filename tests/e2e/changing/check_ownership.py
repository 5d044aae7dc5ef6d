"""A source changes only its own entries, repairs those, and needs evidence to withdraw them."""

import json

from kinds import Ckan, DataJson
from one_source import OneSource
from portal import Answer, Node, Request

DATASET = "http://www.w3.org/ns/dcat#Dataset"
TITLE = "http://purl.org/dc/terms/title"
FIRST, NEXT = "https://data.example/rec000", "https://data.example/rec262"


class Ownership(OneSource):
    """The portal has six records; NEXT is the key of the seventh."""

    def add_source(self):
        """Without a harvest."""
        self.portal = DataJson(6)
        self.addCleanup(self.portal.close)
        self.node = Node(self.portal)

    def by_hand(self, command, key, *options):
        """Publishes or imports a dataset that the portal does not describe."""
        file = self.node.home / "by-hand.jsonld"
        file.write_text(json.dumps({"@id": key, "@type": DATASET, TITLE: "By hand"}))
        self.command(command, file, *options)

    def assert_left_alone(self, key):
        """The harvest names the entry, and neither replaces nor deletes it."""
        result = self.node.harvest()
        self.assertEqual(result.returncode, 3, result.stdout)
        self.assertIn("--take-over", result.stdout)
        self.assertEqual(self.node.report()["published_by_hand"], [key])
        self.portal.withdraw(key[-6:])
        self.node.harvest("--max-delete", "100%")
        self.assertIn("By hand", self.command("get", key))

    def test_an_entry_that_this_node_has_taken_down(self):
        """Other nodes still show it, so it must be deleted when the portal withdraws it."""
        self.begin(DataJson)
        participant = json.loads(self.command("list", "--json").splitlines()[0])["participant"]
        self.command("takedown", "--local", "--reason=test", participant, FIRST)
        self.portal.withdraw(FIRST[-6:])
        self.node.harvest("--max-delete", "100%")
        self.assertNotIn(FIRST, self.command("list"))

    def test_an_entry_from_before_the_source(self):
        """However it was published."""
        for command, options in ("publish", ()), ("import", ("--keep",)):
            with self.subTest(command):
                self.add_source()
                self.by_hand(command, FIRST, *options)
                self.assert_left_alone(FIRST)

    def test_the_portal_copies_an_entry(self):
        """After the first harvest, a record that looks the same is no evidence either."""
        self.begin(DataJson)
        self.by_hand("import", NEXT, "--keep")
        self.portal.insert()
        self.rewrite("Table rec262 of hour 7", "By hand")
        self.assert_left_alone(NEXT)

    def test_a_group_does_not_get_it(self):
        """Neither a public entry nor an offer in the source's own group."""
        self.add_source()
        self.command("source", "add", "it", "--for", "members")
        self.by_hand("publish", FIRST)
        self.by_hand("publish", NEXT, "--for", "members")
        self.portal.insert()
        output = self.node.harvest().stdout
        for key in FIRST, NEXT:
            self.assertIn(key, output)
        self.assertNotIn(NEXT, json.dumps(self.node.report()))
        self.assertIn("By hand", self.command("get", FIRST))
        self.assertEqual(self.command("export", "--restricted").count("By hand"), 1)

    def test_take_over(self):
        """It needs no change at the portal, and never opens a restricted offer."""
        self.add_source()
        self.by_hand("publish", FIRST)
        self.by_hand("publish", NEXT, "--for", "members")
        self.portal.insert()
        self.node.harvest()
        self.assertIn("1 changed", self.command("source", "run", "it", "--take-over"))
        self.assertIn("Table rec000", self.command("get", FIRST))
        self.assertEqual(self.node.run("get", NEXT).returncode, 4)
        self.portal.edit("rec000")
        self.assertIn("1 changed", self.command("source", "run", "it"))

    def test_a_key_becomes_free(self):
        """The server answers 304 by then."""
        self.add_source()
        self.by_hand("publish", FIRST)
        self.node.harvest()
        self.command("delete", FIRST)
        self.assertIn("1 new", self.command("source", "run", "it"))

    def test_an_earlier_import_is_adopted(self):
        """Also a record that has changed beyond recognition since."""
        self.add_source()
        file = self.node.home / "data.json"
        file.write_text(self.portal.answer(Request("/data.json", {}, "")).body)
        self.command("import", file)
        self.portal.edit("rec000")
        self.command("source", "run", "it")
        self.assertIn("hour 7", self.command("get", FIRST))
        self.portal.withdraw("rec000")
        self.assertIn("1 deleted", self.command("source", "run", "it", "--max-delete", "1"))

    def test_an_interrupted_harvest(self):
        """It has published a record, but not stored its list of keys."""
        self.begin(DataJson)
        keys = self.node.home / "sources/it/keys"
        before = keys.read_bytes()
        self.portal.insert()
        self.node.harvest()
        keys.write_bytes(before)
        self.portal.edit("rec262")
        self.assertIn("1 changed", self.command("source", "run", "it"))

    def test_repair_although_nothing_is_new(self):
        """The server answers 304, or is asked only for changes."""
        for kind in DataJson, Ckan:
            with self.subTest(kind.__name__):
                self.begin(kind)
                keys = [json.loads(it)["key"] for it in self.command("list", "--json").splitlines()]
                self.by_hand("publish", keys[0])
                self.assertIn("0 new, 1 changed", self.command("source", "run", "it"))
        self.begin(DataJson)
        self.by_hand("publish", "https://other.example/1")
        self.portal.requests.clear()
        self.node.harvest()
        self.assertEqual([status for status, _ in self.portal.requests], [304])


class DeletedByHand(OneSource):
    """An entry that someone has deleted does not return."""

    def test_it_stays_deleted(self):
        """Also if its record changes, and whether the source is read in full or for changes."""
        for kind in DataJson, Ckan:
            with self.subTest(kind.__name__):
                self.begin(kind)
                self.command("delete", self.key_of("rec377"))
                self.portal.edit("rec000")
                self.assertIn("0 new, 1 changed", self.command("source", "run", "it"))
                self.portal.edit("rec377")
                self.assertIn("1 deleted by hand", self.command("source", "run", "it"))
                self.command("source", "run", "it", "--anew")
                self.assertEqual(self.node.names(), set(self.portal.live) - {"rec377"})
                self.assertIn("1 new", self.command("source", "run", "it", "--take-over"))
                self.assertNotIn("by hand", self.command("source", "list"))

    def test_a_restricted_entry(self):
        """It has another key in the feed."""
        self.begin(DataJson)
        self.command("source", "add", "it", "--for", "members")
        self.node.harvest()
        self.command("delete", FIRST)
        self.assertIn("0 new, 0 changed, 5 unchanged", self.command("source", "run", "it"))

    def test_a_backup_remembers_it(self):
        """A restored source would otherwise take the record for a new one."""
        self.begin(DataJson)
        self.command("delete", FIRST)
        self.node.harvest()
        backup = self.node.home.with_name(self.node.home.name + "-backup")
        self.command("backup", backup)
        self.assertEqual(len((backup / "sources/it/deleted_keys").read_bytes()), 32)

    def test_a_refused_record_is_not_taken_for_deleted(self):
        """The source owns its key, although the feed has never had it."""
        self.begin(DataJson)
        self.portal.edit("rec262")
        keywords = [f"{number} " + "long " * 200000 for number in range(20)]
        self.rewrite(r'(rec262", *)("title")', rf'\1"keyword": {json.dumps(keywords)}, \2')
        self.assertIn("1 failed", self.node.harvest().stdout)
        self.rewrite(r"\Z", "")
        self.assertIn("1 new", self.command("source", "run", "it", "--anew"))

    def key_of(self, name):
        """The key of a record's entry."""
        entries = self.command("list", "--json").splitlines()
        return next(json.loads(it)["key"] for it in entries if name in it)


class Refusals(OneSource):
    """The source has a token, and the portal refuses requests without it."""

    status = None

    def setUp(self):
        self.begin(DataJson)
        token = self.node.home / "token"
        token.write_text("secret")
        token.chmod(0o600)
        self.command("source", "add", "it", "--token-file", token, "--no-public")
        self.node.harvest()

    def count_after(self, refusal):
        """The public entries after such a harvest."""
        self.portal.disturb = lambda it, answer: (not it.has_token and refusal) or answer()
        self.status = self.node.harvest().returncode
        return len(self.node.names())

    def test_rate_limits_and_bot_protection(self):
        """However often they answer."""
        for refusal in (
            Answer(403, "text/plain", "No", [("Retry-After", "120")]),
            Answer(403, "text/plain", "No", [("X-RateLimit-Remaining", "0")]),
            Answer(403, "application/json", '{"message": "API rate limit exceeded"}'),
            Answer(403, "text/html", "<html><title>Just a moment...</title></html>"),
        ):
            for _ in range(2):
                self.assertEqual(self.count_after(refusal), 6, refusal)
                self.assertEqual(self.status, 1, refusal)

    def test_a_bare_403_must_be_repeated(self):
        """In the very next harvest."""
        forbidden = Answer(403, "text/plain", "Forbidden")
        counts = [self.count_after(it) for it in (forbidden, None, forbidden, forbidden)]
        self.assertEqual(counts, [6, 6, 6, 0])

    def test_a_new_token_is_no_evidence(self):
        """The source was public without one."""
        self.begin(DataJson)
        token = self.node.home / "token"
        token.write_text("secret")
        token.chmod(0o600)
        self.command("source", "add", "it", "--token-file", token, "--no-public")
        self.assertEqual(self.count_after(Answer(403, "text/plain", "Forbidden")), 6)

    def test_401_is_evidence(self):
        """The portal asks for a login."""
        self.assertEqual(self.count_after(Answer(401, "text/plain", "Sign in")), 0)
