"""The measurements of tests/bench/providers, which starts the nodes. Kills the second hub."""
import json
import os
import re
import selectors
import signal
import socket
import subprocess
import sys
import time
from pathlib import Path

ROW = "{:<16}{:>10}{:>11}{:>9}{:>9}{:>9}{:>13}{:>8}"
DOCUMENT_BYTES = 2000
PATIENCE_S = 60


class Federation:
    """The running nodes, with an event stream from each provider's change feed."""

    def __init__(self, program, scratch, count):
        self.program, self.scratch = program, Path(scratch)
        self.providers = [f"p{i + 1}" for i in range(count)]
        self.streams = selectors.DefaultSelector()
        self.published = []  # (start time, participant id, the providers that have not seen it)
        self.latencies = []
        self.unread = dict.fromkeys(self.providers, b"")
        self.ids = {node: self.status(node)["operator"] for node in self.providers}
        for node in self.providers:
            port = re.search(r"answers at http://127.0.0.1:(\d+)", self.log(node))[1]
            stream = socket.create_connection(("127.0.0.1", int(port)))
            stream.sendall(b"GET /v1/changes?after=now HTTP/1.0\r\nHost: 127.0.0.1\r\n"
                           b"Accept: text/event-stream\r\n\r\n")
            self.streams.register(stream, selectors.EVENT_READ, node)

    def log(self, node):
        return (self.scratch / f"{node}.log").read_text()

    def command(self, node, *words):
        return [self.program, *words, "--home", str(self.scratch / node)]

    def status(self, node):
        return json.loads(subprocess.check_output(self.command(node, "status", "--json")))

    def read(self, until):
        while (left := until - time.monotonic()) > 0:
            for key, _ in self.streams.select(left):
                data = key.fileobj.recv(1 << 16)
                if not data:
                    sys.exit(f"{key.data} closed its change feed")
                lines, _, self.unread[key.data] = (self.unread[key.data] + data).rpartition(b"\n")
                for line in lines.splitlines():
                    if line.startswith(b"data:"):
                        self.take(key.data, line)

    def take(self, node, event):
        """A version that was fetched instead of pushed does not list its entries."""
        fetched = re.search(rb'"ops": ?null', event)
        for number, (began, participant, waiting) in enumerate(self.published):
            mark = participant if fetched else f'/bench-{number}"'
            if node in waiting and mark.encode() in event:
                waiting.remove(node)
                self.latencies.append(time.monotonic() - began)

    def publish(self):
        number = len(self.published)
        node = self.providers[number % len(self.providers)]
        path = self.scratch / "offer.json"
        path.write_text(json.dumps({"id": f"https://offers.example/bench-{number}",
                                    "description": os.urandom(DOCUMENT_BYTES // 2).hex()}))
        began = time.monotonic()
        self.published.append((began, self.ids[node], set(self.providers) - {node}))
        with subprocess.Popen(self.command(node, "publish", str(path), "--quiet"),
                              stdout=subprocess.DEVNULL) as publisher:
            self.read(began + 1)
        if publisher.returncode != 0:
            sys.exit(f"{node} could not publish")

    def missing(self):
        return sum(len(waiting) for _, _, waiting in self.published)


def cpu_seconds(pid):
    return sum(int((task / "schedstat").read_text().split()[0])
               for task in Path(f"/proc/{pid}/task").iterdir()) / 1e9


def phase(federation, name, hub, seconds, publishing=True):
    """Publishes one document a second, and prints a row. `hub` is the process to describe."""
    federation.latencies = []
    began, cpu = time.monotonic(), cpu_seconds(hub)
    for _ in range(seconds):
        if publishing:
            federation.publish()
        else:
            federation.read(time.monotonic() + 1)
    while federation.missing() and time.monotonic() < began + seconds + PATIENCE_S:
        federation.read(time.monotonic() + 0.1)
    if federation.missing():
        sys.exit(f"{name}: {federation.missing()} deliveries are missing")
    load = (cpu_seconds(hub) - cpu) / (time.monotonic() - began)
    times = sorted(federation.latencies)
    shown = [f"{1000 * times[int(share * (len(times) - 1))]:.0f}" if times else ""
             for share in (0.5, 0.99, 1)]
    memory = re.search(r"VmRSS:\s*(\d+)", Path(f"/proc/{hub}/status").read_text())[1]
    print(ROW.format(name, len(times), *shown, int(memory) // 1024,
                     len(os.listdir(f"/proc/{hub}/fd")), f"{100 * load:.1f}"), flush=True)


def seconds_until(federation, reached):
    began = time.monotonic()
    while not reached():
        if time.monotonic() > began + 2 * PATIENCE_S:
            sys.exit("the providers did not react in time")
        federation.read(time.monotonic() + 0.2)
    return time.monotonic() - began


def main(program, scratch, count, seconds, first, second):
    federation = Federation(program, scratch, count)
    closed = "peer " + re.search(r", node (\w{8})", federation.log("hub2"))[1] + ": link closed"

    def closes():
        return [federation.log(node).count(closed) for node in federation.providers]

    def fail(how):
        before = closes()
        os.kill(second, how)
        return lambda: all(now > old for now, old in zip(closes(), before))

    def resume():
        os.kill(second, signal.SIGCONT)
        federation.read(time.monotonic() + 1)
        return 1 + seconds_until(
            federation, lambda: federation.status("hub2")["peers_in_sync"] > count)

    federation.read(time.monotonic() + 3)
    print(ROW.format("", "deliveries", "median ms", "p99 ms", "max ms", "hub MiB", "descriptors",
                     "CPU %"))
    phase(federation, "first offers", first, 5)
    phase(federation, "idle", first, seconds // 2, publishing=False)
    phase(federation, "two hubs", first, seconds)
    try:
        noticed = seconds_until(federation, fail(signal.SIGSTOP))
        back = resume()
        phase(federation, "two hubs again", first, 5)
        fail(signal.SIGSTOP)
        phase(federation, "one hub frozen", first, seconds)
        resume()
    finally:
        os.kill(second, signal.SIGCONT)
    killed = seconds_until(federation, fail(signal.SIGKILL))
    phase(federation, "one hub killed", first, seconds)
    print(f"all providers left the frozen hub after {noticed:.1f} s, were back {back:.1f} s after "
          f"it resumed, and left the killed hub after {killed:.1f} s")


if __name__ == "__main__":
    main(*sys.argv[1:3], *map(int, sys.argv[3:]))
