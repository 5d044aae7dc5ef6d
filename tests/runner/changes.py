"""For --changed and CI: the files that differ from a commit, and the tests nearest to them.

Nearness is a guess from names and folders. The answer is quick, and replaces no full run.
"""

import os
import re
import shutil
import subprocess
from functools import cache
from pathlib import Path, PurePath

from builder import install
from errors import UsageError
from registry import Tests
from stages import say

# Folders whose files are tested by name and not from a mirrored folder, and those tests' prefixes.
AREAS = {
    "docs/": ("manual_", "runbook_pages"),
    "node/demo": ("demo",),
    "node/http/v1/openapi.json": ("api_",),
    "node/packaging/": ("package",),
    "node/web/account/": ("page_account_", "page_node_messages"),
    "node/web/": ("page_node_",),
    "sim/assets/": ("page_report",),
    "sim/scenarios/": ("sim_scenarios",),
    "tests/run": ("runner",),
}
# Prefixes of the long tests that exercise a whole folder. Only CI adds them, because they would
# make --changed slow.
BROAD_AREAS = {
    "net/": ("e2e_test_federation_life", "robustness", "sim_capture", "sim_check_on_disk"),
    "node/cmd/node/recovery/": ("e2e_test_replacements", "robustness"),
    "node/daemon/": ("all_threads", "robustness"),
    "node/http/": ("api_", "page_same_answer", "rdf_"),
    "sim/": ("sim_",),
    "store/core/": ("e2e_test_federation_life", "robustness", "sim_check_on_disk"),
}
RECENT_COMMITS = 60  # in a clean clone origin/main is HEAD, so these stand for the change
MANUAL_READERS = ("api_", "e2e_", "runbook_")  # tests that may run the commands of a page
SOURCES = ("store/", "net/", "node/", "sim/")


def git(*arguments: str) -> str:
    """The output of git, or nothing if it fails."""
    if not shutil.which("git"):  # the clone may have been made on another machine
        install(["script"])
    done = subprocess.run(["git", *arguments], capture_output=True, text=True)
    return done.stdout.strip() if done.returncode == 0 else ""


def find_base(since: str | None) -> str:
    """The commit from which HEAD and `since` (by default origin/main) both descend."""
    base = git("merge-base", "HEAD", since or "origin/main")
    if base:
        return base
    if since:
        raise UsageError(f"--since: this clone has no commit '{since}'")
    if not git("rev-parse", "HEAD"):
        raise UsageError("--changed needs git, and a clone made with it")
    say("There is no origin/main, so only uncommitted changes count; --since COMMIT takes more.")
    return "HEAD"


def changed_files(base: str) -> list[str]:
    """What was committed since, is not committed yet, or is untracked. Includes deleted files."""
    names = git("diff", "-z", "--name-only", "--no-renames", base)
    names += "\0" + git("ls-files", "-z", "--others", "--exclude-standard")
    return sorted(set(names.split("\0")) - {""})


def files_by_recency(base: str) -> list[list[str]]:
    """The uncommitted files, and then those of each commit after `base`, the newest first. Each
    file is listed once. Without a base, the latest commits count."""
    commits = [f"--max-count={RECENT_COMMITS}", "HEAD"]
    if base:
        commits = [f"{base}..HEAD"]
    groups = [changed_files("HEAD")]
    seen = {"", *groups[0]}
    for commit in git("rev-list", "--topo-order", *commits).split():
        names = git("show", "-z", "--format=", "--name-only", "--no-renames", commit).split("\0")
        groups.append(sorted(set(names) - seen))
        seen.update(names)
    return groups


def own_files(tests: Tests) -> dict[str, set[PurePath]]:
    """For each test, the scripts and inputs in its command, or else its C file."""
    programs = {path.stem: path for kind in ("unit", "fuzz")
                for path in Path("tests", kind).rglob("*.c")}
    files: dict[str, set[PurePath]] = {}
    for name, test in tests.items():
        paths = [os.path.relpath(word) for word in test.command if os.path.isabs(word)]
        files[name] = {PurePath(path) for path in paths if path.startswith("tests/")}
        if name in programs:
            files[name].add(programs[name])
    return files


def in_nearest_folder(path: PurePath, files: dict[str, set[PurePath]]) -> set[str]:
    """The tests in the innermost folder around `path` that has any, but never all of tests/."""
    for folder in path.parents[:-2]:
        found = {name for name, own in files.items() if any(folder in it.parents for it in own)}
        if found:
            return found
    return set()


@cache
def contents_of(path: PurePath) -> bytes:
    if not Path(path).is_file():
        return b""
    return Path(path).read_bytes()


def mentioning(path: PurePath, files: dict[str, set[PurePath]]) -> set[str]:
    """The tests whose own files name this one."""
    pattern = re.compile(rb"(?<![\w.-])" + re.escape(path.name.encode()) + rb"(?![\w-])")
    return {name for name, own in files.items()
            if any(pattern.search(contents_of(it)) for it in own)}


def near_source(path: PurePath, files: dict[str, set[PurePath]]) -> set[str]:
    """The unit tests of its folder, and the end-to-end tests that are named after it."""
    subjects = {path.stem.removeprefix("cmd_"), path.parent.name}
    scripts = {name for name in files for subject in subjects
               if f"{name}_".startswith(f"e2e_test_{subject}_")}
    return scripts | in_nearest_folder(PurePath("tests/unit", path), files)


def near_test_file(path: PurePath, files: dict[str, set[PurePath]]) -> set[str]:
    """The tests that it belongs to, or else those that name it, or else those beside it."""
    owners = {name for name, own in files.items() if own & {path, *path.parents}}
    return owners or (path.suffix and mentioning(path, files)) or in_nearest_folder(path, files)


def nearest_tests(changed: list[str], files: dict[str, set[PurePath]]) -> set[str]:
    """`files` is what own_files gives for the tests to choose from."""
    found: set[str] = set()
    for file in changed:
        path = PurePath(file)
        prefixes = next((it for area, it in AREAS.items() if file.startswith(area)), ())
        found |= {name for name in files if name.startswith(prefixes)}
        if path.suffix == ".md":
            found |= {name for name in mentioning(path, files) if name.startswith(MANUAL_READERS)}
        elif file.startswith("tests/") and not prefixes:
            found |= near_test_file(path, files)
        elif file.startswith(SOURCES) and not prefixes:
            found |= near_source(path, files)
    return found


def long_tests_near(changed: list[str], files: dict[str, set[PurePath]]) -> set[str]:
    prefixes = tuple(prefix for area, of_area in BROAD_AREAS.items() for prefix in of_area
                     if any(file.startswith(area) for file in changed))
    return nearest_tests(changed, files) | {name for name in files if name.startswith(prefixes)}
