"""Runs the tests of all builds in one thread pool, and reports each as soon as it ends.

CTest could run them too, but only one build folder at a time, and it reports when all are done.
"""

import os
import sys
import threading
from collections import defaultdict
from collections.abc import Iterable
from concurrent.futures import Future, ThreadPoolExecutor
from contextlib import ExitStack
from pathlib import Path

from failed_list import note_result
from processes import Finished, Processes
from registry import Test
from results import SKIP_STATUS, Results, asks_for_data
from stages import say

JOBS_PER_CORE = 3  # tests with daemons, browsers or disks mostly wait
FIRST_TESTS_MAX = 16  # more than there are tests with the label `first`
# Stand-ins that fail. The linter installs Node.js, but the default suite must work without it.
NOT_INSTALLED = Path(__file__).resolve().with_name("not_installed")
ADOPT_ORPHANS = NOT_INSTALLED.with_name("adopt_orphans.py")


def log_of(test: Test) -> Path:
    return Path(test.build.folder, "test-logs", f"{test.name}.log")


class Scheduler:
    """`data` is the folder of public data, or empty."""

    def __init__(self, data: str, fail_fast: bool = False, jobs: int = 0) -> None:
        self.data = data
        self.fail_fast = fail_fast
        self.results = Results()
        self.processes = Processes()
        self.pool = ThreadPoolExecutor(jobs or JOBS_PER_CORE * len(os.sched_getaffinity(0)))
        self.first_pool = ThreadPoolExecutor(FIRST_TESTS_MAX)  # so that no queue delays them
        self.guard = threading.Lock()  # of the results and of all the members below
        self.fixtures: dict[str, Future[bool]] = {}
        self.locks: dict[str, threading.Lock] = defaultdict(threading.Lock)
        self.submitted = 0
        self.ended = 0

    def submit(self, tests: Iterable[Test]) -> list[Future[bool]]:
        """Queues tests, the longest first. Each future says whether its test did not fail."""
        futures = []
        with self.guard:
            for test in sorted(tests, key=lambda it: (not it.fixtures_set_up, -it.expected_s)):
                required = [self.fixtures[name] for name in test.fixtures_required]
                pool = self.first_pool if "first" in test.labels else self.pool
                futures.append(pool.submit(self.run, test, required))
                self.fixtures |= dict.fromkeys(test.fixtures_set_up, futures[-1])
            self.submitted += len(futures)
        return futures

    def run(self, test: Test, fixtures: list[Future[bool]]) -> bool:
        if not all(fixture.result() for fixture in fixtures):
            return self.count(test, Finished(1, "the test that it depends on failed", 0, 0))
        with self.guard:
            locks = [self.locks[name] for name in sorted(test.locks)]
        with ExitStack() as stack:
            for lock in locks:
                stack.enter_context(lock)
            finished = self.run_without_and_with_data(test)
        return self.count(test, finished)

    def run_without_and_with_data(self, test: Test) -> Finished:
        """Runs a test as in a plain clone, and again with the data if it asks for that."""
        if test.build.sanitizer or "data" in test.labels:
            return self.execute(test, self.data)
        first = self.execute(test, "")
        if not (self.data and asks_for_data(first.status, first.output)):
            return first
        second = self.execute(test, self.data)
        return second._replace(seconds=first.seconds + second.seconds,
                               cpu_s=first.cpu_s + second.cpu_s)

    def execute(self, test: Test, data: str) -> Finished:
        if not test.command:
            return Finished(1, "its program does not exist", 0, 0)
        log = log_of(test)
        log.parent.mkdir(exist_ok=True)
        environment = {**os.environ, **test.environment, "FEDCAT_TEST_DATA": data}
        if {"all", "nightly", "first"}.isdisjoint(test.labels):
            environment["PATH"] = f"{NOT_INSTALLED}:{environment['PATH']}"
        command = test.command
        if "packages:chromium-headless-shell" in test.labels:
            command = [sys.executable, str(ADOPT_ORPHANS), *command]
        try:
            return self.processes.run(command, log, test.timeout_s, test.directory, environment)
        except OSError as error:
            return Finished(1, f"it could not be started: {error}", 0, 0)

    def count(self, test: Test, finished: Finished) -> bool:
        own = Results.of_test(test.title, finished.status, finished.output)
        own.times.append((finished.cpu_s, finished.seconds, test.title))
        verdict = "skipped" if finished.status == SKIP_STATUS else "passed"
        with self.guard:
            self.ended += 1
            say(f"{self.ended:4}/{self.submitted:<4} {'FAILED' if own.failed else verdict:7} "
                f"{finished.seconds:6.1f} s {finished.cpu_s:6.1f} s CPU  {test.title}")
            note_result(test, failed=bool(own.failed))
        self.add(own, f"The whole output is in {log_of(test)}")
        return not own.failed

    def add(self, results: Results, hint: str = "") -> None:
        """Counts results, and prints the failures among them."""
        with self.guard:
            self.results.add(results)
        if results.failed:
            say(f"{results.failures()}\n{hint}\n")
            if self.fail_fast:
                self.processes.stopping.set()
