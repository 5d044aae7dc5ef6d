"""Sends real files through the review, twice and with ordinary edits. None of that may be held.

Usage: ordinary_edits.py FILE...; test_ordinary_edits.sh runs this.

Each file starts in a copy of the empty home "empty", for `import` and for a source. It is then
edited in its own format, as far as that can be done here, and as a sheet that fedcat has exported.
"""

import collections
import copy
import csv
import io
import itertools
import json
import os
import re
import shutil
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

SCRATCH = Path(os.environ["SCRATCH"])
SITE = SCRATCH / "site"
PRICE_NAME = re.compile(r"price|cost|hourly|monthly|^(net|gross|nanos|eur|usd|chf)$", re.I)
NUMBER = re.compile(r"\d+(\.\d+)?")
ID_NAMES = ("@id", "id", "slug", "sku", "name", "label", "Instance Type", "product", "offer_id")
TITLE_NAMES = ("title", "dct:title", "label", "description", "name")
TEXT_TITLE = re.compile(
    r'((?:dct|dcterms):title\s+"[^"]+|<\w+:title[ >].*?<gco:CharacterString>[^<]+)', re.S)
DATASET = """
<https://more.example/dataset> a <http://www.w3.org/ns/dcat#Dataset> ;
    <http://purl.org/dc/terms/title> "One more dataset"@en ;
    <http://purl.org/dc/terms/description> "It was added later."@en .
"""


def dearer(value, is_price=False):
    """Raises every amount under a name like "price" by 30 %."""
    if isinstance(value, dict):
        return {name: dearer(it, name != "size" and (is_price or bool(PRICE_NAME.search(name))))
                if name not in ("amount", "id") else it for name, it in value.items()}
    if isinstance(value, list):
        return [dearer(it, is_price) for it in value]
    if is_price and isinstance(value, str) and NUMBER.fullmatch(value):
        return f"{float(value) * 1.3:.6f}"
    if is_price and type(value) in (int, float):
        return round(value * 1.3, 6) if isinstance(value, float) else round(value * 1.3)
    return value


def records_of(value):
    """The largest list or table of objects."""
    if not isinstance(value, dict | list):
        return []
    members = list(value.values() if isinstance(value, dict) else value)
    own = value if all(isinstance(it, dict) for it in members) else []
    return max([own, *map(records_of, members)], key=len)


def json_edits(text):
    """Yields a name and the text after each edit. An edit keeps those before it."""
    root = dearer(json.loads(text))
    yield "price", json.dumps(root)
    records = records_of(root)
    if len(records) < 3 or "eur" in records:  # Exoscale's are currencies
        return
    names = list(records) if isinstance(records, dict) else range(len(records))
    record = records[names[len(names) // 2]]
    title = next((it for it in TITLE_NAMES if isinstance(record.get(it), str)), None)
    if title and not (title == "name" and "id" not in record):  # there, the name is the ID
        record[title] += " (2nd generation)"
        yield "title", json.dumps(root)
    more = copy.deepcopy(record)
    for name in ID_NAMES + TITLE_NAMES:
        if name in more and type(more[name]) in (str, int):
            more[name] += "x" if isinstance(more[name], str) else 9000
    if isinstance(records, dict):
        records[names[len(names) // 2] + "x"] = more
    else:
        records.append(more)
    yield "more", json.dumps(root)
    del records[names[1]]
    yield "fewer", json.dumps(root)


def text_edits(text, is_turtle):
    text = TEXT_TITLE.sub(r"\1 (revised)", text)
    yield "title", text
    if is_turtle:
        yield "more", text + DATASET
        yield "fewer", text


def sheet_edits(text):
    headings, *rows = csv.reader(io.StringIO(text.removeprefix("\ufeff")))
    names = [re.sub(r" [(\[].*", "", heading) for heading in headings]  # without a language
    key, title, price, token = map(names.index, ("ID", "Title", "Price", "Export token"))

    def written():
        out = io.StringIO()
        csv.writer(out).writerows([headings, *rows])
        return out.getvalue()

    yield "again", written()
    priced = [row for row in rows if NUMBER.match(row[price])]
    for row in priced:
        row[price] = NUMBER.sub(lambda it: f"{float(it[0]) * 1.3:.6f}", row[price], count=1)
    if priced:
        yield "price", written()
    for row in rows:  # with its token, a row that is edited again would be a conflict
        row[token] = ""
    titled = [row for row in rows if row[title]]
    if not titled:
        return
    for row in rows:
        if row[key] == titled[-1][key] and row[title]:
            row[title] = row[title][:-1] + row[title][-1].swapcase() + " v2"
    yield "title", written()
    more = list(titled[-1])
    more[key], more[title] = more[key] + "-more", "Another " + more[title]
    rows.append(more)
    yield "more", written()
    rows[:] = [row for row in rows if row[key] != titled[-1][key]]
    yield "fewer", written()


class Trial:
    """One file in one way."""

    def __init__(self, number, path, way):
        self.path, self.way = path, way
        self.home = SCRATCH / f"{way}{number}"
        self.file = SITE / f"{way}{number}{path.suffix}"
        self.counts, self.faults = collections.Counter(), []

    def fedcat(self, *words):
        return subprocess.run([os.environ["FEDCAT"], *words, "--home", self.home], check=False,
                              stdin=subprocess.DEVNULL, capture_output=True, text=True)

    def send(self, step, words):
        """Returns how many entries it has changed."""
        done = self.fedcat(*words, "--json")
        report = json.loads(done.stdout) if done.stdout.startswith("{") else {}
        holds = [it["message"] for it in report.get("hazards", []) if not it["warning"]]
        holds += re.findall(r"(?:held|nothing was changed), because .{0,300}",
                            done.stdout + done.stderr)
        if holds:
            self.faults.append(f"{self.path}: {self.way}, {step}: {holds[0]}")
        changes = sum(report.get(name, 0) for name in ("new", "changed", "deleted"))
        if step != "first" and not report:
            self.faults.append(f"{self.path}: {self.way}, {step}: {done.stderr}")
        if step.endswith("again") and changes:
            self.faults.append(f"{self.path}: {self.way}, {step}: {changes} entries have changed")
        self.counts.update({"runs": 1, "holds": bool(holds), f"{step}: runs": 1,
                            f"{step}: entries": changes + report.get("gone", 0)})
        return changes

    def run(self):
        shutil.copytree(SCRATCH / "empty", self.home)
        shutil.copy(self.path, self.file)
        words = "import", self.file
        if self.way == "source":
            url = f"http://127.0.0.1:{(SITE / 'port').read_text().strip()}/{self.file.name}"
            self.fedcat("source", "add", url, "--any-address", "--name", "real")
            words = "source", "run", "real"
        if self.send("first", words):
            self.counts[f"files by {self.way}"] += 1
            self.send("again", (*words, "--anew") if self.way == "source" else words)
            self.edit(words)
        elif not os.environ.get("SKIP_UNREADABLE"):
            self.faults.append(f"{self.path}: {self.way} has published nothing")
        shutil.rmtree(self.home)
        return self

    def edit(self, words):
        text = previous = self.path.read_text(errors="surrogateescape")
        is_json = self.path.suffix in (".json", ".jsonld")
        if is_json:
            previous = json.dumps(json.loads(text))
        edits = json_edits(text) if is_json else text_edits(text, self.file.suffix == ".ttl")
        for step, edited in edits:
            if edited != previous:
                self.file.write_text(edited, errors="surrogateescape")
                self.send(step, words)
            previous = edited
        if self.way == "import":
            sheet = self.file.with_suffix(".csv")
            for step, edited in sheet_edits(self.fedcat("export", "--format", "csv").stdout):
                sheet.write_text(edited)
                self.send(f"sheet {step}", ("import", sheet, "--decimal", "point"))


def try_file(number, path):
    """Only a file that can be imported is harvested too."""
    imported = Trial(number, path, "import").run()
    is_readable = imported.counts["files by import"]
    return [imported, Trial(number, path, "source").run()] if is_readable else [imported]


def main():
    with ThreadPoolExecutor(3) as pool:
        tried = pool.map(try_file, itertools.count(), map(Path, sys.argv[1:]))
        trials = list(itertools.chain.from_iterable(tried))
    counts = sum((trial.counts for trial in trials), collections.Counter())
    for name, count in sorted(counts.items()):
        print(f"{count:6}  {name}")
    faults = [fault for trial in trials for fault in trial.faults]
    faults += [f"no edit of the kind \"{step}\" has changed an entry"
               for step in ("price", "title", "more", "fewer", "sheet price", "sheet title",
                            "sheet more") if not counts[f"{step}: entries"]]
    sys.exit("\n".join(faults) or 0)


if __name__ == "__main__":
    main()
