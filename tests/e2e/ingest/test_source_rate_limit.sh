#!/bin/bash
# A portal that answers 403 at its rate limit is asked again, as after 429.
. "$(dirname "$0")/../lib.sh"
cd "$SCRATCH" || exit

port=$(new_port)
python3 - "$port" <<'END' &
import http.server, sys
asked = set()
class Portal(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        base, page = f"http://{self.headers['Host']}/catalog.ttl", 2 if "page" in self.path else 1
        status, text = 200, f"""@prefix dcat: <http://www.w3.org/ns/dcat#> .
            @prefix hydra: <http://www.w3.org/ns/hydra/core#> .
            <https://town.example/c> a dcat:Catalog ; dcat:dataset <https://town.example/d{page}> .
            <https://town.example/d{page}> a dcat:Dataset ; <http://purl.org/dc/terms/title> "Table" .
            """
        if not self.path.startswith("/catalog.ttl"):
            status, text = 404, ""
        elif page == 1:
            text += f'<{base}> a hydra:PagedCollection ; hydra:nextPage "{base}?page=2" .'
        elif self.path not in asked:
            status, text = 403, "rate limit exceeded"
        else:
            text += f"<{base}?page=2> a hydra:PagedCollection ."
        asked.symmetric_difference_update({self.path})  # every other request is refused
        self.send_response(status)
        self.send_header("Content-Type", "text/turtle")
        self.send_header("Content-Length", str(len(text)))
        self.end_headers()
        self.wfile.write(text.encode())
    def log_message(self, *_):
        pass
http.server.HTTPServer(("127.0.0.1", int(sys.argv[1])), Portal).serve_forever()
END
# shellcheck disable=SC2034 # lib.sh ends it
PID["portal"]=$!
eventually 60 curl -fs "http://127.0.0.1:$port/catalog.ttl"

fc town setup --federation Example --name Town --country DE --url https://town.example \
    --address none >said 2>&1
fc town source add "http://127.0.0.1:$port/catalog.ttl" --name town --any-address >said 2>&1 ||
    fail "$(cat said)"
fc town source run town >said 2>&1 || fail "$(cat said)"
fc town get https://town.example/d2 | grep -q Table
