"""A link that stalls: stall.py PORT TARGET-PORT BYTES relays on loopback, and stops passing on a
connection's responses after so many bytes."""
import select
import socket
import socketserver
import sys


class Handler(socketserver.BaseRequestHandler):
    def handle(self) -> None:
        left = int(sys.argv[3])
        with socket.create_connection(("127.0.0.1", int(sys.argv[2]))) as target:
            while True:
                sources = [self.request, target] if left > 0 else [self.request]
                source = select.select(sources, [], [])[0][0]
                if not (data := source.recv(16384)):
                    return
                left -= len(data) if source is target else 0
                (self.request if source is target else target).sendall(data)


socketserver.ThreadingTCPServer.allow_reuse_address = True
socketserver.ThreadingTCPServer(("127.0.0.1", int(sys.argv[1])), Handler).serve_forever()
