"""Installs what the tests need, builds and runs them, and counts the results.

A failure is printed when it happens, and the test is not run again. The last line is
"N passed, N failed, N skipped". NAME, --changed and --failed add up.

Where CI is set, warnings are errors, and a run that chooses no tests keeps to a budget: after a
fixed part, it runs the long tests nearest to the latest commits and a share of all others.

Tests first run as in a plain clone, without the public data. Those that ask for it
then run again with it, if FEDCAT_TEST_DATA or ../shared/data has it (docs/develop/testing.md).
"""

import argparse
import os
import signal
import sys

from changes import find_base
from errors import UsageError
from failed_list import failed_names
from registry import ADDRESSES, PLAIN, THREADS
from run_plan import Run
from scheduler import Scheduler
from selection import Selection
from stages import stage_times


def read_options() -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="tests/run", description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("names", metavar="NAME", nargs="*",
                        help="only the tests that have this name or, if none has, contain it; or "
                        "those nearest to this file")
    parser.add_argument("--changed", action="store_true",
                        help="only lint the files that differ from origin/main, and run the tests "
                        "nearest to them")
    parser.add_argument("--since", metavar="COMMIT",
                        help="--changed, compared with this commit instead; for CI's budget, the "
                        "commit after which the change begins")
    parser.add_argument("--failed", action="store_true",
                        help="only the tests that failed when they last ran, in any build")
    parser.add_argument("--fail-fast", action="store_true", help="stop at the first failure")
    parser.add_argument("--all", action="store_true",
                        help="also the long tests, lint, sanitizers, browsers, other servers, the "
                        "packages and the latest release")
    parser.add_argument("--nightly", action="store_true",
                        help="--all with each script in both builds, booted machines, "
                        "more simulator seeds, a million entries, and Debian 13")
    parser.add_argument("--sanitize", dest="build", action="store_const", const=ADDRESSES,
                        help="only the build with AddressSanitizer and UndefinedBehaviorSanitizer")
    parser.add_argument("--threads", dest="build", action="store_const", const=THREADS,
                        help="only the build with ThreadSanitizer")
    parser.add_argument("--without", metavar="LABEL", action="append", default=[],
                        help="leave out tests with this label (tests/add_test.cmake); 'history' "
                        "builds the latest release")
    parser.add_argument("--jitter", metavar="MS", type=int, default=0,
                        help="pause fedcat at random for up to this long, to expose races")
    parser.add_argument("--list", action="store_true", help="print the names, and run nothing")
    options = parser.parse_args()
    if options.jitter < 0:
        parser.error("--jitter cannot be negative")
    if options.jitter and options.build:
        parser.error("--jitter preloads a library, which the sanitizers do not allow")
    return options


def find_data() -> str:
    """The folder of public data, or nothing. It is absolute, because tests run in other folders."""
    named = os.environ.get("FEDCAT_TEST_DATA")
    folder = "../shared/data" if named is None else named
    if named and not os.path.isdir(named):
        raise UsageError(f"FEDCAT_TEST_DATA names {os.path.abspath(named)}, which is not a "
                         "folder; set it to nothing to run without the public data")
    return os.path.realpath(folder) if os.path.isdir(folder) else ""


def read_selection(options: argparse.Namespace) -> Selection:
    base = find_base(options.since) if options.changed or options.since else ""
    selection = Selection(options.names, options.failed, base, options.all or options.nightly,
                          options.nightly, set(options.without))
    if os.environ.get("CI") and not (options.names or options.changed or options.failed):
        selection.within_budget = not (selection.everything or options.build)
        selection.everything |= not selection.is_narrowed
    return selection


def start(run: Run, options: argparse.Namespace) -> None:
    selection = run.selection
    if options.list:
        run.list_tests(options.build or PLAIN)
    elif options.build:
        run.run_build(options.build)
    elif selection.everything and not selection.is_narrowed:
        run.run_all_builds()
    else:
        run.run_build(PLAIN)
        for build in ADDRESSES, THREADS:
            if selection.failed and failed_names(build):
                run.run_build(build)


def commands_for_failures(run: Run) -> list[str]:
    """The next commit may leave out a test that has failed, so it must be run by its name."""
    lines = []
    options = {PLAIN: "", ADDRESSES: " --sanitize", THREADS: " --threads"}
    for build, option in options.items():
        names = sorted(failed_names(build) & run.planned(build).keys())
        if names:
            lines.append(f"    ./tests/run{option} {' '.join(names)}")
    if lines:
        lines.insert(0, "The next run may leave out what has failed. Before you submit again, "
                        "these must pass:")
    return lines


def remarks(run: Run) -> list[str]:
    """What the totals do not say: which tests did not run."""
    if run.scheduler.processes.stopping.is_set():
        return ["The run was stopped before all tests had run."]
    if run.plan:
        return [*commands_for_failures(run), *run.plan.remarks()]
    if run.selection.failed and not run.scheduler.submitted and not run.scheduler.results.failed:
        return ["No test has failed since it last ran."]
    if run.left_to_all:
        return [f"Tests that only --all runs: {run.left_to_all}, and the builds with sanitizers."]
    return []


def main() -> int:
    options = read_options()
    os.environ.pop("CMOCKA_MESSAGE_OUTPUT", None)  # results.py reads the default format
    if not options.nightly:  # the default of 256 MB makes the tests a quarter slower
        os.environ.setdefault("ASAN_OPTIONS", "quarantine_size_mb=32")
    scheduler = Scheduler(find_data(), options.fail_fast)
    interrupted = []

    def interrupt(number: int, _: object) -> None:
        interrupted.append(number)
        scheduler.processes.stopping.set()

    for number in signal.SIGINT, signal.SIGTERM, signal.SIGHUP:
        signal.signal(number, interrupt)
    with Run(read_selection(options), scheduler, options.jitter) as run:
        start(run, options)
    results = scheduler.results
    if not (options.list or run.selection.is_narrowed):
        print(stage_times(), results.costliest(), sep="\n")
    if results.failed or not options.list:
        print(results.summary(remarks(run)))
    if interrupted:
        return 128 + interrupted[0]
    return 1 if results.failed else 0


if __name__ == "__main__":
    try:
        sys.exit(main())
    except UsageError as error:
        sys.exit(f"tests/run: {error}")
