"""Each kind of source, as a changing portal. To add a kind, write a subclass with `path` and
`answer`, put the record's identifier into the entry's key, and list the class in KINDS."""

import json
import re
from urllib.parse import urlencode

from portal import NOT_FOUND, Answer, Portal, stamp

PREFIXES = """@prefix dcat: <http://www.w3.org/ns/dcat#> .
@prefix dct: <http://purl.org/dc/terms/> .
@prefix hydra: <http://www.w3.org/ns/hydra/core#> .
@prefix as: <https://www.w3.org/ns/activitystreams#> .
@prefix ldes: <https://w3id.org/ldes#> .
@prefix tree: <https://w3id.org/tree#> .
"""


def as_json(value, headers=()):
    """A successful answer."""
    return Answer(200, "application/json", json.dumps(value), headers)


class Hydra(Portal):
    """DCAT in numbered pages, newest change first, as ckanext-dcat serves it."""

    path = "/catalog.ttl"

    def describe(self, name):
        """A dataset."""
        return (
            f'<{self.url}/dataset/{name}> a dcat:Dataset; dct:title "{self.title(name)}" .\n'
            f"<{self.url}/catalog> a dcat:Catalog; dcat:dataset <{self.url}/dataset/{name}> .\n"
        )

    def answer(self, request):
        if request.path != self.path:
            return self.own_address(request.path.rsplit("/", 1)[-1])
        number = int(request.query.get("page", 1))
        names, more = self.page(self.newest_first(), (number - 1) * self.page_size)
        address = f"{self.url}{self.path}?page="
        text = PREFIXES + "".join(map(self.describe, names))
        text += f"<{address}{number}> a hydra:PagedCollection; hydra:totalItems {len(self.live)}"
        text += f'; hydra:nextPage "{address}{number + 1}" .\n' if more else " .\n"
        return Answer(200, "text/turtle", text)


class HydraWithoutPages(Hydra):
    """Its datasets' IRIs cannot be resolved."""

    addresses = "always 404"


class HydraWithScript(Hydra):
    """Its front end answers at every address."""

    addresses = "always 200"


class Connector(Portal):
    """The Dataspace Protocol, paged by offset as in EDC. It announces no total."""

    path = "/dsp"

    def answer(self, request):
        if request.path == "/dsp/.well-known/dspace-version":
            return as_json({"protocolVersions": [{"version": "2025-1", "path": "/2025-1"}]})
        if request.path != "/dsp/2025-1/catalog/request":
            return NOT_FOUND
        names, more = self.page(list(self.live), int(request.query.get("continuationToken", 0)))
        link = f'<{self.url}{request.path}?continuationToken={more}>; rel="next"'
        catalogue = {
            "@context": ["https://w3id.org/dspace/2025/1/context.jsonld"],
            "@type": "Catalog",
            "dataset": [{"@id": n, "@type": "Dataset", "dct:title": self.title(n)} for n in names],
        }
        return as_json(catalogue, [("Link", link)] if more else [])


class EventStream(Portal):
    """LDES, as in DCAT-AP Feeds."""

    path = "/ldes"
    page_size = 8

    def member(self, hour, name, exists):
        """One change."""
        iri, dataset = f"<{self.url}/change/{hour}>", f"<https://data.example/{name}>"
        text = (
            f"<{self.url}/stream> tree:member {iri} .\n"
            f"{iri} a as:{'Update' if exists else 'Delete'}; as:object {dataset};"
            f' as:published "{stamp(hour)}" .\n'
        )
        graph = f'{iri} {{ {dataset} a dcat:Dataset; dct:title "Hour {hour}" . }}\n'
        return text + graph if exists else text

    def answer(self, request):
        if request.path != self.path:
            return NOT_FOUND
        offset = int(request.query.get("at", 0))
        changes, more = self.page(self.log, offset)
        here = f"{self.url}/ldes?at={offset}" if offset else f"{self.url}/ldes"
        text = PREFIXES + (
            f"<{self.url}/stream> a ldes:EventStream; ldes:timestampPath as:published;"
            f" ldes:versionOfPath as:object .\n<{here}> a tree:Node .\n"
        )
        if more:
            text += f"<{here}> tree:relation [ tree:node <{self.url}/ldes?at={more}> ] .\n"
        return Answer(200, "application/trig", text + "".join(self.member(*c) for c in changes))


class Events(Portal):
    """Credentials events, version 2. A withdrawn credential leaves the list and its URL."""

    path = "/v2/credentials-events"

    def event(self, name):
        """The announcement of a credential."""
        iri = f"{self.url}/offers/{name}"
        credential = {
            "@context": ["https://www.w3.org/ns/credentials/v2"],
            "id": iri,
            "type": ["VerifiableCredential"],
            "issuer": "did:web:offers.example",
            "credentialSubject": {"id": f"{iri}#subject", "name": self.title(name)},
        }
        return {
            "specversion": "1.0",
            "id": str(self.live[name]),
            "type": "eu.gaia-x.credential",
            "source": "/test",
            "data": credential,
        }

    def answer(self, request):
        if (name := request.path.removeprefix("/offers/")) in self.live:
            return as_json(self.event(name)["data"])
        if request.path != self.path:
            return NOT_FOUND
        last = int(request.query.get("lastReceivedID", 0))
        names = [name for name in reversed(self.newest_first()) if self.live[name] > last]
        return as_json([self.event(name) for name in self.page(names, 0)[0]])


class Repository(Portal):
    """OAI-PMH without deleted records, whose resumption tokens are offsets."""

    path = "/oai"
    deletions = "no"

    def listed(self):
        """The hour of each listed record."""
        return self.live

    def record(self, name):
        """A record in Dublin Core."""
        header = f"<identifier>oai:test:{name}</identifier>"
        header += f"<datestamp>{stamp(self.listed()[name])}</datestamp>"
        if name not in self.live:
            return f'<record><header status="deleted">{header}</header></record>'
        return (
            f"<record><header>{header}</header><metadata>"
            '<dc xmlns="http://www.openarchives.org/OAI/2.0/oai_dc/"'
            f' xmlns:dc="http://purl.org/dc/elements/1.1/"><dc:title>{self.title(name)}</dc:title>'
            "<dc:type>dataset</dc:type></dc></metadata></record>"
        )

    def records(self, query):
        """ListRecords."""
        offset, since = query.get("resumptionToken", f"0_{query.get('from', '')}").split("_")
        hours = self.listed()
        matches = [n for n in sorted(hours, key=hours.get) if stamp(hours[n]) >= since]
        names, more = self.page(matches, int(offset))
        if not names:
            return '<error code="noRecordsMatch"/>'
        return (
            f"<ListRecords>{''.join(map(self.record, names))}"
            f'<resumptionToken completeListSize="{len(matches)}">'
            f"{f'{more}_{since}' if more else ''}</resumptionToken></ListRecords>"
        )

    def content(self, query):
        """The response to a verb."""
        verb, name = query.get("verb"), query.get("identifier", "")[-6:]
        if verb == "ListRecords":
            return self.records(query)
        if verb == "GetRecord" and name in self.listed():
            return f"<GetRecord>{self.record(name)}</GetRecord>"
        return {
            "GetRecord": '<error code="idDoesNotExist"/>',
            "Identify": f"<Identify><deletedRecord>{self.deletions}</deletedRecord></Identify>",
            "ListMetadataFormats": "<ListMetadataFormats><metadataFormat><metadataPrefix>oai_dc"
            "</metadataPrefix></metadataFormat></ListMetadataFormats>",
        }.get(verb, '<error code="badVerb"/>')

    def answer(self, request):
        if request.path != self.path:
            return NOT_FOUND
        return Answer(
            200,
            "text/xml",
            '<OAI-PMH xmlns="http://www.openarchives.org/OAI/2.0/">'
            f"<responseDate>{stamp(self.clock)}</responseDate>{self.content(request.query)}"
            "</OAI-PMH>",
        )


class RepositoryWithDeletions(Repository):
    """OAI-PMH that reports deletions for ever."""

    deletions = "persistent"

    def listed(self):
        return {**self.live, **self.withdrawn}


class Ckan(Portal):
    """CKAN's action API."""

    path = "/api/3/action/package_search"
    sorts = True

    def package(self, name):
        """A dataset."""
        modified = stamp(self.live[name])[:-1]
        return {"id": name, "name": name, "title": self.title(name), "metadata_modified": modified}

    def answer(self, request):
        if request.path != self.path:
            return self.own_address(request.query.get("id"))
        names = sorted(self.live) if self.sorts else self.newest_first()
        clauses = request.query.get("fq", "")
        if since := re.search(r"metadata_modified:\[(\S+)", clauses):
            names = [name for name in names if stamp(self.live[name]) >= since[1]]
        if (after := re.search(r'id:\{"(\w+)', clauses)) and self.sorts:
            names = [name for name in names if name > after[1]]
        page = self.page(names, int(request.query.get("start", 0)))[0]
        results = [self.package(name) for name in page[: int(request.query.get("rows", 10))]]
        return as_json({"success": True, "result": {"count": len(names), "results": results}})


class CkanByOffset(Ckan):
    """An imitation of that API which ignores the requested order, and has no package_show."""

    sorts = False
    addresses = "always 404"


class OgcRecords(Portal):
    """OGC API - Records."""

    path = "/collections/main/items"

    def feature(self, name):
        """A record."""
        properties = {"type": "dataset", "title": self.title(name), "keywords": ["table"]}
        properties["updated"] = stamp(self.live[name])
        return {"id": name, "type": "Feature", "links": [], "properties": properties}

    def answer(self, request):
        if request.path != self.path:
            return self.own_address(request.path.rsplit("/", 1)[-1])
        since = request.query.get("filter", "''").split("'")[1]
        matches = [name for name in self.newest_first() if stamp(self.live[name]) >= since]
        names, more = self.page(matches, int(request.query.get("offset", 0)))
        query = urlencode({**request.query, "offset": more})
        link = {"rel": "next", "href": f"{self.url}{self.path}?{query}"}
        return as_json(
            {
                "type": "FeatureCollection",
                "features": [self.feature(name) for name in names],
                "numberMatched": len(matches),
                "timeStamp": stamp(self.clock),
                "links": [link] if more else [],
            }
        )


class Csw(Portal):
    """CSW 2.0.2 with Dublin Core, from a server that ignores the requested order."""

    path = "/csw"

    def record(self, name):
        """A record."""
        return (
            f"<Record><dc:identifier>{name}</dc:identifier><dc:type>dataset</dc:type>"
            f"<dc:title>{self.title(name)}</dc:title></Record>"
        )

    def records(self, query):
        """GetRecords."""
        since = re.search("<Literal>(.*)</Literal>|$", query.get("constraint", ""))[1] or ""
        matches = [name for name in self.newest_first() if stamp(self.live[name]) >= since]
        names, more = self.page(matches, int(query.get("startPosition", 1)) - 1)
        names = names[: int(query.get("maxRecords", 0))]
        return (
            f'<SearchStatus timestamp="{stamp(self.clock)}"/><SearchResults'
            f' numberOfRecordsMatched="{len(matches)}" numberOfRecordsReturned="{len(names)}"'
            f' nextRecord="{more + 1 if more else 0}">{"".join(map(self.record, names))}'
            "</SearchResults>"
        )

    def answer(self, request):
        if request.path != self.path:
            return NOT_FOUND
        space, operation = "http://www.opengis.net/cat/csw/2.0.2", request.query.get("request")
        root = f"{operation}Response"
        if operation == "GetRecords":
            content = self.records(request.query)
        elif operation == "GetRecordById":
            content = self.record(request.query["id"]) if request.query["id"] in self.live else ""
        else:
            root = "Capabilities"
            content = (
                '<OperationsMetadata><Operation name="GetRecords"><Parameter name="outputSchema">'
                f"<Value>{space}</Value></Parameter></Operation></OperationsMetadata>"
            )
        spaces = f'xmlns="{space}" xmlns:dc="http://purl.org/dc/elements/1.1/"'
        return Answer(200, "application/xml", f"<{root} {spaces}>{content}</{root}>")


class DataJson(Portal):
    """One file of DCAT-US."""

    path = "/data.json"

    def answer(self, request):
        if request.path != self.path:
            return NOT_FOUND
        datasets = [
            {"identifier": f"https://data.example/{name}", "title": self.title(name)}
            for name in self.live
        ]
        schema = "https://project-open-data.cio.gov/v1.1/schema"
        return as_json({"conformsTo": schema, "dataset": datasets})


class ListedDocuments(Portal):
    """A catalogue that only lists its datasets, each of which is a document."""

    path = "/catalog.ttl"

    def answer(self, request):
        name = request.path.rsplit("/", 1)[-1]
        if request.path == self.path:
            listed = ", ".join(f"<{self.url}/dataset/{name}>" for name in self.live)
            text = f"<{self.url}{self.path}> a dcat:Catalog; dcat:dataset {listed} .\n"
        elif name in self.live:
            text = f'<{self.url}{request.path}> a dcat:Dataset; dct:title "{self.title(name)}" .\n'
        else:
            return NOT_FOUND
        return Answer(200, "text/turtle", PREFIXES + text)


KINDS = [
    Hydra,
    HydraWithoutPages,
    HydraWithScript,
    Connector,
    EventStream,
    Events,
    Repository,
    RepositoryWithDeletions,
    Ckan,
    CkanByOffset,
    OgcRecords,
    Csw,
    DataJson,
    ListedDocuments,
]
