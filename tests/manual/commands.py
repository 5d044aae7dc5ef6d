#!/usr/bin/env python3
"""Checks docs/reference/commands.md against the program's help.

    FEDCAT=PROGRAM tests/manual/commands.py

With FEDCAT_GOLDEN_WRITE=1, it writes the page. The page is the output of `fedcat manual`, converted
from roff to Markdown.
"""
import difflib
import functools
import os
import re
import subprocess
import sys
import textwrap
from pathlib import Path

PAGE = Path(__file__).resolve().parents[2] / "docs/reference/commands.md"
WIDTH = 120
OPTION = r"--[a-z][a-z-]*"
SUBCOMMANDS = ["key export", "node add", "source maps", "source run", "set-status active",
               "help filters", "grant revoke"]
INTRODUCTION = """\
# Commands

<!-- Do not edit. tests/manual/commands.py writes this page. -->
This page lists every command and option of `fedcat`. `fedcat help COMMAND` and `man fedcat` show
the same text. [Commands and settings](commands-and-settings.md) has the exit statuses, the files
and the settings."""


def fedcat(*arguments):
    return subprocess.run([os.environ["FEDCAT"], *arguments], check=True, capture_output=True,
                          encoding="utf-8").stdout


@functools.cache
def command_pattern():
    """Matches a command that the help mentions, with its options and its arguments in capitals."""
    names = re.findall(r'^\.SS "fedcat ([a-z-]+)', plain(fedcat("manual")), re.MULTILINE)
    return rf"fedcat (?:{'|'.join(SUBCOMMANDS + names)})(?![\w-])(?: [A-Z]{{3,}}\b| {OPTION})*"


def plain(roff):
    """Removes the font changes and the escapes."""
    escapes = {"-": "-", "e": "\\", "&": ""}
    return re.sub(r"\\(?:f[BIR]|(.))", lambda match: escapes[match[1]] if match[1] else "", roff)


def markdown(text):
    """Sets commands and options as code, and escapes what Markdown would take for markup."""
    def convert(match):
        code, typed, special = match.groups()
        if typed:
            return f"`{typed}`"
        return code or f"\\{special}"

    return re.sub(rf"(`[^`]*`)|(?<![\w-])({command_pattern()}|{OPTION})|([*<\\])",
                  convert, text)


def paragraph(text):
    """Wraps the text, but never before a word that would start a list or a quotation."""
    glued = re.sub(r" (?=[-+>#=]|\d+[.)] )", "\0", markdown(text))
    lines = textwrap.wrap(glued, WIDTH, break_long_words=False, break_on_hyphens=False)
    return "\n".join(lines).replace("\0", " ")


def option_table(roff):
    rows = []
    for term, meaning in re.findall(r"^\.TP\n(.*)\n(.*)", roff, re.MULTILINE):
        form = ", ".join(f"`{spelling}`" for spelling in plain(term).split(", ", maxsplit=1))
        cells = [cell.replace("|", "\\|") for cell in (form, markdown(plain(meaning)))]
        rows.append(f"| {' | '.join(cells)} |")
    return "\n".join(["| option | meaning |", "|---|---|", *rows]) if rows else ""


def code_block(lines):
    return "\n".join(f"    {line}" for line in lines)


def command_blocks(roff):
    synopsis, _, rest = roff.partition("\n")
    name, _, arguments = plain(synopsis).strip('"').removeprefix("fedcat ").partition(" ")
    # One line for each subcommand. Alternatives within brackets stay together.
    forms = [arguments] if arguments.startswith("[") else arguments.split(" | ")
    description = re.split(r"^\.TP$|^\.PP\nExample:$", rest, maxsplit=1, flags=re.MULTILINE)[0]
    summary, _, details = plain(description).partition("\n")
    example = re.search(r"^\.nf\n(.*?)\n\.fi$", rest, re.MULTILINE | re.DOTALL)[1]

    yield f"### fedcat {name}"
    yield paragraph(summary)
    if arguments:
        yield code_block(f"fedcat {name} {form}" for form in forms)
    yield from map(paragraph, details.split("\n.PP\n"))
    yield option_table(rest)
    yield "Example:"
    yield code_block(plain(example).splitlines())


def page_blocks():
    sections = dict(re.findall(r"^\.SH ([^\n]*)\n(.*?)(?=^\.SH )", fedcat("manual"),
                               re.MULTILINE | re.DOTALL))
    yield INTRODUCTION
    yield "## Common options"
    yield option_table(sections["COMMON OPTIONS"])
    for heading, roff in sections.items():
        if heading.startswith("COMMANDS: "):
            yield f"## {heading.removeprefix('COMMANDS: ')}"
            for command in re.split(r"^\.SS ", roff, flags=re.MULTILINE)[1:]:
                yield from command_blocks(command)


def main():
    page = "\n\n".join(block for block in page_blocks() if block) + "\n"
    if os.environ.get("FEDCAT_GOLDEN_WRITE") == "1":
        PAGE.write_text(page, encoding="utf-8")
    held = PAGE.read_text(encoding="utf-8")
    if held != page:
        print(*difflib.unified_diff(held.splitlines(), page.splitlines(), PAGE.name, "the help",
                                    n=0, lineterm=""), sep="\n", file=sys.stderr)
        sys.exit(f"{PAGE.name} is stale: FEDCAT_GOLDEN_WRITE=1 FEDCAT={os.environ['FEDCAT']} "
                 "tests/manual/commands.py")


if __name__ == "__main__":
    main()
