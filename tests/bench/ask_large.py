"""Searches of a node that has the offers of offers.sh, for tests/bench/large: one after another,
each kind in its turn, first with nothing cached and then the same again. Prints how many
milliseconds they took, and fails when one does not find what is there.

    python3 ask_large.py HOST:PORT OFFERS
"""

import http.client
import itertools
import json
import random
import sys
import time

EACH = 300
WORDS = ["".join(parts) for parts in itertools.product(
    "st gr pla cor ven tal mer sol bir dun fer hal kom lus nor pin rud sar tev wil".split(),
    "a e i o u ar er in on us".split(),
    "age ort ium ance uble ider atic orum elle usk".split())]


def kinds(offers: int) -> dict:
    """What is typed, by its kind."""
    return {
        "a rare word": lambda: str(random.randint(1, offers)),
        "a word": lambda: random.choice(WORDS),
        "two words": lambda: "+".join(random.sample(WORDS, 2)),
        "a word that all have, and another": lambda: "storage+" + random.choice(WORDS),
    }


def search(connection: http.client.HTTPConnection, text: str) -> float:
    """Milliseconds."""
    begun = time.monotonic()
    connection.request("GET", f"/v1/search?q={text}", headers={"Cache-Control": "no-cache"})
    answer = connection.getresponse()
    body = answer.read()
    took_ms = (time.monotonic() - begun) * 1000
    if answer.status != 200 or json.loads(body)["total"] == 0:
        sys.exit(f"a search for {text}: {answer.status} {body[:200]!r}")
    return took_ms


def main() -> None:
    """Asks and prints."""
    connection = http.client.HTTPConnection(sys.argv[1], timeout=300)
    typed = kinds(int(sys.argv[2]))
    for title in ("searches with nothing cached", "the same again"):
        random.seed(1)
        took_ms: dict = {kind: [] for kind in typed}
        for _ in range(EACH):
            for kind, text in typed.items():
                took_ms[kind].append(search(connection, text()))
        print(f"{title}: median, 99th percentile")
        for kind, times in took_ms.items():
            times.sort()
            print(f"    {kind:40} {times[EACH // 2]:.1f} ms, {times[EACH * 99 // 100]:.1f} ms")


main()
