"""The runner's counts, from a real CTest run of tests that pass, fail, crash and skip."""

import os
import subprocess
import tempfile
import unittest
from pathlib import Path

from results import Results, excerpt

DATA_SH = Path(__file__).resolve().parents[1] / "support/data.sh"
E2E_SH = DATA_SH.parents[1] / "e2e/lib.sh"


def case(name: str, verdict: str, says: str = "") -> str:
    """A shell command that prints what cmocka prints for one case."""
    return f"echo '[ RUN      ] {name}'; echo '{says}'; echo '[  {verdict}  ] {name}'; "


def count(script: str | None) -> str:
    """The last line of a run with this one script, or with a program that does not exist."""
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        (folder / "script").write_text(script or "")
        (folder / "CTestTestfile.cmake").write_text(
            f"add_test(one {'bash script' if script else './missing'})\n"
            "set_tests_properties(one PROPERTIES SKIP_RETURN_CODE 77)\n")
        subprocess.run(["ctest", "--output-junit", folder / "report.xml"], cwd=folder,
                       capture_output=True)
        results = Results()
        results.add_report(folder / "report.xml")
        return results.summary().splitlines()[-1]


class Counts(unittest.TestCase):
    def expect(self, script: str | None, passed: int, failed: int, skipped: int) -> None:
        self.assertEqual(count(script), f"{passed} passed, {failed} failed, {skipped} skipped")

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

    def test_a_file_missing_from_the_public_data_fails(self) -> None:
        self.expect(f"FEDCAT_TEST_DATA=.; . '{DATA_SH}'; have_data script", 1, 0, 0)
        self.expect(f"FEDCAT_TEST_DATA=.; . '{DATA_SH}'; have_data gaia-x || true", 0, 1, 0)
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
