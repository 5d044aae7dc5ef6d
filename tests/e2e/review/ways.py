"""The ways in which a change reaches a feed, behind one interface, for hazards.py."""

import csv
import functools
import hashlib
import http.client
import io
import itertools
import json
import os
import subprocess
import zipfile
from dataclasses import dataclass, field
from pathlib import Path
from urllib.parse import quote, urlsplit
from xml.sax.saxutils import escape

SCRATCH = Path(os.environ["SCRATCH"])
NODE = urlsplit(os.environ["NODE_URL"])
SITE = SCRATCH / "site"
GROUP = "partners"
HEADINGS = {"id": "ID", "type": "Type", "title": "Title", "service": "Variant of", "vcpu": "vCPU",
            "price": "Price", "email": "Contact email", "amount": "Figure B"}
numbers = itertools.count(1)


@dataclass(frozen=True)
class Offer:
    """A row, a size, a dataset or a document, depending on the way."""
    id: str
    title: str
    price: str = ""
    vcpu: str = ""
    service: str = ""
    email: str = ""
    amount: str = ""  # under a heading that fedcat does not know
    is_hidden: bool = False


@dataclass(frozen=True)
class Input:
    """The first offer is the doubtful one. In a workbook, it has a worksheet of its own."""
    offers: tuple = ()
    deleted: tuple = ()
    options: tuple = ()
    worksheet: str = ""
    caption: str = ""
    hidden_column: str = ""

    @property
    def is_workbook(self):
        return bool(self.worksheet)


@dataclass
class Answer:
    status: int
    text: str
    hazards: list = field(default_factory=list)
    version: str | None = None  # that was signed


def run(home, words):
    return subprocess.run([os.environ["FEDCAT"], *map(str, words), "--home", SCRATCH / home],
                          stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False)


def fedcat(home, *words):
    done = run(home, words)
    report = json.loads(done.stdout) if "--json" in words and done.stdout.startswith("{") else {}
    return Answer(done.returncode, done.stderr + done.stdout, report.get("hazards", []),
                  report.get("version"))


def output(home, *words):
    """The standard output of a command that must succeed."""
    done = run(home, words)
    assert done.returncode == 0, (words, done.stderr)
    return done.stdout


@functools.cache
def participant(home):
    return json.loads(output(home, "status", "--json"))["operator"]


FEED = f"/v1/participants/{participant('running')}"
ACCOUNT = f"/v1/account/participants/{participant('running')}"
TOKEN = output("running", "token", "new", "test", "-p", participant("running"), "--read").strip()


def request(method, path, body=None, headers=()):
    """Returns the status, the headers and the text of the response."""
    link = http.client.HTTPConnection(NODE.hostname, NODE.port, timeout=300)
    try:
        link.request(method, path, body, {"Authorization": f"Bearer {TOKEN}",
                                          "Content-Type": "application/json", **dict(headers)})
        response = link.getresponse()
        return response.status, response.headers, response.read().decode()
    finally:
        link.close()


def workbook(worksheets):
    """An ODS file. A worksheet is a name, rows of (cells, is hidden), and a hidden heading."""
    def visibility(is_hidden):
        return ' table:visibility="collapse"' if is_hidden else ""

    def table(name, rows, hidden_heading):
        columns = "".join(f"<table:table-column{visibility(heading == hidden_heading)}/>"
                          for heading in rows[0][0])
        body = "".join(
            f"<table:table-row{visibility(is_hidden)}>"
            + "".join('<table:table-cell office:value-type="string">'
                      f"<text:p>{escape(cell)}</text:p></table:table-cell>" for cell in cells)
            + "</table:table-row>" for cells, is_hidden in rows)
        return f'<table:table table:name="{name}">{columns}{body}</table:table>'

    spaces = " ".join(f'xmlns:{name}="urn:oasis:names:tc:opendocument:xmlns:{name}:1.0"'
                      for name in ("office", "table", "text"))
    out = io.BytesIO()
    with zipfile.ZipFile(out, "w") as package:
        package.writestr("mimetype", "application/vnd.oasis.opendocument.spreadsheet")
        package.writestr("content.xml",
                         f"<office:document-content {spaces}><office:body><office:spreadsheet>"
                         + "".join(table(*worksheet) for worksheet in worksheets)
                         + "</office:spreadsheet></office:body></office:document-content>")
    return out.getvalue()


def csv_bytes(rows):
    out = io.StringIO()
    csv.writer(out).writerows(rows)
    return out.getvalue().encode()


class Way:
    """An instance has keys and titles of its own, so that all can share a few homes."""
    home = "running"
    held_status = 3
    can_be_strict = True
    has_rows = False

    def __init__(self):
        self.number = next(numbers)
        self.base = f"https://cell{self.number}.example/offers/"
        self.names = set()  # that it has ever sent

    def key(self, name):
        self.names.add(name)
        return self.base + name

    def key_hash(self, name):
        key = self.key(name).encode()
        return hashlib.blake2b(key, digest_size=32, person=b"fedcat.key.1").hexdigest()

    def title(self, offer):
        return " ".join(f"{word}{self.number}" for word in offer.title.split())

    def entries(self, with_restricted=True):
        """Maps each ID to its audience and its document."""
        if self.home == "running":  # a request costs far less than a command
            responses = {name: request("GET", f"{ACCOUNT}/entries/{self.key_hash(name)}")
                         for name in self.names}
            found = {name: json.loads(it[2]) for name, it in responses.items() if it[0] != 404}
            return {name: (it.get("group", "public"), it["text"]) for name, it in found.items()}
        text = output(self.home, "export", "-p", participant(self.home))
        if with_restricted:
            text += output(self.home, "export", "--restricted")
        found = [json.loads(line) for line in text.splitlines() if self.base in line]
        return {it["key"].removeprefix(self.base): (it.get("group", "public"), it["document"])
                for it in found}

    def remedy(self, option):
        """How this way spells an option."""
        return option

    def rows(self, offers):
        """The headings and the rows."""
        names = [name for name in HEADINGS if name not in ("email", "amount")
                 or any(getattr(offer, name) for offer in offers)]
        rows = [{**vars(offer), "id": self.key(offer.id), "type": "Service",
                 "title": self.title(offer), "service": offer.service and self.key(offer.service)}
                for offer in offers]
        return [[row[name] for name in names] for row in (HEADINGS, *rows)]

    def sheet(self, sent):
        if isinstance(sent.offers, bytes):  # an edited export
            return sent.offers
        if not sent.is_workbook:
            return csv_bytes(self.rows(sent.offers))
        headings, first = self.rows(sent.offers[:1])
        caption = [([sent.caption], False)] if sent.caption else []
        return workbook([
            (sent.worksheet, [*caption, (headings, False), (first, sent.offers[0].is_hidden)],
             sent.hidden_column),
            ("Others", [(row, False) for row in self.rows(sent.offers[1:])], "")])

    def document(self, offer, kind="https://w3id.org/gaia-x/development#ServiceOffering"):
        document = {"@context": {"s": "http://schema.org/", "dct": "http://purl.org/dc/terms/",
                                 "dcat": "http://www.w3.org/ns/dcat#"},
                    "@id": self.key(offer.id), "@type": kind, "dct:title": self.title(offer)}
        if offer.price:
            amount, currency, unit, *start = offer.price.replace("/", " ").split()
            document["s:offers"] = {"@type": "s:Offer", "s:price": amount,
                                    "s:priceCurrency": currency, "s:unitText": unit}
            if start:
                document["s:offers"]["s:validFrom"] = start[-1]
        if offer.vcpu:
            document["s:additionalProperty"] = {"@type": "s:PropertyValue", "s:propertyID": "vcpu",
                                                "s:value": int(offer.vcpu)}
        if offer.service:
            document["s:isVariantOf"] = {"@id": self.key(offer.service)}
        return document

    def catalogue(self, sent):
        datasets = [self.document(offer, "dcat:Dataset") | {
            "dct:description": "Measurements",
            "dcat:distribution": {"@type": "dcat:Distribution", "dcat:downloadURL": {
                "@id": f"https://files.example/{quote(self.title(offer))}.csv"}}}
            for offer in sent.offers]
        context = [dataset.pop("@context") for dataset in datasets][0]
        return json.dumps({"@context": context, "@graph": datasets}).encode()

    def price_list(self, sent):
        headings, *rows = self.rows(sent.offers)
        sizes = [{heading: cell.removeprefix(self.base) for heading, cell in zip(headings, row)
                  if cell and heading != "Type"} for row in rows]
        return json.dumps({"sizes": sizes}).encode()

    def mapping(self):
        return self.write("jq", f"""def recognises: has("sizes");
            def service: {{Title: "Compute{self.number}", Provider: "Cloud{self.number}"}};
            def records: .[].sizes[];
            def row: .;""".encode())

    def write(self, extension, data):
        path = SITE / f"cell{self.number}.{extension}"
        path.write_bytes(data)
        return path

    def write_sheet(self, sent):
        return self.write("ods" if sent.is_workbook else "csv", self.sheet(sent))

    def write_documents(self, sent):
        lines = (json.dumps(self.document(offer)) + "\n" for offer in sent.offers)
        return self.write("ndjson", "".join(lines).encode())

    def send(self, sent, *options):
        """Tries the change. The options are those of a command."""
        raise NotImplementedError


class Sheet(Way):
    has_rows = True

    def send(self, sent, *options):
        return fedcat(self.home, "import", self.write_sheet(sent), *sent.options, *options)


class SheetWhenStopped(Sheet):
    home = "stopped"


class SheetWithoutNode(Sheet):
    home = "nodeless"


class PriceList(Way):
    home = "stopped"

    def send(self, sent, *options):
        return fedcat(self.home, "import", self.write("json", self.price_list(sent)), "--map",
                      self.mapping(), "--base", self.base, *sent.options, *options)


class Catalogue(Way):
    def send(self, sent, *options):
        path = self.write("jsonld", self.catalogue(sent))
        return fedcat(self.home, "import", path, *sent.options, *options)


class Source(Way):
    """Its node is stopped, so that no harvest starts by itself. Its audience is that of its first
    input."""
    home = "harvester"
    can_be_strict = False
    is_added = False

    def serve(self, sent):
        """Returns the file, and any further options for adding the source."""
        raise NotImplementedError

    def remedy(self, option):
        own = {"--force=replaces": "--take-over", "--public": "--force=exposes"}
        return own.get(option, option)

    def send(self, sent, *options):
        path, *more = self.serve(sent)
        if not self.is_added:
            url = f"http://127.0.0.1:{(SITE / 'port').read_text().strip()}/{path.name}"
            output(self.home, "source", "add", url, "--any-address", "--name", path.stem, *more,
                   *sent.options)
            self.is_added = True
        return fedcat(self.home, "source", "run", path.stem, *options)


class HarvestedSheet(Source):
    def serve(self, sent):
        return [self.write("sheet", self.sheet(sent))]


class HarvestedList(Source):
    def serve(self, sent):
        path = self.write("json", self.price_list(sent))
        return path, "--map", self.mapping(), "--base", self.base


class HarvestedCatalogue(Source):
    def serve(self, sent):
        return [self.write("jsonld", self.catalogue(sent))]


class Publish(Way):
    """`publish`, and `delete` for deletions."""

    def send(self, sent, *options):
        if sent.deleted:
            return fedcat(self.home, "delete", *map(self.key, sent.deleted), *options)
        return fedcat(self.home, "publish", self.write_documents(sent), *sent.options, *options)


class Prepare(Way):
    """Signs and submits whatever was prepared. It cannot restrict, so `publish` does that."""
    home = "offline"
    can_be_strict = False

    def send(self, sent, *options):
        if "--for" in sent.options:
            return Publish.send(self, sent)
        prepared, signed = (SCRATCH / f"{next(numbers)}.{it}" for it in ("prepared", "delta"))
        changes = [f"--delete={self.key(name)}" for name in sent.deleted]
        answer = fedcat(self.home, "prepare", "-p", participant(self.home), "-o", prepared,
                        *(changes or [self.write_documents(sent)]), *options)
        if prepared.exists():
            output(self.home, "sign", prepared, "-o", signed)
            output(self.home, "submit", signed)
        return answer


class Request(Way):
    held_status = 403
    can_be_strict = False
    parameters = ()

    def remedy(self, option):
        option = option.removeprefix("--").replace("-", "_")
        return option if "=" in option else f"{option}=true"

    def query(self, sent, options):
        audience = [f"for={GROUP}"] if "--for" in sent.options else []
        return "&".join([*self.parameters, *audience, *options])


class Upload(Request):
    """The preview lists the holds, and the upload then publishes the other rows."""
    held_status = 200
    has_rows = True

    def send(self, sent, *options):
        body, query = self.sheet(sent), self.query(sent, options)
        status, _, text = request("POST", f"{ACCOUNT}/sheet/preview?{query}", body)
        assert status == 200, text
        preview = json.loads(text)
        status, _, text = request("POST", f"{ACCOUNT}/sheet?{query}&plan={preview['plan']}", body)
        return Answer(status, json.dumps(preview["problems"]) + text, preview.get("hazards", []))


class Api(Request):
    """One request for each entry. The answer is the first that fails, or else the first."""

    def put(self, offer, query, headers=()):
        return request("POST", f"{FEED}/entries?{query}", json.dumps(self.document(offer)), headers)

    def path(self, name):
        return f"{FEED}/entries/{self.key_hash(name)}"

    def delete(self, name, query):
        return request("DELETE", f"{self.path(name)}?{query}")

    def send(self, sent, *options):
        query = self.query(sent, options)
        responses = [self.put(offer, query) for offer in sent.offers]
        responses += [self.delete(name, query) for name in sent.deleted]
        # XFSC answers 409 to a document that it has already.
        failed = (it for it in responses if it[0] >= 300 and it[0] != 409)
        status, headers, text = next(failed, responses[0])
        return Answer(status, str(headers) + text, json.loads(text or "{}").get("hazards", []))


class Form(Api):
    parameters = ("review=true",)


class Xfsc(Api):
    def put(self, offer, query, headers=()):
        return request("POST", f"/xfsc/assets?{query}", json.dumps(self.document(offer)))

    def delete(self, name, query):
        return request("DELETE", f"/xfsc/assets/by-id/{quote(self.key(name), safe='')}?{query}")
