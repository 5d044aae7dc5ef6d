"""fedcat: two nodes, which fedcat-pair (pair.c) sets up, asks and times."""

import subprocess

from beside.place import Spent
from beside.work import WARM


class Fedcat:
    """In as many feeds."""

    packages = {}
    missing = {"unsynced": "always waits for the disk"}

    def __init__(self, place, programs, feeds):
        self.title = "fedcat" if feeds > 1 else "fedcat, 1 feed"
        self.place = place
        self.program, self.pair = programs
        self.feeds = feeds
        self.process = None
        self.pids = []

    @property
    def settings(self):
        """How it is set up."""
        return f"signed by {f'{self.feeds} participants' if self.feeds > 1 else 'one participant'}"

    def version(self):
        """As its program says."""
        return subprocess.run([self.program, "--version"], capture_output=True, text=True,
                              check=True).stdout.split()[1]

    def step(self, name):
        """Has it done: what was measured, seconds of the processor, and megabytes written."""
        spent = Spent(self.place.path, self.pids)
        self.process.stdin.write(f"{name}\n")
        self.process.stdin.flush()
        numbers = self.process.stdout.readline().split()
        if not numbers:
            raise RuntimeError("the nodes ended; why is said above")
        self.pids = [int(pid) for pid in numbers[-2:] if pid != "0"]
        return [float(number) for number in numbers[:-2]], *spent.so_far(self.pids)

    def measure(self, offers):
        """All figures."""
        found = {}
        self.process = self.place.start(
            self.pair, "nodes", self.program, offers.count, self.feeds, offers.changes,
            offers.published, talks=True)
        self.step("fill")
        (has, finds), found["fresh_processor_s"], found["fresh_written_mb"] = self.step("replicate")
        found["fresh_durable_s"] = found["fresh_verified_s"] = has
        found["fresh_searchable_s"] = finds
        self.step("change")
        (found["changed_s"], _), _, found["changed_written_mb"] = self.step("replicate")
        (found["busy_median_ms"], found["busy_p99_ms"]), _, _ = self.step("publish")
        self.step("rest")
        (found["visible_median_ms"], found["visible_p99_ms"]), _, written_mb = self.step("publish")
        found["visible_written_kb"] = written_mb * 1e3 / (WARM + offers.published)
        return found
