"""A reverse proxy with its own error pages: serve_front.py PORT NODE-URL

The first segment of the path says how it behaves:
    STATUS-COUNT-SECONDS  answers the first COUNT requests with STATUS, and Retry-After unless 0
    limit-BYTES           answers 413 to a larger body
    old                   does not know /v1/uploads
It logs the time, the method, the size of the body and the path of each request.
"""
import collections
import sys
import time
import urllib.error
import urllib.request
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

PORT, NODE = int(sys.argv[1]), sys.argv[2]
requests = collections.Counter()


def own_answer(mode, path, body):
    name, *numbers = mode.split("-")
    requests[mode] += 1
    if name == "limit" and len(body) > int(numbers[0]):
        return 413, 0
    if name == "old" and path.startswith("v1/uploads/"):
        return 404, 0
    if name.isdigit() and requests[mode] <= int(numbers[0]):
        return int(name), int(numbers[1])
    return 0, 0


class Front(BaseHTTPRequestHandler):
    def do_GET(self):
        _, mode, path = self.path.split("/", 2)
        body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        print(round(time.time() * 1000), self.command, len(body), self.path, flush=True)
        status, seconds = own_answer(mode, path, body)
        kind, text = "text/html", b"<html><body>Sorry</body></html>"
        if not status:
            request = urllib.request.Request(f"{NODE}/{path}", body or None,
                                             {"Content-Type": "application/octet-stream"})
            try:
                answer = urllib.request.urlopen(request)
            except urllib.error.HTTPError as error:
                answer = error
            status, kind, text = answer.status, answer.headers["Content-Type"], answer.read()
        self.send_response(status)
        self.send_header("Content-Type", kind)
        self.send_header("Content-Length", str(len(text)))
        if seconds:
            self.send_header("Retry-After", str(seconds))
        self.end_headers()
        self.wfile.write(text)

    def do_POST(self):
        self.do_GET()

    def log_message(self, *_):
        pass


ThreadingHTTPServer(("127.0.0.1", PORT), Front).serve_forever()
