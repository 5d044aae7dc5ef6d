"""Runs the tests of one build folder with CTest."""

import json
import os
import re
import subprocess
import threading
import time
from collections.abc import Collection, Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from pathlib import Path

from results import Results

STARTED = time.monotonic()
STAGES: list[tuple[float, float, str]] = []  # start, duration and name
COUNTING = threading.Lock()  # guards the results of suites that run at the same time
OUTPUT_BYTES_MAX = str(16 << 20)  # of one test in the report; CTest's default would cut cases off

Tests = dict[str, list[str]]  # the labels of each test (tests/add_test.cmake)


@contextmanager
def stage(name: str) -> Iterator[None]:
    """Announces a stage and notes its time."""
    start = time.monotonic() - STARTED
    print(f"== {name} ({start:.0f} s)\n", end="", flush=True)
    try:
        yield
    finally:
        STAGES.append((start, time.monotonic() - STARTED - start, name))


def stage_times() -> str:
    """A table of the stages, some of which overlap."""
    lines = [f"{start:6.0f} {seconds:6.0f}  {name}" for start, seconds, name in sorted(STAGES)]
    total = f"{0:6} {time.monotonic() - STARTED:6.0f}  in all"
    return "\n".join(["Start and duration of each stage, in seconds:", *lines, total])


def exactly(names: Collection[str]) -> list[str]:
    """CTest's options for these tests and the fixtures that they need."""
    return ["-R", "^(" + "|".join(re.escape(name) for name in names) + ")$"]


@dataclass
class Suite:
    """The tests of a build folder. `data` is the folder of public data, or empty."""

    folder: str
    data: str
    results: Results
    jobs_per_core: int = 3  # tests with daemons, browsers or disks mostly wait
    environment: dict[str, str] = field(default_factory=lambda: dict(os.environ))
    postponed: list[str] = field(default_factory=list)

    def tests(self, *selection: str) -> Tests:
        command = ["ctest", "--test-dir", self.folder, "--show-only=json-v1", *selection]
        text = subprocess.run(command, check=True, capture_output=True, text=True).stdout
        return {
            test["name"]: next(it["value"] for it in test["properties"] if it["name"] == "LABELS")
            for test in json.loads(text[text.index("{"):])["tests"]
        }

    def run_without_data(self, part: str, tests: Tests) -> None:
        """Runs tests as in a plain clone. Those that ask for the data wait for run_postponed."""
        later = [name for name, labels in tests.items() if self.data and "data" in labels]
        self.postponed += later
        if len(later) < len(tests):
            self.postponed += self.run(part, exactly(tests.keys() - later), "", "")

    def run_postponed(self) -> None:
        if self.postponed:
            selection = [*exactly(self.postponed), "--fixture-exclude-any", ".*"]  # they have run
            self.run("data", selection, self.data, " [with the public data]")

    def run(self, part: str, selection: list[str], data: str, suffix: str) -> list[str]:
        """Runs and counts tests. Returns those that are not counted because they need the data."""
        report = Path(self.folder, f"results-{part}.xml").resolve()
        with stage(f"running {len(self.tests(*selection))} tests in {self.folder}, "
                   f"{'with' if data else 'without'} the public data"):
            status = self.run_ctest(selection, report, data, suffix)
        with COUNTING:
            failed_before = len(self.results.failed)
            postponed = []
            if report.exists():
                postponed = self.results.add_report(report, suffix, postpone=data != self.data)
            if status != 0 and len(self.results.failed) == failed_before:
                self.results.failed.append(("ctest", f"it ended with status {status}"))
        return postponed

    def run_ctest(self, selection: list[str], report: Path, data: str, suffix: str) -> int:
        jobs = self.jobs_per_core * len(os.sched_getaffinity(0))
        command = ["ctest", "--test-dir", self.folder, "-j", str(jobs), *selection,
                   "--output-junit", str(report), "--test-output-size-passed", OUTPUT_BYTES_MAX,
                   "--test-output-size-failed", OUTPUT_BYTES_MAX]
        with subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True,
                              errors="replace",
                              env={**self.environment, "FEDCAT_TEST_DATA": data}) as ctest:
            for line in ctest.stdout or ():
                if re.match(r" *\d+/\d+ Test", line):
                    print(f"{line.rstrip()}{suffix}\n", end="", flush=True)
        return ctest.returncode
