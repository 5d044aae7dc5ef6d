"""The steps that every program takes with the catalogue of machines, and how they are timed."""

import random
import statistics
import time
from abc import ABC, abstractmethod
from collections.abc import Callable
from pathlib import Path

from beside.machines.catalogue import CERTIFICATES, PROVIDERS, Answer, Catalogue, Search, Service
from beside.machines.catalogue import draw
from beside.place import Place
from beside.searches import TIMED, WARM

ROWS = {
    "load_s": "loading, until every answer is complete: s",
    "prices_s": "changing every price, likewise: s",
    "edit_ms": "editing a service, likewise: ms",
    "search_ms": "a search with 4 filters, by cost, a row for each provider, and counts: ms",
    "node_load_processor_s": "loading, CPU time of commands and node until no work is left: s",
    "node_load_written_mb": "loading, written to the disk: MB",
    "node_prices_processor_s": "changing every price, CPU time likewise: s",
    "node_prices_written_mb": "changing every price, written to the disk: MB",
    "node_new_s": "a new node, until every answer is complete: s",
    "node_new_processor_s": "a new node, its CPU time until no work is left: s",
    "node_new_written_mb": "a new node, written to the disk: MB",
    "node_csv_ms": "/search.csv with 1,000 rows: ms",
    "node_page_ms": "the page with the table of a buyer's search: ms",
    "node_export_ms": "exporting the largest provider's sheet: ms"}
FEDCAT_ONLY = {"node": "measured for fedcat only"}
EDITS = 5
BROAD = [Search(1, 1, certificate) for certificate in CERTIFICATES]  # together, all in the EU


class Machines:
    """The catalogue at each step of a round, and the searches."""

    rows = ROWS

    def __init__(self, size_count: int, shelf: Place) -> None:
        self.shelf = shelf  # outlasts the rounds
        self.first = draw(size_count)
        self.repriced = self.first.repriced()
        self.title = (f"{size_count:,} sizes of {len(self.first.services)} services from "
                      f"{len(PROVIDERS)} providers")
        self.edits: list[tuple[Service, Catalogue]] = []
        catalogue, certificate = self.repriced, BROAD[0].certificate
        lacking = [one for one in catalogue.services.values() if one.certificate != certificate]
        for service in lacking[:EDITS]:
            service = service._replace(certificate=certificate)
            catalogue = catalogue.edited(service)
            self.edits.append((service, catalogue))
        seeded = random.Random(3)
        self.searches = [Search(seeded.choice([2, 4, 8, 16]), seeded.choice([8, 16, 32, 64]),
                                seeded.choice(list(CERTIFICATES))) for _ in range(WARM + TIMED)]

    def file(self, name: str, text: Callable[[], str]) -> Path:
        """A program's input, which is written in the first round."""
        path = self.shelf.path / name
        if not path.exists():
            path.write_text(text(), "utf-8")
            path.chmod(0o644)  # servers run as another user
        return path


def elapsed_s(action: Callable[[], object]) -> float:
    start = time.monotonic()
    action()
    return time.monotonic() - start


class Contender(ABC):
    """A program that holds the catalogue."""

    title: str

    @abstractmethod
    def ask(self, search: Search) -> bytes:
        """The response, unparsed."""

    @abstractmethod
    def read(self, response: bytes) -> Answer:
        """Parses what `ask` returned."""

    def wait(self, catalogue: Catalogue) -> None:
        """Waits for work that goes on after a change has been acknowledged."""

    def check_answer(self, catalogue: Catalogue, search: Search, response: bytes) -> None:
        answer, expected = self.read(response), catalogue.expected(search)
        if not expected.allows(answer):
            raise RuntimeError(f"{self.title}: {search} should give {expected}, but gave {answer}")

    def step_s(self, change: Callable[[], object], catalogue: Catalogue) -> float:
        """The time from the start of a change until a search has answered from that catalogue."""
        start = time.monotonic()
        change()
        self.wait(catalogue)
        responses = [self.ask(BROAD[0])]
        seconds = time.monotonic() - start
        responses += map(self.ask, BROAD[1:])  # before the checks give it time to catch up
        for search, response in zip(BROAD, responses):
            self.check_answer(catalogue, search, response)
        return seconds

    def search_ms(self, machines: Machines) -> float:
        """The median, after the prices have changed."""
        times, responses = [], []
        for search in machines.searches:
            start = time.monotonic()
            responses.append(self.ask(search))
            times.append(time.monotonic() - start)
        for search, response in zip(machines.searches, responses):
            self.check_answer(machines.repriced, search, response)
        return 1e3 * statistics.median(times[WARM:])

    def edit_ms(self, machines: Machines,
                prepare: Callable[[Service], Callable[[], object]]) -> float:
        """The median. `prepare` makes the input, which is not timed, and returns the change."""
        return 1e3 * statistics.median(self.step_s(prepare(service), catalogue)
                                       for service, catalogue in machines.edits)
