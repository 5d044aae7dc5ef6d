"""The running node of test_access.sh, its hosted participants, and servers for it to fetch from."""

import functools
import http.client
import json
import os
import subprocess
import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from urllib.parse import urlsplit

SCRATCH = Path(os.environ["SCRATCH"])
HOME = SCRATCH / "solo"
NODE = urlsplit(os.environ["NODE_URL"])
CONTEXT = ["https://www.w3.org/ns/credentials/v2"]


def fedcat(*words):
    """Runs a command on the node's home; its `stdout` includes standard error."""
    return subprocess.run(
        [os.environ["FEDCAT"], *words, "--home", HOME], text=True, check=False, timeout=60,
        stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)


def request(method, path, body=None, token=None, extra_headers=()):
    """Returns the status and the text of the response."""
    headers = {"Content-Type": "application/json"} if body is not None else {}
    headers.update(extra_headers)
    if token:
        headers["Authorization"] = f"Bearer {token}"
    link = http.client.HTTPConnection(NODE.hostname, NODE.port, timeout=60)
    try:
        link.request(method, path, json.dumps(body) if isinstance(body, dict) else body, headers)
        response = link.getresponse()
        return response.status, response.read().decode()
    finally:
        link.close()


def get(path):
    """Returns the parsed response."""
    return json.loads(request("GET", path)[1])


@functools.cache
def token_of(participant=None):
    """A token for one participant, or for all."""
    scope = ["--participant", participant] if participant else ["--any"]
    made = fedcat("token", "new", (participant or "all")[:16], *scope, "--json", "--quiet")
    return json.loads(made.stdout)["token"]


@functools.cache
def firms():
    """The hosted participants as (id, URL), sorted by id."""
    return sorted((it["participant"], it["url"])
                  for it in get("/v1/participants?limit=100")["participants"]
                  if it["name"].startswith("Firm"))


def publish(document, participant):
    """Publishes a document in a participant's feed."""
    status, text = request(
        "POST", f"/v1/participants/{participant}/entries", document, token_of())
    assert status == 200, text


def serve(test, respond):
    """A loopback server until the test ends. `respond(request)` returns status, headers, body."""

    class Handler(BaseHTTPRequestHandler):
        """Notes each path in the server's `paths`."""

        def log_message(self, *_):
            """Logs nothing."""

        def do_GET(self):
            """Sends what `respond` returns."""
            self.rfile.read(int(self.headers.get("Content-Length", 0)))
            server.paths.append(self.path)
            status, headers, body = respond(self)
            self.send_response(status)
            for name, value in {**headers, "Content-Length": len(body.encode())}.items():
                self.send_header(name, value)
            self.end_headers()
            self.wfile.write(body.encode())

        do_POST = do_GET

    server = ThreadingHTTPServer(("127.0.0.1", 0), Handler)
    server.paths, server.url = [], f"http://127.0.0.1:{server.server_port}"
    threading.Thread(target=server.serve_forever, args=(0.02,), daemon=True).start()
    test.addCleanup(server.server_close)
    test.addCleanup(server.shutdown)
    return server
