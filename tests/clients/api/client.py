"""The example of docs/use/api.md with Python's standard library, as its reader writes it.

    client.py ADDRESS TOKEN
"""

import json
import sys
import urllib.error
import urllib.parse
import urllib.request

NODE, TOKEN = sys.argv[1:]
ID = "https://example.org/data/trams"
DOCUMENT = {
    "@context": {"dcat": "http://www.w3.org/ns/dcat#", "dct": "http://purl.org/dc/terms/"},
    "@id": ID,
    "@type": "dcat:Dataset",
    "dct:title": {"@value": "Trams on their way", "@language": "en"},
    "dcat:theme": {"@id": "http://publications.europa.eu/resource/authority/data-theme/TRAN"},
}


def ask(method, path, body=None):
    """An answer as JSON. Whoever is refused is told why."""
    request = urllib.request.Request(NODE + path, method=method,
                                     data=body and json.dumps(body).encode())
    request.add_header("Authorization", f"Bearer {TOKEN}")
    try:
        with urllib.request.urlopen(request) as answer:
            return json.load(answer)
    except urllib.error.HTTPError as refused:
        raise SystemExit(f"{method} {path}: {json.load(refused)['detail']}") from refused


participant = ask("GET", "/v1/status")["operator"]
cursor = ask("GET", "/v1/changes?after=now")["cursor"]

published = ask("POST", f"/v1/participants/{participant}/entries", DOCUMENT)
entry = f"/v1/participants/{participant}/entries/{published['key_hash']}"
assert published["changed"]

query = urllib.parse.urlencode({"q": "trams", "country": "France", "theme": "Transport"})
found = ask("GET", "/v1/search?" + query)
[hit] = found["hits"]
assert (hit["key"], hit["name"]["text"]) == (ID, "Trams on their way"), hit
assert hit["facts"]["themes"] == ["Transport"], hit
with urllib.request.urlopen(urllib.parse.urljoin(NODE, hit["page"])) as page:
    assert "Trams on their way" in page.read().decode()
assert ask("GET", entry) == DOCUMENT

news = ask("GET", f"/v1/changes?after={cursor}&wait=30")
assert [op["key"] for change in news["changes"] for op in change["feed"]["ops"]] == [ID], news

assert ask("DELETE", entry)["changed"]
assert ask("GET", "/v1/search?q=trams")["total"] == 0
