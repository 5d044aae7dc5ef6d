"""fedcat: a node that hosts all providers and imports their sheets, and a new node beside it."""

import csv
import io
import json
import os
import re
import resource
import statistics
from collections.abc import Callable
from contextlib import ExitStack
from functools import partial
from http import HTTPStatus
from pathlib import Path
from urllib.error import HTTPError
from urllib.parse import urlencode

from beside.fedcat import Fedcat
from beside.machines.catalogue import PROVIDERS, Answer, Catalogue, Row, Search, Service, sheet
from beside.machines.work import BROAD, Contender, Machines, elapsed_s
from beside.node import Governor, Node
from beside.place import PATIENCE_S, Place, Spent, connect, until
from beside.searches import exchange

CSV_ROWS = 1000
CSV_REPEATS, PAGE_REPEATS = 7, 100

type Figures = dict[str, float]


def query(search: Search) -> str:
    return urlencode({"q": f"vcpu:>={search.vcpu} ram:>={search.ram_gb}GB hosting-only:EU "
                           f"certified:{search.certificate} sort:monthly"})


def commands_cpu_s() -> float:
    usage = resource.getrusage(resource.RUSAGE_CHILDREN)
    return usage.ru_utime + usage.ru_stime


def configure(node: Node) -> None:
    """Gives it free ports, and lifts the rate limit."""
    node.choose_ports()
    config = node.home / "fedcat.yaml"
    config.write_text(re.sub(r"rate_per_second: \d+", "rate_per_second: 100000",
                             config.read_text("utf-8")), "utf-8")


def require_rows(what: str, text: str, count: int) -> None:
    found = len(list(csv.DictReader(io.StringIO(text))))
    if found != count:
        raise RuntimeError(f"{what} has {found} rows instead of {count}")


class FedcatMachines(Fedcat, Contender):
    """Each provider has its own feed. `commit` names an earlier release."""

    settings = (
        "one running node hosts all providers, whose sheets `fedcat import` reads, reviews and "
        "signs one after the other. New prices come as whole sheets, and an edit as a sheet of one "
        "row. Searches use one HTTP connection, bypass the response cache, and return whole hits")

    def __init__(self, place: Place, programs: tuple[Path, Path], commit: str | None) -> None:
        super().__init__(place, programs, len(PROVIDERS), commit)
        self.source = Node(self.program, place.path / "source")
        self.newcomer = Node(self.program, place.path / "newcomer")
        self.asked = self.source
        self.connection = ExitStack()

    def found_federation(self) -> None:
        """Starts the source, without offers. The newcomer is admitted, but has never run."""
        governor = Governor(self.program, self.place.path / "governor")
        self.source.fedcat("init", "--listen", "tcp://127.0.0.1:*")
        self.newcomer.fedcat("init")
        configure(self.source)
        configure(self.newcomer)
        certificates = [governor.enrol(self.source, "--endpoint", self.source.endpoint),
                        governor.enrol(self.newcomer)]
        for provider in PROVIDERS:
            for kind in "feed", "recovery":
                self.source.fedcat("key", "new", kind, provider)
            certificates.append(governor.apply(self.source, provider, "--keys", provider,
                                               "--node-key", "none"))
        self.source.fedcat("submit", *certificates)
        self.source.start()
        status = self.source.status()
        self.newcomer.fedcat(
            "join", f"{self.source.endpoint}#{status['node_key']}@{status['federation']}")

    def reconnect(self) -> None:
        """A node closes connections that have been idle during a long step."""
        self.connection.close()
        socket = self.connection.enter_context(connect(int(self.asked.url.rpartition(":")[2])))
        socket.settimeout(PATIENCE_S)
        self.stream = self.connection.enter_context(socket.makefile("rwb"))

    def ask(self, search: Search) -> bytes:
        return exchange(self.stream, f"GET /v1/search?{query(search)}&collapse=provider"
                                     f"&limit={len(PROVIDERS)}&facets=hosting")

    def read(self, response: bytes) -> Answer:
        page = json.loads(response)
        rows = [Row(hit["key"].rpartition("/")[2], hit["monthly"]["amount"], 1 + hit.get("more", 0))
                for hit in page["hits"]]
        return Answer(page["total"], rows,
                      {one["value"]: one["count"] for one in page["facets"]["hosting"]["values"]})

    def wait(self, catalogue: Catalogue) -> None:
        """Polls with a search that costs the node next to nothing."""
        def is_complete() -> bool:
            page = json.loads(exchange(self.stream, "GET /v1/search?limit=0"))
            return (page["pending_offers"] == 0
                    and page["total"] == len(catalogue.services) + len(catalogue.sizes))
        self.reconnect()
        until(is_complete, "complete")

    def import_sheet(self, provider: str, path: Path) -> None:
        self.source.fedcat("import", "--quiet", "--as", provider, "--decimal", "point",
                           "--base", f"https://{provider}.example/", path)

    def import_all(self, machines: Machines, name: str, catalogue: Catalogue) -> Figures:
        sheets = {provider: machines.file(f"{name}-{provider}.csv",
                                          lambda: sheet(*catalogue.of_provider(provider)))
                  for provider in PROVIDERS}

        def change() -> None:
            for provider, path in sheets.items():
                self.import_sheet(provider, path)

        def cpu_s() -> float:
            return commands_cpu_s() + self.source.cpu_ms() / 1e3

        everyone = [os.getpid()]  # its children are the node and the commands
        spent, before_s = Spent(self.place.path, everyone), cpu_s()
        seconds = self.step_s(change, catalogue)
        self.source.wait_until_quiet()
        return {f"{name}_s": seconds, f"node_{name}_processor_s": cpu_s() - before_s,
                f"node_{name}_written_mb": spent.so_far(everyone)[1]}

    def prepare_edit(self, service: Service) -> Callable[[], None]:
        path = self.place.path / "service.csv"
        path.write_text(sheet([service], []), "utf-8")
        return partial(self.import_sheet, service.provider, path)

    def start_newcomer(self) -> None:
        """Waits for its first entry. Before that it may answer 503, unsure who may read."""
        def has_entries() -> bool:
            try:
                return json.loads(self.newcomer.get("/v1/search?limit=0"))["entries"] > 0
            except HTTPError as error:
                if error.code != HTTPStatus.SERVICE_UNAVAILABLE:
                    raise
                return False
        self.newcomer.start()
        until(has_entries, "searchable")

    def new_node(self, catalogue: Catalogue) -> Figures:
        spent = Spent(self.place.path, [])
        self.asked = self.newcomer
        found = {"node_new_s": self.step_s(self.start_newcomer, catalogue)}
        self.newcomer.wait_until_quiet()
        found["node_new_processor_s"] = self.newcomer.cpu_ms() / 1e3
        found["node_new_written_mb"] = spent.so_far([self.newcomer.pid])[1]
        self.newcomer.stop()
        self.asked = self.source
        return found

    def fetch_ms(self, path: str, repeats: int) -> tuple[float, str]:
        """The median time, and the text."""
        text = self.source.get(path).decode()
        times = [elapsed_s(partial(self.source.get, path)) for _ in range(repeats)]
        return 1e3 * statistics.median(times), text

    def downloads(self, catalogue: Catalogue) -> Figures:
        csv_ms, text = self.fetch_ms("/search.csv?" + urlencode({"q": "vcpu:>=1 sort:monthly"}),
                                     CSV_REPEATS)
        require_rows("/search.csv", text, min(CSV_ROWS, len(catalogue.sizes)))

        page_ms, text = self.fetch_ms(f"/?{query(BROAD[0])}", PAGE_REPEATS)
        expected = catalogue.expected(BROAD[0])
        shown = {provider for size, (provider, _) in expected.rows.items()
                 if re.search(rf"\b{size}\b", text)}
        if "<table" not in text or len(shown) != expected.provider_count:
            raise RuntimeError("the page has no table with each provider's cheapest match")

        entries = {name: sum(map(len, catalogue.of_provider(name))) for name in PROVIDERS}
        largest, path = max(entries, key=entries.__getitem__), self.place.path / "export.csv"
        export_ms = self.source.elapsed_ms("export", "--participant", largest, "--out", path)
        require_rows("the export", path.read_text("utf-8"), entries[largest])
        return {"node_csv_ms": csv_ms, "node_page_ms": page_ms, "node_export_ms": export_ms}

    def measure(self, machines: Machines) -> Figures:
        try:
            self.found_federation()
            found = self.import_all(machines, "load", machines.first)
            found |= self.new_node(machines.first)
            found |= self.import_all(machines, "prices", machines.repriced)
            self.reconnect()
            found["search_ms"] = self.search_ms(machines)
            found |= self.downloads(machines.repriced)
            return found | {"edit_ms": self.edit_ms(machines, self.prepare_edit)}
        finally:
            self.connection.close()
            self.newcomer.stop()
            self.source.stop()
