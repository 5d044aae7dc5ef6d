"""public_answers.py ADDRESS FACTS OUT [TOKEN]: asks a node anonymously on every route of its
OpenAPI description and on every page, and writes the answers to OUT for comparison. With TOKEN,
each request is first made twice as that reader, so that a cache would hold the reader's answer.

FACTS is a JSON file: `participants`, `keys` and `hashes` to fill the routes with, and the `markers`
of a restricted offer. It fails if an answer shows a marker that its request did not contain, or if
an export or another protocol mentions a restricted entry.
"""

import http.client
import itertools
import json
import re
import sys
from urllib.parse import quote, urlsplit

PAGES = """/ /search /participants /participants/{participant} /entry/{participant}/{key} /sources
/federation /changes /check /help /take-part /provider /compare /account /robots.txt /sitemap.xml
/sitemaps/pages.xml /api /search.csv""".split()
SEARCHES = ["/", "/search", "/v1/search", "/v1/search.atom", "/v1/search.json-feed"]
EXPORTS = re.compile(r"/(dcat|ldes|oai|dsp|xfsc|sitemap|(v2/)?credentials-events|v1/search\.)")
CATALOGUE_REQUEST = {
    "@context": ["https://w3id.org/dspace/2025/1/context.jsonld"],
    "@type": "CatalogRequestMessage",
}
# All that is masked: clocks, the size of the store's file, the values (not the names) of the
# metrics, and which of its stopped peers the node is dialling at the moment. Feeds send
# Last-Modified only some time after an arrival.
CLOCK_HEADERS = {"date", "last-modified"}
VARYING_FIELDS = re.compile(
    rb'("(?:now|started|age_ms|store_bytes|peers_dialling)": ?)("[^"]*"|\d+)'
)
DIALLED_PEERS = re.compile(rb'\{[^{}]*"state":"dialling"[^{}]*\},?')
OAI_TIMES = re.compile(rb"(<(?:responseDate|datestamp)>)[^<]*")
AGES = re.compile(rb"\d+ (second|minute)s? ago|As of [^;]*;")
METRIC_VALUES = re.compile(rb"^([^#].*) \S+$", re.M)


class Node:
    def __init__(self, address):
        self.address = address
        self.connection = http.client.HTTPConnection(urlsplit(address).netloc, timeout=60)

    def ask(self, method, path, body=None, token=None):
        headers = {"Accept": "*/*" if path.startswith("/v1") else "text/html, */*;q=0.9"}
        if body is not None:
            headers["Content-Type"] = "application/json"
        if token:
            headers["Authorization"] = f"Bearer {token}"
        self.connection.request(method, path, body, headers)
        response = self.connection.getresponse()
        return response.status, response.getheaders(), response.read()


def fill(path, facts, record):
    """The path with every combination of values for its parameters."""
    keys = [quote(key, safe="") for key in facts["keys"]]
    values = {"participant": facts["participants"], "key": facts["hashes"], "hash": [record]}
    values.update(id=keys, asset=keys, iri=keys)
    names = re.findall(r"{(\w+)}", path)
    for chosen in itertools.product(*(values.get(name, ["1"]) for name in names)):
        yield path.format(**dict(zip(names, chosen)))


def searches(facts):
    words = ["", "compute", "restricted:yes", "conforms:pending"]
    for marker in facts["markers"]:
        words += [marker, marker[:-1] + "*", marker[:-1] + "q"]  # also completed and corrected
    for text in words + [f"key:{key}" for key in facts["keys"]]:
        for path in SEARCHES:
            yield "GET", f"{path}?q={quote(text, safe='')}", None
        yield "GET", f"/v1/search?facets=all&q={quote(text, safe='')}", None
        yield "POST", "/v1/search", json.dumps({"q": text, "facets": ["all"]})


def links(node, path):
    """The paths on this node that a document names."""
    text = node.ask("GET", path)[2].decode()
    return sorted(set(re.findall(re.escape(node.address) + r'(/[^\s"<>#]*)', text)))


def requests(node, facts):
    description = json.loads(node.ask("GET", "/v1/openapi.json")[2])
    record = json.loads(node.ask("GET", "/v1/charter")[2])["hash"]
    routes = [("GET", page) for page in PAGES + ["/v1/participants/{participant}/entries?about=1"]]
    for path, methods in description["paths"].items():
        for method in sorted(methods.keys() & {"get", "post", "put", "delete"}):
            parameters = methods[method].get("parameters", [])
            by_key = any(it.get("name") == "key" and it["in"] == "query" for it in parameters)
            routes.append((method.upper(), path + "?key={iri}" * by_key))
    for method, route in routes:
        body = CATALOGUE_REQUEST if route.endswith("/catalog/request") else {}
        for path in fill(route, facts, record):
            yield method, path, json.dumps(body) if method in ("POST", "PUT") else None
    yield from searches(facts)
    found = links(node, "/sitemap.xml") + links(node, "/ldes/feed.trig")
    found += [more for path in found if "/volumes/" in path for more in links(node, path)]
    found += [f"/oai?verb=ListRecords&metadataPrefix={form}" for form in ("dcat_ap", "oai_dc")]
    for path in found + ["/v1/changes?signed=1", "/xfsc/assets?withContent=true"]:
        yield "GET", path, None


def masked(path, status, headers, body):
    steady = METRIC_VALUES.sub(rb"\1", body) if path == "/metrics" else body
    steady = VARYING_FIELDS.sub(rb"\1-", steady)
    steady = OAI_TIMES.sub(rb"\1-", steady)
    steady = AGES.sub(b"-", steady)
    steady = DIALLED_PEERS.sub(b"", steady)
    varies = steady != body or path == "/v1/peers"
    skipped = CLOCK_HEADERS | ({"content-length", "etag"} if varies else set())
    lines = [f"{name}: {value}" for name, value in headers if name.lower() not in skipped]
    return "\n".join([str(status), *lines, ""]).encode() + steady + b"\n"


def check(request, answer, facts):
    forbidden = [marker.lower() for marker in facts["markers"]]
    if EXPORTS.match(request.split()[1]):
        forbidden += ["fedcat:restricted", "fedcat:group", "fedcat:reading", "jose+json"]
    for word in forbidden:
        asked = any(form in request.lower() for form in (word, quote(word).lower()))
        if not asked and word.encode() in answer.lower():
            sys.exit(f"{request} shows {word}")


def main():
    address, facts_path, out_path, *token = sys.argv[1:]
    node = Node(address)
    with open(facts_path, encoding="utf-8") as file:
        facts = json.load(file)
    secret, read = facts["markers"][-1], 0
    with open(out_path, "wb") as out:
        for method, path, body in list(requests(node, facts)):
            request = f"{method} {path} {body or ''}"
            for _ in range(2 if token else 0):
                shown = node.ask(method, path, body, token[0])[2]
                read += secret not in request and secret.encode() in shown
            status, headers, content = node.ask(method, path, body)
            if status == 429:
                sys.exit(f"{request} was rate-limited")
            answer = masked(path, status, headers, content)
            check(request, answer, facts)
            out.write(f"=== {request}\n".encode() + answer)
    if token and not read:
        sys.exit("the reader saw no restricted offer, so this proves nothing")


if __name__ == "__main__":
    main()
