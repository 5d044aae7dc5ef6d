"""A connector of the Dataspace Protocol that answers as EDC does, for test_source_dataspace.sh.

    serve_connector.py FOLDER    serves on a port of its own, which it writes to FOLDER/port

FOLDER/assets has the ids of what it offers, one a line. FOLDER/mode has words: "offset" (no Link
headers), "deaf" (no filters either), "old" (version 0.8 alone), "empty", "down". Where FOLDER/token
is, requests have to show it. FOLDER/asked gets a line for each request, and FOLDER/offered.json has
the datasets of the last answers by their ids.
"""

import base64
import json
import sys
import uuid
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from urllib.parse import parse_qs, urlsplit

FOLDER = Path(sys.argv[1])
ROOT = "/api/v1/dsp"
LIMIT = 50
EDC = "https://w3id.org/edc/v0.0.1/ns/"
CONTEXTS = [
    "https://w3id.org/catenax/2025/9/policy/context.jsonld",
    "https://w3id.org/dspace/2025/1/context.jsonld",
    "https://w3id.org/edc/dspace/v0.0.1",
]
OLD = {
    "dcat": "http://www.w3.org/ns/dcat#",
    "dct": "http://purl.org/dc/terms/",
    "odrl": "http://www.w3.org/ns/odrl/2/",
    "dspace": "https://w3id.org/dspace/v0.8/",
}


def read(name):
    """A file's text; nothing where there is none."""
    path = FOLDER / name
    return path.read_text(encoding="utf-8") if path.exists() else ""


def coded(text):
    """A part of an offer's id."""
    return base64.b64encode(text.encode()).decode()


def offer(definition, asset, constraint):
    """An offer, with an id that nobody has seen before; without a constraint it has no rules."""
    return {
        "@id": ":".join(map(coded, (definition, asset, str(uuid.uuid4())))),
        "@type": "Offer",
        "assigner": "BPNL000000000001",
        "permission": [{"action": "use", "constraint": [constraint]}] if constraint else [],
        "prohibition": [],
        "obligation": [],
    }


def service(address):
    """Where to negotiate."""
    return {
        "@id": str(uuid.uuid4()),
        "@type": "DataService",
        "endpointDescription": "dspace:connector",
        "endpointURL": address,
    }


def dataset(asset, address):
    """An asset under two contracts, or free for all."""
    member = {"leftOperand": "Membership", "operator": "eq", "rightOperand": "active"}
    purpose = {
        "or": [
            {"leftOperand": "UsagePurpose", "operator": "isAnyOf", "rightOperand": ["a", "b"]},
            {"leftOperand": "FrameworkAgreement", "operator": "eq", "rightOperand": "x:1.0"},
        ]
    }
    offers = [offer("members", asset, member), offer("others", asset, purpose)]
    offers[1]["prohibition"] = [{"action": f"odrl:{it}"} for it in ("sell", "archive", "modify")]
    return {
        "@id": asset,
        "@type": "Dataset",
        "hasPolicy": [offer("all", asset, None)] if asset.startswith("free") else offers,
        "distribution": [
            {"@type": "Distribution", "format": name, "accessService": service(address)}
            for name in ("HttpData-PULL", "AmazonS3-PUSH")
        ],
        "dct:title": f"Asset {asset}",
        "description": "what it offers",
        "id": asset,
    }


def catalogue(datasets, catalogues, address, who):
    """A catalogue with an id of its own for each answer."""
    made = {"@id": str(uuid.uuid4()), "@type": "Catalog", "participantId": who}
    made["service"] = [service(address)]
    if datasets:
        made["dataset"] = datasets
    if catalogues:
        made["catalog"] = catalogues
    return made


def in_old_words(value):
    """The same under the context of version 0.8."""
    prefixes = {
        "odrl": "hasPolicy permission obligation constraint or Offer action leftOperand operator"
        " rightOperand",
        "dcat": "Catalog Dataset Distribution DataService dataset catalog service distribution"
        " accessService endpointURL endpointDescription",
        "dct": "format",
        "dspace": "participantId",
    }
    full = {word: f"{ns}:{word}" for ns, words in prefixes.items() for word in words.split()}
    if isinstance(value, list):
        return [in_old_words(item) for item in value]
    if not isinstance(value, dict):
        return value
    made = {}
    for key, item in value.items():
        terms = ("@type", "format", "action", "leftOperand", "operator")
        item = full.get(item, item) if key == "@type" else in_old_words(item)
        if key in terms[1:]:
            item = {"@id": f"odrl:{item}" if key in ("action", "operator") else item}
        made[full.get(key, key)] = item
    return made


class Connector(BaseHTTPRequestHandler):
    """Answers one request."""

    protocol_version = "HTTP/1.1"

    def log_message(self, *_):  # pylint: disable=arguments-differ
        """Nothing on standard error."""

    def answer(self, status, value, **headers):
        """Sends it, and notes what was asked."""
        with open(FOLDER / "asked", "a", encoding="utf-8") as log:
            log.write(f"{status} {self.command} {self.path}\n")
        body = json.dumps(value).encode()
        self.send_response(status)
        for name, text in headers.items():
            self.send_header(name, text)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def refuse(self, status, reason):
        """As the protocol has it."""
        self.answer(status, {"@type": "CatalogError", "code": str(status), "reason": [reason]})

    def do_GET(self):  # pylint: disable=invalid-name
        """The versions, in the form of a new or an old release."""
        if self.path != f"{ROOT}/.well-known/dspace-version":
            self.refuse(404, "nothing here")
        elif "old" in read("mode"):
            versions = {"dspace:version": "v0.8", "dspace:path": "/"}
            self.answer(200, {"dspace:protocolVersions": versions, "@context": OLD})
        else:
            versions = [
                {"version": name, "path": path, "binding": "HTTPS"}
                for name, path in (("v0.8", "/"), ("2025-1", "/2025-1"), ("2024/1", "/2024/1"))
            ]
            self.answer(200, {"protocolVersions": versions})

    def do_POST(self):  # pylint: disable=invalid-name
        """A page of the catalogue."""
        message = json.loads(self.rfile.read(int(self.headers.get("Content-Length", "0"))))
        mode, url = read("mode").split(), urlsplit(self.path)
        old = "old" in mode
        base = ROOT if old else f"{ROOT}/2025-1"
        wanted = "dspace:CatalogRequestMessage" if old else "CatalogRequestMessage"
        sub = url.path == f"/sub{base}/catalog/request"
        if "down" in mode:
            return self.refuse(503, "busy")
        if read("token") and self.headers.get("Authorization") != read("token").strip():
            return self.refuse(401, "who are you?")
        if (url.path != f"{base}/catalog/request" and not sub) or message["@type"] != wanted:
            return self.refuse(400, "no such request")
        offset = int(parse_qs(url.query).get("continuationToken", ["0"])[0])
        for query in message.get("dspace:filter" if old else "filter", []):
            if "deaf" in mode:
                return self.refuse(400, "no filters")
            offset = query[f"{EDC}offset"]
        return self.send_page(offset, base, mode, sub)

    def send_page(self, offset, base, mode, sub):
        """Datasets from one on; the catalogues of two departments with the first page."""
        host = f"http://127.0.0.1:{server.server_port}"
        ids = [] if "empty" in mode else read("assets").splitlines()
        ids = ["shelf"] if sub else ids[offset:offset + LIMIT]
        datasets = [dataset(name, f"{host}{'/sub' if sub else ''}{base}") for name in ids]
        inner = []
        if not sub and not offset and "departments" in mode:
            lab = f"https://lab.example{base}"
            inner = [
                catalogue([dataset("urn:x:lab", lab), dataset("1", lab)], [], lab, "did:web:lab"),
                catalogue([], [], f"{host}/sub{base}", "did:web:provider.example"),
            ]
        kept = json.loads(read("offered.json") or "{}")
        for one in datasets + [one for part in inner for one in part.get("dataset", [])]:
            kept[one["distribution"][0]["accessService"]["endpointURL"] + " " + one["@id"]] = one
        (FOLDER / "offered.json").write_text(json.dumps(kept), encoding="utf-8")
        page = catalogue(datasets, inner, host + base, "did:web:provider.example")
        headers = {}
        if len(datasets) == LIMIT and not {"offset", "deaf"} & set(mode):
            link = f"http://edc:8282{base}/catalog/request?continuationToken={offset + LIMIT}"
            headers["Link"] = f'<{link}>; rel="next"'
        page = {**in_old_words(page), "@context": OLD} if "old" in mode else page
        return self.answer(200, {"@context": CONTEXTS, **page}, **headers)


server = ThreadingHTTPServer(("127.0.0.1", 0), Connector)
(FOLDER / "port.new").write_text(str(server.server_port), encoding="utf-8")
(FOLDER / "port.new").rename(FOLDER / "port")
server.serve_forever()
