"""fedcat: two nodes, which fedcat-pair (pair.c) sets up, asks and times."""

import json
import os
import re
import subprocess
from functools import partial
from io import BufferedRWPair
from pathlib import Path

from beside.place import PATIENCE_S, Spent, allocated_mb, connect, taken
from beside.searches import FACETS, TOP, Answer, exchange
from beside.work import WARM, Offers


def search(stream: BufferedRWPair, query: str) -> bytes:
    """The response's body."""
    return exchange(stream, f"GET /v1/search?q={query.replace(' ', '+')}&limit={TOP}"
                            f"&facets={','.join(FACETS)}")


def read_answer(response: bytes) -> Answer:
    """Without partial hits, which the total leaves out too."""
    page = json.loads(response)
    return Answer(page["total"], [hit["key"] for hit in page["hits"] if not hit["partial"]],
                  [[value["count"] for value in page["facets"][name]["values"]] for name in FACETS])


class Fedcat:
    """In as many feeds. `commit` names an earlier release."""

    packages = {}
    missing = {"unsynced": "always waits for the disk"}

    def __init__(self, place, programs, feeds, commit=None):
        self.title = (commit or "fedcat") + ("" if feeds > 1 else ", 1 feed")
        self.commit = commit
        self.place = place
        self.program, self.pair = programs
        self.feeds = feeds
        self.process = None
        self.pids = []

    @property
    def settings(self):
        """How it is set up."""
        signers = f"{self.feeds} participants" if self.feeds > 1 else "one participant"
        return (f"signed by {signers}. Searches use one HTTP connection, bypass the response "
                "cache, and include synonyms and snippets. The size is its whole home's")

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

    def at_rest(self, offers: Offers) -> dict[str, float]:
        """The searches and the size."""
        self.step("rest")
        # daemon_start() passes the home as the last argument, and puts the log beside it.
        home = Path(f"/proc/{self.pids[-1]}/cmdline").read_text("utf-8").split("\0")[-2]
        log = Path(f"{home}.log").read_text("utf-8")
        ports = re.findall(r"answers at http://127\.0\.0\.1:(\d+)", log)
        if not ports:
            raise RuntimeError("the replica has not logged an HTTP address")
        searches = offers.searches  # takes seconds at first, so before the connection is made
        with connect(int(ports[-1])) as connection, connection.makefile("rwb") as stream:
            connection.settimeout(PATIENCE_S)
            found = searches.measure(partial(search, stream), read_answer, synonyms=True)
        return found | {"size_mb": allocated_mb(Path(home))}

    def start_source(self, offers: Offers) -> None:
        """Starts a source that has all offers, beside an empty replica that is stopped."""
        self.pids = []
        self.process = self.place.start(
            self.pair, "nodes", self.program, offers.shelf.path / f"nodes of {self.title}",
            offers.count, self.feeds, offers.changes, offers.published, talks=True)
        self.step("fill")

    def settled_processor_s(self, offers: Offers) -> float:
        """Of a fresh replica that is left alone until it has done all its deferred work."""
        self.start_source(offers)
        self.step("replicate")
        self.step("rest")
        ticks = taken(self.pids[-1])[0]
        self.place.stop(self.process)
        return ticks / os.sysconf("SC_CLK_TCK")

    def measure(self, offers):
        """All figures."""
        found = {"settled_processor_s": self.settled_processor_s(offers)}
        self.start_source(offers)
        (has, finds), found["fresh_processor_s"], found["fresh_written_mb"] = self.step("replicate")
        found["fresh_durable_s"] = found["fresh_verified_s"] = has
        found["fresh_searchable_s"] = finds
        self.step("change")
        (found["changed_s"], _), _, found["changed_written_mb"] = self.step("replicate")
        (found["busy_median_ms"], found["busy_p99_ms"]), _, _ = self.step("publish")
        self.step("rest")
        (found["visible_median_ms"], found["visible_p99_ms"]), _, written_mb = self.step("publish")
        found["visible_written_kb"] = written_mb * 1e3 / (WARM + offers.published)
        return found | self.at_rest(offers)
