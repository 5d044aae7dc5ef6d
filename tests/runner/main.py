"""Installs what the tests need, builds and runs them, and counts the results.

The last line is "N passed, N failed, N skipped". A test that fails is not run again.
Where CI is set, warnings are errors, and a run without NAME is one with --all.
"""

import argparse
import json
import os
import re
import subprocess
import sys
import time
from pathlib import Path

from results import Results

STARTED = time.monotonic()
OUTPUT_BYTES_MAX = str(16 << 20)  # of one test in the report; CTest's default would cut cases off

Tests = dict[str, list[str]]  # the labels of each test (tests/add_test.cmake)


class StepFailed(Exception):
    """Installing or building failed. The arguments are the step's name and its output."""


def read_options() -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="tests/run", description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("names", metavar="NAME", nargs="*",
                        help="only the tests that have this name or, if none has, contain it")
    parser.add_argument("--all", action="store_true",
                        help="also sanitizers, lint, packages, booted machines, earlier releases")
    parser.add_argument("--nightly", action="store_true",
                        help="--all, more simulator seeds, a million entries, and Debian 13")
    parser.add_argument("--sanitize", action="store_true",
                        help="only the build with AddressSanitizer and UndefinedBehaviorSanitizer")
    parser.add_argument("--without", metavar="LABEL", action="append", default=[],
                        help="leave out tests with this label; 'history' builds earlier releases")
    parser.add_argument("--jitter", metavar="MS", type=int, default=0,
                        help="pause fedcat at random for up to this long, to expose races")
    parser.add_argument("--list", action="store_true", help="print the names, and run nothing")
    options = parser.parse_args()
    options.all |= options.nightly or bool(os.environ.get("CI") and not options.names)
    if options.jitter and options.sanitize:
        parser.error("--jitter preloads a library, which AddressSanitizer does not allow")
    return options


def heading(text: str) -> None:
    print(f"== {text} ({time.monotonic() - STARTED:.0f} s)", flush=True)


def install(*sections: str) -> None:
    if sections and subprocess.run(["node/install-packages", *sections]).returncode != 0:
        raise StepFailed("installing packages", "see the lines above")


def build(folder: str, *arguments: str) -> None:
    log = Path(f"{folder}.log")
    with log.open("w") as file:
        done = subprocess.run(["node/build", folder, *arguments], stdout=file, stderr=file)
    if done.returncode != 0:
        raise StepFailed(f"building {folder} (see {log})", log.read_text(errors="replace"))


def configure(folder: str, sanitize: bool, bench: bool) -> None:
    install(*(["sanitizer"] if sanitize else []), *(["bench"] if bench else []))
    settings = {
        "CMAKE_C_COMPILER": "clang" if sanitize else "gcc",
        "CMAKE_BUILD_TYPE": "Debug" if sanitize else "Release",
        # Hundreds of programs are linked, and mold takes a twentieth of the usual linker's time.
        # With --no-fork it has finished when the build goes on to run one of them.
        "CMAKE_EXE_LINKER_FLAGS": "-fuse-ld=mold -Wl,--no-fork",
        "FEDCAT_SANITIZE": "ON" if sanitize else "OFF",
        "FEDCAT_WERROR": "ON" if os.environ.get("CI") else "OFF",
        "FEDCAT_TESTS": "ON",
        **({"FEDCAT_BENCH": "ON"} if bench else {}),
    }
    build(folder, *(f"-D{name}={value}" for name, value in settings.items()), "build.ninja")


def exactly(tests: Tests) -> list[str]:
    """CTest's options for these tests and the fixtures that they need."""
    return ["-R", "^(" + "|".join(re.escape(name) for name in tests) + ")$"]


def list_tests(folder: str, *selection: str) -> Tests:
    command = ["ctest", "--test-dir", folder, "--show-only=json-v1", *selection]
    text = subprocess.run(command, check=True, capture_output=True, text=True).stdout
    return {
        test["name"]: next(it["value"] for it in test["properties"] if it["name"] == "LABELS")
        for test in json.loads(text[text.index("{"):])["tests"]
    }


def select(tests: Tests, options: argparse.Namespace) -> Tests:
    unwanted = set(options.without)
    names = set() if options.names else set(tests)
    for name in options.names:
        found = {name} if name in tests else {test for test in tests if name in test}
        if not found:
            sys.exit(f"tests/run: no test has '{name}' in its name; see tests/run --all --list")
        names |= found
    if not options.names:
        unwanted |= set() if options.all else {"all"}
    unwanted |= set() if options.nightly else {"nightly"}
    return {
        name: labels for name, labels in tests.items()
        if name in options.names or (name in names and unwanted.isdisjoint(labels))
    }


def needed(tests: Tests, kind: str) -> list[str]:
    """The targets or package sections that these tests name."""
    labels = {label for labels in tests.values() for label in labels}
    return sorted(label.split(":")[1] for label in labels if label.startswith(f"{kind}:"))


def run_suite(options: argparse.Namespace, sanitize: bool, results: Results) -> None:
    folder = "build-asan" if sanitize else "build-gcc"
    bench = options.all or any(name.startswith(("bench", "lint")) for name in options.names)
    configure(folder, sanitize, bench and not sanitize)
    tests = select(list_tests(folder), options)
    if options.list:
        print("\n".join(tests))
        return
    if not tests:
        sys.exit("tests/run: the options leave no test to run")
    selection = exactly(tests)
    tests = list_tests(folder, *selection)
    install(*needed(tests, "packages"))
    heading(f"building in {folder}")
    build(folder, "build.ninja", *needed(tests, "target"))
    environment = dict(os.environ)
    if options.jitter > 0 and not sanitize:
        build(folder, "build.ninja", "jitter")
        environment["LD_PRELOAD"] = str(Path(folder, "tests/libjitter.so").resolve())
        environment["FEDCAT_JITTER"] = str(options.jitter)

    heading(f"running {len(tests)} test programs and scripts")
    report = Path(folder, "results.xml").resolve()
    report.unlink(missing_ok=True)
    jobs = 2 * len(os.sched_getaffinity(0))  # tests with daemons, browsers or disks mostly wait
    command = ["ctest", "--test-dir", folder, "-j", str(jobs), *selection,
               "--output-junit", str(report), "--test-output-size-passed", OUTPUT_BYTES_MAX,
               "--test-output-size-failed", OUTPUT_BYTES_MAX]
    with subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True,
                          errors="replace", env=environment) as ctest:
        for line in ctest.stdout or ():
            if re.match(r" *\d+/\d+ Test", line):
                print(line, end="", flush=True)
    failed_before = len(results.failed)
    if report.exists():
        results.add_report(report, " [sanitizers]" if sanitize else "")
    if ctest.returncode != 0 and len(results.failed) == failed_before:
        raise StepFailed("ctest", f"it ended with status {ctest.returncode}")


def main() -> int:
    options = read_options()
    os.environ["PATH"] = f"{Path('build-tools').resolve()}:{os.environ['PATH']}"
    os.environ.pop("CMOCKA_MESSAGE_OUTPUT", None)  # results.py reads the default format
    if os.environ.get("FEDCAT_TEST_DATA"):  # tests run in other folders
        os.environ["FEDCAT_TEST_DATA"] = os.path.abspath(os.environ["FEDCAT_TEST_DATA"])
    both = options.all and not (options.names or options.list or options.sanitize)
    results = Results()
    for sanitize in (False, True) if both else (options.sanitize,):
        try:
            run_suite(options, sanitize, results)
        except StepFailed as failure:
            results.failed.append((failure.args[0], failure.args[1]))
    if results.failed or not options.list:
        heading("done")
        print(results.summary())
    return 1 if results.failed else 0


if __name__ == "__main__":
    try:
        sys.exit(main())
    except KeyboardInterrupt:
        sys.exit(130)
