"""packages.py: prints twelve CKAN packages, as package_search returns them."""

import json
from typing import Any

EU = "http://publications.europa.eu/resource/authority"
BOX = [[6.5, 50.25], [7.5, 50.25], [7.5, 51.25], [6.5, 51.25], [6.5, 50.25]]


def package(number: int) -> dict[str, Any]:
    uuid = f"00000000-0000-4000-8000-{number:012}"
    extras = {
        "temporal_start": "2020-01-01", "temporal_end": "2023-12-31", "spatial_text": "Köln",
        "spatial": json.dumps({"type": "Polygon", "coordinates": [BOX]}),
        "theme": json.dumps([f"{EU}/data-theme/ENVI"]), "language": '["de"]',
        "frequency": f"{EU}/frequency/DAILY", "access_rights": "Free for all",
        "provenance": "Counted by hand", "alternate_identifier": f'["tree-{number}"]'}
    # Without these extras, the publisher is the organisation.
    if number % 2 == 0:
        extras.update(publisher_name="Grünflächenamt", publisher_email="gruen@stadt.example")
    files: list[dict[str, Any]] = [
        {"name": "Table", "format": "CSV", "mimetype": "text/csv", "size": 1000 + number,
         "url": f"https://stadt.example/{number}.csv", "hash": "0123456789abcdef" * 2},
        {"name": "Map", "format": "GeoJSON", "url": f"https://stadt.example/{number}?a=1&b=2",
         "license": "http://dcat-ap.de/def/licenses/dl-zero-de/2.0"}]
    return {
        "id": uuid, "name": f"trees-{number}", "type": "dataset", "version": "1.2",
        "title": f"Bäume & Sträucher {number}",
        "notes": f'Trees of district {number}.\r\n\r\nHeight < 30 m, "as planted" \\ 🌳',
        "url": f"https://stadt.example/trees/{number}",
        "metadata_created": "2024-01-02T03:04:05.678901",
        "metadata_modified": "2024-05-01T10:00:00.123456",
        "license_id": "cc-by", "license_url": "http://www.opendefinition.org/licenses/cc-by",
        "maintainer": "Open Data Team", "maintainer_email": "data@stadt.example",
        "organization": {"id": "stadt", "name": "stadt", "title": "Stadt Köln"},
        "tags": [{"name": "trees"}, {"name": "urban green"}],
        "extras": [{"key": key, "value": value} for key, value in extras.items()],
        "resources": [{"id": f"{number}-{position}", "package_id": uuid, **file}
                      for position, file in enumerate(files)]}


print(json.dumps([package(number) for number in range(1, 13)]))
