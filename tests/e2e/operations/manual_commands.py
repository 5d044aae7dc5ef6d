"""Checks the commands that the manual and the README show against the program's help."""

import os
import re
import subprocess
import sys
from functools import cache
from pathlib import Path

ROOT = Path(__file__).resolve().parents[3]
PLUMBING = re.compile(r"(cosign|charter sign|admit|applications|submit(?! .*--to\b| --to\b))\b")
UNCHECKED = {"changelog.md", "commands.md"}  # the second is generated from the help
# The only section that may name plumbing.
MAY_NAME_PLUMBING = {"Overriding the checks on a new charter"}


@cache
def help_of(*words):
    done = subprocess.run([os.environ["FEDCAT"], "help", *words], text=True, capture_output=True,
                          check=False)
    return done.stdout if done.returncode == 0 else None


def commands(section):
    """What follows `fedcat` in backquotes, or at the start of a line of code."""
    text = section.replace("\\\n", " ")
    yield from re.findall(r"`(?:sudo )?fedcat ([a-z][^`]*)`", text)
    yield from re.findall(r"^ {4,}(?:\$ |sudo )?fedcat ([a-z].*)", text, re.MULTILINE)


def faults(page):
    for section in re.split(r"^#+ ", page.read_text(encoding="utf-8"), flags=re.MULTILINE):
        for line in commands(section):
            command = re.split(r" [#|>&]| -- ", line)[0]
            text = help_of(command.split()[0])
            options = re.findall(r"(?<!\S)--[a-z][a-z-]*", command)
            if command.split()[0] == "help":
                continue
            if not text or any(not re.search(rf"{it}(?![a-z-])", text) for it in options):
                yield f"there is no fedcat {command}"
            if PLUMBING.match(command) and section.partition("\n")[0] not in MAY_NAME_PLUMBING:
                yield f"teach fedcat review instead of fedcat {command}"


def main():
    pages = [ROOT / "README.md", *sorted(ROOT.glob("docs/*/*.md"))]
    found = [f"{page.name}: {fault}" for page in pages if page.name not in UNCHECKED
             for fault in faults(page)]
    if help_of.cache_info().currsize < 50:
        found.append("too few commands were found in the manual")
    if len(re.findall(r"^  \S", help_of(), re.MULTILINE)) > 24:
        found.append("fedcat --help shows too many commands")
    sys.exit("\n".join(found) or None)


main()
