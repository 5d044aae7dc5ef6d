#!/usr/bin/env python3
"""Checks docs/reference/limits.md against the code; with FEDCAT_GOLDEN_WRITE=1, writes it.

The page is limits.md.in with each {NAME} replaced by the value of that C constant. Write
{file.c:NAME} where several files have the name, {NAME - 1} for arithmetic, and {NAME|bytes} where
the name does not give the unit (bytes, ms, us, count). Every constant that is named like a limit
must be on the page or in internal.txt.
"""
import difflib
import os
import re
import sys
from pathlib import Path

HERE = Path(__file__).resolve().parent
ROOT = HERE.parent.parent
PAGE = ROOT / "docs/reference/limits.md"
FOLDERS = ("store", "net", "node", "sim")
NAME = r"\b[A-Z][A-Z0-9_]*\b"
LIKE_A_LIMIT = re.compile(r"(^|_)(MAX|MAXIMUM|MOST|KEPT|LIMIT)(_|$)")
STANDARD = {"UINT8_MAX": 2**8 - 1, "UINT16_MAX": 2**16 - 1, "UINT32_MAX": 2**32 - 1}
UNITS = {
    "bytes": ((2**30, "GiB"), (2**20, "MiB"), (2**10, "KiB"), (1, "bytes")),
    "ms": ((3600_000, "h"), (60_000, "min"), (1000, "s"), (1, "ms")),
    "us": ((3600_000_000, "h"), (60_000_000, "min"), (1000_000, "s"), (1000, "ms"), (1, "µs")),
    "count": ((1, ""),),
}


def read_constants():
    """{name: {path: expression}} of constants, enumerators with a value, and macros."""
    constants = {}
    for path in sorted(p for folder in FOLDERS for p in (ROOT / folder).rglob("*.[ch]")):
        text = re.sub(r"/\*.*?\*/|\\\n", " ", path.read_text(encoding="utf-8"), flags=re.S)
        found = re.findall(rf"^#define ({NAME}) +(\S.*)$", text, flags=re.M)
        found += re.findall(rf"\bconstexpr \w+ ({NAME}) =([^;]+);", text)
        for body in re.findall(r"\benum\b[\w\s]*\{(.*?)\}", text, flags=re.S):
            found += re.findall(rf"({NAME})\s*=\s*([^,]+)", body)
        for name, expression in found:
            constants.setdefault(name, {}).setdefault(str(path.relative_to(ROOT)), expression)
    return constants


def locate(constants, name, fits):
    paths = [path for path in constants.get(name, {}) if fits(path)]
    if len(paths) != 1:
        sys.exit(f"limits.md.in: {name} must be defined once, and is in: {paths or 'no file'}")
    return paths[0]


def evaluate(constants, expression, path):
    """The value of an integer constant expression, as the file at `path` sees it."""
    def value_of(match):
        name = match.group()
        if name in STANDARD:
            return str(STANDARD[name])
        local = path in constants.get(name, {})
        where = path if local else locate(constants, name, lambda p: p.endswith(".h"))
        return f"({evaluate(constants, constants[name][where], where)})"

    text = re.sub(r"\((u?int\d*(_t)?|size_t)\)", "", " ".join(expression.split()))
    text = re.sub(r"\b(0x[0-9a-fA-F]+|\d+)[uUlL]*\b", lambda m: str(int(m[1], 0)), text)
    text = re.sub(NAME, value_of, text)
    if not re.fullmatch(r"[\d ()+*/<>-]+", text):
        sys.exit(f"{path}: cannot evaluate {expression.strip()}")
    return eval(text.replace("/", "//"))  # digits and operators only


def unit_of(name):
    words = name.split("_")
    return next((unit for unit in ("bytes", "ms", "us") if unit.upper() in words), "count")


def show(value, unit):
    size, word = next(pair for pair in UNITS[unit] if value % pair[0] == 0)
    return f"{value // size:,} {word}".strip()


def render(constants, listed):
    """The page; adds (path, name) of each constant on it to `listed`."""
    def fill(match):
        file, name, rest, unit = match.groups()
        path = locate(constants, name, lambda p: not file or f"/{p}".endswith(f"/{file}"))
        listed.add((path, name))
        return show(evaluate(constants, name + rest, path), unit or unit_of(name))

    template = (HERE / "limits.md.in").read_text(encoding="utf-8")
    return re.sub(rf"\{{(?:([\w./]+):)?({NAME})([^|}}]*)(?:\|(\w+))?\}}", fill, template)


def check_complete(constants, listed):
    lines = (HERE / "internal.txt").read_text(encoding="utf-8").splitlines()
    rows = [line.split() for line in lines if line and not line.startswith("#")]
    internal = {(row[0], name) for row in rows for name in row[1:]}
    limits = {(path, name) for name, paths in constants.items() for path in paths
              if LIKE_A_LIMIT.search(name)}
    faults = [f"{path}: {name} is not listed: add a row to tests/limits/limits.md.in, or, if no "
              "user can run into it, add it to tests/limits/internal.txt"
              for path, name in sorted(limits - listed - internal)]
    faults += [f"tests/limits/internal.txt: remove {name} of {path}: it is gone, or on the page"
               for path, name in sorted(internal - (limits - listed))]
    return faults


def main():
    constants, listed = read_constants(), set()
    page = render(constants, listed)
    faults = check_complete(constants, listed)
    if os.environ.get("FEDCAT_GOLDEN_WRITE") == "1":
        PAGE.write_text(page, encoding="utf-8")
    held = PAGE.read_text(encoding="utf-8")
    if held != page:
        faults += difflib.unified_diff(held.splitlines(), page.splitlines(), PAGE.name,
                                       "the code", n=0, lineterm="")
        faults.append(f"{PAGE.name} is stale: FEDCAT_GOLDEN_WRITE=1 tests/limits/page.py")
    sys.exit("\n".join(faults) or None)


if __name__ == "__main__":
    main()
