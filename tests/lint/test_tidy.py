"""tidy.py may skip work, but no finding in what has changed."""

import json
import os
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

TIDY = Path(__file__).resolve().with_name("tidy.py")
NESTED = "int sign(int n) { return n ? (n > 0 ? 1 : -1) : 0; }\n"


class Tidy(unittest.TestCase):
    """a.c divides by a number that it gets through outer.h from inner.h."""

    def setUp(self) -> None:
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.root = Path(folder.name).resolve()
        self.write(".clang-tidy", "WarningsAsErrors: '*'\nChecks: -*,clang-analyzer-core.*,"
                   "readability-avoid-nested-conditional-operator\n")
        self.write("tests/.clang-tidy", "InheritParentConfig: true\n")
        self.write("a.c", '#include "outer.h"\nint f(void) { int n = DIVISOR; return 6 / n; }\n')
        self.write("outer.h", '#include "inner.h"\n')
        self.write("inner.h", "#define DIVISOR 2\n")
        self.write("compile_commands.json", json.dumps([{
            "directory": str(self.root), "file": f"{self.root}/a.c",
            "command": f"gcc -o a.o -c {self.root}/a.c"}]))

    def write(self, name: str, text: str) -> None:
        (self.root / name).parent.mkdir(exist_ok=True)
        (self.root / name).write_text(text)

    def commit(self) -> None:
        git = "git -c user.name=Test -c user.email=test@example.org"
        subprocess.run(f"git init && git add . && {git} commit -m baseline", shell=True, check=True,
                       cwd=self.root, capture_output=True)

    def expect(self, finding: str, *options: str) -> None:
        done = subprocess.run(
            [sys.executable, TIDY, *options, ".", "a.c", "outer.h", "inner.h"], cwd=self.root,
            env={**os.environ, "FEDCAT_LINT_CACHE": "cache"}, capture_output=True, text=True)
        self.assertEqual(done.returncode, 1 if finding else 0, done.stdout + done.stderr)
        self.assertIn(finding, done.stdout)

    def test_a_changed_header_brings_the_path_analysis_back(self) -> None:
        self.commit()
        self.expect("", "--baseline", "HEAD")
        self.write("inner.h", "#define DIVISOR 0\n")
        self.expect("core.DivideZero", "--baseline", "HEAD")

    def test_unchanged_files_are_analysed_only_without_a_baseline(self) -> None:
        self.write("inner.h", "#define DIVISOR 0\n")
        self.commit()
        self.expect("", "--baseline", "HEAD")
        self.expect("core.DivideZero")
        self.expect("core.DivideZero", "--baseline", "missing")

    def test_unchanged_files_get_the_other_checks(self) -> None:
        self.write("inner.h", f"#define DIVISOR 2\n{NESTED}")
        self.commit()
        self.expect("nested-conditional", "--baseline", "HEAD")

    def test_the_cache_keeps_no_failure_and_misses_no_change(self) -> None:
        self.expect("")
        self.assertEqual(len(list((self.root / "cache").iterdir())), 1)
        self.write("inner.h", "#define DIVISOR 0\n")
        self.expect("core.DivideZero")
        self.expect("core.DivideZero")


if __name__ == "__main__":
    unittest.main()
