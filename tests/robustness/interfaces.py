"""The ways to list entries, and which entries the manual says that each lists."""

import base64
import json
import re
from typing import Callable, NamedTuple
from urllib.parse import quote

from machines import Violation
from model import PUBLIC

ALL, OFFERED = ("active", "deprecated", "ended", "revoked"), ("active", "deprecated")
NEXT_PAGE = re.compile(r'hydra[:/#a-z]*next(?:Page)?>? ["<](?:http://[^/]*)?([^">]*)')
CATALOG_REQUEST = {"@context": ["https://w3id.org/dspace/2025/1/context.jsonld"],
                   "@type": "CatalogRequestMessage", "filter": [{"offset": 0, "limit": 500}]}
MCP_SEARCH = {"jsonrpc": "2.0", "id": 1, "method": "tools/call",
              "params": {"name": "search", "arguments": {"query": "kind:dataset"}}}


class Refused(Violation):
    """A list is not served, which is right for a stranger at a private node."""


def over_http(path, body=None):
    def read(node, token, _):
        answer = node.request("POST" if body else "GET", path, body, token, quiet=True)
        if answer.status != 200:
            raise Refused("5 no list", f"{answer.status} for {path} at {node}: {answer.text}")
        return answer.text
    return read


def by_command(*words):
    return lambda node, _, reader: node.must(
        *words, *(["--reader", reader] if reader else []), quiet=True).text


def feeds(node, token, _):
    return "".join(
        node.request("GET", f"/v1/participants/{it.id}/entries?about=true&limit=1000", token=token,
                     quiet=True).text for it in node.federation.participants.values())


def events(node, token, _):
    listed = json.loads(over_http("/v2/credentials-events?size=100")(node, token, None))
    return "".join(base64.b64decode(it["data_base64"]).decode() for it in listed)


def dcat_pages(node, token, _):
    pages = [over_http("/dcat/catalog.ttl")(node, token, None)]
    while more := NEXT_PAGE.search(pages[-1]):
        pages.append(over_http(more[1])(node, token, None))
    return "".join(pages)


def oai_records(node, token, _):
    pages = [over_http("/oai?verb=ListRecords&metadataPrefix=oai_dc")(node, token, None)]
    while more := re.search(">([^<]+)</resumptionToken>", pages[-1]):
        pages.append(over_http(f"/oai?verb=ListRecords&resumptionToken={quote(more[1])}")(
            node, token, None))
    return "".join(pages)


def event_stream(node, token, _):
    pages, paths = {}, ["/ldes/feed.trig"]
    while paths:
        path = paths.pop()
        if path not in pages:
            pages[path] = over_http(path)(node, token, None)
            paths += re.findall(r"tree[:#]node>? <(?:http://[^/]*)?(/ldes[^>]*)>", pages[path])
    return "".join(pages.values())


class Interface(NamedTuple):
    name: str
    read: Callable  # (node, token, the participant that it reads for): text
    statuses: tuple = ALL
    restricted: bool = False  # shows restricted offers to their readers
    complete: bool = True  # else it need not show everything
    needs_policy: bool = False  # which an offer made by a sheet lacks

    def is_http(self):
        return not self.name.startswith("fedcat")

    def lists(self, version):
        return version.status in self.statuses and (self.restricted or version.audience == PUBLIC) \
            and not (self.needs_policy and version.origin == "sheet")


SEARCH = Interface("/v1/search", over_http("/v1/search?limit=200"), restricted=True)
FEEDS = Interface("/v1/participants", feeds)
LIST = Interface("fedcat list", by_command("list", "--long"), restricted=True)
INTERFACES = (
    SEARCH,
    FEEDS,
    Interface("LDES", event_stream, OFFERED),
    LIST,
    Interface("fedcat search", by_command("search", "--limit", "200", "--json"), restricted=True),
    Interface("fedcat export", lambda node, *_: node.must("export", quiet=True).text),
    Interface("DCAT", dcat_pages, OFFERED),
    Interface("OAI-PMH", oai_records, OFFERED),
    Interface("CKAN", over_http("/api/3/action/package_search?rows=1000"), OFFERED),
    Interface("Dataspace Protocol", over_http("/dsp/2025-1/catalog/request", CATALOG_REQUEST),
              OFFERED, restricted=True, needs_policy=True),
    Interface("XFSC", over_http("/xfsc/assets?withContent=true&limit=1000"), ("active",)),
    Interface("Atom", over_http("/v1/search.atom?limit=200")),
    Interface("credentials events", events, complete=False),
    Interface("changes", over_http("/v1/changes"), complete=False),
    Interface("the page", over_http("/"), restricted=True, complete=False),
    Interface("MCP", over_http("/mcp", MCP_SEARCH), restricted=True, complete=False),
)
