"""Meilisearch: one server, which takes part in the searches only."""

import json
import shutil
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from functools import partial
from io import BufferedRWPair
from itertools import chain
from pathlib import Path
from typing import ClassVar

from beside.place import PATIENCE_S, Place, connect, until
from beside.searches import FACETS, TOP, Answer, exchange
from beside.tools import ROOT
from beside.work import Offers

PREFIX = ROOT / "build-tools/meilisearch"
JSON = "application/json"
SETTINGS = {
    "searchableAttributes": ["name", "keyword", "theme", "description", "id"],
    "filterableAttributes": FACETS,
    "typoTolerance": {"enabled": False},
    "faceting": {"maxValuesPerFacet": TOP, "sortFacetValuesBy": {"*": "count"}},
    "pagination": {"maxTotalHits": 10 ** 9}}


def documents(offers: Offers) -> bytes:
    """The searched fields of what a replica has at the end of a round, one offer a line."""
    by_key: dict[str, str] = {}
    for offer in map(json.loads,
                     chain(offers.changed(), offers.all(), offers.new(0), offers.new(1))):
        subject = offer["credentialSubject"]
        by_key.setdefault(offer["id"], json.dumps({
            "number": len(by_key), "id": offer["id"], "name": subject["gx:name"],
            "keyword": subject["gx:keyword"], "theme": subject["dcat:theme"],
            "description": subject["gx:description"]["@value"],
            "country": subject["gx:legalAddress"]["gx:countryCode"],
            "provider": subject["gx:providedBy"]["id"]}))
    return "\n".join(by_key.values()).encode()


def run_task(stream: BufferedRWPair, request: str, media_type: str, body: bytes) -> None:
    """Sends a change and waits until it has been applied."""
    number = json.loads(exchange(stream, request, media_type, body))["taskUid"]

    def is_done() -> bool:
        task = json.loads(exchange(stream, f"GET /tasks/{number}"))
        if task["status"] == "failed":
            raise RuntimeError(f"Meilisearch: {task['error']['message']}")
        return task["status"] == "succeeded"

    until(is_done, "indexed")


def search(stream: BufferedRWPair, query: str) -> bytes:
    """Asking for a page makes the total exact. A final space turns prefix search off."""
    return exchange(stream, "POST /indexes/offers/search", JSON, json.dumps({
        "q": query + " ", "matchingStrategy": "all", "page": 1, "hitsPerPage": TOP,
        "facets": FACETS, "attributesToRetrieve": ["id", "name", *FACETS]}).encode())


def read_answer(response: bytes) -> Answer:
    """Of `search`."""
    page = json.loads(response)
    return Answer(page["totalHits"], [hit["id"] for hit in page["hits"]],
                  [sorted(page["facetDistribution"][name].values(), reverse=True)
                   for name in FACETS])


class Meilisearch:
    """Its index is built in the first round, and used in all."""

    title = "Meilisearch"
    packages: ClassVar[dict[str, str]] = {}
    missing: ClassVar[dict[str, str]] = dict.fromkeys(
        ("fresh", "changed", "visible", "busy", "unsynced", "size"), "has no replicas")
    settings = (
        "only the searched fields are stored; no typo tolerance or prefix search. Searches use "
        "one HTTP connection, require all words, count exactly and make no snippets")

    def __init__(self, place: Place) -> None:
        self.place = place
        self.program = Path(shutil.which("meilisearch") or PREFIX / "bin/meilisearch")
        if self.program.is_relative_to(ROOT):  # servers may not be allowed into the clone
            self.program = Path(shutil.copy(self.program, place.path))

    @staticmethod
    def install() -> bool:
        """Whether it is there, or could be installed with micromamba."""
        if shutil.which("meilisearch") or (PREFIX / "bin/meilisearch").exists():
            return True
        return bool(shutil.which("micromamba")) and subprocess.run(
            ["micromamba", "create", "-y", "-p", PREFIX, "-c", "conda-forge", "meilisearch"],
            stdout=sys.stderr, check=False).returncode == 0

    def version(self) -> str:
        """As its program says."""
        return self.place.run(self.program, "--version").split()[-1]

    @contextmanager
    def serving(self, folder: Path) -> Iterator[BufferedRWPair]:
        """Runs the server on that folder, and connects to it."""
        port = self.place.free_port()
        server = self.place.start(
            self.program, "--no-analytics", "--log-level", "ERROR", "--db-path", folder / "data",
            "--http-addr", f"127.0.0.1:{port}", "--http-payload-size-limit", "4 GB")
        with connect(port) as connection, connection.makefile("rwb") as stream:
            connection.settimeout(PATIENCE_S)
            yield stream
        self.place.stop(server)

    def fill(self, offers: Offers, folder: Path) -> None:
        """Builds the index."""
        lines = documents(offers)
        with self.serving(folder) as stream:
            run_task(stream, "PATCH /indexes/offers/settings", JSON, json.dumps(SETTINGS).encode())
            run_task(stream, "POST /indexes/offers/documents?primaryKey=number",
                     "application/x-ndjson", lines)

    def measure(self, offers: Offers) -> dict[str, float]:
        """The searches."""
        searches = offers.searches  # takes seconds at first, so before the connection is made
        with self.serving(offers.prepared("meilisearch", partial(self.fill, offers))) as stream:
            return searches.measure(partial(search, stream), read_answer, synonyms=True)
