"""Runs the tests of one build folder with CTest."""

import json
import os
import re
import subprocess
import time
from collections.abc import Collection
from dataclasses import dataclass, field
from pathlib import Path

from results import Results

STARTED = time.monotonic()
STAGES: list[tuple[str, float, float]] = []  # name, and the clock and CPU time at its start
OUTPUT_BYTES_MAX = str(16 << 20)  # of one test in the report; CTest's default would cut cases off

Tests = dict[str, list[str]]  # the labels of each test (tests/add_test.cmake)


def heading(text: str) -> None:
    """Begins a stage."""
    STAGES.append((text, time.monotonic(), os.times().children_user + os.times().children_system))
    print(f"== {text} ({time.monotonic() - STARTED:.0f} s)", flush=True)


def stage_times() -> str:
    """A table of the stages that have ended."""
    lines = [f"{end[1] - begin[1]:6.0f} {end[2] - begin[2]:6.0f}  {begin[0]}"
             for begin, end in zip(STAGES, STAGES[1:])]
    return "\n".join(["Seconds and CPU seconds of each stage:", *lines])


def exactly(names: Collection[str]) -> list[str]:
    """CTest's options for these tests and the fixtures that they need."""
    return ["-R", "^(" + "|".join(re.escape(name) for name in names) + ")$"]


@dataclass
class Suite:
    """The tests of a build folder. `data` is the folder of public data, or empty."""

    folder: str
    data: str
    results: Results
    environment: dict[str, str] = field(default_factory=lambda: dict(os.environ))
    postponed: list[str] = field(default_factory=list)

    def tests(self, *selection: str) -> Tests:
        command = ["ctest", "--test-dir", self.folder, "--show-only=json-v1", *selection]
        text = subprocess.run(command, check=True, capture_output=True, text=True).stdout
        return {
            test["name"]: next(it["value"] for it in test["properties"] if it["name"] == "LABELS")
            for test in json.loads(text[text.index("{"):])["tests"]
        }

    def run_without_data(self, stage: str, names: Collection[str]) -> None:
        """Runs tests as in a plain clone. Those that ask for the data wait for run_postponed."""
        self.postponed += self.run(stage, exactly(names), "", "")

    def run_postponed(self) -> None:
        if self.postponed:
            selection = [*exactly(self.postponed), "--fixture-exclude-any", ".*"]  # they have run
            self.run("data", selection, self.data, " [with the public data]")

    def run(self, stage: str, selection: list[str], data: str, suffix: str) -> list[str]:
        """Runs and counts tests. Returns those that are not counted because they need the data."""
        heading(f"running {len(self.tests(*selection))} tests in {self.folder}, "
                f"{'with' if data else 'without'} the public data")
        report = Path(self.folder, f"results-{stage}.xml").resolve()
        jobs = 2 * len(os.sched_getaffinity(0))  # tests with daemons, browsers or disks mostly wait
        command = ["ctest", "--test-dir", self.folder, "-j", str(jobs), *selection,
                   "--output-junit", str(report), "--test-output-size-passed", OUTPUT_BYTES_MAX,
                   "--test-output-size-failed", OUTPUT_BYTES_MAX]
        with subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True,
                              errors="replace",
                              env={**self.environment, "FEDCAT_TEST_DATA": data}) as ctest:
            for line in ctest.stdout or ():
                if re.match(r" *\d+/\d+ Test", line):
                    print(line, end="", flush=True)
        failed_before = len(self.results.failed)
        postponed = []
        if report.exists():
            postponed = self.results.add_report(report, suffix, postpone=data != self.data)
        if ctest.returncode != 0 and len(self.results.failed) == failed_before:
            self.results.failed.append(("ctest", f"it ended with status {ctest.returncode}"))
        return postponed
