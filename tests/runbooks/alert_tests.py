#!/usr/bin/env python3
"""Writes the cases of alert_cases.txt as test files for `promtool test rules`.

Usage: alert_tests.py RULES FOLDER. Fails if an alert lacks a case in which it fires or is quiet.
"""

import json
import re
import sys
from pathlib import Path


def series(text: str) -> dict[str, str]:
    selector, values = text.rsplit("=", 1)
    name, _, labels = selector.rstrip("}").partition("{")
    return {"series": f'{name}{{job="fedcat",instance="a",{labels}}}',
            "values": values.replace(",", " ")}


def case(alert: str, outcome: str, minute: str, inputs: list[str]) -> dict[str, object]:
    outcome, _, severity = outcome.partition(":")
    labels = f'alertname="{alert}",alertstate="firing"'
    if severity:
        labels += f',severity="{severity}"'
    firing = f"count by (instance) (ALERTS{{{labels}}})"
    samples = [{"labels": '{instance="a"}', "value": 1}] if outcome == "fires" else []
    return {
        "interval": "1m",
        "input_series": [series(text) for text in inputs],
        "promql_expr_test": [{"expr": firing, "eval_time": f"{minute}m", "exp_samples": samples}],
    }


def main(rules: Path, folder: Path) -> None:
    lines = Path(__file__).with_name("alert_cases.txt").read_text(encoding="utf-8").splitlines()
    rows = [("Fedcat" + line).split() for line in lines if not line.startswith("#")]
    alerts = re.findall(r"- alert: (\w+)", rules.read_text(encoding="utf-8"))
    wanted = {(alert, outcome) for alert in alerts for outcome in ("fires", "quiet")}
    unmatched = wanted.symmetric_difference((row[0], row[1].partition(":")[0]) for row in rows)
    if unmatched:
        sys.exit(f"alert_cases.txt does not match the rules: {sorted(unmatched)}")
    # Long cases are evaluated less often, to save time.
    for interval, long in (("1m", False), ("1h", True)):
        tests = [case(row[0], row[1], row[2], row[3:]) for row in rows
                 if (int(row[2]) > 120) == long]
        content = {"rule_files": [str(rules)], "evaluation_interval": interval, "tests": tests}
        (folder / f"alerts-{interval}.yml").write_text(json.dumps(content), encoding="utf-8")


if __name__ == "__main__":
    main(Path(sys.argv[1]), Path(sys.argv[2]))
