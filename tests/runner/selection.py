"""Which of the registered tests the options ask for."""

from dataclasses import dataclass, field, replace

from changes import changed_files, nearest_tests
from errors import UsageError
from failed_list import failed_names
from registry import Build, Tests

LINTERS = ("lint", "lint_c")


@dataclass
class Selection:
    """`base` is the commit that --changed compares with, or empty."""

    names: list[str] = field(default_factory=list)
    failed: bool = False
    base: str = ""
    everything: bool = False
    nightly: bool = False
    without: set[str] = field(default_factory=set)

    @property
    def is_narrowed(self) -> bool:
        return bool(self.names or self.failed or self.base)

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
            chosen |= lacking(self.near_changes(registered), unwanted)
        if self.failed:
            chosen |= {name: registered[name] for name in failed_names(build) if name in registered}
        for name in self.names:
            chosen |= named(name, registered, unwanted)
        return chosen

    def near_changes(self, registered: Tests) -> Tests:
        """The tests nearest to the changed files, and the linters for just those files."""
        files = changed_files(self.base)
        names = nearest_tests(files, registered) | {"source_check"}
        tests = {name: test for name, test in registered.items() if name in names}
        for name in registered.keys() & LINTERS:
            program, *arguments = registered[name].command
            tests[name] = replace(registered[name],
                                  command=[program, "--since", self.base, *arguments])
        if not any(file.endswith((".c", ".h")) for file in files):
            tests.pop("lint_c", None)  # it would build fedcat first
        return tests


def lacking(tests: Tests, labels: set[str]) -> Tests:
    """The tests that have none of these labels."""
    return {name: test for name, test in tests.items() if labels.isdisjoint(test.labels)}


def named(name: str, registered: Tests, unwanted: set[str]) -> Tests:
    """The test of this name, whatever its labels are, or else the wanted ones that contain it."""
    if name in registered:
        return {name: registered[name]}
    found = {full: test for full, test in registered.items() if name in full}
    if not found:
        raise UsageError(f"no test has '{name}' in its name; see tests/run --nightly --list")
    return lacking(found, unwanted)
