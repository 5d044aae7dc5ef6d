"""Which of the registered tests the options ask for."""

import os
from dataclasses import dataclass, field

from changes import changed_files, find_base, nearest_tests, own_files
from errors import UsageError
from failed_list import failed_names
from registry import PLAIN, Build, Test, Tests

LINT_CHANGED = "lint_changed"  # the one test that CMake does not register


@dataclass
class Selection:
    """`base` is the commit that --changed compares with, or empty. Within CI's budget, it only
    says where the change begins."""

    names: list[str] = field(default_factory=list)
    failed: bool = False
    base: str = ""
    everything: bool = False
    nightly: bool = False
    without: set[str] = field(default_factory=set)
    within_budget: bool = False

    @property
    def is_narrowed(self) -> bool:
        return bool(self.names or self.failed or self.base) and not self.within_budget

    def needs_benchmarks(self, build: Build) -> bool:
        """Whether the build must have the benchmarks, whose libraries few other tests need."""
        names = [*self.names, *(failed_names(build) if self.failed else [])]
        files = changed_files(self.base) if self.base else []
        return not build.sanitizer and (
            self.everything or any(name.startswith(("bench", "lint")) for name in names)
            or any(file.startswith("tests/bench/") for file in files))

    def choose(self, build: Build, registered: Tests) -> Tests:
        unwanted = self.without | (set() if self.nightly else {"nightly"})
        if not self.is_narrowed:
            return lacking(registered, unwanted | (set() if self.everything else {"all"}))
        chosen: Tests = {}
        if self.base:
            chosen |= lacking(self.near_changes(build, registered), unwanted)
        if self.failed:
            chosen |= self.failed_before(build, registered)
        for name in self.names:
            chosen |= named(name, registered, unwanted)
        return chosen

    def failed_before(self, build: Build, registered: Tests) -> Tests:
        names = failed_names(build)
        tests = {name: registered[name] for name in names if name in registered}
        if LINT_CHANGED in names and not self.base:
            base = find_base(None)
            tests[LINT_CHANGED] = lint_changed(base, changed_files(base))
        return tests

    def near_changes(self, build: Build, registered: Tests) -> Tests:
        """The tests nearest to the changed files, and one that lints just those files."""
        files = changed_files(self.base)
        names = nearest_tests(files, own_files(registered)) | {"source_check"}
        tests = {name: test for name, test in registered.items() if name in names}
        if not build.sanitizer:
            tests[LINT_CHANGED] = lint_changed(self.base, files)
        return tests


def lint_changed(base: str, files: list[str]) -> Test:
    labels = ["first", "packages:lint", "packages:script"]
    if any(file.endswith((".js", ".mjs", ".cjs", ".ts")) for file in files):
        labels.append("packages:node")
    return Test(LINT_CHANGED, PLAIN, ["tests/check-new", "--since", base, PLAIN.folder],
                labels=labels)


def lacking(tests: Tests, labels: set[str]) -> Tests:
    """The tests that have none of these labels."""
    return {name: test for name, test in tests.items() if labels.isdisjoint(test.labels)}


def named(name: str, registered: Tests, unwanted: set[str]) -> Tests:
    """The test of this name, whatever its labels are, or else the wanted ones that contain it.
    The name of a file stands for the tests nearest to it."""
    if name in registered:
        return {name: registered[name]}
    near: set[str] = set()
    if os.path.isfile(name):
        near = nearest_tests([os.path.relpath(name)], own_files(registered))
    found = {full: test for full, test in registered.items() if name in full or full in near}
    if not found:
        raise UsageError(f"no test has '{name}' in its name; see tests/run --nightly --list")
    return lacking(found, unwanted)
