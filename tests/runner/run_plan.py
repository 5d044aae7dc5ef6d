"""The order in which a run configures, installs, builds and tests.

Quick answers come first, and steps overlap so that no processor waits.
"""

import sys
from collections.abc import Callable, Iterator
from concurrent.futures import Future, ThreadPoolExecutor, wait
from contextlib import contextmanager, redirect_stdout
from pathlib import Path

from budget import Plan, plan_run
from builder import build_targets, configure, prepare
from errors import StepFailed, Stopped, UsageError
from registry import ADDRESSES, PLAIN, THREADS, Build, Test, Tests, with_fixtures
from results import Results
from scheduler import Scheduler
from selection import Selection, lacking
from stages import stage


class Run:
    """Leaving its `with` block waits for all tests."""

    def __init__(self, selection: Selection, scheduler: Scheduler, jitter_ms: int = 0) -> None:
        self.selection = selection
        self.scheduler = scheduler
        self.jitter_ms = jitter_ms
        self.left_to_all = 0  # the number of tests that --all would add
        self.plan: Plan | None = None  # within CI's budget, once the builds are configured
        self.background = ThreadPoolExecutor(max_workers=16)  # more than there are steps
        self.steps: list[Future[None]] = []
        self.postponed: list[Test] = []  # those labelled `alone`

    def __enter__(self) -> "Run":
        return self

    def __exit__(self, error_type: object, *_: object) -> None:
        if error_type:
            self.scheduler.processes.stopping.set()
        self.background.shutdown()
        for step in self.steps:
            step.result()
        with self.counting_failed_steps():
            for test in self.postponed:
                self.run_now(test.build, f"{test.name} alone", {test.name: test})

    @contextmanager
    def counting_failed_steps(self) -> Iterator[None]:
        try:
            yield
        except StepFailed as failure:
            self.scheduler.add(Results(failed=[(failure.args[0], failure.args[1])]))
        except Stopped:
            pass

    def in_background(self, step: Callable[..., None], *arguments: object) -> Future[None]:
        def guarded() -> None:
            with self.counting_failed_steps():
                step(*arguments)

        self.steps.append(self.background.submit(guarded))
        return self.steps[-1]

    def configure(self, build: Build) -> Tests:
        selection = self.selection
        registered = configure(self.scheduler.processes, build, selection.needs_benchmarks(build))
        labels = {label for test in registered.values() for label in test.labels}
        unknown = selection.without - labels - {"sanitized"}
        if unknown and build is PLAIN:
            raise UsageError(f"--without: no test has the label '{min(unknown)}'")
        return registered

    def planned(self, build: Build) -> Tests:
        """The build's tests within CI's budget, which all builds share."""
        if not self.plan:
            builds = PLAIN, ADDRESSES, THREADS
            registered = dict(zip(builds, self.background.map(self.configure, builds)))
            self.plan = plan_run(registered, self.selection.without, self.selection.base)
        return self.plan.tests_of(build)

    def choose(self, build: Build) -> Tests:
        """Configures the build folder, and returns the selected tests with their fixtures."""
        selection = self.selection
        if selection.within_budget:
            return self.planned(build)
        registered = self.configure(build)
        chosen = selection.choose(build, registered)
        if not (chosen or selection.failed):
            raise UsageError("the options leave no test to run; "
                             "a nightly test needs its full name, or --nightly")
        if not (selection.everything or selection.is_narrowed):
            with_all = lacking(registered, selection.without | {"nightly"})
            self.left_to_all = len(with_all) - len(chosen)
        return with_fixtures(chosen, registered)

    def prepare(self, build: Build, part: str, tests: Tests) -> None:
        measured = self.plan.extra_steps if self.plan else set()
        prepare(self.scheduler.processes, build, part, tests, measured)
        if self.jitter_ms > 0 and not build.sanitizer:
            build_targets(self.scheduler.processes, build, "jitter")
            library = Path(build.folder, "tests/libjitter.so").resolve()
            for test in tests.values():
                test.environment |= {"LD_PRELOAD": str(library),
                                     "FEDCAT_JITTER": str(self.jitter_ms)}

    def run(self, build: Build, part: str, tests: Tests) -> None:
        """Runs the tests, but leaves those labelled `alone` until all others have ended."""
        self.postponed += [test for test in tests.values() if "alone" in test.labels]
        self.run_now(build, part, lacking(tests, {"alone"}))

    def run_now(self, build: Build, part: str, tests: Tests) -> None:
        if tests:
            with stage(f"running {part} in {build.folder}"):
                futures = self.scheduler.submit(tests.values())
                wait(futures)
            for future in futures:
                future.result()

    def prepare_and_run(self, build: Build, part: str, tests: Tests) -> None:
        self.prepare(build, part, tests)
        self.run(build, part, tests)

    def start_checks(self, build: Build, tests: Tests) -> Tests:
        """Starts the tests labelled `first`, each as soon as it can. Returns the others."""
        others = lacking(tests, {"first"})
        for name in sorted(tests.keys() - others.keys(), reverse=True):
            self.in_background(self.prepare_and_run, build, name, {name: tests[name]})
        return others

    def list_tests(self, build: Build) -> None:
        with self.counting_failed_steps():
            with redirect_stdout(sys.stderr):  # so that the output is nothing but the names
                names = list(self.choose(build))
            if self.plan:
                names = [test.title for test in self.plan.chosen]
            print("\n".join(names))

    def run_build(self, build: Build) -> None:
        """Runs the selected tests of one build."""
        with self.counting_failed_steps():
            tests = self.start_checks(build, self.choose(build))
            self.prepare_and_run(build, "the tests", tests)

    def prepare_sanitizers(self, prepared: dict[Build, Future[Tests]]) -> None:
        try:
            for build, future in prepared.items():
                with self.counting_failed_steps():
                    tests = self.choose(build)
                    self.prepare(build, "the tests", tests)
                    future.set_result(tests)
        finally:  # whatever went wrong, nobody must wait for ever
            for future in prepared.values():
                if not future.done():
                    future.set_result({})

    def run_all_builds(self) -> None:
        """The default suite ends before browsers and servers are installed, so that it cannot rely
        on them. The sanitizers' builds use the processor time that the tests leave meanwhile. The
        many short tests under AddressSanitizer come last, because they keep it in use to the end.
        """
        if not (self.selection.nightly or self.selection.within_budget):
            self.selection.without.add("sanitized")
        prepared: dict[Build, Future[Tests]] = {THREADS: Future(), ADDRESSES: Future()}
        with self.counting_failed_steps():
            tests = self.start_checks(PLAIN, self.choose(PLAIN))
            default = lacking(tests, {"all", "nightly"})
            # Building a release takes minutes, in which the tests that need it would only wait.
            default |= {name: test for name, test in tests.items() if test.fixtures_set_up}
            others = {name: test for name, test in tests.items() if name not in default}
            self.prepare(PLAIN, "the default suite", default)
            self.in_background(self.prepare_sanitizers, prepared)
            self.run(PLAIN, "the default suite", default)
            with self.counting_failed_steps():
                self.prepare(PLAIN, "the other tests", others)
                self.in_background(self.run, PLAIN, "the other tests", others)
            for build, future in prepared.items():
                self.in_background(self.run, build, "the tests", future.result())
