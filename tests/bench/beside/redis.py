"""Redis: each offer is a string under its identifier."""

import shutil
from itertools import islice

from beside.place import connect, until
from beside.work import Pair, key


class Client:
    """Speaks RESP, Redis' protocol."""

    def __init__(self, port):
        self.socket = connect(port)
        self.file = self.socket.makefile("rb")

    def send(self, commands):
        """Several at once, each a tuple of words."""
        out = []
        for words in commands:
            out.append(b"*%d\r\n" % len(words))
            for word in words:
                word = word.encode() if isinstance(word, str) else word
                out.append(b"$%d\r\n%s\r\n" % (len(word), word))
        self.socket.sendall(b"".join(out))

    def answer(self):
        """The next one."""
        line = self.file.readline()
        if not line:
            raise RuntimeError("Redis went away")
        kind, text = line[:1], line[1:-2]
        if kind == b"-":
            raise RuntimeError(f"Redis: {text.decode()}")
        if kind != b"$":
            return text
        size = int(text)
        return None if size < 0 else self.file.read(size + 2)[:-2]

    def __call__(self, *words):
        self.send([words])
        return self.answer()

    def info(self, section):
        """What INFO says, by name."""
        lines = self("INFO", section).decode().splitlines()
        return dict(line.split(":", 1) for line in lines if ":" in line)


class Redis(Pair):
    """Replicas keep the file that they are sent. Commands are logged where disks are waited for."""

    title = "Redis"
    packages = {"redis-check-rdb": "redis"}
    settings = ("repl-diskless-sync-delay 0 and repl-backlog-size 256mb; appendonly yes and "
                "appendfsync always where disks are waited for. A replica that was away has its "
                "changes in memory only, and looks for its source once a second")
    missing = {
        "fresh_searchable_s": "finds offers by their identifier only",
        "search": "finds offers by their identifier only",
        "changed_written_mb": "saves nothing before it is told to"}

    def __init__(self, place):
        super().__init__(place)
        self.ports = {name: place.free_port() for name in ("source", "replica")}
        self.folders = {name: place.folder(f"redis-{name}") for name in self.ports}
        self.clients = {}
        # One program is both; its name decides what it does.
        self.program = place.path / "redis-server"
        self.program.symlink_to(shutil.which("redis-check-rdb"))

    def version(self):
        """As its program says."""
        return self.place.run(self.program, "--version").split("v=")[1].split()[0]

    def serve(self, name, *more):
        """One server."""
        process = self.place.start(
            self.program, "--bind", "127.0.0.1", "--port", self.ports[name],
            "--dir", self.folders[name], "--save", "", "--repl-diskless-sync-delay", 0,
            "--repl-backlog-size", "256mb", *more)
        self.clients[name] = Client(self.ports[name])
        return process

    def put(self, lines):
        """All of them, a thousand at a time."""
        lines = iter(lines)
        while commands := [("SET", key(line), line) for line in islice(lines, 1000)]:
            self.clients["source"].send(commands)
            for _ in commands:
                self.clients["source"].answer()

    def fill(self, offers):
        self.source = self.serve("source")
        self.put(offers.all())

    def replicate(self):
        self.replica = self.serve("replica", "--replicaof", "127.0.0.1", self.ports["source"])

    def complete(self):
        there = self.clients["replica"].info("replication")
        return (there.get("master_link_status") == "up" and there["slave_repl_offset"]
                == self.clients["source"].info("replication")["master_repl_offset"])

    def check(self, offers):
        if int(self.clients["replica"]("DBSIZE")) != offers.count:
            raise RuntimeError("the replica of Redis has not all offers")

    def leave(self):
        """With its place in the source's stream, from where it can go on."""
        self.clients["replica"].send([("SHUTDOWN", "SAVE")])
        self.replica.wait()

    def change(self, offers):
        self.put(offers.changed())

    def publish(self, offer):
        self.clients["source"]("SET", key(offer), offer)

    def visible(self, offer):
        return self.clients["replica"]("GET", key(offer)) == offer

    def wait_for_disk(self):
        """Commands are logged, and the log synced, before they are answered."""
        for client in self.clients.values():
            client("CONFIG", "SET", "appendfsync", "always")
            client("CONFIG", "SET", "appendonly", "yes")

            def logged(client=client):
                state = client.info("persistence")
                return state["aof_rewrite_in_progress"] == state["aof_rewrite_scheduled"] == "0"

            until(logged, "logged")
