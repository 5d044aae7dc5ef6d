"""PostgreSQL: offers as jsonb, a GIN index of their words, and logical replication."""

import json
import secrets
import shutil
import signal
import subprocess
import time
from collections.abc import Iterable
from pathlib import Path

from beside.libpq import Client
from beside.place import Place, Spent, allocated_mb, until
from beside.searches import FACETS, TOP, Answer
from beside.tools import ROOT
from beside.work import Offers, Pair, key

CONFIGURATION = {
    "shared_buffers": "1GB", "maintenance_work_mem": "1GB", "work_mem": "64MB",
    "max_wal_size": "8GB", "checkpoint_timeout": "30min", "wal_compression": "lz4",
    "default_toast_compression": "lz4", "random_page_cost": "1.1", "jit": "off",
    # By default, a replication worker may wait five seconds to be started.
    "wal_retrieve_retry_interval": "10ms"}
SIDES = {"source": {"wal_level": "logical"},
         "replica": {"wal_level": "minimal", "max_wal_senders": "0"}}

# The parser keeps a URL whole, so the identifier is split first. STORAGE MAIN keeps the words in
# the row, uncompressed, and moves the document out: ranking and counting never read TOAST.
TABLE = """
CREATE TABLE offers (
    id text PRIMARY KEY,
    offer jsonb NOT NULL,
    name text GENERATED ALWAYS AS (offer #>> '{credentialSubject,gx:name}') STORED,
    country text GENERATED ALWAYS AS
        (offer #>> '{credentialSubject,gx:legalAddress,gx:countryCode}') STORED,
    theme text GENERATED ALWAYS AS (offer #>> '{credentialSubject,dcat:theme}') STORED,
    provider text GENERATED ALWAYS AS (offer #>> '{credentialSubject,gx:providedBy,id}') STORED,
    words tsvector GENERATED ALWAYS AS (
        setweight(to_tsvector('english', offer #> '{credentialSubject,gx:name}'), 'A') ||
        setweight(to_tsvector('english', offer #> '{credentialSubject,gx:keyword}') ||
                  to_tsvector('english', offer #> '{credentialSubject,dcat:theme}'), 'B') ||
        to_tsvector('english', offer #> '{credentialSubject,gx:description,@value}') ||
        to_tsvector('english', translate(id, ':/.-', '    '))) STORED);
ALTER TABLE offers ALTER words SET STORAGE MAIN"""
INDEX = "CREATE INDEX offers_words ON offers USING gin (words)"
STATEMENTS = """
PREPARE publish AS INSERT INTO offers VALUES ($1, $2);
PREPARE put AS INSERT INTO offers VALUES ($1, $2) ON CONFLICT (id) DO UPDATE SET offer = $2
    WHERE offers.offer <> $2;
PREPARE get AS SELECT offer FROM offers WHERE id = $1;
PREPARE has AS SELECT 1 FROM offers WHERE id = $1 AND offer = $2"""
COUNTS = ", ".join(f"""(SELECT json_agg(top) FROM (
    SELECT {facet} AS value, count FROM counts WHERE {facet} IS NOT NULL
    ORDER BY count DESC LIMIT {TOP}) top)""" for facet in FACETS)
# Planning takes nearly as long as a search for a rare term, hence the generic plan. Without the
# subquery in ts_rank, that plan would parse the query again for every hit.
SEARCH = f"""
SET plan_cache_mode = force_generic_plan;
PREPARE search (text) AS
WITH hits AS MATERIALIZED (
    SELECT id, name, {", ".join(FACETS)},
        ts_rank(words, (SELECT plainto_tsquery('english', $1))) AS rank
    FROM offers WHERE words @@ plainto_tsquery('english', $1)),
counts AS (
    SELECT {", ".join(FACETS)}, count(*) FROM hits GROUP BY GROUPING SETS ({", ".join(FACETS)}))
SELECT json_build_array(
    (SELECT coalesce(sum(count), 0) FROM counts WHERE country IS NOT NULL),
    (SELECT json_agg(top) FROM (SELECT * FROM hits ORDER BY rank DESC LIMIT {TOP}) top),
    {COUNTS})"""


def read_answer(response: bytes) -> Answer:
    """Of SEARCH, in which an empty list is null."""
    total, hits, *facets = json.loads(response)
    return Answer(total, [hit["id"] for hit in hits or []],
                  [[value["count"] for value in facet or []] for facet in facets])


class PostgreSql(Pair):
    """The replica subscribes over TCP. Clients use a Unix socket in the private data folder."""

    title = "PostgreSQL"
    packages = {"postgres": "postgresql"}
    missing = {"busy": "is vacuumed after its copy, outside the measurement"}
    settings = (
        "jsonb, with stored generated columns for the name, the facets and a weighted tsvector; a "
        "GIN index on both servers; logical replication, in which one worker copies the table and "
        "computes these columns, and the index is built afterwards. "
        + ", ".join(f"{name} {value}" for name, value in CONFIGURATION.items())
        + ", locale C, wal_level minimal at the replica. synchronous_commit is on at the source "
        "and for the subscription; where disks are not waited for it is off for the subscription "
        "only, because a source sends no WAL before flushing it. Prepared statements through libpq "
        "on one connection. Searches follow VACUUM ANALYZE, use a generic plan, rank with ts_rank "
        "and make no snippets. Writes include zeroing new WAL files, but not the next checkpoint. "
        "The size is its database's, without WAL")

    def __init__(self, place: Place) -> None:
        super().__init__(place)
        self.ports = {side: place.free_port() for side in SIDES}
        self.folders = {side: place.path / f"postgresql-{side}" for side in SIDES}
        self.clients = {side: Client(f"host={self.folders[side]} port={self.ports[side]} "
                                     "user=postgres dbname=postgres "
                                     "options=--client_min_messages=error")
                        for side in SIDES}
        self.password = secrets.token_hex(16)
        self.last = b""  # the offer that was put last
        if installed := shutil.which("postgres"):
            self.programs = Path(installed).resolve().parent
        else:
            root, _ = place.package(max(ROOT.glob("build-tools/postgresql-*")).name, "postgres")
            self.programs = next(root.glob("usr/lib/postgresql/*/bin"))

    def version(self) -> str:
        """As its program says."""
        return self.place.run(self.programs / "postgres", "--version").split()[2]

    def initialise(self, side: str) -> None:
        """Makes one server's data folder."""
        self.place.run(self.programs / "initdb", "--username=postgres", "--locale=C",
                       "--encoding=UTF8", "--auth-local=trust", "--auth-host=scram-sha-256",
                       "--no-sync", self.folders[side])

    def shut_down(self) -> None:
        """An immediate shutdown. SIGKILL would leave workers and shared memory behind."""
        for client in self.clients.values():
            client.close()
        for process in self.place.running[::-1]:
            self.place.stop(process, signal.SIGQUIT)

    def serve(self, side: str) -> subprocess.Popen:
        """Starts one server and connects to it."""
        options = CONFIGURATION | SIDES[side]
        process = self.place.start(
            self.programs / "postgres", "-D", self.folders[side], "-k", self.folders[side],
            "-h", "127.0.0.1", "-p", self.ports[side],
            *(f"--{name}={value}" for name, value in options.items()))
        until(lambda: self.clients[side].connect() or process.poll() is not None, "connected")
        if process.returncode is not None:
            raise RuntimeError(f"PostgreSQL's {side} did not start")
        return process

    def create(self, offers: Offers, folder: Path) -> None:
        """Makes both data folders in that folder: a full source, and an empty replica."""
        for side, client in self.clients.items():
            self.initialise(side)
            process = self.serve(side)
            client(TABLE)
            if side == "source":
                client.copy("offers", ((key(offer), offer) for offer in offers.all()))
                client(f"{INDEX}; CREATE PUBLICATION offers FOR TABLE offers")
                client("VACUUM (FREEZE, ANALYZE)")
            self.place.stop(process, signal.SIGINT)
            self.folders[side].rename(folder / side)

    def fill(self, offers: Offers) -> None:
        kept = offers.prepared("postgresql", lambda folder: self.create(offers, folder))
        for side, folder in self.folders.items():
            self.place.run("cp", "-a", kept / side, folder)
        self.source = self.serve("source")
        self.clients["source"](f"""{STATEMENTS};
            ALTER ROLE postgres PASSWORD '{self.password}';
            CREATE EXTENSION pg_prewarm;
            SELECT pg_prewarm(oid) FROM pg_class WHERE relkind IN ('r', 't', 'i')""")

    def replicate(self) -> None:
        self.replica = self.serve("replica")
        self.clients["replica"](STATEMENTS)

    def fresh(self) -> dict[str, float]:
        """Indexing during the copy is no faster, writes more, and has the offers on disk later."""
        found, replica = {}, self.clients["replica"]
        spent = Spent(self.place.path, self.pids())
        start = time.monotonic()
        self.replicate()
        replica(f"""CREATE SUBSCRIPTION offers CONNECTION 'host=127.0.0.1
            port={self.ports["source"]} user=postgres dbname=postgres password={self.password}'
            PUBLICATION offers WITH (synchronous_commit = on, binary = true)""")
        # The state "finished" is committed with the copy; "synchronised" and "ready" follow.
        state = "SELECT srsubstate FROM pg_subscription_rel"
        until(lambda: replica(state) in (b"f", b"s", b"r"), "copied")
        found["fresh_durable_s"] = time.monotonic() - start
        replica(INDEX)
        found["fresh_searchable_s"] = time.monotonic() - start
        found["fresh_processor_s"], found["fresh_written_mb"] = spent.so_far(self.pids())
        until(lambda: replica(state) == b"r", "following its source")
        replica("VACUUM ANALYZE offers")
        return found

    def check(self, offers: Offers) -> None:
        """A word that all offers have finds them."""
        hits = int(self.clients["replica"](
            "SELECT count(*) FROM offers WHERE words @@ to_tsquery('english', 'provider')"))
        if hits != offers.count:
            raise RuntimeError(f"PostgreSQL finds {hits} of {offers.count} offers")

    def leave(self) -> None:
        """A fast shutdown, which ends with a checkpoint."""
        self.place.stop(self.replica, signal.SIGINT)

    def put(self, offers: Iterable[bytes]) -> None:
        """In one transaction, so a replica that has the last one has all."""
        self.clients["source"]("BEGIN")
        for offer in offers:
            self.clients["source"].execute("put", key(offer), offer)
            self.last = offer
        self.clients["source"]("COMMIT")

    def complete(self) -> bool:
        return bool(self.clients["replica"].execute("has", key(self.last), self.last))

    def change(self, offers: Offers) -> None:
        self.put(offers.changed())

    def ignore_disk(self) -> None:
        self.clients["replica"]("ALTER SUBSCRIPTION offers SET (synchronous_commit = off)")

    def wait_for_disk(self) -> None:
        """A commit is flushed before other sessions see it, and includes the index entries."""
        self.clients["replica"]("ALTER SUBSCRIPTION offers SET (synchronous_commit = on)")

    def publish(self, offer: bytes) -> None:
        self.clients["source"].execute("publish", key(offer), offer)

    def visible(self, offer: bytes) -> bool:
        return bool(self.clients["replica"].execute("get", key(offer)))

    def at_rest(self, offers: Offers) -> dict[str, float]:
        """The searches and the size. VACUUM also merges the index's pending list."""
        replica = self.clients["replica"]
        self.put(offers.new(0) + offers.new(1))  # a slow round has not published all of them
        until(self.complete, "what the source is")
        replica("VACUUM ANALYZE offers")
        replica("CHECKPOINT")
        replica(SEARCH)
        found = offers.searches.measure(lambda query: replica.execute("search", query.encode()),
                                        read_answer)
        table = self.folders["replica"] / replica("SELECT pg_relation_filepath('offers')").decode()
        return found | {"size_mb": allocated_mb(table.parent)}

    def measure(self, offers: Offers) -> dict[str, float]:
        try:
            return super().measure(offers) | self.at_rest(offers)
        finally:
            self.shut_down()
