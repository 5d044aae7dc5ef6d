"""A repository that speaks OAI-PMH 2.0, for test_source_repository.sh.

    serve_repository.py FOLDER    serves on a port of its own, which it writes to FOLDER/port

FOLDER/records has a record a line: its identifier, the day it changed, and its title; one whose
title is "-" was deleted. FOLDER/mode has words: "forgets" (deletions are not told, and there is no
DCAT), "expired" (tokens are not known any more), "refuses" (it has no such form). FOLDER/asked gets
a line for each request.
"""

import sys
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from urllib.parse import parse_qs, urlsplit
from xml.sax.saxutils import escape

FOLDER = Path(sys.argv[1])
PAGE = 10
SPACE = "http://www.openarchives.org/OAI/2.0/"


def read(name):
    """A file's lines; none where there is none."""
    path = FOLDER / name
    return path.read_text(encoding="utf-8").splitlines() if path.exists() else []


def metadata(name, title, form):
    """In DCAT, whose prefixes are declared further out, or in Dublin Core."""
    if form == "oai_dc":
        return (
            f'<oai_dc:dc xmlns:oai_dc="{SPACE}oai_dc/"><dc:title xml:lang="en">{title}</dc:title>'
            f"<dc:creator>Ada &amp; Co</dc:creator><dc:type>Dataset</dc:type>"
            f"<dc:identifier>https://repo.example/{name}</dc:identifier></oai_dc:dc>"
        )
    return (
        '<rdf:RDF xmlns:rdf="http://www.w3.org/1999/02/22-rdf-syntax-ns#">'
        f'<dcat:Dataset rdf:about="https://repo.example/set/{name}"><dct:title>{title}</dct:title>'
        "</dcat:Dataset></rdf:RDF>"
    )


def listed(query):
    """A piece of the records' list."""
    token = query.get("resumptionToken", "")
    form, since, offset = (token.split("/") if token
                           else (query["metadataPrefix"], query.get("from", ""), 0))
    if token and "expired" in read("mode"):
        return '<error code="badResumptionToken">it has expired</error>'
    if "refuses" in read("mode"):
        return '<error code="cannotDisseminateFormat">not today</error>'
    records = [line.split(" ", 2) for line in read("records")]
    records = [one for one in records if one[1] >= since]
    if not records:
        return '<error code="noRecordsMatch"/>'
    text, start = "<ListRecords>", int(offset)
    for name, day, title in records[start:start + PAGE]:
        gone = title == "-"
        text += '<record><header status="deleted">' if gone else "<record><header>"
        text += f"<identifier>{name}</identifier><datestamp>{day}</datestamp></header>"
        if not gone:
            text += f"<metadata>{metadata(name, escape(title), form)}</metadata>"
        text += "<about><x><identifier>no/record</identifier></x></about></record>"
    more = start + PAGE < len(records)
    text += f"<resumptionToken>{f'{form}/{since}/{start + PAGE}' if more else ''}</resumptionToken>"
    return text + "</ListRecords>"


def answer(query):
    """What a verb is answered with."""
    verb, forgets = query.get("verb"), "forgets" in read("mode")
    if verb == "Identify":
        kept = "no" if forgets else "persistent"
        return ("<Identify><repositoryName>R</repositoryName>"
                f"<deletedRecord>{kept}</deletedRecord></Identify>")
    if verb == "ListMetadataFormats":
        forms = ["oai_dc"] if forgets else ["oai_dc", "rdf", "dcat_ap"]
        rows = "".join(
            f"<metadataFormat><metadataPrefix>{form}</metadataPrefix></metadataFormat>"
            for form in forms
        )
        return f"<ListMetadataFormats>{rows}</ListMetadataFormats>"
    return listed(query) if verb == "ListRecords" else '<error code="badVerb">which?</error>'


class Repository(BaseHTTPRequestHandler):
    """Answers one request."""

    protocol_version = "HTTP/1.1"

    def log_message(self, *_):  # pylint: disable=arguments-differ
        """Nothing on standard error."""

    def do_GET(self):  # pylint: disable=invalid-name
        """Whatever is asked, below /oai."""
        url = urlsplit(self.path)
        with open(FOLDER / "asked", "a", encoding="utf-8") as log:
            log.write(f"{self.path}\n")
        found = url.path == "/oai"
        now = time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime())
        text = (
            f'<?xml version="1.0" encoding="UTF-8"?>\n<OAI-PMH xmlns="{SPACE}"'
            ' xmlns:dc="http://purl.org/dc/elements/1.1/" xmlns:dct="http://purl.org/dc/terms/"'
            f' xmlns:dcat="http://www.w3.org/ns/dcat#"><responseDate>{now}</responseDate>'
            f"{answer({name: values[0] for name, values in parse_qs(url.query).items()})}</OAI-PMH>"
        )
        body = text.encode() if found else b"nothing here"
        self.send_response(200 if found else 404)
        self.send_header("Content-Type", "text/xml")
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)


server = ThreadingHTTPServer(("127.0.0.1", 0), Repository)
(FOLDER / "port.new").write_text(str(server.server_port), encoding="utf-8")
(FOLDER / "port.new").rename(FOLDER / "port")
server.serve_forever()
