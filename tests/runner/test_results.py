"""The runner's counts, from a real CTest run of tests that pass, fail, crash and skip."""

import contextlib
import io
import os
import subprocess
import tempfile
import unittest
from pathlib import Path

from results import Results, excerpt
from suite import Suite

DATA_SH = Path(__file__).resolve().parents[1] / "support/data.sh"
E2E_SH = DATA_SH.parents[1] / "e2e/lib.sh"


def case(name: str, verdict: str, says: str = "") -> str:
    """A shell command that prints what cmocka prints for one case."""
    return f"echo '[ RUN      ] {name}'; echo '{says}'; echo '[  {verdict}  ] {name}'; "


def count(script: str | None, with_data: bool) -> str:
    """The last line of a run with this one script, or with a program that does not exist. The
    public data has one folder, gaia-x."""
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        (folder / "data/gaia-x").mkdir(parents=True)
        (folder / "script").write_text(f"set -u; . '{DATA_SH}'; {script}")
        (folder / "CTestTestfile.cmake").write_text(
            f"add_test(one {'bash script' if script else './missing'})\n"
            "set_tests_properties(one PROPERTIES SKIP_RETURN_CODE 77 LABELS any)\n")
        suite = Suite(name, f"{name}/data" if with_data else "", Results())
        with contextlib.redirect_stdout(io.StringIO()):
            suite.run_without_data("default", {"one": []})
            suite.run_postponed()
        return suite.results.summary().splitlines()[-1]


class Counts(unittest.TestCase):
    def expect(self, script: str | None, passed: int, failed: int, skipped: int,
               with_data: bool = True) -> None:
        self.assertEqual(count(script, with_data),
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

    def test_the_error_of_a_test_follows_the_logs_of_its_nodes(self) -> None:
        script = f". '{E2E_SH}'; seq 100 | tee $SCRATCH/{{a,b,c,d,e}}.log >/dev/null; fail 'no hit'"
        done = subprocess.run(["bash", "-c", script], env={**os.environ, "FEDCAT": "/bin/true"},
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
        lines = excerpt(done.stdout)
        self.assertIn("100", lines)
        self.assertIn("no hit", lines[-1])


if __name__ == "__main__":
    unittest.main()
