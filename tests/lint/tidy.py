"""Runs clang-tidy for tests/check-new, from the project's root. Exits with 1 on a finding.

A header is checked as part of the given C files that include it, or else on its own.

FEDCAT_LINT_CACHE names a folder that remembers which files passed. One is checked again when it, a
header of ours that it includes, its compile command, the settings, this script, clang-tidy or
Debian's version has changed.
"""

import argparse
import hashlib
import json
import os
import re
import shlex
import subprocess
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from functools import cache
from pathlib import Path
from typing import NamedTuple

CLANG_TIDY = "clang-tidy-22"
SETTINGS = (".clang-tidy", "tests/.clang-tidy")
INCLUDE = re.compile(r'^\s*#\s*include\s+(?:"([^"]+)"|(\w+))', re.MULTILINE)
NOISE = re.compile(r"\d+ warnings? (generated|treated)|Suppressed |\[\d+/\d+\] Processing ")
GCC_ONLY_OPTIONS = ("-fzero-init-padding-bits=unions",)  # clang refuses them
GENERATED = "(generated)"  # stands for an included file that is not in the source tree
BATCH_FILES = 8  # starting clang-tidy takes a third as long as checking a file
# The path analysis' limit for each function. With clang's default, a few files take most of the
# time and nothing more is found. The lower limit halves the time for the whole tree.
NODES_MAX, NODES_MAX_DEEP = 10000, 40000


class Unit(NamedTuple):
    """A file to check. `key` names it in the cache, and is empty if it cannot be cached."""

    file: str
    directory: str
    arguments: list[str]
    key: str


@cache
def included_by(file: str) -> list[str]:
    """Our files that this one includes, whatever the conditions around the lines are."""
    found = []
    for name, _ in INCLUDE.findall(Path(file).read_text(errors="replace")):
        places = [os.path.normpath(Path(file).parent / name), name]
        found.append(next((place for place in places if os.path.isfile(place)), GENERATED))
    return found


def inputs_of(file: str) -> set[str]:
    """The file, and all our files that it includes directly or through others."""
    inputs, waiting = {file}, [file]
    while waiting:
        new = set(included_by(waiting.pop())) - inputs
        inputs |= new
        waiting += new - {GENERATED}
    return inputs


@cache
def digest_of(file: str) -> str:
    return hashlib.sha256(Path(file).read_bytes()).hexdigest()


def common_length(path: str, other: str) -> int:
    """The number of characters with which both paths begin."""
    for index, (first, second) in enumerate(zip(path, other)):
        if first != second:
            return index
    return min(len(path), len(other))


def needing_analysis(files: list[str], baseline: str | None) -> set[str]:
    """The files that differ from the baseline's, and for each header that does, one file that
    includes it. Analysing all of those would let one edit double the linter's time. Without a
    baseline, or with other settings, it is all files."""
    if not baseline:
        return set(files)
    listing, diff = (subprocess.run(["git", *arguments], capture_output=True, text=True)
                     for arguments in (["ls-tree", "-rz", "--name-only", baseline],
                                       ["diff", "-z", "--name-only", "--no-renames", baseline]))
    same = set(listing.stdout.split("\0")) - set(diff.stdout.split("\0"))
    if diff.returncode != 0:  # as in a shallow clone
        return set(files)
    if not same.issuperset(SETTINGS):
        return set(files)
    edited = {file for file in files if file not in same}
    inputs = {file: inputs_of(file) for file in files}
    covered = set[str]().union(*(inputs[file] for file in edited))
    for header in sorted(set[str]().union(*inputs.values()) - same - covered):
        users = [file for file in files if header in inputs[file]]
        edited.add(max(users, key=lambda it: common_length(it, header)))
    return edited


class Checker:
    """`files` are the C files and headers whose findings count."""

    def __init__(self, build: str, files: list[str], nodes_max: int) -> None:
        database = json.loads(Path(build, "compile_commands.json").read_text())
        # A file that is compiled for several programs is checked once.
        self.commands = {entry["file"]: entry for entry in database}
        self.headers = {file for file in files if file.endswith(".h")}
        self.nodes_max = nodes_max
        self.cache = os.environ.get("FEDCAT_LINT_CACHE", "")
        version = subprocess.run([CLANG_TIDY, "--version"], capture_output=True, text=True).stdout
        tools = [*SETTINGS, __file__, "/etc/debian_version"]
        self.tools = [version, *(digest_of(file) for file in tools if os.path.exists(file))]

    def generate_headers(self, build: str, files: list[str]) -> None:
        """Compiles the few files that include generated ones, which makes the build write those."""
        commands = [self.commands.get(os.path.abspath(file)) for file in files
                    if GENERATED in inputs_of(file)]
        objects = [it["command"].rsplit(" -o ", 1)[1].split()[0] for it in commands if it]
        if objects:  # clang-tidy reports a header that is still missing
            subprocess.run(["node/build", build, *objects], stdout=subprocess.DEVNULL)

    def unit(self, file: str, analyse: bool) -> Unit:
        """A file that the build does not compile, such as a header, gets the command of the
        nearest one. clang-tidy's own guess would break the added arguments."""
        path = os.path.abspath(file)
        near = self.commands.get(path) or max(
            self.commands.values(), key=lambda it: common_length(it["file"], path))
        command = near["command"]
        arguments = [it for it in shlex.split(command[:command.rindex(" -o ")])
                     if it not in GCC_ONLY_OPTIONS]
        arguments += ["-Xclang", "-analyzer-config", "-Xclang", f"max-nodes={self.nodes_max}"]
        arguments.append("-O0")  # the analysis takes glibc's inline getline for a leak
        if file in self.headers:  # its inline functions are used by the files that include it
            arguments += ["-Wno-unused-function", "-Wno-unneeded-internal-declaration"]
        inputs = sorted(inputs_of(file))
        key = ""
        if self.cache and GENERATED not in inputs:
            facts = [self.tools, analyse, shlex.join(arguments).replace(os.getcwd(), ""), file,
                     [(name, digest_of(name), name in self.headers) for name in inputs]]
            key = hashlib.sha256(json.dumps(facts).encode()).hexdigest()
        return Unit(file, near["directory"], [*arguments, "-c", path], key)

    def check_batch(self, units: list[Unit], analyse: bool) -> bool:
        headers = {name for unit in units for name in inputs_of(unit.file)} & self.headers
        pattern = "|".join(name.replace(".", r"\.") for name in sorted(headers))
        options = [f"--header-filter=/({pattern})$"] if headers else []
        options += [] if analyse else ["--checks=-clang-analyzer-*"]
        with tempfile.TemporaryDirectory() as folder:
            Path(folder, "compile_commands.json").write_text(json.dumps([
                {"file": os.path.abspath(unit.file), "directory": unit.directory,
                 "arguments": unit.arguments} for unit in units]))
            done = subprocess.run(
                [CLANG_TIDY, "-p", folder, "--quiet", *options, *(unit.file for unit in units)],
                stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, errors="replace")
        if done.returncode != 0:
            lines = [line for line in done.stdout.splitlines(True) if not NOISE.match(line)]
            print("".join(lines), end="", flush=True)
            return False
        for unit in units:
            if unit.key:
                Path(self.cache, unit.key).touch()
        return True

    def check(self, files: list[str], analyse: bool) -> bool:
        if self.cache:
            os.makedirs(self.cache, exist_ok=True)
        units = [self.unit(file, analyse) for file in files]
        units = [unit for unit in units if not (unit.key and Path(self.cache, unit.key).exists())]
        jobs = len(os.sched_getaffinity(0))
        count = max(len(units) // BATCH_FILES, min(jobs, len(units)))
        with ThreadPoolExecutor(jobs) as pool:
            return all(list(pool.map(lambda first: self.check_batch(units[first::count], analyse),
                                     range(count))))


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--deep", action="store_true", help="follow more paths")
    parser.add_argument("--generate", action="store_true",
                        help="first build the generated headers that the files include")
    parser.add_argument("--baseline", metavar="COMMIT",
                        help="path analysis only of what has been edited since this commit")
    parser.add_argument("build", help="the folder that has compile_commands.json")
    parser.add_argument("files", nargs="+")
    options = parser.parse_args()
    checker = Checker(options.build, options.files, NODES_MAX_DEEP if options.deep else NODES_MAX)
    sources = [file for file in options.files if file not in checker.headers]
    files = sources + sorted(checker.headers.difference(*map(inputs_of, sources)))
    if options.generate:
        checker.generate_headers(options.build, files)
    changed = needing_analysis(files, options.baseline)
    unchanged = [file for file in files if file not in changed]
    # Findings are most likely in what has changed, so they need not wait for the rest.
    if not checker.check(sorted(changed), analyse=True):
        if unchanged:
            print(f"The {len(unchanged)} files that are as in the baseline were not checked.")
        return 1
    print(f"clang-tidy: path analysis of {len(changed)} of {len(files)} files")
    return 0 if checker.check(unchanged, analyse=False) else 1


if __name__ == "__main__":
    sys.exit(main())
