"""Fails unless enough operations succeeded, so that a run of refusals cannot pass.

Usage: tally.py RESPONSES PERCENT
"""

import json
import sys
from pathlib import Path

description = json.loads(Path("openapi.json").read_text())
operations = {
    operation["operationId"]
    for item in description["paths"].values()
    for operation in item.values()
    if any(status.startswith("2") for status in operation["responses"])
}
responses = [line.split() for line in Path(sys.argv[1]).read_text().splitlines()]
succeeded = {name for name, status in responses if status.startswith("2")}
print(f"{len(responses)} requests; {len(succeeded)} of {len(operations)} operations gave a 2xx")
print("no 2xx:", *sorted(operations - succeeded))
if 100 * len(succeeded) < int(sys.argv[2]) * len(operations):
    sys.exit(f"fewer than {sys.argv[2]} % of the operations succeeded")
