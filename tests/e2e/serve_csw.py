#!/usr/bin/env python3
"""serve_csw.py FOLDER: a GeoNetwork-like CSW on loopback, at /geonetwork/srv/eng/csw.

FOLDER/records has lines of "ID DAY TITLE", FOLDER/mode words that switch on the faults below;
FOLDER/port and FOLDER/asked are written. The behaviour follows these sources:

geonetwork/core-geonetwork, csw-server:
- GetRecords.java, adaptGetRequest: parameter names in any case; sortBy is NAME:A; a constraint is
  CQL or a filter in XML. execute: every request fails while the catalogue is indexing ("indexing").
- SearchController.java, applyElementSetName: a record that has no stylesheet for the output schema
  is left out of the page but still counted (title "dc-only"). retrieveMetadata: a record that
  cannot be loaded fails the whole page with NoApplicableCode (title "broken").
geopython/pycsw, pycsw/ogc/csw/csw2.py:
- getrecords: maxRecords is capped silently; an unknown sortBy or outputSchema is an exception
  ("unsorted", "dc"); a record that cannot be serialised fails the page (title "no-iso").
- getrecordbyid: an unknown identifier gives an empty response.
The modes "next-zero" and "next-asked" (a wrong nextRecord) and "no-filter" have no such source.
"""

import http.server
import pathlib
import re
import sys
import time
import urllib.parse

FOLDER = pathlib.Path(sys.argv[1])
CSW = "http://www.opengis.net/cat/csw/2.0.2"
GMD = "http://www.isotc211.org/2005/gmd"
CAP = 7


class Refused(Exception):
    """Becomes an exception report with status 200."""


def iso(name, day, title):
    return (
        f'<MD_Metadata xmlns="{GMD}" xmlns:gco="http://www.isotc211.org/2005/gco">'
        f"<fileIdentifier><gco:CharacterString>{name}</gco:CharacterString></fileIdentifier>"
        f"<dateStamp><gco:Date>{day}</gco:Date></dateStamp>"
        "<identificationInfo><MD_DataIdentification><citation><CI_Citation><title>"
        f"<gco:CharacterString>ISO {title}</gco:CharacterString></title></CI_Citation></citation>"
        "</MD_DataIdentification></identificationInfo></MD_Metadata>"
    )


def write(record, schema):
    name, day, title = record
    if title == "broken" or (title == "no-iso" and schema == GMD):
        raise Refused("Raised exception while getting metadata")
    if schema == GMD:
        return "" if title == "dc-only" else iso(name, day, title)
    return (
        '<csw:Record xmlns:dc="http://purl.org/dc/elements/1.1/">'
        f"<dc:identifier>{name}</dc:identifier><dc:title>DC {title}</dc:title></csw:Record>"
    )


def select(query, mode, records):
    constraint = query.get("constraint", "")
    since = re.search(r"Modified</PropertyName><Literal>(.*?)<", constraint, re.IGNORECASE)
    if since and "no-filter" in mode:
        raise Refused("Invalid Filter query")
    if since:
        records = [r for r in records if r[1] >= since[1]]
    elif constraint:
        records = [r for r in records if constraint.split("'")[1] in r[2]]
    if "sortby" in query and "unsorted" in mode:
        raise Refused("Invalid SortBy propertyname")
    return sorted(records) if "sortby" in query else records


def get_records(query, mode, records):
    schema = query.get("outputschema", CSW)
    if "indexing" in mode:
        raise Refused("Catalog is indexing records, retry later.")
    if schema != CSW and "dc" in mode:
        raise Refused("Invalid outputSchema parameter value")
    records = select(query, mode, records)
    start, asked = int(query.get("startposition", 1)), int(query.get("maxrecords", 10))
    first, last = start - 1, start - 1 + min(asked, CAP)
    page = records[first:last] if query.get("resulttype") == "results" else []
    written = [text for text in (write(record, schema) for record in page) if text]
    after = start + (asked if "next-asked" in mode else len(page))
    after = 0 if after > len(records) or "next-zero" in mode else after
    return (
        f'<csw:GetRecordsResponse xmlns:csw="{CSW}">'
        f'<csw:SearchStatus timestamp="{time.strftime("%Y-%m-%dT%H:%M:%S", time.gmtime())}"/>'
        f'<csw:SearchResults numberOfRecordsMatched="{len(records)}" nextRecord="{after}" '
        f'numberOfRecordsReturned="{len(written)}">{"".join(written)}</csw:SearchResults>'
        "</csw:GetRecordsResponse>"
    )


def answer(query):
    mode = (FOLDER / "mode").read_text().split()
    records = [line.split(" ", 2) for line in (FOLDER / "records").read_text().splitlines()]
    if query.get("request") == "GetCapabilities":
        return (
            f'<csw:Capabilities xmlns:csw="{CSW}" xmlns="http://www.opengis.net/ows">'
            '<OperationsMetadata><Operation name="GetRecords"><Parameter name="outputSchema">'
            f"<Value>{CSW}</Value><Value>{GMD}</Value></Parameter></Operation>"
            "</OperationsMetadata></csw:Capabilities>"
        )
    if query.get("request") == "GetRecords":
        return get_records(query, mode, records)
    if query.get("request") == "GetRecordById":
        found = "".join(write(r, CSW) for r in records if r[0] in query["id"].split(","))
        return f'<csw:GetRecordByIdResponse xmlns:csw="{CSW}">{found}</csw:GetRecordByIdResponse>'
    raise Refused("Missing request parameter")


class Handler(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        url = urllib.parse.urlsplit(self.path)
        with open(FOLDER / "asked", "a", encoding="utf-8") as log:
            print(self.path, file=log)
        kind, body = "text/html", "<!DOCTYPE html><html><body>GeoNetwork</body></html>"
        if url.path == "/geonetwork/srv/eng/csw":
            kind = "application/xml"
            try:
                body = answer({k.lower(): v for k, v in urllib.parse.parse_qsl(url.query)})
            except Refused as reason:
                body = (
                    '<ExceptionReport xmlns="http://www.opengis.net/ows">'
                    f'<Exception exceptionCode="NoApplicableCode"><ExceptionText>{reason}'
                    "</ExceptionText></Exception></ExceptionReport>"
                )
        elif url.path not in ("/", "/geonetwork/srv/eng/catalog.search"):
            self.send_error(404)
            return
        self.send_response(200)
        self.send_header("Content-Type", kind)
        self.send_header("Content-Length", str(len(body.encode())))
        self.end_headers()
        self.wfile.write(body.encode())

    def log_message(self, *_):
        pass


server = http.server.HTTPServer(("127.0.0.1", 0), Handler)
(FOLDER / "port").write_text(str(server.server_port))
server.serve_forever()
