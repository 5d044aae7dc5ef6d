"""A repository that speaks OAI-PMH 2.0, for test_source_repository.sh.

    serve_repository.py FOLDER    serves on a port of its own, which it writes to FOLDER/port

FOLDER/records has a record a line: its identifier, the day it changed, and its title; one whose
title is "-" was deleted. FOLDER/mode has words: "forgets" (deletions are not told, and there is no
DCAT), "expired" (tokens are not known any more), "refuses" (it has no such form). FOLDER/asked gets
a line for each request. A title that starts with "<" is sent unescaped. Records whose identifier
ends in 1 are in the set "ones".

These words stand for the habits of real servers, as read in their source:

invenio  inveniosoftware/invenio-oaiserver, views/server.py: validation_error, pid_error,
         resumptiontoken_error and no_records_error answer with status 422. It has DataCite.
pycsw    geopython/pycsw, pycsw/oaipmh.py, OAIPMH.response: the base URL has mode=oaipmh, and
         ListRecords needs metadataPrefix even with a token. Without this word a token must
         stand alone, as in pkp/pkp-lib (OJS), classes/oai/OAI.php, ListIdentifiers.
         Also as pycsw 2.6: the last token is "0", deletions are not told, GetRecord is empty for
         an unknown record, and oai_dc has the links and the box of a csw:Record.
eprints  eprints/eprints3.4, cgi/oai2: ListMetadataFormats lists its export plugins; its "rdf"
         here uses no class of DCAT. Any set name passes %GRAMMAR.
closed   the pages after the first are a web page with status 200.

In gdcc/xoai (Dataverse), ListRecordsHandler.handle answers an empty list with noRecordsMatch,
and createRecord lists a record's sets in its header and gives a deleted record no metadata.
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
CSW_TERMS = (
    '<dct:references scheme="WWW:DOWNLOAD-1.0-http--download">https://repo.example/map.zip'
    '</dct:references><dct:references scheme="WWW:LINK">https://repo.example/cited.csv'
    '</dct:references><ows:BoundingBox xmlns:ows="http://www.opengis.net/ows"'
    ' crs="urn:x-ogc:def:crs:EPSG:6.11:4326"><ows:LowerCorner>47.5 2.5</ows:LowerCorner>'
    "<ows:UpperCorner>48.5 3.5</ows:UpperCorner></ows:BoundingBox>"
)


def read(name):
    """A file's lines; none where there is none."""
    path = FOLDER / name
    return path.read_text(encoding="utf-8").splitlines() if path.exists() else []


def metadata(name, title, form):
    """In DCAT, whose prefixes are declared further out, or in Dublin Core."""
    if form == "oai_dc":
        return (
            f'<oai_dc:dc xmlns:oai_dc="{SPACE}oai_dc/"><dc:title xml:lang="en">{title}</dc:title>'
            f"{CSW_TERMS if 'pycsw' in read('mode') else ''}"
            f"<dc:creator>Ada &amp; Co</dc:creator><dc:type>Dataset</dc:type>"
            f"<dc:identifier>https://repo.example/{name}</dc:identifier></oai_dc:dc>"
        )
    if form == "datacite":
        return (
            '<resource xmlns="http://datacite.org/schema/kernel-4">'
            f"<titles><title>{title}</title></titles><version>second</version></resource>"
        )
    kind = "dct:Article" if form == "rdf" else "dcat:Dataset"
    return (
        '<rdf:RDF xmlns:rdf="http://www.w3.org/1999/02/22-rdf-syntax-ns#">'
        f'<{kind} rdf:about="https://repo.example/set/{name}"><dct:title>{title}</dct:title>'
        f"</{kind}></rdf:RDF>"
    )


def record(name, day, title, form):
    """One record."""
    text = '<record><header status="deleted">' if title == "-" else "<record><header>"
    text += f"<identifier>{name}</identifier><datestamp>{day}</datestamp>"
    text += "<setSpec>ones</setSpec></header>" if name.endswith("1") else "</header>"
    if title != "-":
        title = title if title.startswith("<") else escape(title)
        text += f"<metadata>{metadata(name, title, form)}</metadata>"
    return text + "<about><x><identifier>no/record</identifier></x></about></record>"


def listed(query):
    """A piece of the records' list."""
    token = query.get("resumptionToken", "")
    if token and ("metadataPrefix" in query) != ("pycsw" in read("mode")):
        return '<error code="badArgument">metadataPrefix</error>'
    form, since, chosen, offset = token.split("/") if token else (
        query["metadataPrefix"], query.get("from", ""), query.get("set", ""), 0)
    if token and "expired" in read("mode"):
        return '<error code="badResumptionToken">it has expired</error>'
    if "refuses" in read("mode"):
        return '<error code="cannotDisseminateFormat">not today</error>'
    records = [line.split(" ", 2) for line in read("records")]
    records = [one for one in records if one[1] >= since]
    if chosen:
        records = [one for one in records if chosen == "ones" and one[0].endswith("1")]
    if not records:
        return '<error code="noRecordsMatch"/>'
    end = int(offset) + PAGE
    text = "".join(record(*one, form) for one in records[int(offset):end])
    last_token = "0" if "pycsw" in read("mode") else ""
    token = f"{form}/{since}/{chosen}/{end}" if end < len(records) else last_token
    return (f'<ListRecords>{text}<resumptionToken completeListSize="{len(records)}">{token}'
            "</resumptionToken></ListRecords>")


def single(query):
    """The answer to GetRecord."""
    for name, day, title in (line.split(" ", 2) for line in read("records")):
        if name == query["identifier"]:
            return f"<GetRecord>{record(name, day, title, query['metadataPrefix'])}</GetRecord>"
    return "<GetRecord/>" if "pycsw" in read("mode") else '<error code="idDoesNotExist"/>'


def answer(query):
    """What a verb is answered with."""
    verb, forgets = query.get("verb"), "forgets" in read("mode")
    if verb == "Identify":
        kept = "no" if forgets or "pycsw" in read("mode") else "persistent"
        return ("<Identify><repositoryName>R</repositoryName>"
                f"<deletedRecord>{kept}</deletedRecord></Identify>")
    if verb == "ListMetadataFormats":
        forms = ["oai_dc"] if forgets else ["oai_dc", "rdf", "dcat_ap"]
        forms = ["oai_dc", "datacite"] if "invenio" in read("mode") else forms
        forms = ["oai_dc", "rdf"] if "eprints" in read("mode") else forms
        rows = "".join(
            f"<metadataFormat><metadataPrefix>{form}</metadataPrefix></metadataFormat>"
            for form in forms
        )
        return f"<ListMetadataFormats>{rows}</ListMetadataFormats>"
    if verb == "ListSets":
        return "<ListSets><set><setSpec>ones</setSpec><setName>The ones</setName></set></ListSets>"
    if verb == "GetRecord":
        return single(query)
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
        found = url.path == "/oai" and ("mode=oaipmh" in url.query) == ("pycsw" in read("mode"))
        now = time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime())
        text = (
            f'<?xml version="1.0" encoding="UTF-8"?>\n<OAI-PMH xmlns="{SPACE}"'
            ' xmlns:dc="http://purl.org/dc/elements/1.1/" xmlns:dct="http://purl.org/dc/terms/"'
            f' xmlns:dcat="http://www.w3.org/ns/dcat#"><responseDate>{now}</responseDate>'
            f"{answer({name: values[0] for name, values in parse_qs(url.query).items()})}</OAI-PMH>"
        )
        if "closed" in read("mode") and "resumptionToken" in url.query:
            text = "<html><body>Closed until six</body></html>"
        status = 422 if "invenio" in read("mode") and "<error" in text else 200
        body = text.encode() if found else b"nothing here"
        self.send_response(status if found else 404)
        self.send_header("Content-Type", "text/xml")
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)


server = ThreadingHTTPServer(("127.0.0.1", 0), Repository)
(FOLDER / "port.new").write_text(str(server.server_port), encoding="utf-8")
(FOLDER / "port.new").rename(FOLDER / "port")
server.serve_forever()
