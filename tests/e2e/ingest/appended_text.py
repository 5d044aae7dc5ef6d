"""Appends a nonsense word, a sign or a foreign country to every buyers' cell and heading.

The promise that the cell makes must go, or the row must be refused. A cell that feeds no filter
must keep the appended text, or be refused.
    appended_text.py SEED PROGRAM HOME
"""
import csv
import json
import random
import subprocess
import sys

SEED, PROGRAM, HOME = sys.argv[1:]
draw = random.Random(SEED)

SIGNS = ["✗", "?", "❌", "(?)", "!", "†", "⏳", "✘", "~", "#"]
COUNTRIES = ["US", "USA", "CH", "UK", "IN", "ZA", "Japan", "Kanada", "Royaume-Uni", "China"]
JOINS = ["{} {}", "{}\n{}", "{} ({})", "{}\n({})", "{} [{}]", "{} - {}", "{}, {}", "{1}:\n{0}"]

LAW = {"Registered office": ["DE", "Berlin (DE)"], "Headquarters": ["Austria"],
       "Parent companies": ["Holding BV (NL)", "Holding BV, Netherlands"],
       "Subcontractors": ["Racks Ltd (IE)"], "Data transfers": ["PL"], "Governing law": ["FR"]}
# Each filter, with the columns that pass it together and some ways to fill them.
PROMISES = {
    # This one is first, because the rows of all the others pass it.
    "lifecycle:current": {"Service status": ["active"]},
    "price:<300EUR/month": {"Price": ["250 €/month", "ab 9,99 € HT/mois", "12 EUR pro Monat"]},
    "price:<300CZK/month": {"Price": ["250"], "Currency": ["CZK"], "Price unit": ["month"],
                            "Set-up fee": ["100", "100 CZK einmalig"]},
    "price:<300PLN/month": {"Other plans": ["Pro: 9 PLN/month", "Pro: 9 zł/month + 5 zł once"]},
    "certified:iso-27001": {"Certifications": ["ISO 27001", "ISO 27001 (until 2098-01-31)"]},
    "category:backup": {"Service category": ["Backup"]},
    "hosting-only:EU": {"Data stored in": ["Spain", "Roubaix (France)", "Berlin, Germany"]},
    "jurisdiction-only:EU": LAW,
}
OTHERS = {"Valid from": "2026-01-31", "Valid until": "2098-01-31",
          "Rules of use": "no resale", "Terms": "https://cloud.example/terms",
          "Exit documentation": "https://cloud.example/exit", "Means of export": "S3 API",
          "Export formats": "CSV", "Switching charges": "0 EUR", "Notice period": "30 days",
          "Transition period": "30 days", "Retrieval period": "30 days",
          "Time until deletion": "30 days"}

cases = {}  # by key: what was typed, for messages


def fedcat(*arguments):
    done = subprocess.run([PROGRAM, *arguments, "--home", HOME], text=True,
                          capture_output=True, check=False)
    assert done.returncode in (0, 2, 3), done
    return done.stdout


def nonsense():
    return "".join(draw.choice("bdgkqvxz") + draw.choice("aiou") for _ in range(4))


def additions():
    return [nonsense(), draw.choice(SIGNS), draw.choice(COUNTRIES)]


def import_rows(rows):
    """Imports rows with equal headings, and returns their keys."""
    keys = [f"urn:case:{len(cases) + i}" for i in range(len(rows))]
    cases.update(zip(keys, rows))
    with open("cases.csv", "w", newline="", encoding="utf-8") as file:
        writer = csv.writer(file, quoting=csv.QUOTE_ALL)
        writer.writerow(["ID", "Type", "Title", *rows[0]])
        writer.writerows([key, "Service", key, *row.values()] for key, row in zip(keys, rows))
    fedcat("import", "cases.csv")
    return keys


def changed_cells(row, heading, cells):
    # In a list of free values, a comma only starts the next one.
    joins = [it for it in JOINS if heading != "Service category" or "," not in it]
    return [{**row, heading: join.format(cell, added)}
            for cell in cells for join in joins for added in additions()]


def changed_headings(row, heading):
    word, sign, country = additions()
    headings = [f"{heading} ({word})", f"{heading} {sign}", f"{heading} ({country})"]
    # Other words make the column unknown, and an offer passes without these two.
    if heading not in ("Set-up fee", "Service status"):
        headings.append(f"{heading} {draw.choice([word, country])}")
    return [{new if name == heading else name: cell for name, cell in row.items()}
            for new in headings]


def check_promise(query, columns):
    row = {heading: cells[0] for heading, cells in columns.items()}
    controls = import_rows([{**row, heading: cell}
                            for heading, cells in columns.items() for cell in cells])
    import_rows([it for heading, cells in columns.items()
                 for it in changed_cells(row, heading, cells)])
    for heading in columns:
        for changed in changed_headings(row, heading):
            import_rows([changed])
    hits = json.loads(fedcat("search", "--json", "--limit", "100", query))["hits"]
    found = {hit["key"] for hit in hits}
    return ([f"{query} does not find {cases[key]}" for key in controls if key not in found] +
            [f"{query} finds {cases[key]}" for key in sorted(found - set(controls))])


def check_others():
    added = {}
    for heading, cell in OTHERS.items():
        texts = additions()
        added.update(zip(import_rows([{heading: f"{cell} {it}"} for it in texts]), texts))
        word = nonsense()
        added[import_rows([{f"{heading} ({word})": cell}])[0]] = word
    fedcat("export", "--out", "exported.csv")
    with open("exported.csv", newline="", encoding="utf-8-sig") as file:
        published = {row[0]: " ".join(row[1:-1]) for row in csv.reader(file)}
    assert added.keys() & published.keys()
    return [f"{text} is lost from {cases[key]}" for key, text in added.items()
            if key in published and text not in published[key]]


errors = [it for promise in PROMISES.items() for it in check_promise(*promise)] + check_others()
print(f"seed {SEED}: {len(cases)} rows", *errors, sep="\n")
sys.exit(1 if errors else 0)
