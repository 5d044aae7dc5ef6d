"""A timestamping authority (RFC 3161) in the current directory, which has its tsa.conf.

It writes its port to the file `port`."""
import http.server
import pathlib
import subprocess


class Authority(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        query = self.rfile.read(int(self.headers["Content-Length"]))
        if self.headers["Content-Type"] != "application/timestamp-query":
            self.send_error(415)
            return
        pathlib.Path("query").write_bytes(query)
        reply = subprocess.run(["openssl", "ts", "-reply", "-config", "tsa.conf", "-queryfile",
                                "query"], check=True, capture_output=True).stdout
        self.send_response(200)
        self.send_header("Content-Type", "application/timestamp-reply")
        self.send_header("Content-Length", str(len(reply)))
        self.end_headers()
        self.wfile.write(reply)


server = http.server.HTTPServer(("127.0.0.1", 0), Authority)
pathlib.Path("port").write_text(str(server.server_port))
server.serve_forever()
