"""A data portal as it is on good and on bad nights, for test_source.sh.

    serve_portal.py FOLDER    serves on a port of its own, which it writes to FOLDER/port

FOLDER/sets has the numbers of the datasets, one a line, and after a blank what is new about it;
FOLDER/mode says what is wrong: "down", "page" (an error page with status 200), "empty", "cut" (the
second page cannot be had) or nothing. FOLDER/asked gets a line for each request.
"""

import hashlib
import sys
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from urllib.parse import parse_qs, urlsplit

FOLDER = Path(sys.argv[1])
PAGE = 10
PREFIXES = """@prefix dcat: <http://www.w3.org/ns/dcat#> .
@prefix dct: <http://purl.org/dc/terms/> .
@prefix hydra: <http://www.w3.org/ns/hydra/core#> .
"""
FRONT = "<!doctype html><html><head><title>Open data</title></head><body>Welcome</body></html>"


def read(name):
    """A file's text; nothing where there is none."""
    path = FOLDER / name
    return path.read_text(encoding="utf-8") if path.exists() else ""


def catalogue(number, sets):
    """One page in Turtle, as CKAN writes it: with the address that it has behind its proxy."""
    last = max(1, -(-len(sets) // PAGE))
    here = "http://ckan:5000/catalog.ttl?page="
    text = PREFIXES
    text += f'<{here}{number}> a hydra:PagedCollection ; hydra:totalItems "{len(sets)}" ;'
    text += f'\n  hydra:itemsPerPage "{PAGE}" ;'
    text += f' hydra:firstPage "{here}1" ; hydra:lastPage "{here}{last}"'
    if number < last:
        text += f' ; hydra:nextPage "{here}{number + 1}"'
    text += " .\n"
    for line in sets[(number - 1) * PAGE:number * PAGE]:
        key, _, news = line.partition(" ")
        text += f"<https://stadt.example/set/{key}> a dcat:Dataset ;\n"
        text += f'  dct:title "Datensatz {key}" ; dct:description "Wer {news}" .\n'
    return text


class Portal(BaseHTTPRequestHandler):
    """Answers one request."""

    protocol_version = "HTTP/1.1"

    def log_message(self, *_):  # pylint: disable=arguments-differ
        """Nothing on standard error."""

    def answer(self, status, kind, text, **headers):
        """Sends it, and notes what was asked."""
        with open(FOLDER / "asked", "a", encoding="utf-8") as log:
            log.write(f"{status} {self.path}\n")
        body = text.encode()
        self.send_response(status)
        for name, value in headers.items():
            self.send_header(name.replace("_", "-"), value)
        if status != 304:
            self.send_header("Content-Type", kind)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def do_GET(self):  # pylint: disable=invalid-name
        """A page of the catalogue, the front page, or what is wrong tonight."""
        url, mode = urlsplit(self.path), read("mode").strip()
        number = int(parse_qs(url.query).get("page", ["1"])[0])
        if mode == "down":
            return self.answer(503, "text/plain", "busy", Retry_After="3600")
        if mode == "cut" and number == 2:
            return self.answer(500, "text/plain", "oops", Retry_After="3600")
        if mode == "page" or url.path == "/":
            return self.answer(200, "text/html", FRONT)
        if url.path != "/catalog.ttl":
            return self.answer(404, "text/html", FRONT)
        sets = [] if mode == "empty" else read("sets").splitlines()
        text = catalogue(number, sets)
        tag = '"' + hashlib.sha256(text.encode()).hexdigest()[:16] + '"'
        if self.headers.get("If-None-Match") == tag:
            return self.answer(304, "", "", ETag=tag)
        return self.answer(200, "text/turtle", text, ETag=tag)


server = ThreadingHTTPServer(("127.0.0.1", 0), Portal)
(FOLDER / "port.new").write_text(str(server.server_port), encoding="utf-8")
(FOLDER / "port.new").rename(FOLDER / "port")
server.serve_forever()
