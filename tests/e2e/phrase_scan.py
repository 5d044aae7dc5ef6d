"""Compares random searches for phrases and exclusions with a plain scan of the same entries.

phrase_scan.py entries: prints them, one a line.
phrase_scan.py check HOST:PORT: searches a node that has them.
"""
import http.client
import json
import random
import re
import sys
import unicodedata
import urllib.parse
from collections import Counter

COUNT, QUERIES, PAGES = 20000, 90, 4
WORDS = ["zok", "qib", "vux", "jaq", "wyb", "kuq", "xeb", "fyq"]
NUMBERS = ["1", "8", "32", "12345"]
SORTS = ["best", "newest", "price", "-price", "name", "-name"]


def make_text(rng, count):
    words = rng.choices(WORDS + NUMBERS + ["８", "https://zok.example/8/qib"], k=count,
                        weights=[10] * len(WORDS) + [5] * len(NUMBERS) + [1, 1])
    return "".join(word + rng.choice([" ", " ", " ", ", ", " ("]) for word in words).strip(" ,(")


def make_entries():
    """No entry has "end start", although all have both words."""
    rng = random.Random(1)
    prices = rng.sample(range(1, COUNT + 1), COUNT)
    return [{"key": f"urn:x:n{number}", "price": prices[number],
             "name": f"{' '.join(rng.choices(WORDS, k=2))} n{rng.randrange(10 ** 9):09}",
             "description": f"start {make_text(rng, 200 if number % 50 == 0 else 8)} end",
             "language": rng.choice(["de", "fr"])} for number in range(COUNT)]


def document(entry):
    return {"@context": {"@vocab": "https://schema.org/"}, "@id": entry["key"], "@type": "Service",
            "name": entry["name"], "description": entry["description"],
            "inLanguage": entry["language"],
            "offers": {"price": entry["price"], "priceCurrency": "EUR"}}


def spaced(text):
    return f" {' '.join(re.findall('[a-z0-9]+', unicodedata.normalize('NFKC', text)))} "


def make_clause(rng):
    """Whether it excludes, its field, and its words."""
    words = rng.choice([rng.sample(WORDS, 2), rng.choices(WORDS + NUMBERS, k=3),
                        [rng.choice(NUMBERS), rng.choice(WORDS)], [rng.choice(WORDS)]])
    return rng.random() < 0.4, rng.choice(["", "", "", "name", "description"]), " ".join(words)


def scan(entries, clauses, sort):
    found = entries
    for excludes, field, words in clauses:
        found = [entry for entry in found if excludes != (f" {words} " in entry[f"in {field}"])]
    if sort in ("best", "newest"):
        return found
    return sorted(found, key=lambda entry: entry[sort.lstrip("-")], reverse=sort[0] == "-")


class Checker:
    def __init__(self, address):
        self.connection = http.client.HTTPConnection(address)
        self.seen = Counter()
        self.entries = self.newest_first(make_entries())
        for entry in self.entries:
            entry["in name"] = spaced(entry["name"])
            entry["in description"] = spaced(entry["description"])
            entry["in "] = f"{entry['in name']}|{entry['in description']}"

    def get(self, path, **parameters):
        self.connection.request("GET", f"{path}?{urllib.parse.urlencode(parameters)}")
        return self.connection.getresponse().read()

    def search(self, **parameters):
        return json.loads(self.get("/v1/search", **parameters))

    def newest_first(self, entries):
        """The node chooses the order in which the entries of one batch arrive."""
        by_key, page = {entry["key"]: entry for entry in entries}, self.search(sort="newest")
        ordered = [by_key.pop(hit["key"]) for hit in page["hits"]]
        while page["next"]:
            page = self.search(sort="newest", limit=200, cursor=page["next"])
            ordered += [by_key.pop(hit["key"]) for hit in page["hits"]]
        assert not by_key
        return ordered

    def check_counts(self, page, expected):
        limits = page.get("limits_reached", [])
        self.seen.update([*limits, "at_most" if page["at_most"] else "exact"])
        assert page["total"] >= len(expected) if page["at_most"] else page["total"] == len(expected)
        counts = {value["value"]: value["count"] for value in page["facets"]["language"]["values"]}
        if "inexact_counts" not in limits:
            assert counts == Counter(entry["language"] for entry in expected), counts

    def check(self, clauses, sort, limit):
        query = " ".join(f'{"-" * excludes}{field}{":" * bool(field)}"{words}"'
                         for excludes, field, words in clauses)
        print(query, sort, limit, flush=True)
        expected = scan(self.entries, clauses, sort)
        keys, listed = [entry["key"] for entry in expected], []
        asked = {"q": query, "sort": sort, "limit": limit, "facets": "language"}
        page = {}
        for number in range(PAGES):
            page = self.search(**asked, **({"cursor": page["next"]} if number else {}))
            self.check_counts(page, expected)
            listed += [hit["key"] for hit in page["hits"]]
            if not page["next"]:
                assert len(listed) == len(keys), "hits are missing"
                break
            assert len(page["hits"]) == limit or "short_page" in page["limits_reached"]
        if sort == "best":
            assert len(set(listed)) == len(listed) and set(listed) <= set(keys)
        else:
            assert listed == keys[:len(listed)], "the hits are not the first ones, in order"

        page = self.search(**asked, offset=limit)
        if page.get("code") == "OFFSET":
            self.seen["refused"] += 1
        elif sort != "best":
            assert [hit["key"] for hit in page["hits"]] == keys[limit:2 * limit]

    def check_other_ways(self):
        """Partial hits, grouping and the DCAT catalogue obey a phrase too."""
        by_key = {entry["key"]: entry for entry in self.entries}
        for entry in scan(self.entries, [(False, "", "zok qib")], "best")[:5]:
            page = self.search(q=f'{entry["name"].split()[-1]} vux jaq -"zok qib" match:all')
            assert entry["key"] not in [hit["key"] for hit in page["hits"]]
        page = self.search(q='"zok qib"', collapse="provider")
        assert "ungrouped" in page["limits_reached"] and len(page["hits"]) == 20
        keys = set(re.findall(r"urn:x:n\d+", self.get("/dcat/catalog.ttl", q='"zok qib"').decode()))
        assert keys and all(" zok qib " in by_key[key]["in "] for key in keys)


def main():
    if sys.argv[1] == "entries":
        for entry in make_entries():
            print(json.dumps(document(entry)))
        return
    checker, rng = Checker(sys.argv[2]), random.Random(2)
    checker.check([(False, "", "end start")], "price", 20)
    checker.check([(True, "", "8 zok")], "name", 200)
    for _ in range(QUERIES):
        checker.check([make_clause(rng) for _ in range(rng.randint(1, 3))], rng.choice(SORTS),
                      rng.choice([1, 7, 20, 60]))
    checker.check_other_ways()
    for case in "exact", "at_most", "inexact_counts", "short_page", "refused":
        assert checker.seen[case] > 0, f"no search was {case}"


if __name__ == "__main__":
    main()
