"""A portal whose records change while it is read, and a node that harvests it."""

import hashlib
import json
import os
import re
import shutil
import subprocess
import tempfile
import threading
import time
from collections import namedtuple
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path
from urllib.parse import parse_qsl, urlsplit

Request = namedtuple("Request", "path query body has_token", defaults=[False])
Answer = namedtuple("Answer", "status type body headers", defaults=[()])
NOT_FOUND = Answer(404, "text/plain", "Not found")
BUSY = Answer(503, "text/plain", "Busy", [("Retry-After", "120")])  # too long to wait for
MAINTENANCE = Answer(200, "text/html", "<!DOCTYPE html><html><body>Back soon</body></html>")
HOUR = 3600
EPOCH = 1577836800  # 2020-01-01


def stamp(hour):
    """The portal's clock advances by an hour with each change."""
    return time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(EPOCH + hour * HOUR))


class Portal:
    """The records and the server. A subclass in kinds.py speaks one protocol."""

    path = "/"  # of the source
    query = ""
    port = 0  # any free one
    page_size = 4
    addresses = "exact"  # a record's own address: "exact", "always 404" or "always 200"

    def __init__(self, count):
        self.clock = 0
        self.live = {}  # identifier: the hour of its last change, in the order of creation
        self.withdrawn = {}
        self.log = []  # (hour, identifier, whether it exists afterwards)
        self.requests = []
        self.disturb = lambda request, answer: answer()
        self.server = HTTPServer(("127.0.0.1", self.port), Handler)
        self.server.portal = self
        self.url = f"http://127.0.0.1:{self.server.server_port}"
        for _ in range(count):
            self.insert()
        threading.Thread(target=self.server.serve_forever, args=[0.02], daemon=True).start()

    def close(self):
        """Stops the server."""
        self.server.shutdown()
        self.server.server_close()

    def insert(self):
        """Adds a record. Identifiers are not in the order of creation."""
        number = len(self.live) + len(self.withdrawn)
        self.edit(f"rec{number * 377 % 1000:03}")

    def edit(self, name):
        """Changes a record."""
        self.clock += 1
        self.live[name] = self.clock
        self.log.append((self.clock, name, True))

    def withdraw(self, name):
        """Removes a record for good."""
        self.clock += 1
        del self.live[name]
        self.withdrawn[name] = self.clock
        self.log.append((self.clock, name, False))

    def newest_first(self):
        """The order in which an edit shifts the list."""
        return sorted(self.live, key=self.live.get, reverse=True)

    def page(self, names, offset):
        """One page of a list, and the offset of the next; None after the last."""
        end = offset + self.page_size
        return names[offset:end], end if end < len(names) else None

    def title(self, name):
        """It changes with each edit."""
        return f"Table {name} of hour {self.live[name]}"

    def own_address(self, name):
        """The answer at a record's own address."""
        exists = {"exact": name in self.live, "always 404": False, "always 200": True}
        return Answer(200, "text/html", "<p>A record") if exists[self.addresses] else NOT_FOUND

    def answer(self, request):
        """The protocol."""
        raise NotImplementedError


class Handler(BaseHTTPRequestHandler):
    """Serves a portal, with ETags."""

    def log_message(self, *_):  # pylint: disable=arguments-differ
        """Logs nothing."""

    def do_GET(self):  # pylint: disable=invalid-name
        """Answers any request."""
        portal, url = self.server.portal, urlsplit(self.path)
        sent = self.rfile.read(int(self.headers.get("Content-Length", 0))).decode()
        request = Request(url.path, dict(parse_qsl(url.query)), sent,
                          "Authorization" in self.headers)
        answer = portal.disturb(request, lambda: portal.answer(request))
        body, status = answer.body.encode(), answer.status
        etag = f'"{hashlib.sha256(body + repr(answer.headers).encode()).hexdigest()}"'
        if status == 200 and self.command == "GET" and self.headers["If-None-Match"] == etag:
            body, status = b"", 304
        portal.requests.append((status, request))
        self.send_response(status)
        headers = {"Content-Type": answer.type, "Content-Length": len(body), "ETag": etag}
        for name, value in {**headers, **dict(answer.headers)}.items():
            self.send_header(name, value)
        self.end_headers()
        self.wfile.write(body)

    do_POST = do_GET


class Node:
    """A stopped node that has the portal as its source "it"."""

    def __init__(self, portal):
        self.home = Path(tempfile.mkdtemp(dir=os.environ["SCRATCH"])) / "home"
        shutil.copytree(Path(os.environ["SCRATCH"]) / "solo", self.home)
        url = portal.url + portal.path + portal.query
        added = self.run("source", "add", url, "--name=it", "--any-address")
        assert added.returncode == 0, added.stdout

    def run(self, *arguments):
        """Runs a command; its stdout includes standard error."""
        command = [os.environ["FEDCAT"], *arguments, "--home", self.home]
        return subprocess.run(
            command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False
        )

    def harvest(self, *options):
        """Harvests once."""
        result = self.run("source", "run", "it", *options)
        assert 0 <= result.returncode < 10 and "Sanitizer" not in result.stdout, result.stdout
        return result

    def names(self):
        """The identifiers of the records in the feed."""
        lines = self.run("list", "--json").stdout.splitlines()
        return {re.search(r"rec\d{3}", json.loads(line)["key"])[0] for line in lines}

    def report(self):
        """The report of the last harvest."""
        return json.loads(self.run("source", "report", "it").stdout)["harvests"][0]
