"""A large source of each kind, and the measurement of its harvest; see tests/bench/harvests.

    large_source.py serve KIND RECORDS PORT
    large_source.py measure KIND RECORDS PORT COMMAND...

A record has a title, a description of 80 words, six keywords, a publisher, a contact, dates, a
licence and three files, as is typical of a city's portal. Pages are made on request.
"""

import json
import os
import random
import re
import subprocess
import sys
import time
import urllib.request
import xml.parsers.expat
from collections.abc import Callable, Sequence
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path
from typing import Any, NamedTuple
from urllib.parse import parse_qsl, urlsplit

SITE = "https://portal.example"
LICENCE = "https://creativecommons.org/licenses/by/4.0/"
PAGE = 100
WORDS = """air water soil traffic noise school budget forest river energy building permit district
population health waste rainfall station measured yearly monthly average values network quality
survey municipality report boundary parcel address heritage bridge cycling parking tree census
election business register harbour railway timetable accident hospital library museum""".split()
POOL = random.Random(1).choices(WORDS, k=100_100)


class Record(NamedTuple):
    """What every kind says about a dataset."""
    id: str
    title: str
    text: str
    keywords: list[str]
    office: int
    date: str
    files: list[tuple[str, str, str]]  # URL, title, format


def date(number: int) -> str:
    """When a record last changed."""
    return f"20{10 + number % 15}-0{1 + number % 9}-1{number % 10}"


def now() -> str:
    """Servers stamp their responses, so no two harvests get the same bytes."""
    return time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime())


def record(number: int) -> Record:
    """The same for the same number; identifiers ascend."""
    def words(salt: int, count: int) -> str:
        start = (number * 7919 + salt * 101) % 100_000
        return " ".join(POOL[start:start + count])

    name = f"{number:08x}-5e0e-4d0e-9c39-{number * 2654435761 % 2**48:012x}"
    return Record(name, f"{words(0, 7)} {number}", f"{words(1, 80)} {number}",
                  [f"{words(i, 1)} {(number * i) % 97}" for i in range(2, 8)], number % 300,
                  date(number),
                  [(f"{SITE}/files/{name}/data.{form.lower()}", words(8 + i, 5), form)
                   for i, form in enumerate(["CSV", "JSON", "XLSX"])])


def turtle(one: Record) -> str:
    """A dataset as ckanext-dcat writes it."""
    node = f"{SITE}/dataset/{one.id}"
    files = [f"{node}/resource/{one.id[::-1]}{i}" for i in range(len(one.files))]
    return f"""<{SITE}/> dcat:dataset <{node}> .
<{node}> a dcat:Dataset ; dct:identifier "{one.id}" ; dct:title "{one.title}" ;
  dct:description "{one.text}" ; dcat:keyword "{'", "'.join(one.keywords)}" ;
  dct:publisher <{SITE}/organization/{one.office}> ; dct:modified "{one.date}"^^xsd:date ;
  dcat:contactPoint [ a vcard:Organization ; vcard:hasEmail <mailto:{one.office}@portal.example> ] ;
  dcat:distribution <{">, <".join(files)}> .
<{SITE}/organization/{one.office}> a foaf:Organization ; foaf:name "Office {one.office}" .
""" + "".join(f"""<{file}> a dcat:Distribution ; dct:title "{title}" ; dcat:accessURL <{url}> ;
  dct:format "{form}" ; dct:license <{LICENCE}> .
""" for file, (url, title, form) in zip(files, one.files))


def dcat(base: str, query: dict[str, str], total: int) -> str:
    """A page of Hydra's PagedCollection."""
    page = int(query.get("page", 1))
    following = f'; hydra:nextPage "{base}?page={page + 1}"' if page * PAGE < total else ""
    return f"""@prefix dcat: <http://www.w3.org/ns/dcat#> .
@prefix dct: <http://purl.org/dc/terms/> .
@prefix foaf: <http://xmlns.com/foaf/0.1/> . @prefix vcard: <http://www.w3.org/2006/vcard/ns#> .
@prefix xsd: <http://www.w3.org/2001/XMLSchema#> .
@prefix hydra: <http://www.w3.org/ns/hydra/core#> .
<{base}?page={page}> a hydra:PagedCollection ; hydra:totalItems {total} {following} .
<{SITE}/> a dcat:Catalog .
""" + "".join(turtle(record(i)) for i in range((page - 1) * PAGE, min(page * PAGE, total)))


def package(one: Record) -> dict[str, Any]:
    """A dataset of CKAN's API."""
    return {"id": one.id, "name": one.id, "type": "dataset", "state": "active", "private": False,
            "title": one.title, "notes": one.text, "tags": [{"name": k} for k in one.keywords],
            "organization": {"id": f"o{one.office}", "name": f"o{one.office}",
                             "title": f"Office {one.office}"},
            "maintainer_email": f"{one.office}@portal.example", "license_url": LICENCE,
            "metadata_modified": f"{one.date}T10:00:00.000000",
            "resources": [{"id": f"{one.id[::-1]}{i}", "url": url, "name": title, "format": form}
                          for i, (url, title, form) in enumerate(one.files)]}


def ckan(_: str, query: dict[str, str], total: int) -> str:
    """package_search, continued after an identifier, and limited to the changes since a day."""
    after = re.search(r'id:[{\[]"([0-9a-f]{8})', query.get("fq", ""))
    since = re.search(r"metadata_modified:\[([0-9-]{10})", query.get("fq", ""))
    matches: Sequence[int] = range(int(after[1], 16) + 1 if after else 0, total)
    if since:
        matches = [i for i in matches if date(i) >= since[1]]
    start = int(query.get("start", 0))
    found = matches[start:start + int(query.get("rows", 10))]
    return json.dumps({"success": True, "result": {
        "count": len(matches), "results": [package(record(i)) for i in found]}})


def datajson(_: str, __: dict[str, str], total: int) -> str:
    """All of it in one file."""
    def dataset(one: Record) -> str:
        return json.dumps({
            "@type": "dcat:Dataset", "identifier": f"{SITE}/dataset/{one.id}", "title": one.title,
            "description": one.text, "keyword": one.keywords, "modified": one.date,
            "publisher": {"name": f"Office {one.office}"}, "accessLevel": "public",
            "contactPoint": {"fn": "Desk", "hasEmail": f"mailto:{one.office}@portal.example"},
            "license": LICENCE,
            "distribution": [{"downloadURL": url, "title": title, "format": form}
                             for url, title, form in one.files]})

    return ('{"conformsTo": "https://project-open-data.cio.gov/v1.1/schema", "dataset": ['
            + ",".join(dataset(record(i)) for i in range(total)) + "]}")


def dublin_core(one: Record) -> str:
    """A record of OAI-PMH."""
    values = [("title", one.title), ("description", one.text), ("type", "Dataset"),
              ("publisher", f"Office {one.office}"), ("date", one.date), ("rights", LICENCE),
              ("identifier", f"{SITE}/dataset/{one.id}"), *[("subject", k) for k in one.keywords],
              *[("relation", file[0]) for file in one.files]]
    return (f"<record><header><identifier>oai:portal.example:{one.id}</identifier><datestamp>"
            f"{one.date}</datestamp></header><metadata><d:dc"
            ' xmlns:d="http://www.openarchives.org/OAI/2.0/oai_dc/"'
            ' xmlns:dc="http://purl.org/dc/elements/1.1/">'
            + "".join(f"<dc:{name}>{value}</dc:{name}>" for name, value in values)
            + "</d:dc></metadata></record>")


def oai(base: str, query: dict[str, str], total: int) -> str:
    """Identify, ListMetadataFormats and ListRecords."""
    verb, start = query.get("verb", "Identify"), int(query.get("resumptionToken", 0))
    if verb == "ListRecords":
        token = start + PAGE if start + PAGE < total else ""
        body = ("".join(dublin_core(record(i)) for i in range(start, min(start + PAGE, total)))
                + f'<resumptionToken completeListSize="{total}">{token}</resumptionToken>')
    elif verb == "ListMetadataFormats":
        body = ("<metadataFormat><metadataPrefix>oai_dc</metadataPrefix><metadataNamespace>"
                "http://www.openarchives.org/OAI/2.0/oai_dc/</metadataNamespace></metadataFormat>")
    else:
        body = (f"<baseURL>{base}</baseURL><protocolVersion>2.0</protocolVersion>"
                "<deletedRecord>no</deletedRecord><granularity>YYYY-MM-DD</granularity>")
    return ('<?xml version="1.0"?><OAI-PMH xmlns="http://www.openarchives.org/OAI/2.0/">'
            f'<responseDate>{now()}</responseDate><request verb="{verb}">{base}'
            f"</request><{verb}>{body}</{verb}></OAI-PMH>")


def nest(path: str, inner: str) -> str:
    """Elements inside each other."""
    names = path.split("/")
    return "".join(f"<{n}>" for n in names) + inner + "".join(f"</{n}>" for n in names[::-1])


def iso(one: Record) -> str:
    """A record of ISO 19139."""
    def text(path: str, value: str) -> str:
        return nest(f"{path}/gco:CharacterString", value)

    about = (nest("citation/CI_Citation", text("title", one.title)) + text("abstract", one.text)
             + nest("pointOfContact/CI_ResponsibleParty",
                    text("organisationName", f"Office {one.office}")
                    + '<role><CI_RoleCode codeListValue="publisher"/></role>')
             + nest("descriptiveKeywords/MD_Keywords",
                    "".join(text("keyword", k) for k in one.keywords))
             + text("resourceConstraints/MD_LegalConstraints/otherConstraints", LICENCE))
    files = "".join(nest("onLine/CI_OnlineResource", nest("linkage/URL", url) + text("name", title))
                    for url, title, _ in one.files)
    return ('<MD_Metadata xmlns="http://www.isotc211.org/2005/gmd"'
            ' xmlns:gco="http://www.isotc211.org/2005/gco">' + text("fileIdentifier", one.id)
            + nest("dateStamp/gco:Date", one.date)
            + nest("identificationInfo/MD_DataIdentification", about)
            + nest("distributionInfo/MD_Distribution/transferOptions/MD_DigitalTransferOptions",
                   files) + "</MD_Metadata>")


def csw(_: str, query: dict[str, str], total: int) -> str:
    """GetCapabilities and GetRecords."""
    query = {name.lower(): value for name, value in query.items()}
    head = 'xmlns:csw="http://www.opengis.net/cat/csw/2.0.2" version="2.0.2"'
    if query.get("request") != "GetRecords":
        return (f'<?xml version="1.0"?><csw:Capabilities {head} xmlns:ows="http://www.opengis.net/'
                'ows"><ows:OperationsMetadata><ows:Operation name="GetRecords"><ows:Parameter name='
                '"outputSchema"><ows:Value>http://www.isotc211.org/2005/gmd</ows:Value>'
                "</ows:Parameter></ows:Operation></ows:OperationsMetadata></csw:Capabilities>")
    if "constraint" in query:  # the changes since yesterday
        total = 0
    start = int(query.get("startposition", 1)) - 1
    end = min(start + min(int(query.get("maxrecords", 10)), PAGE), total)
    return (f'<?xml version="1.0"?><csw:GetRecordsResponse {head}>'
            f'<csw:SearchStatus timestamp="{now()}"/><csw:SearchResults'
            f' numberOfRecordsMatched="{total}" numberOfRecordsReturned="{end - start}"'
            f' nextRecord="{end + 1 if end < total else 0}">'
            + "".join(iso(record(i)) for i in range(start, end))
            + "</csw:SearchResults></csw:GetRecordsResponse>")


KINDS: dict[str, tuple[str, str, Callable[[str, dict[str, str], int], str]]] = {
    "dcat": ("/catalog.ttl", "text/turtle", dcat),
    "ckan": ("/api/3/action/package_search", "application/json", ckan),
    "oai": ("/oai", "text/xml", oai),
    "csw": ("/csw", "application/xml", csw),
    "datajson": ("/data.json", "application/json", datajson),
}


def serve(kind: str, total: int, port: int) -> None:
    """Also tells its address, and which pages were requested since that was last asked."""
    path, media_type, write = KINDS[kind]
    base = f"http://127.0.0.1:{port}{path}"
    requested: list[str] = []

    class Handler(BaseHTTPRequestHandler):
        """One request."""

        def do_GET(self) -> None:
            """Answers it."""
            url = urlsplit(self.path)
            if url.path == path:
                requested.append(self.path)
                body = write(base, dict(parse_qsl(url.query)), total)
            elif url.path == "/requested":
                body = "\n".join(requested)
                requested.clear()
            elif url.path == "/address":
                body = base
            else:
                self.send_error(404)
                return
            self.send_response(200)
            self.send_header("Content-Type", media_type)
            self.send_header("Content-Length", str(len(body)))
            self.end_headers()
            try:
                self.wfile.write(body.encode())
            except ConnectionError:
                pass  # discovery reads only the start

        def log_message(self, *_: Any) -> None:
            """Says nothing."""

    HTTPServer(("127.0.0.1", port), Handler).serve_forever()


def get(port: int, path: str) -> bytes:
    """A page of the source."""
    opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
    with opener.open(f"http://127.0.0.1:{port}{path}") as response:
        return bytes(response.read())


def floor(kind: str, port: int, fedcat: str) -> tuple[float, int]:
    """CPU seconds and bytes to download the harvest's pages and parse them, and no more."""
    paths = get(port, "/requested").decode().split("\n")
    before, size = sum(os.times()[:4]), 0
    convert = [fedcat, "convert", "-", "--from", "turtle", "--to", "ntriples"]
    parse = convert if kind == "dcat" else ["true"]
    with subprocess.Popen(parse, stdin=subprocess.PIPE, stdout=subprocess.DEVNULL) as parser:
        for path in paths:
            page = get(port, path)
            size += len(page)
            if kind == "dcat" and parser.stdin:
                parser.stdin.write(page)
            elif kind in ("ckan", "datajson"):
                json.loads(page)
            else:
                xml.parsers.expat.ParserCreate().Parse(page, True)
    return sum(os.times()[:4]) - before, size


def megabytes(pid: int, fields: str) -> float:
    """The sum of the sizes in a process's status whose names match."""
    status = Path(f"/proc/{pid}/status").read_text(encoding="utf-8")
    return sum(int(kb) for kb in re.findall(rf"(?:{fields}):\s*(\d+)", status)) * 1024 / 1e6


def harvest(command: list[str]) -> tuple[dict[str, Any], float, str]:
    """Runs a harvest. Returns its report, its CPU seconds, and its other costs as text."""
    start, own, resident = time.monotonic(), 0.0, 0.0
    with subprocess.Popen(command, stdout=subprocess.PIPE) as process:
        while not os.waitid(os.P_PID, process.pid, os.WEXITED | os.WNOHANG | os.WNOWAIT):
            own = max(own, megabytes(process.pid, "RssAnon|RssShmem"))
            # Not ru_maxrss, which starts at the size of this process.
            resident = max(resident, megabytes(process.pid, "VmHWM"))
            time.sleep(0.02)
        usage = os.wait4(process.pid, 0)[2]
        report = process.communicate()[0]
    return (json.loads(report or "{}"), usage.ru_utime + usage.ru_stime,
            f"took {time.monotonic() - start:5.1f} s, memory {own:3.0f} MB,"
            f" resident {resident:3.0f} MB")


def measure(kind: str, total: int, port: int, command: list[str]) -> None:
    """Harvests the source, then again without any change, and prints a line for each harvest.

    CKAN and CSW are asked only for their changes the second time. Their complete harvest, which
    is due once a day, is forced with --anew. All lines have the floor of the whole source.
    """
    runs = [("first", "new", []), ("unchanged", "unchanged", [])]
    if kind in ("ckan", "csw"):
        runs[1:] = [("changes", "unchanged", []), ("unchanged", "unchanged", ["--anew"])]
    least, size = 0.0, 0
    for name, count, options in runs:
        get(port, "/requested")
        report, cpu, costs = harvest(command + options)
        if report.get(count) != total:
            sys.exit(f"{kind}: not all records are {count}: {report}")
        if name != "changes":
            least, size = floor(kind, port, command[0])
        print(f"{kind:8} {total:6} records {size / 1e6:3.0f} MB, {name + ':':10} CPU {cpu:5.2f} s,"
              f" {cpu / least:4.1f} times the floor of {least:4.2f} s; {costs}", flush=True)


if __name__ == "__main__":
    if sys.argv[1] == "serve":
        serve(sys.argv[2], int(sys.argv[3]), int(sys.argv[4]))
    else:
        measure(sys.argv[2], int(sys.argv[3]), int(sys.argv[4]), sys.argv[5:])
