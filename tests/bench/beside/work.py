"""The work that every program is given: the same offers, at a source and at its replica."""

import subprocess
import time
from functools import cached_property
from itertools import chain

from beside.place import Spent, until
from beside.searches import Searches

WARM = 5  # published before those that count
PUBLISHING_S = 6  # no publish starts later, once there are two
ROWS = {
    "fresh_durable_s": "a fresh replica has all on its disk: s",
    "fresh_verified_s": "... and has verified who published what: s",
    "fresh_searchable_s": "... and finds all by their words: s",
    "fresh_processor_s": "a fresh replica, processor time with its source: s",
    "settled_processor_s": "a fresh replica alone, processor time until no work is left: s",
    "fresh_written_mb": "a fresh replica, written to the disk: MB",
    "changed_s": "a replica starts and catches up with {changes:,} changes: s",
    "changed_written_mb": "written to the disk meanwhile: MB",
    "visible_median_ms": "published, visible at the replica, on both disks: ms",
    "visible_p99_ms": "the same, the slowest of a round: ms",
    "visible_written_kb": "written to the disk for each: KB",
    "busy_median_ms": "published and visible, right after the full sync: ms",
    "busy_p99_ms": "the same, the slowest of a round: ms",
    "unsynced_median_ms": "published, visible, not waiting for disks: ms",
    "unsynced_p99_ms": "the same, the slowest of a round: ms",
    "search_rare_ms": "a search at the replica with top 20, total and 3 facets, a rare term: ms",
    "search_common_ms": "the same, one common word: ms",
    "search_two_ms": "the same, two common words: ms",
    "size_mb": "the replica's size on disk: MB"}


def key(offer):
    """Its identifier."""
    return offer.split(b'"id":"', 1)[1].split(b'"', 1)[0]


class Offers:
    """So many offers; some of the first tenth change, and more are published one at a time."""

    def __init__(self, pair, count, shelf=None):
        self.shelf = shelf  # a Place that outlasts the rounds
        self.pair = pair
        self.count = count
        self.changes = min(1000, count // 20)
        self.published = min(100, count // 20)
        self.title = f"{count:,} offers of 2,084 bytes"
        self.rows = {name: text.format(changes=self.changes) for name, text in ROWS.items()}

    def prepared(self, name, make):
        """A folder with a program's input, which `make(folder)` fills in the first round."""
        if not (self.shelf.path / name).exists():
            make(self.shelf.folder(name))
        return self.shelf.path / name

    def lines(self, first, count, step, revision):
        """Offers as fedcat-pair makes them, one after the other."""
        command = [self.pair, "offers", *(str(n) for n in (first, count, step, revision))]
        with subprocess.Popen(command, stdout=subprocess.PIPE) as process:
            for line in process.stdout:
                yield line.rstrip(b"\n")
        if process.returncode != 0:
            raise RuntimeError("the offers cannot be made")

    def all(self):
        """Those that the source has at first."""
        return self.lines(0, self.count, 1, 0)

    def changed(self):
        """Some of them, with other words."""
        return self.lines(0, self.changes, self.count // 10 // self.changes, 1)

    def new(self, turn):
        """To be published one at a time, in this turn."""
        count = self.published + WARM
        return list(self.lines(self.count + turn * count, count, 1, 0))

    @cached_property
    def searches(self) -> Searches:
        """Over what a replica has at the end of a round, with words of offers that never change."""
        return Searches(self.lines(self.count - 150, 150, 1, 0),
                        chain(self.changed(), self.all(), self.new(0), self.new(1)))


class Pair:
    """A source and a replica, each a server. Each program's class adds what stands here first."""

    searches = False
    missing = {}  # a figure's name, or the first word of several: why there is none

    def __init__(self, place):
        self.place = place
        self.source = self.replica = None

    def fill(self, offers):
        """Starts the source, with all offers."""
        raise NotImplementedError

    def replicate(self):
        """Starts the replica; it goes on with what it has."""
        raise NotImplementedError

    def complete(self):
        """Whether the replica is as far as the source."""
        raise NotImplementedError

    def settle(self):
        """Has the replica's files on the disk, where it does not see to that itself."""

    def check(self, offers):
        """That the replica has all offers; fails otherwise."""
        raise NotImplementedError

    def leave(self):
        """Stops the replica, which keeps what it has."""
        self.place.stop(self.replica)

    def change(self, offers):
        """Changes some, at the source."""
        raise NotImplementedError

    def ignore_disk(self):
        """From now on an offer may be visible before it is on the disk."""

    def wait_for_disk(self):
        """From now on nothing counts as published, or is visible, before it is on the disk."""

    def publish(self, offer):
        """Hands one to the source."""
        raise NotImplementedError

    def visible(self, offer):
        """Whether the replica has it."""
        raise NotImplementedError

    def pids(self):
        """Of those that run."""
        return [server.pid for server in (self.source, self.replica) if server]

    def caught_up(self):
        """Starts the replica: seconds until it has all, those of the processor, and megabytes that
        were written."""
        spent = Spent(self.place.path, self.pids())
        start = time.monotonic()
        self.replicate()
        until(self.complete, "what the source is")
        self.settle()
        seconds = time.monotonic() - start
        return seconds, *spent.so_far(self.pids())

    def publish_each(self, offers):
        """Milliseconds from before an offer is handed to the source until the replica shows it,
        median and 99th percentile; and kilobytes written for each."""
        times = []
        spent = Spent(self.place.path, self.pids())
        begun = time.monotonic()
        for offer in offers:
            start = time.monotonic()
            if start - begun > PUBLISHING_S and len(times) > 1:
                break
            self.publish(offer)
            until(lambda shown=offer: self.visible(shown), "visible", busily=True)
            times.append((time.monotonic() - start) * 1e3)
            time.sleep(0.02)
        each = spent.so_far(self.pids())[1] * 1e3 / len(times)
        times = sorted(times[WARM if len(times) > 2 * WARM else 1:])
        return times[len(times) // 2], times[len(times) * 99 // 100], each

    def fresh(self):
        """Makes the replica from nothing, and returns the figures of that."""
        found = {}
        (found["fresh_durable_s"], found["fresh_processor_s"],
         found["fresh_written_mb"]) = self.caught_up()
        if self.searches:
            found["fresh_searchable_s"] = found["fresh_durable_s"]
        return found

    def measure(self, offers):
        """All figures."""
        self.fill(offers)
        found = self.fresh()
        self.check(offers)
        self.leave()
        self.replica = None
        self.change(offers)
        found["changed_s"], _, found["changed_written_mb"] = self.caught_up()
        if "unsynced" not in self.missing:
            self.ignore_disk()
            (found["unsynced_median_ms"], found["unsynced_p99_ms"],
             _) = self.publish_each(offers.new(0))
        self.wait_for_disk()
        (found["visible_median_ms"], found["visible_p99_ms"],
         found["visible_written_kb"]) = self.publish_each(offers.new(1))
        return {name: value for name, value in found.items() if name not in self.missing}
