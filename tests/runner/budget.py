"""Chooses the tests of a CI run, so that the run stays as long however many tests there are.

A run has a fixed part. After it come the long tests nearest to the change and a rotating share of
all others, up to a sum of processor time. The choice depends only on the tree, its history and the
table of costs, so the same commit always runs the same tests.
"""

import hashlib
from collections.abc import Iterable
from dataclasses import dataclass, field

from changes import files_by_recency, git, long_tests_near, own_files
from costs import Cost, read_costs
from registry import ADDRESSES, PLAIN, Build, Step, Test, Tests, steps_of, with_fixtures

# All in seconds of processor time, as the table gives them.
FIXED_TESTS_MAX_S = 1150  # beyond this, the fixed part loses its slowest tests under sanitizers
BUDGET_S = 240  # for the tests beyond the fixed part, with their installs and builds
ROTATION_MIN_S = 100  # of the budget, which the tests near the change cannot take
UNMEASURED_STEP = Cost(60, 60)
UNMEASURED_TEST = Cost(1, 1)
# A test that mostly waits costs little, but the run must not end by waiting for it alone.
DURATION_MAX_S = 400


@dataclass
class Plan:
    """The tests of a run, by the reason for which they were chosen."""

    fixed: list[Test]
    unmeasured: list[Test] = field(default_factory=list)
    near: list[Test] = field(default_factory=list)
    rotating: list[Test] = field(default_factory=list)
    left_out: list[Test] = field(default_factory=list)
    moved_count: int = 0  # of tests under sanitizers for which the fixed part has no time
    extra_steps: set[Step] = field(default_factory=set)  # those that the fixed part does not need
    spent_s: float = 0

    @property
    def chosen(self) -> list[Test]:
        return [*self.fixed, *self.unmeasured, *self.near, *self.rotating]

    def tests_of(self, build: Build) -> Tests:
        return {test.name: test for test in self.chosen if test.build is build}

    def remarks(self) -> list[str]:
        """What the run has covered, and how to run the rest."""
        lines = [f"Chosen: {len(self.fixed)} tests that always run, {len(self.near)} near the "
                 f"change and {len(self.rotating)} in rotation. The same commit gets the same."]
        if self.unmeasured:
            lines.append("Long tests that ran because tests/runner/costs.txt lacks them: "
                         f"{len(self.unmeasured)}.")
        if self.moved_count:
            lines.append("Tests under sanitizers that rotate because the fixed part is full: "
                         f"{self.moved_count}.")
        in_all = sum(1 for test in self.left_out if runs_with_all(test))
        lines.append(f"Left out: {len(self.left_out)} tests. ./tests/run --all runs {in_all} of "
                     "them, and ./tests/run --nightly runs every one.")
        return lines


def cpu_of(test: Test) -> float:
    return read_costs().get(test.title, UNMEASURED_TEST).cpu_s


def runs_with_all(test: Test) -> bool:
    return {"nightly", "sanitized"}.isdisjoint(test.labels)


def fixed_part(tests: list[Test], moved: set[str]) -> list[Test]:
    """The default suite and the tests labelled `always`. A test of the default suite that has the
    label `sanitized` runs only under the sanitizers, unless it has been moved out of there."""
    under_sanitizers = {test.name for test in tests if test.build is ADDRESSES
                        and "always" in test.labels and test.name not in moved}

    def is_fixed(test: Test) -> bool:
        if test.build is not PLAIN:
            return test.build is ADDRESSES and test.name in under_sanitizers
        if "sanitized" in test.labels and test.name in under_sanitizers:
            return False
        return "always" in test.labels or {"all", "nightly"}.isdisjoint(test.labels)

    return [test for test in tests if is_fixed(test)]


def plan_fixed_part(tests: list[Test]) -> Plan:
    """Moves the slowest tests under sanitizers to the rotation until the fixed part fits."""
    moved: set[str] = set()
    fixed = fixed_part(tests, moved)
    for test in sorted((it for it in fixed if it.build is ADDRESSES), key=cpu_of, reverse=True):
        if sum(map(cpu_of, fixed)) <= FIXED_TESTS_MAX_S:
            break
        moved.add(test.name)
        fixed = fixed_part(tests, moved)
    return Plan(fixed, moved_count=len(moved))


def may_be_added(test: Test) -> bool:
    """CI has run the README's first command already."""
    return "readme" not in test.labels


class Planner:
    """Adds tests to the fixed part. An install, a build or a fixture is paid for only once."""

    def __init__(self, registered: dict[Build, Tests], tests: list[Test]) -> None:
        self.registered = registered
        self.plan = plan_fixed_part(tests)
        self.taken = {test.title for test in self.plan.fixed}
        for test in list(self.plan.fixed):
            self.take(test, self.plan.fixed)  # for its fixtures
        self.fixed_steps = {step for test in self.plan.fixed for step in steps_of(test)}

    def missing_tests(self, test: Test) -> list[Test]:
        """Those of the test and its fixtures that have not been chosen yet."""
        tests = {test.name: test}
        if test.fixtures_required:
            tests = with_fixtures(tests, self.registered[test.build])
        return [it for it in tests.values() if it.title not in self.taken]

    def missing_steps(self, test: Test) -> set[Step]:
        steps = {step for it in self.missing_tests(test) for step in steps_of(it)}
        return steps - self.fixed_steps - self.plan.extra_steps

    def price_s(self, test: Test) -> float:
        steps = [read_costs().get(step.name, UNMEASURED_STEP) for step in self.missing_steps(test)]
        tests_s = sum(map(cpu_of, self.missing_tests(test)))
        return round(tests_s + sum(sorted(cost.cpu_s for cost in steps)), 1)

    def take(self, test: Test, group: list[Test]) -> None:
        missing = self.missing_tests(test)
        group += missing
        self.taken |= {it.title for it in missing}

    def add(self, test: Test, group: list[Test]) -> None:
        self.plan.extra_steps |= self.missing_steps(test)
        self.take(test, group)

    def add_those_that_fit(self, tests: Iterable[Test], group: list[Test], limit_s: float) -> None:
        for test in tests:
            price_s = self.price_s(test)
            if self.plan.spent_s + price_s <= limit_s:
                self.plan.spent_s += price_s
                self.add(test, group)

    def in_rotation_order(self, tests: list[Test], commit: str) -> list[Test]:
        """Shuffles the tests by the commit. Those that need the same install or build stay
        together. Otherwise one of many would nearly always come early, and every run would pay."""
        def digest(text: str) -> bytes:
            return hashlib.sha256(f"{commit} {text}".encode()).digest()

        def position(test: Test) -> tuple[bytes, bytes]:
            shared = " ".join(sorted(step.name for step in self.missing_steps(test)))
            return digest(shared or test.title), digest(test.title)

        return sorted(tests, key=position)


def in_order_of_nearness(tests: list[Test], base: str) -> list[Test]:
    """The long tests near each commit's files, the newest commit first and the cheapest test first.
    The same test without sanitizers adds little to one that has just run with them."""
    long_tests = [test for test in tests if "sanitized" not in test.labels]
    files = own_files({test.name: test for test in long_tests})
    ordered: dict[str, Test] = {}
    for changed in files_by_recency(base):
        names = long_tests_near(changed, files)
        for test in sorted((it for it in long_tests if it.name in names), key=cpu_of):
            ordered.setdefault(test.title, test)
    return list(ordered.values())


def plan_run(registered: dict[Build, Tests], without: set[str], base: str) -> Plan:
    """`base` is the commit after which the change begins, or empty for the latest commits."""
    tests = sorted((test for of_build in registered.values() for test in of_build.values()),
                   key=lambda it: it.title)
    wanted = [test for test in tests if without.isdisjoint(test.labels)]
    planner = Planner(registered, wanted)
    plan, costs = planner.plan, read_costs()

    others = [test for test in wanted if test.title not in planner.taken and may_be_added(test)]
    for test in others:
        if runs_with_all(test) and test.title not in costs:
            planner.add(test, plan.unmeasured)

    measured = [test for test in others
                if test.title in costs and costs[test.title].seconds <= DURATION_MAX_S]
    planner.add_those_that_fit(in_order_of_nearness(measured, base), plan.near,
                               BUDGET_S - ROTATION_MIN_S)
    planner.add_those_that_fit(planner.in_rotation_order(measured, git("rev-parse", "HEAD")),
                               plan.rotating, BUDGET_S)
    plan.left_out = [test for test in tests if test.title not in planner.taken]
    return plan
