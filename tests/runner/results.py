"""Counts the results in CTest's JUnit report.

Each cmocka case counts as one test, and so does every other program or script. A script's line
"SKIP: reason" that does not end it stands for a part that did not run, and counts as skipped.
"""

import re
from dataclasses import dataclass, field
from pathlib import Path
from xml.etree import ElementTree

CASE = re.compile(r"\[ RUN      \] (.*)")
VERDICT = re.compile(r"\[ *(OK|FAILED|SKIPPED) *\] (.*)")
REASON = re.compile(r"^SKIP: (.*)", re.MULTILINE)
NEEDS_DATA = "FEDCAT_TEST_DATA"  # every skip for lack of the public data names this variable
NO_REASON = "it was skipped without a line 'SKIP: reason'"
NODE_LOGS = re.compile(r"^--- failed with \d+; last lines of the nodes' logs$", re.MULTILINE)


def excerpt(output: str) -> list[str]:
    """The end of a failed test's output, with its own error after the nodes' logs, not before."""
    own, *logs = NODE_LOGS.split(output, maxsplit=1)
    lines = own.strip().splitlines()[-60:]
    if not logs:
        return lines
    return [*logs[0].strip().splitlines()[-60:], "", "==> the test's output <==", *lines]


@dataclass
class Results:
    """What passed, failed and was skipped. The lists hold (test, output or reason)."""

    passed: int = 0
    failed: list[tuple[str, str]] = field(default_factory=list)
    skipped: list[tuple[str, str]] = field(default_factory=list)
    times: list[tuple[float, str]] = field(default_factory=list)

    def slowest(self) -> str:
        """The twenty tests that took longest."""
        lines = [f"{seconds:6.0f}  {name}" for seconds, name in sorted(self.times)[:-21:-1]]
        return "\n".join(["Seconds of the slowest tests:", *lines])

    def add_skip(self, name: str, output: str) -> None:
        """Counts a skipped test, or a failed one if its output gives no reason."""
        reasons = REASON.findall(output)
        if reasons:
            self.skipped.append((name, reasons[-1]))
        else:
            self.failed.append((name, f"{output}\n{NO_REASON}"))

    def add_cases(self, name: str, output: str) -> None:
        """Counts the cases of a cmocka program. One that never ended has crashed or hung."""
        parts = CASE.split(output)
        for case, text in zip(parts[1::2], parts[2::2]):
            verdict = next((m[1] for m in VERDICT.finditer(text) if m[2] == case), "FAILED")
            if verdict == "OK":
                self.passed += 1
            elif verdict == "SKIPPED":
                self.add_skip(f"{name}: {case}", text)
            else:
                self.failed.append((f"{name}: {case}", text))

    def add_test(self, name: str, outcome: str, output: str) -> None:
        """Counts one CTest test, whose outcome is passed, failed or skipped."""
        failed_before = len(self.failed)
        if CASE.search(output):
            self.add_cases(name, output)
        elif outcome == "skipped":
            self.add_skip(name, output)
        elif outcome == "passed":
            self.passed += 1
            self.skipped += [(f"{name} (a part)", reason) for reason in REASON.findall(output)]
        # A program can fail after its last case, as it does when it leaks.
        if outcome == "failed" and len(self.failed) == failed_before:
            self.failed.append((name, output))

    def add_report(self, report: Path, suffix: str = "", postpone: bool = False) -> list[str]:
        """Counts the tests of a report; `suffix` is appended to their names. With `postpone`, tests
        that lacked the public data and did not fail are returned instead, to be run with it."""
        postponed = []
        for test in ElementTree.parse(report).iter("testcase"):
            not_run = test.find("skipped")
            why = "" if not_run is None else not_run.get("message", "")
            if why == "SKIP_RETURN_CODE=77":
                outcome = "skipped"
            else:
                outcome = "passed" if test.get("status") == "run" else "failed"
            name, output = test.get("name", ""), test.findtext("system-out") or why
            self.times.append((float(test.get("time", 0)), name + suffix))
            own = Results()
            own.add_test(name + suffix, outcome, output)
            if postpone and not own.failed and NEEDS_DATA in "".join(REASON.findall(output)):
                postponed.append(name)
            else:
                self.passed += own.passed
                self.failed += own.failed
                self.skipped += own.skipped
        return postponed

    def summary(self) -> str:
        """The failures with the end of their output, the skips by reason, and the totals."""
        lines = []
        for name, output in self.failed:
            lines += ["", f"--- {name} failed:", *excerpt(output)]
        by_reason: dict[str, list[str]] = {}
        for name, reason in self.skipped:
            by_reason.setdefault(reason, []).append(name)
        for reason, names in by_reason.items():
            lines += ["", f"Skipped: {reason}", *(f"  {name}" for name in names)]
        if self.failed:
            lines += ["", "Failed:", *(f"  {name}" for name, _ in self.failed)]
        totals = f"{self.passed} passed, {len(self.failed)} failed, {len(self.skipped)} skipped"
        return "\n".join([*lines, "", totals])
