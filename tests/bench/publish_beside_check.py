"""Publishes offers one at a time for tests/bench/healing, while it switches the node's background
check on and off. Prints the median latency of each setting.

    python3 publish_beside_check.py HOST:PORT TOKEN PARTICIPANT HOME PID
"""

import http.client
import itertools
import json
import os
import random
import re
import signal
import statistics
import sys
import time
from pathlib import Path

ON, OFF = "1", "never"
ROUNDS = 12
TURN_S = 0.6
SETTLE_S = 0.2  # after a reload; the check reads a batch every 0.1 s
FIRST_CHECK_S = 1.5  # until a node's first check has begun


class Publisher:
    """One HTTP connection to the node."""

    def __init__(self, address, token, participant):
        self.connection = http.client.HTTPConnection(address, timeout=60)
        self.path = f"/v1/participants/{participant}/entries"
        self.headers = {"Authorization": f"Bearer {token}", "Content-Type": "application/json"}
        self.numbers = itertools.count()

    def publish(self):
        """Returns the milliseconds until the answer."""
        number = next(self.numbers)
        body = json.dumps({"id": f"urn:late:{number}", "name": f"Late {number}"}).encode()
        begun = time.perf_counter()
        self.connection.request("POST", self.path, body, self.headers)
        answer = self.connection.getresponse()
        text = answer.read()
        if answer.status >= 300:
            sys.exit(f"a publish got status {answer.status}: {text.decode()}")
        return (time.perf_counter() - begun) * 1000

    def publish_for(self, seconds):
        """Random pauses keep the requests out of step with the check's batches."""
        end, took_ms = time.monotonic() + seconds, []
        while time.monotonic() < end:
            took_ms.append(self.publish())
            time.sleep(random.uniform(0.001, 0.003))
        return took_ms


def switch(home, pid, setting):
    config = home / "fedcat.yaml"
    text = re.sub(r"(?m)^verify_every:.*", f"verify_every: {setting}", config.read_text("utf-8"))
    config.write_text(text, "utf-8")
    os.kill(pid, signal.SIGHUP)


def main():
    publisher = Publisher(*sys.argv[1:4])
    home, pid = Path(sys.argv[4]), int(sys.argv[5])
    switch(home, pid, ON)
    publisher.publish_for(FIRST_CHECK_S)
    took_ms, ratios = {ON: [], OFF: []}, []
    for _ in range(ROUNDS):
        turns = {ON: [], OFF: []}
        for setting in (ON, OFF, OFF, ON):  # cancels a steady drift
            switch(home, pid, setting)
            publisher.publish_for(SETTLE_S)
            turns[setting] += publisher.publish_for(TURN_S)
        ratios.append(statistics.median(turns[ON]) / statistics.median(turns[OFF]))
        for setting, times in turns.items():
            took_ms[setting] += times

    for name, setting in (("off", OFF), ("on", ON)):
        times = took_ms[setting]
        print(f"publish, check {name:3}: median {statistics.median(times):.3f} ms, 99th percentile "
              f"{statistics.quantiles(times, n=100)[-1]:.1f} ms, of {len(times)}")
    change = statistics.median(took_ms[ON]) / statistics.median(took_ms[OFF]) - 1
    low, middle, high = (100 * (ratio - 1) for ratio in statistics.quantiles(ratios, n=4))
    print(f"the check changes the median by {100 * change:+.1f} % (target: under 5 %); "
          f"quartiles of {ROUNDS} rounds: {low:+.1f}, {middle:+.1f} and {high:+.1f} %")


main()
