"""Real nodes, and the governor who admits them, for benchmarks of large federations."""

import json
import re
import socket
import subprocess
import time
import urllib.request
from collections.abc import Iterator
from contextlib import AbstractContextManager, contextmanager, nullcontext
from pathlib import Path
from typing import Any

from beside.link import entered
from beside.place import until

SETTLE_S = 2.5  # a node merges its index two seconds after the last arrival
IDLE_MS_PER_S = 30  # of CPU time
HTTP = urllib.request.build_opener(urllib.request.ProxyHandler({}))


def run(*command: object, text: str | None = None) -> str:
    """Returns the output of a command that has to succeed."""
    words = [str(word) for word in command]
    done = subprocess.run(words, input=text or "", capture_output=True, text=True, check=False)
    if done.returncode != 0:
        raise RuntimeError(f"{' '.join(words)}: status {done.returncode}: {done.stderr.strip()}")
    return done.stdout


def free_port() -> int:
    with socket.socket() as one:
        one.bind(("127.0.0.1", 0))
        return int(one.getsockname()[1])


class Node:
    """A home, and the daemon that runs on it."""

    def __init__(self, program: Path | str, home: Path) -> None:
        self.program = program
        self.home = home
        self.log = home.with_suffix(".log")
        self.namespace: str | None = None  # of the network, if not this process's
        self.process: subprocess.Popen[bytes] | None = None
        self.endpoint = self.url = ""

    @property
    def pid(self) -> int:
        assert self.process
        return self.process.pid

    def network(self) -> AbstractContextManager[None]:
        return entered(self.namespace) if self.namespace else nullcontext()

    def fedcat(self, *words: object, text: str | None = None) -> str:
        with self.network():
            return run(self.program, *words, "--home", self.home, text=text)

    def elapsed_ms(self, *words: object) -> float:
        start_s = time.monotonic()
        self.fedcat(*words)
        return 1000 * (time.monotonic() - start_s)

    def choose_ports(self) -> None:
        self.endpoint = f"tcp://127.0.0.1:{free_port()}"
        http = f"127.0.0.1:{free_port()}"
        self.url = f"http://{http}"
        config = self.home / "fedcat.yaml"
        text = config.read_text("utf-8").replace("tcp://127.0.0.1:*", self.endpoint)
        text = re.sub("(?m)^http:.*(\n  listen:.*)?", f"http:\n  listen: '{http}'", text)
        config.write_text(text, "utf-8")

    def spawn(self) -> None:
        """Starts the daemon, and does not wait for it."""
        with self.log.open("ab") as log, self.network():
            self.process = subprocess.Popen([self.program, "run", "--home", self.home], stderr=log)

    def start(self) -> None:
        self.spawn()
        until(self.answers, f"{self.home} running")

    def answers(self) -> bool:
        if not self.process or self.process.poll() is not None:
            raise RuntimeError(self.log.read_text("utf-8"))
        try:
            return bool(self.get("/healthz"))
        except OSError:
            return False

    def stop(self) -> None:
        if self.process:
            self.process.terminate()
            self.process.wait()
        self.process = None

    def get(self, path: str) -> bytes:
        """Fetches a page, bypassing the response cache."""
        request = urllib.request.Request(self.url + path, headers={"Cache-Control": "no-cache"})
        with self.network(), HTTP.open(request) as response:
            return bytes(response.read())

    def status(self) -> dict[str, Any]:
        return dict(json.loads(self.get("/v1/status")))

    def cpu_ms(self) -> float:
        return 1000 * time.clock_gettime(~self.pid << 3 | 2)  # clock_getcpuclockid(3)

    def loop_ms(self) -> float:
        """The CPU time of the main thread, which runs the event loop."""
        return int(Path(f"/proc/{self.pid}/schedstat").read_text("ascii").split()[0]) / 1e6

    def memory_mb(self, field: str) -> float:
        status = Path(f"/proc/{self.pid}/status").read_text("ascii")
        return int(re.findall(rf"{field}:\s*(\d+)", status)[0]) / 1024

    def wait_until_quiet(self, *others: Node) -> None:
        """Waits for the background work of a start, such as writing the change log."""
        def cpu_ms() -> float:
            return sum(node.cpu_ms() for node in (self, *others))

        def quiet() -> bool:
            before = cpu_ms()
            time.sleep(SETTLE_S)
            return cpu_ms() - before < IDLE_MS_PER_S * SETTLE_S * (1 + len(others))
        until(quiet, f"{self.home} quiet")


class Governor:
    """Founds a federation in a new folder, as its only governor."""

    def __init__(self, program: Path | str, folder: Path) -> None:
        self.folder = folder
        self.key, self.charter = folder / "governor.key", folder / "charter.fcr"
        self.applications = folder / "app.fcr"
        self.spare = Node(program, folder / "spare")
        folder.mkdir(parents=True)
        self.spare.fedcat("key", "new", "governor", "--out", self.key)
        self.spare.fedcat("federation", "new", "--name", "Benchmark", "--governor",
                          f"Alice,FR,{self.key}", "--key", self.key, "--out", self.charter)

    def admit(self, name: str) -> Path:
        """Turns `applications` into a file of certificates."""
        certificate = self.folder / f"{name}.cert"
        self.spare.fedcat("admit", self.applications, "--records", self.charter, "--key", self.key,
                          "-o", certificate)
        self.applications.unlink()
        return certificate

    def enrol(self, node: Node, *options: str) -> Path:
        """Lets a new node join and apply, and returns its certificate."""
        node.fedcat("join", self.charter)
        return self.apply(node, node.home.name, *options)

    def apply(self, node: Node, name: str, *options: str) -> Path:
        """Lets a participant apply at that node, and returns its certificate."""
        node.fedcat("apply", "--name", name, "--country", "DE", "--url", f"https://{name}.example",
                    "--federation", self.charter, "--out", self.applications, *options)
        return self.admit(name)


@contextmanager
def profiled(node: Node, folder: Path | None, title: str) -> Iterator[None]:
    """If there is a folder, records the node with perf during the block."""
    if not folder:
        yield
        return
    name = re.sub(r"\W+", "-", title).strip("-")
    perf = subprocess.Popen(["perf", "record", "--quiet", "--freq", "1000", "--call-graph", "dwarf",
                             "--output", folder / name, "--pid", str(node.pid)])
    try:
        time.sleep(1)
        yield
    finally:
        perf.terminate()
        perf.wait()
