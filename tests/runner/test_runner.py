"""tests/run's counts and options, in a project whose tests are lines of shell."""

import os
import signal
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

from results import excerpt

MAIN = Path(__file__).resolve().with_name("main.py")
DATA_SH = Path(__file__).resolve().parents[1] / "support/data.sh"
E2E_SH = DATA_SH.parents[1] / "e2e/lib.sh"


def case(name: str, verdict: str, says: str = "") -> str:
    """A shell command that prints what cmocka prints for one case."""
    return f"echo '[ RUN      ] {name}'; echo '{says}'; echo '[  {verdict}  ] {name}'; "


def await_file(name: str) -> str:
    """A shell command that waits for a file in the project's root, and fails after a minute."""
    return f"timeout 60 sh -c 'until [ -e ../{name} ]; do sleep 0.05; done'"


class Project(unittest.TestCase):
    """Installing and building do nothing here. The public data has one folder, gaia-x."""

    def setUp(self) -> None:
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.root = Path(folder.name).resolve()
        (self.root / "data/gaia-x").mkdir(parents=True)
        self.write("node/build", "")
        self.write("node/install-packages", "")
        self.write(".gitignore", "/build-*")
        self.registered: dict[str, dict[str, str]] = {}
        self.in_ci = ""

    def write(self, name: str, script: str) -> Path:
        path = self.root / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(f"#!/bin/bash\n{script}\n")
        path.chmod(0o755)
        return path

    def add(self, name: str, script: str | None, properties: str = "LABELS any",
            build: str = "build-gcc", file: str = "") -> None:
        """Registers a script, or else a program that does not exist."""
        program = Path("missing") if script is None else self.write(
            file or f"{build}/{name}", f"set -u; . '{DATA_SH}'; {script}")
        tests = self.registered.setdefault(build, {})
        tests[name] = f"add_test({name} {program})\nset_tests_properties({name} PROPERTIES " \
                      f"{properties})\n"
        self.write(f"{build}/CTestTestfile.cmake", "".join(tests.values()))

    def set_costs(self, costs: dict[str, float], seconds: int = 1) -> None:
        rows = [f"{cpu_s} {seconds} {name}" for name, cpu_s in costs.items()]
        self.write("tests/runner/costs.txt", "\n".join(rows))

    def git(self, *arguments: str) -> None:
        date = "2027-01-01T00:00:00Z"  # a commit's id decides the rotation, so it must not vary
        subprocess.run(["git", "-c", "user.name=Test", "-c", "user.email=test@example.org",
                        *arguments], cwd=self.root, check=True, capture_output=True,
                       env={**os.environ, "GIT_AUTHOR_DATE": date, "GIT_COMMITTER_DATE": date})

    def start(self, *options: str, with_data: bool = True) -> "subprocess.Popen[str]":
        data = str(self.root / "data") if with_data else ""
        return subprocess.Popen([sys.executable, "-B", MAIN, *options], cwd=self.root, text=True,
                                stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                                env={**os.environ, "CI": self.in_ci, "FEDCAT_TEST_DATA": data})

    def lines(self, *options: str, with_data: bool = True) -> list[str]:
        """The output of a run, whose status must agree with its last line."""
        run = self.start(*options, with_data=with_data)
        lines = run.communicate()[0].splitlines()
        self.assertEqual(run.returncode, 0 if ", 0 failed, " in lines[-1] else 1, lines)
        return lines

    def ran(self, *options: str) -> list[str]:
        return sorted(line.split(" s CPU  ")[1] for line in self.lines(*options)
                      if " s CPU  " in line)


class Counts(Project):
    def expect(self, script: str | None, passed: int, failed: int, skipped: int,
               with_data: bool = True) -> None:
        self.add("one", script)
        self.assertEqual(self.lines(with_data=with_data)[-1],
                         f"{passed} passed, {failed} failed, {skipped} skipped")

    def test_scripts(self) -> None:
        self.expect("true", 1, 0, 0)
        self.expect("false", 0, 1, 0)
        self.expect(None, 0, 1, 0)

    def test_a_skip_needs_a_reason(self) -> None:
        self.expect("echo 'SKIP: no disk'; exit 77", 0, 0, 1)
        self.expect("echo 'SKIP: no disk'", 1, 0, 1)
        self.expect("exit 77", 0, 1, 0)
        self.expect(case("a", "SKIPPED"), 0, 1, 0)

    def test_cases(self) -> None:
        self.expect(case("a", "OK") + case("b", "SKIPPED", "SKIP: no disk"), 1, 0, 1)
        self.expect(case("a", "FAILED") + case("b", "OK") + "exit 1", 1, 1, 0)

    def test_a_program_that_crashes_or_leaks_fails(self) -> None:
        self.expect(case("a", "OK") + "echo '[ RUN      ] b'; kill -KILL $$", 1, 1, 0)
        self.expect(case("a", "OK") + "exit 23", 1, 1, 0)

    def test_a_test_that_needs_the_data_counts_once(self) -> None:
        script = 'have_data gaia-x || exit 77; [ -d "$DATA/gaia-x" ]'
        self.expect(script, 1, 0, 0)
        self.expect(script, 0, 0, 1, with_data=False)
        self.expect("have_data gaia-x || skip 'a reason of its own'", 1, 0, 0)
        cases = (f"{case('a', 'OK')} echo '[ RUN      ] b'; "
                 "have_data gaia-x && echo '[  OK  ] b' || echo '[  SKIPPED  ] b'")
        self.expect(cases, 2, 0, 0)
        self.expect(cases, 1, 0, 1, with_data=False)

    def test_what_fails_only_in_a_plain_clone_fails(self) -> None:
        self.expect("have_data gaia-x", 0, 1, 0)
        self.expect('[ -d "$FEDCAT_TEST_DATA" ]', 0, 1, 0)

    def test_what_fails_only_with_the_data_fails(self) -> None:
        self.expect("! have_data gaia-x", 0, 1, 0)
        self.expect("have_data gaia-x/missing || true", 0, 1, 0)

    def test_a_script_must_ask_for_the_data(self) -> None:
        self.expect(': "$DATA"', 0, 1, 0)

    def test_data_of_unknown_origin_fails(self) -> None:
        self.expect("have_data gaia-x || true", 1, 0, 1, with_data=False)
        for paths in ("unlisted", "gaia-x-2", "gaia-x unlisted"):
            self.expect(f"have_data {paths} || true", 0, 1, 0, with_data=False)

    def test_a_mistyped_data_folder_fails(self) -> None:
        self.expect(f"FEDCAT_TEST_DATA=nowhere; . '{DATA_SH}'", 0, 1, 0)

    def test_the_default_suite_cannot_use_node(self) -> None:
        self.expect("node --version || npm --version", 0, 1, 0)

    def test_a_filter_that_gojq_rejects_fails_the_script(self) -> None:
        script = f"FEDCAT=true; . '{E2E_SH}'; [ \"$(jq -n OPTION empty)\" = '' ]"
        self.expect(script.replace("OPTION", "-c"), 1, 0, 0)
        self.expect(script.replace("OPTION", "-S"), 0, 1, 0)

    def test_the_error_of_a_test_follows_the_logs_of_its_nodes(self) -> None:
        script = f". '{E2E_SH}'; seq 100 | tee $SCRATCH/{{a,b,c,d,e}}.log >/dev/null; fail 'no hit'"
        done = subprocess.run(["bash", "-c", script], env={**os.environ, "FEDCAT": "/bin/true"},
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
        lines = excerpt(done.stdout)
        self.assertIn("100", lines)
        self.assertIn("no hit", lines[-1])

    def test_an_early_subtest_that_failed_is_printed(self) -> None:
        def subtest(verdict: str, number: int, says: str) -> str:
            return f"    {verdict} {number} - step\n      ---\n      {says}\n      ...\n"

        output = subtest("not ok", 1, "error: no hit")
        output += "".join(subtest("ok", number, "duration_ms: 1") for number in range(2, 40))
        lines = excerpt(output + "not ok 1 - page\n# fail 2\n")
        self.assertEqual([line.strip() for line in lines], [
            "not ok 1 - step", "---", "error: no hit", "...", "not ok 1 - page", "# fail 2"])
        self.assertIn("not ok 1 - step", excerpt(subtest("not ok", 1, "long\n" * 100))[0])


class Failures(Project):
    def test_a_failure_is_printed_while_other_tests_run(self) -> None:
        self.add("broken", "echo 'no hit'; exit 1")
        self.add("slow", await_file("seen"))
        with self.start() as run:
            self.assertIn("no hit\n", run.stdout or ())
            (self.root / "seen").touch()
            self.assertIn("1 passed, 1 failed, 0 skipped\n", run.stdout or ())

    def test_checks_do_not_wait_for_the_build(self) -> None:
        self.write("node/build", f'[ "$2" != fedcat ] || {{ cd "$1"; {await_file("checked")}; }}')
        self.add("source_check", "touch ../checked", "LABELS first")
        self.add("one", "true", "LABELS target:fedcat")
        self.assertEqual(self.lines()[-1], "2 passed, 0 failed, 0 skipped")

    def test_checks_do_not_queue_behind_other_tests(self) -> None:
        for number in range(3 * len(os.sched_getaffinity(0))):
            self.add(f"slow{number}", f"touch ../started; {await_file('checked')}")
        self.write("node/install-packages", "cd build-gcc; " + await_file("started"))
        self.add("lint_c", "touch ../checked", 'LABELS "first;packages:lint"')
        self.assertIn(" 0 failed", self.lines()[-1])

    def test_a_failed_build_is_a_failure(self) -> None:
        self.write("node/build", '[ "$2" != fedcat ] || { echo "a.c: error"; exit 1; }')
        self.add("one", "true", "LABELS target:fedcat")
        lines = self.lines()
        self.assertIn("a.c: error", lines)
        self.assertEqual(lines[-1], "0 passed, 1 failed, 0 skipped")

    def test_fail_fast_stops_running_tests_and_lets_them_clean_up(self) -> None:
        self.add("slow", f"trap 'touch ../cleaned' EXIT; touch ../started; {await_file('never')}")
        self.add("broken", f"{await_file('started')}; exit 1")
        self.assertEqual(self.lines("--fail-fast")[-2:], [
            "The run was stopped before all tests had run.", "0 passed, 1 failed, 0 skipped"])
        self.assertTrue((self.root / "cleaned").exists())

    def test_an_interrupted_run_does_not_pass(self) -> None:
        self.add("slow", "kill -INT $PPID; sleep 60")
        run = self.start()
        self.assertIn("The run was stopped", run.communicate()[0])
        self.assertEqual(run.returncode, 128 + signal.SIGINT)

    def test_a_test_that_hangs_fails(self) -> None:
        self.add("hangs", "trap 'exit 0' TERM; sleep 60 & wait", "TIMEOUT 1")
        self.assertIn("FAILED: it was stopped at its time limit of 1 s", self.lines())

    def test_a_fixture_runs_first_and_its_failure_spreads(self) -> None:
        self.add("user", "[ -e built ]", "FIXTURES_REQUIRED old")
        self.set_costs({"user": 100}, seconds=100)
        self.add("setup", "sleep 0.3; touch built", "FIXTURES_SETUP old")
        self.assertEqual(self.lines("user")[-1], "2 passed, 0 failed, 0 skipped")
        self.add("setup", "false", "FIXTURES_SETUP old")
        self.assertEqual(self.lines("user")[-1], "0 passed, 2 failed, 0 skipped")

    def test_tests_with_one_lock_take_turns(self) -> None:
        for name in "one", "two":
            self.add(name, "mkdir held && sleep 0.3 && rmdir held", "RESOURCE_LOCK cpack")
        self.assertEqual(self.lines()[-1], "2 passed, 0 failed, 0 skipped")


class Choices(Project):
    def test_a_test_labelled_alone_starts_when_all_others_have_ended(self) -> None:
        self.add("greedy", "[ -e ../slow-ended ] && [ -e ../other-ended ]", 'LABELS "all;alone"')
        self.add("slow", "sleep 1; touch ../slow-ended", "LABELS all")
        self.add("other", "sleep 1; touch ../other-ended", build="build-asan")
        self.add("race", "true", build="build-tsan")
        self.assertEqual(self.lines("--nightly")[-1], "4 passed, 0 failed, 0 skipped")

    def test_all_adds_what_the_default_run_counts(self) -> None:
        self.add("quick", "true")
        self.add("long", "true", "LABELS all")
        self.add("longest", "true", 'LABELS "all;nightly"')
        self.add("parser", "true", "LABELS sanitized")
        self.add("parser", "true", build="build-asan")
        self.add("race", "true", build="build-tsan")
        self.assertEqual(self.lines()[-2:], [
            "Tests that only --all runs: 1, and the builds with sanitizers.",
            "2 passed, 0 failed, 0 skipped"])
        self.assertEqual(self.ran("--all"),
                         ["long", "parser [sanitizers]", "quick", "race [ThreadSanitizer]"])
        self.assertEqual(len(self.ran("--nightly")), 6)

    def test_failed_repeats_failures_of_every_build_until_they_pass(self) -> None:
        self.add("good", "true")
        self.add("bad", "[ -e ../fixed ]")
        self.add("leak", "false", build="build-asan")
        self.add("race", "true", build="build-tsan")
        self.lines("--all")
        self.lines("good")
        (self.root / "fixed").touch()
        self.assertEqual(self.ran("--failed"), ["bad", "leak [sanitizers]"])
        self.add("leak", "true", build="build-asan")
        self.assertEqual(self.ran("--failed"), ["leak [sanitizers]"])
        self.assertIn("No test has failed since it last ran.", self.lines("--failed"))

    def test_changed_lints_and_runs_the_nearest_tests(self) -> None:
        self.write("tests/check-new", '[ "$1" = --since ] && git cat-file -e "$2"')
        for path in "store/kv/test_kv", "node/os/test_dns":
            self.write(f"tests/unit/{path}.c", "")
            self.add(Path(path).name, "true")
        self.add("e2e_test_backup", "true", file="tests/e2e/operations/test_backup.sh")
        self.add("e2e_test_oai", ": serve.py", file="tests/e2e/http/test_oai.sh")
        self.git("init")
        self.git("add", ".")
        self.git("commit", "-m", "first")
        self.git("update-ref", "refs/remotes/origin/main", "HEAD")
        nearest: dict[str, list[str]] = {
            "store/kv/lmdb/pages.c": ["test_kv"],
            "node/cmd/cmd_backup.c": ["e2e_test_backup", "test_dns"],
            "tests/unit/node/os/test_dns.c": ["test_dns"],
            "tests/e2e/http/test_oai.sh": ["e2e_test_oai"],
            "tests/e2e/serve.py": ["e2e_test_oai"],
            "README.md": [],
        }
        for file, tests in nearest.items():
            with self.subTest(file):
                self.write(file, "true changed")
                self.assertEqual(self.ran("--changed"), sorted([*tests, "lint_changed"]))
                self.git("add", ".")
                self.git("commit", "-m", "change")
                self.assertEqual(self.lines("--changed")[-1],
                                 f"{len(tests) + 1} passed, 0 failed, 0 skipped")
                self.git("reset", "--hard", "origin/main")
        self.assertEqual(self.ran("tests/unit/store/kv/test_kv.c"), ["test_kv"])
        self.assertIn("no test has the label 'lng'", self.lines("--without", "lng")[-1])
        self.assertIn("has no commit 'nowhere'", self.lines("--since", "nowhere")[-1])


if __name__ == "__main__":
    unittest.main()
