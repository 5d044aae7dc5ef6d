"""A catalogue that keeps changing, a graph store, a webhook and an OpenID provider without keys."""

import itertools
import json
import sys
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

BASE = f"http://127.0.0.1:{sys.argv[1]}"
EDITIONS = itertools.count()
PROVIDER = {"issuer": BASE, "authorization_endpoint": f"{BASE}/login", "jwks_uri": f"{BASE}/keys",
            "token_endpoint": f"{BASE}/token"}


def catalogue():
    """Each edition changes every title, and has another dataset missing."""
    edition = next(EDITIONS)
    return "@prefix dcat: <http://www.w3.org/ns/dcat#> .\n" + "".join(
        f"<{BASE}/> a dcat:Catalog; dcat:dataset <{BASE}/{it}> . <{BASE}/{it}> a dcat:Dataset; "
        f'<http://purl.org/dc/terms/title> "Harvest {edition}" .\n'
        for it in range(60) if it != edition % 60)


class Handler(BaseHTTPRequestHandler):
    """Accepts whatever is sent."""

    def reply(self, status, media_type="text/plain", text=""):
        """Sends a whole response."""
        self.send_response(status)
        self.send_header("Content-Type", media_type)
        self.send_header("Content-Length", str(len(text)))
        self.end_headers()
        self.wfile.write(text.encode())

    def do_GET(self):
        """Nothing that was sent is kept."""
        if self.path == "/catalog.ttl":
            self.reply(200, "text/turtle", catalogue())
        elif self.path == "/.well-known/openid-configuration":
            self.reply(200, "application/json", json.dumps(PROVIDER))
        elif self.path == "/keys":
            self.reply(200, "application/json", '{"keys": []}')
        else:
            self.reply(404)

    def do_PUT(self):
        """Discards the body."""
        self.rfile.read(int(self.headers.get("Content-Length", 0)))
        self.reply(204)

    do_POST = do_DELETE = do_PUT


ThreadingHTTPServer(("127.0.0.1", int(sys.argv[1])), Handler).serve_forever()
