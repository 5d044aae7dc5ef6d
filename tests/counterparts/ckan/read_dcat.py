"""read_dcat.py URL...: prints the packages that ckanext-dcat makes of a catalogue.

The result is a JSON object by dataset IRI, and all URLs must give the same. Pages are requested and
followed as the extension's harvester does."""

import json
import sys
from collections.abc import Iterator
from typing import Any

import requests
from ckanext.dcat.processors import RDFParser


def pages(url: str) -> Iterator[Any]:
    while url:
        parser = RDFParser(["euro_dcat_ap_3"])
        requests.head(url, timeout=300).raise_for_status()
        response = requests.get(url, timeout=300)
        response.raise_for_status()
        parser.parse(response.content.decode(), response.headers["Content-Type"].split(";")[0])
        yield parser
        url = parser.next_page()


def normalised(value: Any) -> Any:
    """Sorts the lists, whose order is the parser's, and drops the labels of blank nodes."""
    if isinstance(value, str) and value.startswith('["'):
        value = json.loads(value)
    if isinstance(value, list):
        return sorted(map(normalised, value), key=lambda item: json.dumps(item, sort_keys=True))
    if isinstance(value, dict):
        return {key: normalised(item) for key, item in value.items() if key != "distribution_ref"}
    return value


def read(url: str) -> dict[str, Any]:
    packages = {}
    for page in pages(url):
        for package in page.datasets():
            package.update({extra["key"]: extra["value"] for extra in package.pop("extras")})
            assert package["uri"] not in packages, f"twice: {package['uri']}"
            packages[package["uri"]] = normalised(package)
    return packages


first = read(sys.argv[1])
for other in sys.argv[2:]:
    found = read(other)
    for iri in first.keys() | found.keys():
        assert found.get(iri) == first.get(iri), f"{other}: {found.get(iri)}, not {first.get(iri)}"
print(json.dumps(first))
