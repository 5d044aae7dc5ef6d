"""The tests that CMake has registered in a build folder (tests/add_test.cmake)."""

import json
import subprocess
from collections.abc import Iterable
from dataclasses import dataclass, field
from typing import Any, NamedTuple

from costs import read_costs


class Build(NamedTuple):
    """A build folder. `sanitizer` is the CMake option that turns one on."""

    folder: str
    compiler: str
    sanitizer: str = ""
    suffix: str = ""  # of its tests' names in the output


PLAIN = Build("build-gcc", "gcc")
ADDRESSES = Build("build-asan", "clang-22", "FEDCAT_SANITIZE", " [sanitizers]")
THREADS = Build("build-tsan", "clang-22", "FEDCAT_TSAN", " [ThreadSanitizer]")


@dataclass
class Test:
    """A CTest test. Its command is empty if it runs a target that has not been built yet."""

    name: str
    build: Build
    command: list[str] = field(default_factory=list)
    directory: str = "."
    environment: dict[str, str] = field(default_factory=dict)
    labels: list[str] = field(default_factory=list)
    timeout_s: float = 1800
    fixtures_set_up: list[str] = field(default_factory=list)
    fixtures_required: list[str] = field(default_factory=list)
    locks: list[str] = field(default_factory=list)

    @property
    def title(self) -> str:
        return self.name + self.build.suffix

    @property
    def expected_s(self) -> float:
        """Its duration in the table of costs. A long test that has none may be the longest."""
        if self.title in read_costs():
            return read_costs()[self.title].seconds
        if {"all", "nightly"}.isdisjoint(self.labels):
            return 1
        return float("inf")


class Step(NamedTuple):
    """Something that tests need: a target in a build folder, or else a section of packages."""

    folder: str
    item: str

    @property
    def name(self) -> str:
        if self.folder:
            return f"building {self.item} in {self.folder}"
        return f"installing {self.item}"


Tests = dict[str, Test]  # by name


def parse_test(build: Build, description: dict[str, Any]) -> Test:
    values = {it["name"]: it["value"] for it in description["properties"]}
    return Test(
        description["name"], build, description.get("command", []), values["WORKING_DIRECTORY"],
        dict(variable.split("=", 1) for variable in values.get("ENVIRONMENT", [])),
        values.get("LABELS", []), values.get("TIMEOUT", Test.timeout_s),
        values.get("FIXTURES_SETUP", []), values.get("FIXTURES_REQUIRED", []),
        values.get("RESOURCE_LOCK", []))


def read_tests(build: Build) -> Tests:
    command = ["ctest", "--test-dir", build.folder, "--show-only=json-v1"]
    # In a session of its own, so that a signal stops the runner in an orderly way.
    text = subprocess.check_output(command, text=True, start_new_session=True)
    tests = [parse_test(build, it) for it in json.loads(text[text.index("{"):])["tests"]]
    return {test.name: test for test in tests}


def with_fixtures(chosen: Tests, registered: Tests) -> Tests:
    """Adds the tests that set up what the chosen ones require."""
    required = {fixture for test in chosen.values() for fixture in test.fixtures_required}
    return chosen | {name: test for name, test in registered.items()
                     if required.intersection(test.fixtures_set_up)}


def needed(tests: Iterable[Test], kind: str) -> list[str]:
    """What these tests name in their labels of this kind, which is "target" or "packages"."""
    labels = {label for test in tests for label in test.labels}
    return sorted(label.split(":")[1] for label in labels if label.startswith(f"{kind}:"))


def steps_of(test: Test) -> list[Step]:
    """What must be installed and built for a test. Every program of a build shares the libraries of
    fedcat, so that target comes first and bears their cost."""
    targets = needed([test], "target")
    if targets:
        targets.insert(0, "fedcat")
    return [*(Step("", section) for section in needed([test], "packages")),
            *(Step(test.build.folder, target) for target in targets)]
