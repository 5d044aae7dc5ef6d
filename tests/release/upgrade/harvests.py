"""What a release's harvests stored, digests included, still counts after an upgrade."""

import os
import unittest
from unittest import mock

from kinds import Ckan, Csw, DataJson, Hydra, HydraWithoutPages, Repository
from one_source import FEED, MAPPING, PAGES, OneSource


def as_release():
    """Commands within this context run the release's program."""
    return mock.patch.dict(os.environ, FEDCAT=os.environ["RELEASED"])


class Upgrade(OneSource):
    """The release harvests first, and today's program next."""

    def begin(self, kind, extra=""):
        with as_release():
            super().begin(kind, extra)
        self.assertNotIn(0, (self.number(PAGES), self.number(FEED)), "the release has no digests")

    def test_an_unchanged_source_is_recognised(self):
        """It is converted again only if the conversion may have changed, and then only once."""
        for kind in (Hydra, Ckan, Repository, Csw, DataJson):
            with self.subTest(kind.__name__):
                self.begin(kind)
                mapping = self.number(MAPPING)
                converted = self.converts()
                self.assertEqual(converted, self.number(MAPPING) != mapping)
                self.assertRegex(self.output, r"\b0 new, .* 0 deleted")
                self.assertEqual(self.node.names(), set(self.portal.live))
                self.assertFalse(self.converts())

    def test_digests_hide_no_change_of_the_source(self):
        """The edited record arrives."""
        self.begin(DataJson)
        self.portal.edit("rec000")
        self.converts_once("0 new")
        self.assertIn(self.portal.title("rec000"), self.command("export"))

    def test_digests_hide_no_change_of_the_feed(self):
        """An entry that was deleted by hand is noticed, and stays deleted."""
        self.begin(DataJson)
        with as_release():
            self.command("delete", "https://data.example/rec000")
        self.assertTrue(self.converts())
        self.assertIn("1 deleted by hand", self.output)

    def test_an_absence_is_remembered(self):
        """Deleting takes two harvests that lack the record, and the release made the first."""
        self.begin(HydraWithoutPages)
        self.portal.withdraw("rec000")
        with as_release():
            self.assertIn("0 deleted", self.node.harvest().stdout)
        self.assertIn("1 deleted", self.node.harvest().stdout)
        self.assertEqual(self.node.names(), set(self.portal.live))


unittest.main()
