#!/usr/bin/env python3
"""serve_documents.py FOLDER [PORT]: a static web server with ETags, on 127.0.0.1.

@HERE@ in a file becomes the server's URL. If NAME.status exists, NAME is answered with that status.
If NAME.token exists, NAME needs that token as OpenStack does, and NAME.moved redirects to the URL
in it. Tokens that arrive are written to FOLDER/tokens. The port is written to FOLDER/port, and each
request to FOLDER/asked as "STATUS PATH".
"""

import hashlib
import sys
from contextlib import suppress
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from urllib.parse import unquote, urlsplit

FOLDER = Path(sys.argv[1])
PORT = int(sys.argv[2]) if len(sys.argv) > 2 else 0
TYPES = {".html": "text/html", ".json": "application/json", ".jsonld": "application/ld+json"}


class Handler(BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        name = unquote(urlsplit(self.path).path).lstrip("/") or "index.html"
        path, forced = FOLDER / name, FOLDER / f"{name}.status"
        status, body = 404, b""
        if path.is_file():
            here = f"http://{self.headers['Host']}".encode()
            status, body = 200, path.read_bytes().replace(b"@HERE@", here)
        if forced.is_file():
            status = int(forced.read_text())
        headers = {}
        token, moved = FOLDER / f"{name}.token", FOLDER / f"{name}.moved"
        if token.is_file() and self.headers["X-Auth-Token"] != token.read_text().strip():
            status, body = 401, b'{"error": {"code": 401}}'
            headers["WWW-Authenticate"] = 'Keystone uri="http://127.0.0.1/identity"'
        elif moved.is_file():
            status, headers["Location"] = 302, moved.read_text().strip()
        if sent := self.headers["X-Auth-Token"] or self.headers["Authorization"]:
            with (FOLDER / "tokens").open("a", encoding="utf-8") as log:
                log.write(f"{sent}\n")
        tag = f'"{hashlib.sha256(body).hexdigest()}"'
        if status == 200 and self.headers["If-None-Match"] == tag:
            status, body = 304, b""
        with (FOLDER / "asked").open("a", encoding="utf-8") as log:
            log.write(f"{status} {name}\n")
        self.send_response(status)
        self.send_header("Content-Type", TYPES.get(path.suffix, "text/turtle"))
        self.send_header("Content-Length", str(len(body)))
        self.send_header("ETag", tag)
        for header, value in headers.items():
            self.send_header(header, value)
        self.end_headers()
        with suppress(ConnectionError):  # discovery reads only the start
            self.wfile.write(body)

    def log_message(self, *_: object) -> None:
        pass


server = ThreadingHTTPServer(("127.0.0.1", PORT), Handler)
(FOLDER / "port").write_text(str(server.server_port))
server.serve_forever()
