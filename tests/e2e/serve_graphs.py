"""A Graph Store in memory that wants one Authorization header: serve_graphs.py PORT HEADER-FILE.

POST /save and /restore make and restore a backup; GET /all returns all graphs.
"""
import sys
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path

graphs: dict[str, bytes] = {}
backup: dict[str, bytes] = {}


class Handler(BaseHTTPRequestHandler):
    def answer(self, status: int, body: bytes = b"") -> None:
        self.send_response(status)
        if status == 401:
            self.send_header("WWW-Authenticate", 'Basic realm="graphs"')
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def do_POST(self) -> None:
        source, target = (graphs, backup) if self.path == "/save" else (backup, graphs)
        target.clear()
        target.update(source)
        self.answer(200)

    def do_GET(self) -> None:
        body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        if self.path == "/all":
            self.answer(200, b"".join(graphs.values()))
        elif self.headers.get("Authorization") != Path(sys.argv[2]).read_text().strip():
            self.answer(401)
        elif self.command == "PUT":
            graphs[self.path] = body
            self.answer(201)
        elif self.path not in graphs:
            self.answer(404)
        elif self.command == "DELETE":
            del graphs[self.path]
            self.answer(200)
        else:
            self.answer(200, graphs[self.path])

    do_PUT = do_DELETE = do_GET

    def log_message(self, *_: object) -> None:
        pass


HTTPServer(("127.0.0.1", int(sys.argv[1])), Handler).serve_forever()
