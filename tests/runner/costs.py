"""The table of costs, costs.txt: how long each test, install and build took when it was measured.

As a program, it updates the table from the output of a run. Start it in the project's root:

    ./tests/run NAME... | python3 tests/runner/costs.py
"""

import re
import sys
from collections.abc import Iterable
from functools import cache
from pathlib import Path
from typing import NamedTuple

from errors import UsageError

TABLE = Path("tests/runner/costs.txt")
HEADING = """\
# What tests, installs and builds cost, in seconds, on two busy cores of an AMD EPYC. CI chooses its
# tests by this table (docs/develop/testing.md), and tests/runner/costs.py updates it.
#
#   CPU  duration  name
"""
ROW = re.compile(r" *(\d+(?:\.\d+)?) +(\d+) +(\S.*)")
# Only a test that has passed gets a row, because a row admits a nightly test to CI.
PASSED_TEST = re.compile(r" *\d+/\d+ +passed +(?P<s>[\d.]+) s +(?P<cpu>[\d.]+) s CPU  (?P<name>.*)")
FINISHED_STEP = re.compile(r"== (?P<name>.*) took (?P<s>[\d.]+) s, (?P<cpu>[\d.]+) s of CPU")
# A smaller change is noise, and would only clutter the table's history.
NOISE_SHARE, NOISE_S = 0.25, 1.0
LONG_S = 200


class Cost(NamedTuple):
    cpu_s: float
    seconds: float


@cache
def read_costs() -> dict[str, Cost]:
    """By the title of a test, or the name of a step."""
    costs: dict[str, Cost] = {}
    if not TABLE.exists():
        return costs
    for number, line in enumerate(TABLE.read_text().splitlines(), 1):
        if not line.strip() or line.startswith("#"):
            continue
        row = ROW.fullmatch(line.rstrip())
        if not row:
            raise UsageError(f"{TABLE}:{number}: expected CPU seconds, a duration and a name")
        costs[row[3]] = Cost(float(row[1]), float(row[2]))
    return costs


def is_noise(old: float, new: float) -> bool:
    return abs(new - old) <= max(NOISE_S, NOISE_SHARE * old)


def updated(costs: dict[str, Cost], output: Iterable[str]) -> dict[str, Cost]:
    """The costs with the measurements in these lines of a run's output."""
    costs = dict(costs)
    for line in output:
        step = FINISHED_STEP.fullmatch(line.rstrip())
        found = step or PASSED_TEST.fullmatch(line.rstrip())
        if not found:
            continue
        new = Cost(float(found["cpu"]), float(found["s"]))
        old = costs.get(found["name"])
        # Durations vary with the load, and matter only when they are long.
        is_much_longer = old and new.seconds > max(LONG_S, 2 * old.seconds)
        if old and is_noise(old.cpu_s, new.cpu_s) and not is_much_longer:
            continue
        # The table has the cost with empty caches. A step that was quicker probably found one.
        if old and step and new.cpu_s < old.cpu_s:
            continue
        costs[found["name"]] = new
    return costs


def main() -> None:
    if not TABLE.parent.is_dir():
        raise UsageError("start this program in the project's root")
    before, output = read_costs(), list(sys.stdin)
    if not updated({}, output):
        raise UsageError("the input has no test that passed: it must be the output of tests/run")
    after = updated(before, output)
    rows = [f"{cost.cpu_s:7.1f} {cost.seconds:9.0f}  {name}\n"
            for name, cost in sorted(after.items())]
    TABLE.write_text(HEADING + "".join(rows))
    changed = sum(1 for name in after if after[name] != before.get(name))
    print(f"{TABLE}: {changed} of {len(after)} rows are new or changed")


if __name__ == "__main__":
    try:
        main()
    except UsageError as error:
        sys.exit(str(error))
