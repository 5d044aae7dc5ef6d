"""Absence from a list is no evidence if the record is still served, or may have been skipped."""

import re
import unittest

from kinds import Ckan, Csw, DataJson, OgcRecords, Repository, as_json
from portal import BUSY, MAINTENANCE, Node


class CkanWithShow(Ckan):
    """As for an administrator, package_show also answers for deleted packages."""

    def own_address(self, name):
        state = "active" if name in self.live else "deleted"
        return as_json({"success": True, "result": {"id": name, "state": state}})


class CkanFiltered(CkanWithShow):
    """A view that a live package can leave."""

    query = "?fq=tags:trees"


class OgcWithItems(OgcRecords):
    """Each record's address answers in GeoJSON."""

    def own_address(self, name):
        return as_json(self.feature(name)) if name in self.live else super().own_address(name)


class Gaps(unittest.TestCase):
    """One portal and one node for each case."""

    def begin(self, kind):
        """Harvests a new portal once."""
        portal = kind(12)
        self.addCleanup(portal.close)
        node = Node(portal)
        self.assertEqual(node.harvest().returncode, 0)
        return portal, node

    @staticmethod
    def hide(portal, name, own=lambda answer: answer()):
        """Takes a record out of the list and its total, but not from its own address."""

        def disturb(request, answer):
            if request.path.endswith(name) or name in request.query.get(
                "id", request.query.get("identifier", "")
            ):
                return own(answer)
            hour = portal.live.pop(name)
            listed = answer()
            portal.live[name] = hour
            return listed

        portal.disturb = disturb

    def test_served_record_stays(self):
        """A withdrawn one goes nevertheless."""
        for kind in CkanWithShow, Repository, Csw, OgcWithItems:
            with self.subTest(kind=kind.__name__):
                portal, node = self.begin(kind)
                hidden, withdrawn = sorted(portal.live)[3:5]
                self.hide(portal, hidden)
                portal.withdraw(withdrawn)
                node.harvest("--anew", "--max-delete=100%")
                self.assertEqual(node.names(), set(portal.live))
                self.assertIn("still serves", node.report()["missing_reason"])
                for page in BUSY, MAINTENANCE:
                    self.hide(portal, hidden, lambda _, page=page: page)
                    self.assertIn("0 deleted", node.harvest("--anew").stdout)
                portal.disturb = lambda _, answer: answer()
                portal.withdraw(hidden)
                self.assertIn("1 deleted", node.harvest("--anew").stdout)

    def test_record_leaves_a_filtered_view(self):
        """It is live, but no longer selected."""
        portal, node = self.begin(CkanFiltered)
        self.hide(portal, min(portal.live))
        self.assertIn("1 deleted", node.harvest("--anew", "--max-delete=1").stdout)

    def test_list_ends_with_an_error(self):
        """There is no total, and the records' addresses say nothing."""
        portal, node = self.begin(Repository)

        def disturb(request, answer):
            if request.query.get("verb") == "GetRecord":
                return MAINTENANCE
            body = re.sub(r' completeListSize="\d+"', "", answer().body)
            if broken and request.query.get("resumptionToken") == "8_":
                body = re.sub("<ListRecords>.*s>", '<error code="noRecordsMatch"/>', body)
            return answer()._replace(body=body)

        portal.disturb, broken = disturb, False
        node.harvest()
        broken = True
        self.assertIn("0 deleted", node.harvest("--max-delete=100%").stdout)
        self.assertIn("an error in place of its next page", node.report()["missing_reason"])

    def test_record_without_identifier(self):
        """It protects entries, but one that was always there does not protect two."""
        portal, node = self.begin(DataJson)
        portal.disturb = lambda _, answer: answer()._replace(
            body=answer().body.replace('"dataset": [', '"dataset": [null, ')
        )
        names = list(portal.live)
        portal.withdraw(names[0])
        self.assertIn("0 deleted", node.harvest("--max-delete=100%").stdout)
        self.assertIn("skipped as unreadable", node.report()["missing_reason"])
        portal.edit(names[0])
        node.harvest()
        for name in names[:2]:
            portal.withdraw(name)
        self.assertIn("2 deleted", node.harvest("--max-delete=100%").stdout)

    def test_list_counts_kept_entries(self):
        """After a failed harvest, and after an empty one."""
        portal, node = self.begin(CkanWithShow)
        for page in MAINTENANCE, as_json({"result": {"count": 0, "results": []}}):
            portal.disturb = lambda *_, page=page: page
            self.assertNotEqual(node.harvest("--anew").returncode, 0)
            self.assertIn(" 12 entries  ", node.run("source", "list").stdout)
