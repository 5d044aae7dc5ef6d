"""Which tests a CI run chooses, in a project whose tests are lines of shell."""

import unittest

from budget import BUDGET_S, DURATION_MAX_S, FIXED_TESTS_MAX_S, ROTATION_MIN_S
from changes import RECENT_COMMITS
from costs import Cost, updated
from test_runner import Project

TOO_COSTLY = BUDGET_S + 1


class Budget(Project):
    def setUp(self) -> None:
        super().setUp()
        self.in_ci = "true"
        self.add("quick", "true")
        self.add("unit", "true", "LABELS sanitized")
        self.add("unit", "true", "LABELS always", build="build-asan")
        self.add("race", "true", "LABELS nightly", build="build-tsan")
        self.git("init")
        self.commit()

    def commit(self, *files: str) -> None:
        """Appends to the files, and commits only those: the scripts name the temporary folder."""
        for file in files:
            with (self.root / file).open("a") as script:
                script.write("# edited\n")
        (self.root / ".git/info/exclude").write_text("*\n")
        if files:
            self.git("add", "--force", *files)
        self.git("commit", "--allow-empty", "-m", "change")

    def added(self, *options: str) -> set[str]:
        """The chosen tests, without the two of the fixed part."""
        run = self.start("--list", *options)
        names = {line for line in run.communicate()[0].splitlines() if not line.startswith("== ")}
        self.assertEqual(run.returncode, 0, names)
        return names - {"quick", "unit [sanitizers]"}

    def add_long(self, count: int, cpu_s: float) -> list[str]:
        names = [f"long{number}" for number in range(count)]
        for name in names:
            self.add(name, "true", "LABELS all", file=f"tests/{name}/run")
        self.set_costs(dict.fromkeys(names, cpu_s))
        return names

    def test_the_fixed_part_and_unmeasured_long_tests_always_run(self) -> None:
        self.add("guard", "true", 'LABELS "all;always"')
        self.add("unmeasured", "true", "LABELS all")
        self.add("costly", "true", "LABELS all")
        self.set_costs({"guard": TOO_COSTLY, "costly": TOO_COSTLY})
        self.assertEqual(self.ran(), ["guard", "quick", "unit [sanitizers]", "unmeasured"])
        self.assertEqual(self.lines()[-2:], [
            "Left out: 3 tests. ./tests/run --all runs 1 of them, and ./tests/run --nightly runs "
            "every one.", "4 passed, 0 failed, 0 skipped"])
        self.assertIn("costly", self.added("--all"))

    def test_a_full_fixed_part_loses_its_slowest_test_under_sanitizers(self) -> None:
        self.add("slow", "true", "LABELS sanitized")
        self.add("slow", "true", "LABELS always", build="build-asan")
        self.set_costs({"slow [sanitizers]": FIXED_TESTS_MAX_S - 10})
        self.assertEqual(self.added(), {"slow [sanitizers]"})
        self.set_costs({"slow [sanitizers]": FIXED_TESTS_MAX_S})
        self.assertEqual(self.added(), {"slow"})

    def test_the_rotation_follows_the_commit_and_reaches_every_test(self) -> None:
        names = self.add_long(6, BUDGET_S / 3)
        self.assertEqual(self.added(), self.added())
        seen: set[str] = set()
        for _ in range(10):
            self.commit()
            chosen = self.added()
            self.assertEqual(len(chosen), 3)
            seen |= chosen
        self.assertEqual(seen, set(names))

    def test_the_newest_changes_come_first_and_leave_room_for_the_rotation(self) -> None:
        names = self.add_long(12, BUDGET_S - ROTATION_MIN_S)
        for name in names[:4]:
            self.commit(f"tests/{name}/run")
            self.assertEqual(self.added(), {name})
        self.add("cheap", "true", "LABELS all")
        self.set_costs({**dict.fromkeys(names, BUDGET_S - ROTATION_MIN_S), "cheap": ROTATION_MIN_S})
        self.assertEqual(self.added(), {"long3", "cheap"})

    def test_the_change_is_the_latest_commits_or_those_since(self) -> None:
        self.add_long(1, 1)
        self.git("tag", "start")
        self.commit("tests/long0/run")
        for _ in range(RECENT_COMMITS - 1):
            self.commit()
        self.assertIn(" 1 near the change", self.lines()[-3])
        self.assertIn(" 0 near the change", self.lines("--since", "HEAD~3")[-3])
        self.commit()
        self.assertIn(" 0 near the change", self.lines()[-3])
        self.assertIn(" 1 near the change", self.lines("--since", "start")[-3])

    def test_installs_builds_and_fixtures_are_paid_for_once(self) -> None:
        for name in "one", "two":
            self.add(name, "true",
                     'LABELS "all;packages:browser;target:tool" FIXTURES_REQUIRED old')
        self.add("setup", "true", "LABELS nightly FIXTURES_SETUP old")
        needs = {"installing browser": 50, "building tool in build-gcc": 50,
                 "building fedcat in build-gcc": 50, "setup": 50}
        share = (BUDGET_S - sum(needs.values())) / 2
        self.set_costs({**needs, "one": share, "two": share})
        self.assertEqual(self.added(), {"one", "setup", "two"})
        self.assertIn("installing browser", updated({}, self.lines()))
        self.set_costs({**needs, "one": share + 1, "two": share + 1})
        self.assertEqual(len(self.added() & {"one", "two"}), 1)

    def test_a_nightly_test_needs_a_row_and_must_fit(self) -> None:
        self.add("demo", "true", 'LABELS "all;readme"')
        self.assertEqual(self.added(), set())
        costs = {"race [ThreadSanitizer]": 1.0, "demo": 1}
        self.set_costs(costs)
        self.assertEqual(self.added(), {"race [ThreadSanitizer]"})
        self.set_costs(costs, seconds=DURATION_MAX_S + 1)
        self.assertEqual(self.added(), set())

    def test_a_failure_names_the_command_that_must_pass(self) -> None:
        self.add("unit", "false", "LABELS always", build="build-asan")
        self.assertIn("    ./tests/run --sanitize unit", self.lines())
        self.assertEqual(self.ran("--sanitize", "unit"), ["unit [sanitizers]"])


class Table(Project):
    def test_only_tests_that_passed_get_a_row(self) -> None:
        self.add("good", "true")
        self.add("bad", "false")
        self.add("skipped", "echo 'SKIP: no disk'; exit 77")
        self.assertEqual(list(updated({}, self.lines())), ["good"])

    def test_noise_and_a_warm_cache_change_no_row(self) -> None:
        costs = {"test": Cost(100, 100), "installing node": Cost(100, 100)}

        def measured(cpu_s: int) -> list[float]:
            output = [f"   1/2    passed     1.0 s  {cpu_s}.0 s CPU  test",
                      f"== installing node took 1.0 s, {cpu_s}.0 s of CPU"]
            return [cost.cpu_s for cost in updated(costs, output).values()]

        self.assertEqual(measured(110), [100, 100])
        self.assertEqual(measured(10), [10, 100])
        self.assertEqual(measured(200), [200, 200])

    def test_a_test_that_waits_much_longer_changes_its_row(self) -> None:
        output = ["   1/1    passed   500.0 s  20.0 s CPU  test"]
        self.assertEqual(updated({"test": Cost(20, 30)}, output), {"test": Cost(20, 500)})

    def test_a_malformed_row_is_named(self) -> None:
        self.add("one", "true")
        self.write("tests/runner/costs.txt", "slow one")
        self.assertIn("costs.txt:2: expected", self.lines()[-1])


if __name__ == "__main__":
    unittest.main()
