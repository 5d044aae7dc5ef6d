"""Searches with facet counts, and their expected answers, worked out from the offers themselves."""

import json
import random
import re
import statistics
import time
from collections import Counter
from collections.abc import Callable, Iterable
from io import BufferedRWPair
from typing import NamedTuple

FACETS = ("country", "theme", "provider")
TOP = 20  # hits on the page, and values of a facet
WARM, TIMED = 10, 40  # searches of each kind
EXACT_SHARE_MIN = 0.75  # of fedcat's answers; synonyms may add hits to the others


class Answer(NamedTuple):
    """Facet values are left out, because fedcat maps themes to the EU's vocabulary."""

    total: int
    keys: list[str]
    counts: list[list[int]]  # for each of FACETS, the largest first


def exchange(stream: BufferedRWPair, request: str, media_type: str = "",
             body: bytes = b"") -> bytes:
    """The body of an HTTP response. http.client would take about as long as a fast search."""
    headers = f"Content-Type: {media_type}\r\nContent-Length: {len(body)}\r\n" if body else ""
    stream.write(f"{request} HTTP/1.1\r\nHost: 127.0.0.1\r\nCache-Control: no-cache\r\n"
                 f"{headers}\r\n".encode() + body)
    stream.flush()
    status, length = stream.readline(), 0
    while header := stream.readline().strip():
        if header.lower().startswith(b"content-length:"):
            length = int(header.split(b":")[1])
    answer = stream.read(length)
    if not status.startswith(b"HTTP/1.1 20") or not answer:
        raise RuntimeError(f"{request} failed: {(status + answer).decode()}")
    return answer


def draw(offers: Iterable[bytes]) -> dict[str, list[str]]:
    """The queries of each row. An offer's name is three common words and a rare number."""
    names = [json.loads(offer)["credentialSubject"]["gx:name"].split() for offer in offers]
    common = sorted({word for name in names for word in name[:-1]})
    rare = sorted({name[-1] for name in names if len(name[-1]) == 4})
    seeded, count = random.Random(1), WARM + TIMED
    return {"search_rare_ms": seeded.sample(rare, count),
            "search_common_ms": seeded.sample(common, count),
            "search_two_ms": [" ".join(seeded.sample(common, 2)) for _ in range(count)]}


class Searches:
    """With words from `sample`, over `offers`, of which the first with each key counts."""

    def __init__(self, sample: Iterable[bytes], offers: Iterable[bytes]) -> None:
        self.queries = draw(sample)
        wanted = {word for row in self.queries.values() for query in row for word in query.split()}
        self.keys: dict[str, list[str]] = {word: [] for word in wanted}
        self.facets: dict[str, tuple[str, ...]] = {}
        for offer in map(json.loads, offers):
            key, subject = offer["id"], offer["credentialSubject"]
            if key in self.facets:
                continue
            self.facets[key] = (subject["gx:legalAddress"]["gx:countryCode"],
                                subject["dcat:theme"], subject["gx:providedBy"]["id"])
            text = " ".join([key, subject["gx:name"], *subject["gx:keyword"],
                             subject["dcat:theme"], subject["gx:description"]["@value"]])
            for word in wanted.intersection(re.findall(r"\w+", text)):
                self.keys[word].append(key)

    def is_exact(self, query: str, answer: Answer) -> bool:
        """Whether it is the expected answer. Raises an error unless it is that or has more hits."""
        keys = set.intersection(*(set(self.keys[word]) for word in query.split()))
        counts = [sorted(Counter(values).values(), reverse=True)[:TOP]
                  for values in zip(*(self.facets[key] for key in keys))]
        if len(set(answer.keys)) == min(TOP, answer.total):
            if answer.total > len(keys) and sum(answer.counts[0]) == answer.total:
                return False
            if (answer.total, answer.counts) == (len(keys), counts) and keys >= set(answer.keys):
                return True
        raise RuntimeError(f"the search for '{query}' should find {len(keys)} offers with the "
                           f"facet counts {counts}, but gave {answer}")

    def measure(self, ask: Callable[[str], bytes], read: Callable[[bytes], Answer],
                synonyms: bool = False) -> dict[str, float]:
        """Each row's median in milliseconds. Only `ask` is timed; every answer is checked."""
        found = {}
        for row, queries in self.queries.items():
            times, responses = [], []
            for query in queries:
                start = time.monotonic()
                responses.append(ask(query))
                times.append((time.monotonic() - start) * 1e3)
            wider = [query for query, response in zip(queries, responses)
                     if not self.is_exact(query, read(response))]
            if len(wider) > (len(queries) * (1 - EXACT_SHARE_MIN) if synonyms else 0):
                raise RuntimeError(f"these searches find too many offers: {', '.join(wider)}")
            found[row] = statistics.median(times[WARM:])
        return found
