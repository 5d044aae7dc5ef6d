"""What a release's harvests stored, digests included, still counts after an upgrade.

With the argument `store`, this makes the homes from which the cases start.
"""

import os
import shutil
import sys
import tempfile
import unittest
from contextlib import closing
from pathlib import Path

from kinds import Ckan, Csw, DataJson, Hydra, HydraWithoutPages, Repository
from one_source import FEED, MAPPING, PAGES, OneSource
from portal import Node, Portal

SCRATCH = Path(os.environ["SCRATCH"])
KINDS = Hydra, Ckan, Repository, Csw, DataJson
Portal.port = int(os.environ["PORT"])  # the stored sources name it


def harvested(portal):
    node = Node(portal)
    node.harvest()
    return node


def store():
    for kind in KINDS:
        with closing(kind(6)) as portal:
            harvested(portal).home.rename(SCRATCH / kind.__name__)
    with closing(DataJson(6)) as portal:
        node = harvested(portal)
        node.run("delete", "https://data.example/rec000").check_returncode()
        node.home.rename(SCRATCH / "deleted")
    with closing(HydraWithoutPages(6)) as portal:
        node = harvested(portal)
        portal.withdraw("rec000")
        assert "0 deleted" in node.harvest().stdout
        node.home.rename(SCRATCH / "absent")


class StoredNode(Node):
    """A copy of a home that `store` made."""

    def __init__(self, name):
        self.home = Path(tempfile.mkdtemp(dir=SCRATCH)) / "home"
        shutil.copytree(SCRATCH / name, self.home)


class Upgrade(OneSource):
    """The release has harvested, and today's program harvests next."""

    def resume(self, kind, home=None):
        self.doCleanups()  # frees the port
        self.portal = kind(6)
        self.addCleanup(self.portal.close)
        self.node = StoredNode(home or kind.__name__)

    def test_an_unchanged_source_is_recognised(self):
        """It is converted again only if the conversion may have changed, and then only once."""
        for kind in KINDS:
            with self.subTest(kind.__name__):
                self.resume(kind)
                self.assertNotIn(0, (self.number(PAGES), self.number(FEED)), "no stored digests")
                mapping = self.number(MAPPING)
                converted = self.converts()
                self.assertEqual(converted, self.number(MAPPING) != mapping)
                self.assertRegex(self.output, r"\b0 new, .* 0 deleted")
                self.assertEqual(self.node.names(), set(self.portal.live))
                self.assertFalse(self.converts())

    def test_digests_hide_no_change_of_the_source(self):
        """The edited record arrives."""
        self.resume(DataJson)
        self.portal.edit("rec000")
        self.converts_once("0 new")
        self.assertIn(self.portal.title("rec000"), self.command("export"))

    def test_digests_hide_no_change_of_the_feed(self):
        """An entry that was deleted by hand is noticed, and stays deleted."""
        self.resume(DataJson, "deleted")
        self.assertTrue(self.converts())
        self.assertIn("1 deleted by hand", self.output)

    def test_an_absence_is_remembered(self):
        """Deleting takes two harvests that lack the record, and the release made the first."""
        self.resume(HydraWithoutPages, "absent")
        self.portal.withdraw("rec000")
        self.assertIn("1 deleted", self.node.harvest().stdout)
        self.assertEqual(self.node.names(), set(self.portal.live))


if sys.argv[1:] == ["store"]:
    store()
else:
    unittest.main()
