"""Counts results from the tests' exit statuses and output.

Each cmocka case counts as one test, and so does every other program or script. A script's line
"SKIP: reason" that does not end it stands for a part that did not run, and counts as skipped.
"""

import re
from dataclasses import dataclass, field

SKIP_STATUS = 77
CASE = re.compile(r"\[ RUN      \] (.*)")
VERDICT = re.compile(r"\[ *(OK|FAILED|SKIPPED) *\] (.*)")
REASON = re.compile(r"^SKIP: (.*)", re.MULTILINE)
NEEDS_DATA = "FEDCAT_TEST_DATA"  # every skip for lack of the public data names this variable
NO_REASON = "it was skipped without a line 'SKIP: reason'"
NODE_LOGS = re.compile(r"^--- failed with \d+; last lines of the nodes' logs$", re.MULTILINE)
# What Node.js prints for a subtest that passed: its heading, its verdict and a block of details.
PASSED_SUBTEST = re.compile(r"^(?: *# Subtest: .*\n)? *ok \d+ - .*\n *---\n(?:.*\n)*? *\.\.\.\n",
                            re.MULTILINE)


def excerpt(output: str) -> list[str]:
    """The end of a failed test's output, without the subtests that passed. Its own error comes
    after the nodes' logs, not before."""
    own, *logs = NODE_LOGS.split(output, maxsplit=1)
    lines = PASSED_SUBTEST.sub("", own).strip().splitlines()
    lines = [line for line in lines[:-60] if line.lstrip().startswith("not ok ")] + lines[-60:]
    if not logs:
        return lines
    return [*logs[0].strip().splitlines()[-60:], "", "==> the test's output <==", *lines]


@dataclass
class Results:
    """What passed, failed and was skipped. The lists hold (test, output or reason)."""

    passed: int = 0
    failed: list[tuple[str, str]] = field(default_factory=list)
    skipped: list[tuple[str, str]] = field(default_factory=list)
    times: list[tuple[float, float, str]] = field(default_factory=list)  # CPU, elapsed, test

    @classmethod
    def of_test(cls, name: str, status: int, output: str) -> "Results":
        """Counts one program or script."""
        own = cls()
        if CASE.search(output):
            own.add_cases(name, output)
        elif status == SKIP_STATUS:
            own.add_skip(name, output)
        elif status == 0:
            own.passed += 1
            own.skipped += [(f"{name} (a part)", reason) for reason in REASON.findall(output)]
        # A program can fail after its last case, as it does when it leaks.
        if status not in (0, SKIP_STATUS) and not own.failed:
            own.failed.append((name, output.strip() or f"it ended with status {status}"))
        return own

    def add(self, other: "Results") -> None:
        self.passed += other.passed
        self.failed += other.failed
        self.skipped += other.skipped
        self.times += other.times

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

    def costliest(self) -> str:
        """The twenty tests that took the most processor time, which is what limits a run."""
        lines = [f"{cpu_s:6.0f} {seconds:6.0f}  {name}"
                 for cpu_s, seconds, name in sorted(self.times, reverse=True)[:20]]
        total = f"{sum(cpu_s for cpu_s, _, _ in self.times):6.0f} {'':6}  all tests"
        return "\n".join(["Processor time and duration of the costliest tests, in seconds:",
                          *lines, total])

    def failures(self) -> str:
        """The failures with the end of their output."""
        lines = []
        for name, output in self.failed:
            lines += ["", f"--- {name} failed:", *excerpt(output)]
        return "\n".join(lines)

    def summary(self, remarks: list[str]) -> str:
        """The failures again, the skips by reason, the remarks, and the totals."""
        lines = [self.failures()] if self.failed else []
        by_reason: dict[str, list[str]] = {}
        for name, reason in self.skipped:
            by_reason.setdefault(reason, []).append(name)
        for reason, names in by_reason.items():
            lines += ["", f"Skipped: {reason}", *(f"  {name}" for name in names)]
        if self.failed:
            lines += ["", "Failed:", *(f"  {name}" for name, _ in self.failed)]
        totals = f"{self.passed} passed, {len(self.failed)} failed, {len(self.skipped)} skipped"
        return "\n".join([*lines, "", *remarks, totals])


def asks_for_data(status: int, output: str) -> bool:
    """Whether a test did not fail, but skipped something for lack of the public data."""
    skips = "".join(REASON.findall(output))
    return NEEDS_DATA in skips and not Results.of_test("", status, output).failed
