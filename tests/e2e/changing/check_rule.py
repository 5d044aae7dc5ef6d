"""Each kind of evidence for a deletion, its limits, and how kept entries are reported."""

import unittest

from kinds import Ckan, Connector, EventStream, Hydra, HydraWithoutPages, HydraWithScript
from portal import BUSY, NOT_FOUND, Answer, Node


class HydraWithService(HydraWithScript):
    """It has one entry more than its total counts."""

    def describe(self, name):
        return super().describe(name) + f"<{self.url}/service/rec999> a dcat:DataService .\n"


class Rule(unittest.TestCase):
    """One portal and one node for each test."""

    portal = node = None

    def begin(self, kind, count=12):
        """Harvests a new portal once, and returns its records, newest first."""
        self.portal = kind(count)
        self.addCleanup(self.portal.close)
        self.node = Node(self.portal)
        self.assertEqual(self.node.harvest().returncode, 0)
        self.portal.requests.clear()
        return self.portal.newest_first()

    def once_before(self, parameter, value, change):
        """Calls `change` before the next request that has this parameter."""
        pending = [change]

        def disturb(request, answer):
            if request.query.get(parameter) == value and pending:
                pending.pop()()
            return answer()

        self.portal.disturb = disturb

    def probes(self):
        """The number of requests for datasets' own addresses."""
        return sum("/dataset/" in request.path for _, request in self.portal.requests)

    def test_explicit_deletion_is_enough(self):
        """An event stream says what is gone."""
        name = self.begin(EventStream)[3]
        self.portal.withdraw(name)
        self.assertIn("1 deleted", self.node.harvest().stdout)

    def test_404_is_enough(self):
        """The record and two controls are requested."""
        name = self.begin(Hydra)[3]
        self.portal.withdraw(name)
        self.assertIn("1 deleted", self.node.harvest().stdout)
        self.assertEqual(self.probes(), 3)

    def test_404_for_live_records_proves_nothing(self):
        """The entry is named until a second, unchanged harvest confirms its absence."""
        name = self.begin(HydraWithoutPages)[3]
        key = f"{self.portal.url}/dataset/{name}"
        self.portal.withdraw(name)
        self.assertEqual(self.node.harvest().returncode, 0)
        self.assertEqual(self.probes(), 1)
        self.assertEqual(self.node.report()["missing_entries"], [key])
        self.assertRegex(
            self.node.run("source", "list").stdout,
            f"1 entry is missing from the source but kept: another complete harvest.*\n +{key}\n",
        )
        self.assertIn("1 deleted", self.node.harvest("--dry-run").stdout)
        self.assertIn("1 deleted", self.node.harvest().stdout)
        self.assertIn(304, [status for status, _ in self.portal.requests])
        self.assertNotIn("missing", self.node.run("source", "list").stdout)
        self.assertIn("it: unchanged", self.node.harvest().stdout)

    def test_outage_after_the_first_control_proves_nothing(self):
        """Everything answers 404 from the second probe on."""
        name = self.begin(Hydra)[3]
        self.portal.withdraw(name)
        self.portal.disturb = lambda _, answer: NOT_FOUND if self.probes() else answer()
        self.assertIn("0 deleted", self.node.harvest().stdout)

    def test_probes_are_bounded(self):
        """Twenty in a harvest, and none after a busy answer."""
        self.addCleanup(setattr, Hydra, "page_size", Hydra.page_size)
        Hydra.page_size = 300
        names = self.begin(Hydra, 300)
        for name in names[:25]:
            self.portal.withdraw(name)
        self.assertIn("20 deleted", self.node.harvest().stdout)
        self.assertEqual(self.probes(), 22)
        self.portal.requests.clear()
        for name in names[25:30]:
            self.portal.withdraw(name)
        self.portal.disturb = lambda _, answer: BUSY if self.probes() else answer()
        self.assertIn("5 deleted", self.node.harvest().stdout)
        self.assertEqual(self.probes(), 2)

    def test_duplicates_do_not_make_up_the_total(self):
        """The same record is hidden in every harvest; --max-delete is no evidence either."""
        hidden = self.begin(HydraWithService)[-1]

        def disturb(request, answer):
            if "page" not in request.query:
                self.portal.live[hidden] = -self.portal.clock
            elif request.query["page"] == "2":
                self.portal.edit(hidden)
            return answer()

        self.portal.disturb = disturb
        for options in [], [], [], ["--max-delete=100%"]:
            self.assertEqual(self.node.harvest("--anew", *options).returncode, 3)
        self.assertIn(hidden, self.node.names())
        self.assertEqual(
            self.node.report()["missing_reason"], "the source announced 12 records but delivered 11"
        )

    def test_absence_must_be_unbroken(self):
        """A record that comes back starts again."""
        name = self.begin(HydraWithScript)[3]
        for _ in range(2):
            self.portal.withdraw(name)
            self.assertIn("0 deleted", self.node.harvest().stdout)
            self.portal.edit(name)
            self.assertIn("1 changed", self.node.harvest().stdout)

    def test_shift_without_a_total(self):
        """Withdrawals hide the same record twice, and nothing else shows it."""
        self.begin(Connector)
        names = list(self.portal.live)
        self.once_before("continuationToken", "4", lambda: self.portal.withdraw(names[0]))
        self.node.harvest()
        self.portal.live = {"rec998": 1, **self.portal.live}
        self.once_before("continuationToken", "4", lambda: self.portal.withdraw(names[1]))
        self.node.harvest()
        self.assertIn(f"{self.portal.url}/dsp#{names[4]}", self.node.report()["missing_entries"])
        self.assertIn(names[4], self.node.names())

    def test_max_delete(self):
        """It is a limit, and within it one command deletes."""
        for name in self.begin(HydraWithScript, 24)[:12]:
            self.portal.withdraw(name)
        self.assertIn("0 deleted", self.node.harvest("--max-delete=11").stdout)
        self.assertIn("too many to delete automatically", self.node.harvest("--anew").stdout)
        self.assertIn("12 deleted", self.node.harvest("--max-delete=12").stdout)
        self.portal.withdraw(self.portal.newest_first()[0])
        self.portal.insert()
        self.assertIn(
            "1 new, 0 changed, 11 unchanged, 1 deleted", self.node.harvest("--max-delete=1").stdout
        )

    def test_changes_only(self):
        """Changes suffice until the size shows a withdrawal, even one that an insertion offsets."""
        names = self.begin(Ckan)
        self.portal.edit(names[5])
        self.assertIn("0 new, 1 changed, 11 unchanged", self.node.harvest().stdout)
        self.assertTrue(self.node.report()["changes_only"])
        self.assertEqual(len(self.portal.requests), 2)
        self.assertEqual(list((self.node.home / "sources/it/pages").iterdir()), [])
        self.portal.withdraw(names[7])
        self.portal.insert()
        self.assertIn("1 new, 0 changed, 11 unchanged, 1 deleted", self.node.harvest().stdout)
        self.assertFalse(self.node.report()["changes_only"])

    def test_read_anew_once_after_an_upgrade(self):
        """An earlier release's state names no mapping."""
        for kind in (Ckan, Hydra):
            self.begin(kind)
            ledger = self.node.home / "sources/it/ledger"
            saved = ledger.read_bytes()
            ledger.write_bytes((1).to_bytes(8, "big") + saved[8:88] + saved[120:])
            for anew in (True, False):
                self.portal.requests.clear()
                self.assertEqual(self.node.harvest().returncode, 0)
                if kind is Ckan:
                    self.assertEqual(self.node.report()["changes_only"], not anew)
                else:
                    self.assertEqual(200 in dict(self.portal.requests), anew)
            self.assertEqual(len(self.node.names()), 12)

    def test_changes_fall_back_to_everything(self):
        """After a day, with a damaged ledger, and if the server refuses the filter."""
        name = self.begin(Ckan)[0]
        ledger = self.node.home / "sources/it/ledger"

        def age():
            saved = ledger.read_bytes()
            day_before = int.from_bytes(saved[24:32], "big") - 24 * 3600 * 1000
            ledger.write_bytes(saved[:24] + day_before.to_bytes(8, "big") + saved[32:])

        def refuse(request, answer):
            filtered = "metadata_modified" in request.query.get("fq", "")
            return Answer(400, "text/plain", "Bad filter") if filtered else answer()

        for cause in (
            age,
            lambda: ledger.write_bytes(ledger.read_bytes()[:-1]),
            lambda: setattr(self.portal, "disturb", refuse),
        ):
            cause()
            self.portal.edit(name)
            self.assertIn("1 changed", self.node.harvest().stdout)
            self.assertFalse(self.node.report()["changes_only"])
