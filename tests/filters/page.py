#!/usr/bin/env python3
"""Checks docs/reference/filters.md against the code; with FEDCAT_GOLDEN_WRITE=1, writes it.

The page is filters.md.in, filled in from the rows that define the filters for the parser, help and
completion. In the template, each line after {table} is "NAME: sentences". It becomes a row with
that filter's name, alias and values. Every filter needs one such line, which must explain the
example that `fedcat help filters` gives. Any other {word} is a list of filters; see name_lists.

If FEDCAT names the program, the rows are also compared with its help.
"""
import difflib
import os
import re
import subprocess
import sys
import textwrap
from dataclasses import dataclass
from pathlib import Path

HERE = Path(__file__).resolve().parent
ROOT = HERE.parent.parent
PAGE = ROOT / "docs/reference/filters.md"
HEADERS = ("store/index/analyser/facets.h", "store/model/description/attributes.h")
PAGE_COLUMNS = 120
TABLE = re.compile(r"^\{table\}\n((?:.+\n)+)", re.MULTILINE)


@dataclass
class Filter:
    table: str  # the name of the macro that has its row
    name: str
    alias: str
    row: str  # the C text of the row's other columns

    def find_string(self, *prefixes: str) -> str:
        """The string literal that follows one of these prefixes in the row, or ""."""
        match = re.search(rf'(?:{"|".join(prefixes)})"([^"]*)"', self.row)
        return match[1] if match else ""

    @property
    def example(self) -> str:
        value = self.find_string(r"\.example = ", r"RANGES\(", r"CHOICES\(")
        return f"{self.name}:{value}"

    @property
    def is_attribute(self) -> bool:
        return self.table == "FC_ATTRIBUTE_TABLE"

    @property
    def is_quantity(self) -> bool:
        return "RANGES(" in self.row

    @property
    def values(self) -> str:
        if self.is_quantity:
            return "a range"
        if self.table == "FC_FILTER_DATE_TABLE":
            return "a date, or a range of dates"
        listed = self.find_string(r"\.values = ", r'CHOICES\("[^"]*", ')
        values = [value for value in listed.split(", ") if value]
        cell = ", ".join(f"`{value}`" for value in values if value != "...")
        return f"{cell}, …" if "..." in values else cell


def read_macros() -> dict[str, str]:
    """The body of each macro in the headers, on one line, with adjacent strings joined."""
    text = "".join((ROOT / header).read_text(encoding="utf-8") for header in HEADERS)
    text = re.sub(r"\s*\\\n\s*", " ", text).replace('" "', "")
    return dict(re.findall(r"^#define (\w+)(?:\(.*?\))? +(.*)", text, re.MULTILINE))


def read_filters() -> list[Filter]:
    macros = read_macros()
    filters = []
    for table, body in macros.items():
        body = body.replace("FC_SCHEME_EXAMPLES", macros["FC_SCHEME_EXAMPLES"])
        rows = re.findall(r'\bX\(\w+, "([^"]+)", "([^"]*)",(.*?)(?=\bX\(|$)', body)
        filters += [Filter(table, *row) for row in rows]
    return filters


def name_lists(filters: list[Filter]) -> dict[str, list[Filter]]:
    return {
        "facets": [f for f in filters if f.table == "FC_FACET_TABLE"],
        "quantities": [f for f in filters if f.is_quantity],
        "codes": [f for f in filters if f.is_attribute and not f.is_quantity],
        # Every attribute has these two properties too, which the template says in words.
        "strict": [f for f in filters if ".is_strict = true" in f.row],
        "unstated": [f for f in filters if ".counts_unstated = true" in f.row],
    }


def check_template(template: str, filters: list[Filter]) -> list[str]:
    lines = "".join(TABLE.findall(template)).splitlines()
    names = [line.partition(": ")[0] for line in lines]
    errors = [f"filters.md.in: {name} is not a filter; remove its line"
              for name in sorted(set(names) - {f.name for f in filters})]
    for f in filters:
        if names.count(f.name) != 1:
            errors.append(f"filters.md.in: {f.name} needs exactly one line in a {{table}}")
        elif f"`{f.example}`" not in lines[names.index(f.name)]:
            errors.append(f"filters.md.in: the line of {f.name} must explain `{f.example}`")
    return errors


def check_help(program: str, filters: list[Filter]) -> list[str]:
    """Notices a row that this script has missed or misread."""
    text = subprocess.check_output([program, "help", "filters"], text=True)
    in_help = set(re.findall(r"Example: (.*)", text))
    return [f"`fedcat help filters` and the rows that page.py has read differ in {example}"
            for example in sorted(in_help ^ {f.example for f in filters})]


def render_table(lines: str, filters: list[Filter]) -> str:
    by_name = {f.name: f for f in filters}
    table = "| filter | example | values |\n|---|---|---|\n"
    for line in lines.splitlines():
        name, _, sentences = line.partition(": ")
        f = by_name[name]
        names = f"`{name}` or `{f.alias}`" if f.alias else f"`{name}`"
        table += f"| {names} | {sentences} | {f.values} |\n"
    return table


def render_paragraph(paragraph: str, filters: list[Filter]) -> str:
    """Fills in the paragraph's lists of filters, and wraps it again if it has any."""
    filled = paragraph
    for word, members in name_lists(filters).items():
        *others, last = (f"`{f.name}`" for f in members)
        filled = filled.replace(f"{{{word}}}", f"{', '.join(others)} and {last}")
    if filled == paragraph:
        return paragraph
    return textwrap.fill(filled, PAGE_COLUMNS, break_on_hyphens=False, break_long_words=False)


def render(template: str, filters: list[Filter]) -> str:
    page = TABLE.sub(lambda match: render_table(match[1], filters), template)
    return "\n\n".join(render_paragraph(paragraph, filters) for paragraph in page.split("\n\n"))


def check_page(page: str) -> list[str]:
    held = PAGE.read_text(encoding="utf-8")
    if held == page:
        return []
    difference = difflib.unified_diff(held.splitlines(), page.splitlines(), PAGE.name, "the code",
                                      n=0, lineterm="")
    return [*difference, f"{PAGE.name} is stale: FEDCAT_GOLDEN_WRITE=1 tests/filters/page.py"]


def main() -> None:
    filters = read_filters()
    template = (HERE / "filters.md.in").read_text(encoding="utf-8")
    errors = check_template(template, filters)
    if "FEDCAT" in os.environ:
        errors += check_help(os.environ["FEDCAT"], filters)
    if errors:
        sys.exit("\n".join(errors))
    page = render(template, filters)
    if os.environ.get("FEDCAT_GOLDEN_WRITE") == "1":
        PAGE.write_text(page, encoding="utf-8")
    sys.exit("\n".join(check_page(page)) or None)


if __name__ == "__main__":
    main()
