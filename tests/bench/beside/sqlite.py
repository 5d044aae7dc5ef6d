"""SQLite: a table of offers with an index of their words, copied as a whole."""

import shutil
import sqlite3
import time
from contextlib import closing

from beside.place import Spent
from beside.work import key


def write_sources(offers, folder):
    """The source in its three states: filled, changed, and with an index of words."""
    with closing(sqlite3.connect(folder / "fresh.db")) as source, source:
        source.execute("PRAGMA page_size = 16384")
        source.execute("PRAGMA journal_mode = WAL")
        source.execute("CREATE TABLE offers"
                       " (number INTEGER PRIMARY KEY, id TEXT UNIQUE, text TEXT)")
        source.executemany("INSERT INTO offers (id, text) VALUES (?, ?)",
                           ((key(line).decode(), line.decode()) for line in offers.all()))
    shutil.copy(folder / "fresh.db", folder / "changed.db")
    with closing(sqlite3.connect(folder / "changed.db")) as source, source:
        source.executemany("UPDATE offers SET text = ? WHERE id = ?",
                           ((line.decode(), key(line).decode()) for line in offers.changed()))
    shutil.copy(folder / "changed.db", folder / "searched.db")
    with closing(sqlite3.connect(folder / "searched.db")) as source, source:
        source.execute("CREATE VIRTUAL TABLE words USING fts5"
                       " (text, content = 'offers', content_rowid = 'number')")
        source.execute("INSERT INTO words (words) VALUES ('rebuild')")


class Sqlite:
    """There is no server: the copy is made through the backup API."""

    title = "SQLite"
    packages = {}
    settings = ("its backup API, always for the whole file, with pages of 16 KB; for searches with "
                "an index of FTS5, which is copied and not made anew")
    missing = {
        "search": "has no server to ask, and no columns for facets here",
        "visible": "does not follow a source",
        "unsynced": "does not follow a source"}

    def __init__(self, place):
        self.folder = place.path

    def version(self):
        """Of the library."""
        return sqlite3.sqlite_version

    def copy(self, path):
        """Seconds until it is on the disk, those of the processor, and megabytes written."""
        with path.open("rb") as file:  # into the page cache, like the other programs' sources
            while file.read(1 << 20):
                pass
        source = sqlite3.connect(path)
        spent = Spent(self.folder, ["self"])
        start = time.monotonic()
        target = sqlite3.connect(self.folder / path.name)
        source.backup(target)
        target.close()
        found = time.monotonic() - start, *spent.so_far(["self"])
        source.close()
        return found

    def measure(self, offers):
        """All figures."""
        found = {}
        kept = offers.prepared("sqlite", lambda folder: write_sources(offers, folder))
        (found["fresh_durable_s"], found["fresh_processor_s"],
         found["fresh_written_mb"]) = self.copy(kept / "fresh.db")
        found["changed_s"], _, found["changed_written_mb"] = self.copy(kept / "changed.db")
        found["fresh_searchable_s"], *_ = self.copy(kept / "searched.db")
        self.check(offers)
        return found

    def check(self, offers):
        """A word that all offers have finds them in the copy."""
        copy = sqlite3.connect(self.folder / "searched.db")
        hits = copy.execute("SELECT count(*) FROM words WHERE words MATCH 'provider'").fetchone()[0]
        copy.close()
        if hits != offers.count:
            raise RuntimeError(f"SQLite finds {hits} of {offers.count} offers")
