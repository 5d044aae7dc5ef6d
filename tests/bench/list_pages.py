"""list_pages.py URL PID [TEXT]: times the first and last page of a node's lists.

Following every link would take hours, so a list with cursors is entered near its end, by editing a
cursor or by a late start time, and followed from there. The last page may be nearly empty: the
slower of the last two counts. The floor is a loopback server that only sends as many bytes.
The node's CPU time for the slower page is what remains comparable on a busy machine.
"""

import datetime
import html
import http.client
import json
import pathlib
import re
import socket
import statistics
import sys
import threading
import time
import urllib.parse

TARGET_MS = 50
FAR_TARGET_MS = 100
REPEATS = 5
PATIENCE_S = 300
NEAR_THE_END = 300  # entries


class PageError(Exception):
    """A page is not what its list should give."""


class Client:
    """One connection. A request is a path, or a path and a JSON body."""

    def __init__(self, address):
        self.connection = http.client.HTTPConnection(address, timeout=120)
        self.first_ms = {}
        self.link = None

    def ask(self, request):
        """The body, and the milliseconds that it took."""
        path, body = (request, None) if isinstance(request, str) else request
        headers = {"Cache-Control": "no-cache"}
        if body:
            headers["Content-Type"] = "application/json"
            headers["Accept"] = "application/json, text/event-stream"
        start = time.perf_counter()
        while True:  # a 503 asks to wait for an index: that is part of the first request's time
            self.connection.request("POST" if body else "GET", path, body, headers)
            response = self.connection.getresponse()
            data = response.read()
            if response.status != 503 or time.perf_counter() > start + PATIENCE_S:
                break
            time.sleep(0.1)
        took_ms = 1000 * (time.perf_counter() - start)
        self.first_ms.setdefault(request, took_ms)
        self.link = response.getheader("Link")
        if response.status != 200:
            raise PageError(f"{response.status} for {path}: {data[:160]}")
        return data.decode(), took_ms

    def text(self, request):
        """The body alone."""
        return self.ask(request)[0]

    def measure(self, request, mark):
        """The median time, the time of the first request, and the size of a page with entries."""
        answers = [self.ask(request) for _ in range(REPEATS)]
        if mark not in answers[0][0]:
            raise PageError(f"no {mark} in {request}: {answers[0][0][-200:]}")
        median_ms = statistics.median(took_ms for _, took_ms in answers)
        return median_ms, self.first_ms[request], len(answers[0][0])

    def to_the_end(self, request, following):
        """The requests for the last two pages."""
        pages = []
        while request:
            pages.append(request)
            request = following(self.text(request))
        return pages[-2:]


def serve_floor(listener):
    """Answers GET /N with N bytes."""
    connection = listener.accept()[0]
    connection.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
    while request := connection.recv(4096):
        size = int(request.split()[1][1:])
        connection.sendall(b"HTTP/1.1 200 OK\r\nContent-Length: %d\r\n\r\n" % size + b"x" * size)


def greatest(low, high, holds):
    """The greatest number from `low` on, and below `high`, for which it holds."""
    while high - low > 1:
        middle = (low + high) // 2
        low, high = (middle, high) if holds(middle) else (low, middle)
    return low


def stamp(seconds):
    """Unix seconds in ISO 8601."""
    moment = datetime.datetime.fromtimestamp(seconds, datetime.UTC)
    return moment.strftime("%Y-%m-%dT%H:%M:%SZ")


class Lists:
    """Each generator gives a name, a text that shows entries, the first page's request, and a
    function that finds the requests for the last pages."""

    def __init__(self, node):
        self.node = node
        self.entries = self.json("/v1/search?limit=0")["total"]
        ids = [one["participant"] for one in self.json("/v1/participants")["participants"]]
        self.ids = sorted(ids, key=lambda one: self.total(f"participant={one}"))
        self.late = self.late_second()

    def json(self, request):
        """A JSON response."""
        return json.loads(self.node.text(request))

    def total(self, query):
        """How many entries a search finds."""
        return self.json(f"/v1/search?limit=0&{query}")["total"]

    def late_second(self):
        """The last second from which on more than two pages of entries have changed."""
        def fills(second):
            query = f"limit=250&modified_since={stamp(second)}"
            return "hydra:nextPage" in self.node.text(f"/dcat/catalog.ttl?{query}")
        return stamp(greatest(0, int(time.time()) + 3600, fills))

    def key_near_the_end(self, participant):
        """A hash after which a feed has a few pages."""
        entries = self.total(f"participant={participant}")
        return f"{2**256 - 1 - 2**256 * min(NEAR_THE_END, entries - 1) // entries:064x}"

    def dcat_next(self, _body):
        """The link of the last response."""
        return self.node.link and re.search("(/dcat/.*)>", self.node.link)[1]

    def dcat(self):
        """/dcat."""
        def end(start):
            return lambda: self.node.to_the_end(start(), self.dcat_next)

        def by_key(path):
            return end(lambda: f"{path}page={max(self.ids)}{self.key_near_the_end(max(self.ids))}")

        def by_arrival(path):
            link = self.dcat_next(self.node.text(path))
            near = f"{max(self.entries - 10 * NEAR_THE_END, 0):08x}"
            return re.sub("(?<=page=[0-9a-f]{16})[0-9a-f]{8}", near, link)

        for form in ("ttl?", "jsonld?", "rdf?", "rdf?profile=dcat-ap&"):
            path = f"/dcat/catalog.{form}"
            yield path.rstrip("?&"), "primaryTopic", path, by_key(path)
        path = "/dcat/catalog.rdf?"
        water = path + "q=water"
        yield path + "q", "primaryTopic", water, end(lambda: by_arrival(water))
        for name, words in (("modified_since", ""), ("q&modified_since", "q=water&")):
            since = f"{path}{words}modified_since="
            last = end(lambda late=since + self.late: late)
            yield path + name, "primaryTopic", since + "2000-01-01", last

    def oai(self):
        """OAI-PMH. The large feed is the one that changed last."""
        for verb, prefix in (("ListRecords", "dcat_ap"), ("ListRecords", "oai_dc"),
                             ("ListIdentifiers", "oai_dc")):
            def following(body, verb=verb):
                token = re.search("<resumptionToken[^>]*>([^<]+)<", body)
                return token and f"/oai?verb={verb}&resumptionToken=" + urllib.parse.quote(
                    html.unescape(token[1]))
            base, late = f"/oai?verb={verb}&metadataPrefix={prefix}", f"&from={self.late}"
            small, large = f"&set={self.ids[0]}", f"&set={self.ids[-1]}"
            for name, first, near in (("", "", late), (", from", "&from=2000-01-01", late),
                                      (", large set", large, large + late),
                                      (", small set", small, small)):
                yield (f"OAI {verb} {prefix}{name}", "<header", base + first,
                       lambda start=base + near, f=following: self.node.to_the_end(start, f))

    def ckan(self):
        """CKAN's actions, which page by offset."""
        action = "/api/3/action/"

        def last_results(path):
            count = self.json(path)["result"]["count"]
            by_score = "&q=" in path and "&sort=" not in path  # which ends at 10,000
            return [f"{path}&start={max(min(count, 10000 if by_score else count) - 100, 0)}"]

        for query in ("", "&q=water", "&q=water&sort=metadata_modified+desc", "&sort=name+asc",
                      "&fq=res_format:CSV", "&fq=tags:water", "&facet.field=tags",
                      "&fq=metadata_modified:[NOW-9YEARS+TO+*]&sort=id+asc"):
            path = f"{action}package_search?rows=100{query}"
            yield (f"CKAN package_search{query[:24]}", '"resources"', path,
                   lambda p=path: last_results(p))
        path = action + "package_list?limit=100"
        last = f"{path}&offset={self.entries - 150}"
        yield "CKAN package_list", '"result":["', path, lambda: [last]
        yield "CKAN organization_list", '"result":["', action + "organization_list", list

    def searches(self):
        """/v1/search and MCP, whose cursors have a document's number in digits 44 to 52."""
        def end(request_for, page_of):
            def following(body):
                cursor = page_of(json.loads(body)).get("next")
                return cursor and request_for(cursor)
            cursor = page_of(self.json(request_for("")))["next"]
            near = f"{cursor[:44]}{10 * NEAR_THE_END:08x}{cursor[52:]}"
            return self.node.to_the_end(request_for(near), following)

        for query in ("sort=newest", "q=water"):
            def url(cursor, query=query):
                return f"/v1/search?limit=100&{query}" + (cursor and f"&cursor={cursor}")
            yield f"/v1/search?{query}", '"key"', url(""), lambda u=url: end(u, lambda page: page)

        def call(cursor):
            arguments = {"query": "water"} | ({"cursor": cursor} if cursor else {})
            return "/mcp", json.dumps({"jsonrpc": "2.0", "id": 1, "method": "tools/call",
                                       "params": {"name": "search", "arguments": arguments}})
        yield "MCP search", "portal.example", call(""), lambda: end(
            call, lambda answer: answer["result"]["structuredContent"])

    def xfsc(self):
        """XFSC's assets, which page by offset."""
        for statuses in ("", "&statuses=active,deprecated", "&statuses=revoked"):
            path = f"/xfsc/assets?limit=100{statuses}"
            yield (f"/xfsc/assets{statuses.replace('&', '?')}", "assetHash", path,
                   lambda p=path: [f"{p}&offset={max(self.json(p)['totalCount'] - 100, 0)}"])

    def v1(self):
        """The other lists of the node's own API."""
        path = f"/v1/participants/{self.ids[-1]}/entries?limit=100"

        def following(body):
            after = json.loads(body)["next"]
            return after and f"{path}&after={after}"
        near = f"{path}&after={self.key_near_the_end(self.ids[-1])}"
        yield ("/v1/participants/ID/entries", '"key"', path,
               lambda: self.node.to_the_end(near, following))
        yield "/v1/participants", '"name"', "/v1/participants", list
        yield "/v1/changes", '"cursor"', "/v1/changes", list

    def far(self):
        """Pages far from both ends, wide ranges, and filters that match nothing."""
        middle, action = self.entries // 2, "/api/3/action/"
        search = action + "package_search?rows=100&"
        later = self.json(f"{search}start={self.entries // 3}")["result"]["results"][0]
        since = later["metadata_modified"][:19] + "Z"
        some_id = self.json(f"{action}package_list?limit=1&offset={middle}")["result"][0]
        for name, query in (
                ("by id", f"sort=id+asc&start={middle}"), ("by time", f"start={middle}"),
                ("filtered, by time", f"fq=res_format:CSV&start={middle // 4}"),
                ("time range", f"fq=metadata_modified:[{since}+TO+*]"),
                ("id range", f"sort=id+asc&fq=id:[{some_id}+TO+*]")):
            yield f"far: CKAN {name}", '"resources"', search + query, list
        for name, words in (("few", "name:wil*"), ("most", "-name:bir*+-name:cor*+-name:dun*")):
            yield (f"far: by name, {name} match", '"key"',
                   f"/v1/search?limit=100&sort=name&q={words}", list)
        assets = "/xfsc/assets?limit=100&"
        for name, query in (
                ("offset", f"offset={middle}"),
                ("time range", f"uploadTimerange={since}/2999-01-01T00:00:00Z")):
            yield f"far: XFSC {name}", "assetHash", assets + query, list
        for name, left, operator, right, offset in (
                ("no filter", None, None, None, None),
                ("like", "description", "like", "%nowhere%", None),
                ("not equal", "name", "!=", "x", None),
                ("common keyword", "keyword", "=", "water", None),
                ("offset", None, None, None, middle),
                ("offset, dct:type", "dct:type", "=", "https://types.example/None", 0)):
            criteria = [{"operandLeft": left, "operator": operator, "operandRight": right}]
            spec = {"filterExpression": criteria} if left else {}
            spec |= {} if offset is None else {"offset": offset}
            body = {"@context": ["https://w3id.org/dspace/2025/1/context.jsonld"],
                    "@type": "CatalogRequestMessage",
                    "filter": [spec] if spec else []}
            request = "/dsp/2025-1/catalog/request", json.dumps(body)
            yield f"far: Dataspace Protocol, {name}", '"Catalog"', request, list


def cpu_ms(node, request):
    """The least CPU time that all threads of the node use during a request."""
    def used_ns():
        threads = pathlib.Path(f"/proc/{sys.argv[2]}/task").glob("*/schedstat")
        return sum(int(thread.read_text().split()[0]) for thread in threads)
    times = []
    for _ in range(REPEATS):
        before = used_ns()
        node.ask(request)
        time.sleep(0.005)  # the kernel adds a thread's time when it stops running
        times.append((used_ns() - before) / 1e6)
    return min(times)


def row(node, floor, mark, first, find_last):
    """The figures of one list: median and first request of both pages, CPU time, floor and size."""
    first_page = node.measure(first, mark)
    filled = [request for request in find_last() or [first] if mark in node.text(request)]
    if not filled:
        raise PageError("the last pages are empty")
    last_page = max(node.measure(request, mark) for request in filled)
    floor_ms = floor.measure(f"/{first_page[2]}", "x")[0]
    cpu = max(cpu_ms(node, request) for request in {first, *filled})
    return (*first_page[:2], *last_page[:2], cpu, floor_ms, first_page[2] / 1000)


def main():
    """Prints the table."""
    node = Client(urllib.parse.urlsplit(sys.argv[1]).netloc)
    listener = socket.create_server(("127.0.0.1", 0))
    threading.Thread(target=serve_floor, args=(listener,), daemon=True).start()
    floor = Client(f"127.0.0.1:{listener.getsockname()[1]}")
    lists = Lists(node)
    print(f"{lists.entries} entries; ms, the median of {REPEATS} and the first request")
    print(f"{'':44}{'first page':>18}{'last page':>18}{'CPU':>9}{'floor':>9}{'KB':>9}")
    good = True
    for group in (lists.dcat, lists.oai, lists.ckan, lists.searches, lists.xfsc, lists.v1,
                  lists.far):
        for name, *pages in group():
            if "".join(sys.argv[3:]) not in name:
                continue
            try:
                figures = row(node, floor, *pages)
                target_ms = FAR_TARGET_MS if name.startswith("far") else TARGET_MS
                slow = max(figures[0], figures[2]) > target_ms
                text = "".join(f"{figure:9.1f}" for figure in figures) + "  slow" * slow
            except PageError as error:
                slow, text = True, f" FAILED: {error}"
            good = good and not slow
            print(f"{name:44}{text}", flush=True)
    return 0 if good else 1


if __name__ == "__main__":
    sys.exit(main())
