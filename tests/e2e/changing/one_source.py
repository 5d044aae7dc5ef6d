"""A test case that harvests one portal, and reads or changes what the source has stored."""

import json
import re
import unittest

from portal import Node

# Offsets of numbers in the source's ledger.
ABSENCES, COMPLETE_MS, REREADS, MAPPING, PAGES, FEED = 16, 24, 48, 88, 96, 104


class OneSource(unittest.TestCase):
    """One portal and one node for each test."""

    portal = node = None
    output = ""

    def begin(self, kind, extra=""):
        """Harvests a new portal once. `extra` is appended to each page."""
        self.portal = kind(6)
        self.addCleanup(self.portal.close)
        self.node = Node(self.portal)
        self.rewrite(r"\Z", extra)
        self.node.harvest()

    def rewrite(self, pattern, instead):
        """Changes what the portal sends."""
        def disturb(_, answer):
            page = answer()
            return page._replace(body=re.sub(pattern, instead, page.body))

        self.portal.disturb = disturb

    def patch(self, offset, value, appended=b""):
        """Sets a number in the ledger."""
        path = self.node.home / "sources/it/ledger"
        saved = path.read_bytes()
        path.write_bytes(saved[:offset] + value.to_bytes(8, "big") + saved[offset + 8:] + appended)

    def number(self, offset):
        """Reads one."""
        saved = (self.node.home / "sources/it/ledger").read_bytes()
        return int.from_bytes(saved[offset:offset + 8], "big")

    def converts(self):
        """Downloads everything. Only a harvest that converts resets the count of rereads."""
        self.patch(REREADS, 7)
        self.output = self.node.harvest("--anew").stdout
        return self.number(REREADS) != 7

    def converts_once(self, counts="0 new, 0 changed, 6 unchanged"):
        """The next harvest converts the source, and the one after it does not."""
        self.assertTrue(self.converts())
        self.assertIn(counts, self.output)
        self.assertFalse(self.converts())

    def command(self, *arguments):
        """Runs a command that must succeed."""
        result = self.node.run(*arguments)
        self.assertEqual(result.returncode, 0, result.stdout)
        return result.stdout

    def configure(self, **settings):
        """Edits the source's settings."""
        path = self.node.home / "sources/it/source.json"
        path.write_text(json.dumps({**json.loads(path.read_text()), **settings}))
