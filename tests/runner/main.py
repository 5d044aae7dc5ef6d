"""Installs what the tests need, builds and runs them, and counts the results.

The last line is "N passed, N failed, N skipped". A test that fails is not run again.
Where CI is set, warnings are errors, and a run without NAME is one with --all.

Tests first run as in a plain clone, without the public data. Those that ask for it
then run again with it, if FEDCAT_TEST_DATA or ../shared/data has it (docs/develop/testing.md).
"""

import argparse
import os
import subprocess
import sys
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from pathlib import Path
from typing import NamedTuple

from results import Results
from suite import Suite, Tests, exactly, stage, stage_times


class Build(NamedTuple):
    """A build folder. `sanitizer` is the CMake option that turns one on."""

    folder: str
    compiler: str
    sanitizer: str = ""
    suffix: str = ""  # of its tests' names in the summary


PLAIN = Build("build-gcc", "gcc")
ADDRESSES = Build("build-asan", "clang", "FEDCAT_SANITIZE", " [sanitizers]")
THREADS = Build("build-tsan", "gcc", "FEDCAT_TSAN", " [ThreadSanitizer]")


class StepFailed(Exception):
    """Installing or building failed. The arguments are the step's name and its output."""


def read_options() -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="tests/run", description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("names", metavar="NAME", nargs="*",
                        help="only the tests that have this name or, if none has, contain it")
    parser.add_argument("--all", action="store_true",
                        help="also browsers, other servers, sanitizers, lint, packages, booted "
                        "machines and the latest release")
    parser.add_argument("--nightly", action="store_true",
                        help="--all with each script in both builds, the programs of all releases, "
                        "more simulator seeds, a million entries, and Debian 13")
    parser.add_argument("--sanitize", dest="build", action="store_const", const=ADDRESSES,
                        help="only the build with AddressSanitizer and UndefinedBehaviorSanitizer")
    parser.add_argument("--threads", dest="build", action="store_const", const=THREADS,
                        help="only the build with ThreadSanitizer")
    parser.add_argument("--without", metavar="LABEL", action="append", default=[],
                        help="leave out tests with this label; 'history' builds earlier releases")
    parser.add_argument("--jitter", metavar="MS", type=int, default=0,
                        help="pause fedcat at random for up to this long, to expose races")
    parser.add_argument("--list", action="store_true", help="print the names, and run nothing")
    options = parser.parse_args()
    options.all |= options.nightly or bool(os.environ.get("CI") and not options.names)
    if options.jitter and options.build:
        parser.error("--jitter preloads a library, which the sanitizers do not allow")
    return options


def find_data() -> str:
    """The folder of public data, or nothing. It is absolute, because tests run in other folders."""
    named = os.environ.get("FEDCAT_TEST_DATA")
    folder = "../shared/data" if named is None else named
    if named and not os.path.isdir(named):
        sys.exit(f"tests/run: FEDCAT_TEST_DATA names {os.path.abspath(named)}, which is not a "
                 "folder; set it to nothing to run without the public data")
    return os.path.realpath(folder) if os.path.isdir(folder) else ""


def install(*sections: str) -> None:
    if sections and subprocess.run(["node/install-packages", *sections]).returncode != 0:
        raise StepFailed("installing packages", "see the lines above")


def build(folder: str, *arguments: str) -> None:
    log = Path(f"{folder}.log")
    with log.open("w") as file:
        # With a low priority, because another suite may be running.
        done = subprocess.run(["nice", "node/build", folder, *arguments], stdout=file, stderr=file)
    if done.returncode != 0:
        raise StepFailed(f"building {folder} (see {log})", log.read_text(errors="replace"))


def configure(kind: Build, bench: bool) -> None:
    install(*(["sanitizer"] if kind.compiler == "clang" else []), *(["bench"] if bench else []))
    settings = {
        "CMAKE_C_COMPILER": kind.compiler,
        "CMAKE_BUILD_TYPE": "Debug" if kind.sanitizer else "Release",
        # Hundreds of programs are linked, and mold takes a twentieth of the usual linker's time.
        # With --no-fork it has finished when the build goes on to run one of them.
        "CMAKE_EXE_LINKER_FLAGS": "-fuse-ld=mold -Wl,--no-fork",
        **({kind.sanitizer: "ON"} if kind.sanitizer else {}),
        "FEDCAT_WERROR": "ON" if os.environ.get("CI") else "OFF",
        "FEDCAT_TESTS": "ON",
        **({"FEDCAT_BENCH": "ON"} if bench else {}),
    }
    build(kind.folder, *(f"-D{name}={value}" for name, value in settings.items()), "build.ninja")


def select(tests: Tests, options: argparse.Namespace, everything: bool) -> Tests:
    unwanted = set(options.without)
    names = set() if options.names else set(tests)
    for name in options.names:
        found = {name} if name in tests else {test for test in tests if name in test}
        if not found:
            sys.exit(f"tests/run: no test has '{name}' in its name; see tests/run --nightly --list")
        names |= found
    if not options.names:
        unwanted |= set() if everything else {"all"}
    unwanted |= set() if everything and options.nightly else {"nightly"}
    return {
        name: labels for name, labels in tests.items()
        if name in options.names or (name in names and unwanted.isdisjoint(labels))
    }


def needed(tests: Tests, kind: str) -> list[str]:
    """The targets or package sections that these tests name."""
    labels = {label for labels in tests.values() for label in labels}
    return sorted(label.split(":")[1] for label in labels if label.startswith(f"{kind}:"))


def add_jitter(suite: Suite, pause_ms: int) -> None:
    build(suite.folder, "build.ninja", "jitter")
    suite.environment["LD_PRELOAD"] = str(Path(suite.folder, "tests/libjitter.so").resolve())
    suite.environment["FEDCAT_JITTER"] = str(pause_ms)


def choose(options: argparse.Namespace, kind: Build, suite: Suite, everything: bool) -> Tests:
    """Configures the build folder, and returns the tests that the options ask for."""
    bench = everything or any(name.startswith(("bench", "lint")) for name in options.names)
    configure(kind, bench and not kind.sanitizer)
    return select(suite.tests(), options, everything)


def prepare(options: argparse.Namespace, kind: Build, suite: Suite, everything: bool,
            done: Tests) -> Tests:
    """Installs and builds what the chosen tests and their fixtures need, and returns those that
    are not done yet."""
    with stage(f"configuring {suite.folder}"):
        chosen = choose(options, kind, suite, everything)
    if not chosen:
        sys.exit("tests/run: the options leave no test to run")
    for report in [] if done else Path(suite.folder).glob("results-*.xml"):
        report.unlink()
    tests = {name: labels for name, labels in chosen.items() if name not in done}
    with_fixtures = suite.tests(*exactly(tests))
    with stage("installing packages"):
        install(*needed(with_fixtures, "packages"))
    with stage(f"building in {suite.folder}"):
        build(suite.folder, "build.ninja", *needed(with_fixtures, "target"))
    if options.jitter > 0 and not kind.sanitizer:
        add_jitter(suite, options.jitter)
    return tests


@contextmanager
def counting_failed_steps(results: Results) -> Iterator[None]:
    try:
        yield
    except StepFailed as failure:
        results.failed.append((failure.args[0], failure.args[1]))


def run_build(options: argparse.Namespace, kind: Build, suite: Suite) -> None:
    """Runs the chosen tests of one build."""
    with counting_failed_steps(suite.results):
        tests = prepare(options, kind, suite, options.all, {})
        part = "all" if options.all else "default"
        if kind.sanitizer:
            suite.run(part, exactly(tests), suite.data, kind.suffix)
        else:
            suite.run_without_data(part, tests)
            suite.run_postponed()


def run_everything(options: argparse.Namespace, data: str, results: Results) -> None:
    """The default suite goes first and alone, so that it cannot rely on a package or a target that
    only --all installs or builds. The other tests without sanitizers mostly wait, so they run
    while the sanitizers' builds use the processors."""
    plain = Suite(PLAIN.folder, data, results)
    with ThreadPoolExecutor(max_workers=1) as background:
        waiting = []
        with counting_failed_steps(results):
            default = prepare(options, PLAIN, plain, False, {})
            plain.run_without_data("default", default)
            others = prepare(options, PLAIN, plain, True, default)
            plain.jobs_per_core = 2
            waiting = [background.submit(plain.run_without_data, "all", others),
                       background.submit(plain.run_postponed)]
        for kind in ADDRESSES, THREADS:
            run_build(options, kind, Suite(kind.folder, data, results, jobs_per_core=2))
        for future in waiting:
            future.result()


def main() -> int:
    options = read_options()
    data = find_data()
    os.environ["PATH"] = f"{Path('build-tools').resolve()}:{os.environ['PATH']}"
    os.environ.pop("CMOCKA_MESSAGE_OUTPUT", None)  # results.py reads the default format
    if not options.nightly:  # the default of 256 MB makes the tests a quarter slower
        os.environ.setdefault("ASAN_OPTIONS", "quarantine_size_mb=32")
    results = Results()
    kind = options.build or PLAIN
    suite = Suite(kind.folder, data, results)
    if options.list:
        with counting_failed_steps(results):
            print("\n".join(choose(options, kind, suite, options.all)))
            return 0
    elif options.all and not (options.names or options.build):
        options.without += [] if options.nightly else ["sanitized"]
        run_everything(options, data, results)
    else:
        run_build(options, kind, suite)
    if not (options.names or options.list):
        print(stage_times(), results.slowest(), sep="\n")
    print(results.summary())
    return 1 if results.failed else 0


if __name__ == "__main__":
    try:
        sys.exit(main())
    except KeyboardInterrupt:
        sys.exit(130)
