"""A slow line to a local port: line.py PORT TO_PORT FOLDER

Files in FOLDER control it while it runs:
    rate     its bytes per second in each direction; without the file, it has no limit
    cuts     it ends all connections when it has carried each of these numbers of bytes to TO_PORT
    down     it carries nothing more once it has carried this number of bytes to TO_PORT
It keeps these files up to date:
    sent     the bytes that it has carried to TO_PORT
    calls    the number of connections
"""
import contextlib
import socket
import sys
import threading
import time
from pathlib import Path

port, to_port, folder = int(sys.argv[1]), int(sys.argv[2]), Path(sys.argv[3])
counts = {"sent": 0, "calls": 0}
due = {True: 0.0, False: 0.0}  # when each direction is free again
ends = set()
lock = threading.Lock()


def numbers_in(name):
    with contextlib.suppress(FileNotFoundError):
        return [int(word) for word in (folder / name).read_text().split()]
    return []


def add(name, amount):
    counts[name] += amount
    (folder / "draft").write_text(f"{counts[name]}\n")
    (folder / "draft").replace(folder / name)


def hang_up(sockets):
    for end in sockets:
        with contextlib.suppress(OSError):
            end.shutdown(socket.SHUT_RDWR)


def carry(source, sink, is_outward):
    with contextlib.suppress(OSError):
        while data := source.recv(4096):
            with lock:
                for rate in numbers_in("rate"):
                    start = max(due[is_outward], time.monotonic() - 0.2)
                    due[is_outward] = start + len(data) / rate
                before = counts["sent"]
                add("sent", len(data) if is_outward else 0)
                if any(before < cut <= counts["sent"] for cut in numbers_in("cuts")):
                    hang_up(ends)
                    break
            if any(counts["sent"] >= limit for limit in numbers_in("down")):
                break
            time.sleep(max(0, due[is_outward] - time.monotonic()))
            sink.sendall(data)
    hang_up((source, sink))


folder.mkdir(exist_ok=True)
listener = socket.create_server(("127.0.0.1", port))
add("sent", 0)
add("calls", 0)
while True:
    near = listener.accept()[0]
    try:
        far = socket.create_connection(("127.0.0.1", to_port))
    except OSError:
        near.close()
        continue
    with lock:
        add("calls", 1)
        ends.update((near, far))
    for pair in (near, far, True), (far, near, False):
        pair[0].setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        threading.Thread(target=carry, args=pair, daemon=True).start()
