"""Repeating a fact, or stating the facts in another order, changes no filter's result.

Each service has one size with empty cells, one for each of its cells that repeats only that, and
some that repeat a random choice. All of them are then published again with their JSON shuffled.
    repeated_facts.py SEED PROGRAM HOME
"""
import csv
import json
import os
import random
import subprocess
import sys
import time
from pathlib import Path

SEED, PROGRAM, HOME = sys.argv[1:]
draw = random.Random(SEED)
BASE = "https://alpha.example/"

COMMON = {"Data stored in": "Lyon (FR); Berlin (DE)", "Registered office": "FR",
          "Headquarters": "DE", "Certifications": "ISO 27001; C5 (until 2098-01-31)",
          "Service category": "Backup", "Service status": "active", "Valid until": "2098-01-31",
          "Governing law": "FR", "Data transfers": "PL", "Means of export": "S3 API",
          "Notice period": "30 days", "Terms": "https://alpha.example/terms"}
SERVICES = {
    "own": COMMON | {"Publisher": "Alpha SARL", "Parent companies": "Holding BV (NL)",
                     "Subcontractors": "Racks Ltd (IE)"},
    "bare": COMMON | {"Publisher": "Alpha SARL", "Parent companies": "none",
                      "Subcontractors": "none"},
    "owned": COMMON | {"Publisher": "Alpha SARL", "Parent companies": "Big Inc (US)"},
    "copy": COMMON | {"Publisher": "Nimbus SAS", "Parent companies": "Nimbus Inc (US)",
                      "Subcontractors": "Racks Ltd (IE); Cables SA (ES)"},
}
# Each filter, with the services whose sizes must pass it.
FILTERS = {
    "hosting-only:EU": "own bare owned copy", "hosting:DE": "own bare owned copy",
    "jurisdiction-only:EU": "own bare", "jurisdiction-only:EU,US": "own bare owned copy",
    "jurisdiction:US": "owned copy", "-jurisdiction:US": "own bare", "jurisdiction:IE": "own copy",
    "certified:c5": "own bare owned copy", "attested:iso-27001": "own bare owned",
    "category:backup": "own bare owned copy", "exit:stated": "own bare owned copy",
    "lifecycle:current": "own bare owned copy", "origin:own": "own bare owned",
    "origin:copy": "copy", "provider:nimbus": "copy", "country:FR": "own bare owned copy",
}


def fedcat(*arguments):
    done = subprocess.run([PROGRAM, *arguments], env=os.environ | {"FEDCAT_HOME": HOME},
                          capture_output=True, text=True, check=False)
    if done.returncode != 0:
        sys.exit(f"fedcat {' '.join(arguments)}: {done.stderr}")
    return done.stdout


def write_csv(path, rows):
    with open(path, "w", newline="", encoding="utf-8") as file:
        writer = csv.DictWriter(file, sorted({column for row in rows for column in row}))
        writer.writeheader()
        writer.writerows(rows)


def import_sizes():
    """Returns the service and the repeated columns of each size, by its key."""
    rows, sizes = [], {}
    for name, cells in SERVICES.items():
        rows.append({"ID": BASE + name, "Type": "Service", "Title": name} | cells)
        choices = [[], list(cells), *([column] for column in cells)]
        choices += [draw.sample(list(cells), draw.randint(2, 6)) for _ in range(8)]
        for number, columns in enumerate(choices):
            key = f"{BASE}{name}-{number}"
            sizes[key] = name, columns
            rows.append({"ID": key, "Type": "Service", "Title": f"{name} {number}", "vCPU": "2",
                         "Variant of": BASE + name} | {it: cells[it] for it in columns})
    write_csv("offers.csv", rows)
    fedcat("import", "offers.csv", "--as", "alpha.example")
    return sizes


def found_by(query):
    keys, cursor = set(), []
    while True:
        page = json.loads(fedcat("search", "--json", "--limit", "100", *cursor, "--", query))
        if page.get("pending_offers"):
            time.sleep(0.1)
            keys, cursor = set(), []
            continue
        keys |= {hit["key"] for hit in page["hits"]}
        if not page.get("next"):
            return keys
        cursor = ["--next", page["next"]]


def check(sizes, stage):
    problems = []
    for query, services in FILTERS.items():
        expected = {key for key, (name, _) in sizes.items() if name in services.split()}
        for key in sorted(expected ^ found_by(f"vcpu:2 {query}")):
            verdict = "fails" if key in expected else "passes"
            problems.append(f"{key}, which repeats {sizes[key][1]}, {verdict} {query}")
    if problems:
        sys.exit("\n".join([f"seed {SEED}, {stage}: {len(problems)} problems", *problems[:30]]))


def shuffled(value):
    if isinstance(value, dict):
        return {key: shuffled(value[key]) for key in draw.sample(list(value), len(value))}
    if isinstance(value, list):
        return [shuffled(item) for item in draw.sample(value, len(value))]
    return value


def publish_shuffled(keys):
    Path("shuffled").mkdir()
    for number, key in enumerate(keys):
        document = json.loads(fedcat("get", key))
        document["@graph"] = shuffled(document["@graph"])
        Path(f"shuffled/{number}.json").write_text(json.dumps(document), encoding="utf-8")
    fedcat("publish", "shuffled", "--as", "alpha.example")


def main():
    sizes = import_sizes()
    offers = "; ".join(BASE + name for name in SERVICES)
    write_csv("register.csv", [{"holder": BASE, "scheme": "ISO 27001", "status": "valid",
                                "offers": offers, "number": "17"}])
    fedcat("register", "import", "register.csv", "--as", "audit.example")
    check(sizes, "as imported")
    publish_shuffled([*(BASE + name for name in SERVICES), *draw.sample(list(sizes), 40)])
    check(sizes, "shuffled")


main()
