"""A folder for servers, what runs in it, and how long things take there."""

import os
import shutil
import signal
import socket
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable
from contextlib import suppress
from pathlib import Path

from beside.tools import ROOT

PATIENCE_S = 600


def until(reached: Callable[[], object], what: str, busily: bool = False) -> None:
    """Waits until `reached()`. Asks again after a hundredth of the time so far, or at once."""
    start = time.monotonic()
    while not reached():
        passed = time.monotonic() - start
        if passed > PATIENCE_S:
            raise RuntimeError(f"after {PATIENCE_S} s: still not {what}")
        if not busily:
            time.sleep(max(0.001, passed / 100))


def status(pid: int | str) -> list[str]:
    """The fields of /proc/PID/stat that follow the program's name."""
    return Path(f"/proc/{pid}/stat").read_bytes().rsplit(b")", 1)[1].decode().split()


def children(pid: int | str) -> list[str]:
    """Those that it has not yet waited for."""
    found = []
    for other in filter(str.isdigit, os.listdir("/proc")):
        with suppress(OSError):  # it has just ended
            if status(other)[1] == str(pid):
                found.append(other)
    return found


def taken_alone(pid: int | str) -> tuple[int, int, int]:
    """By a process and its ended children: ticks, and two counts of bytes written."""
    fields = status(pid)
    lines = Path(f"/proc/{pid}/io").read_text("ascii").splitlines()
    counts = {name: int(count) for name, count in (line.split(": ") for line in lines)}
    return sum(int(field) for field in fields[11:15]), counts["write_bytes"], counts["wchar"]


def taken(pid: int | str) -> list[int]:
    """The same with its running children, which do all of PostgreSQL's work."""
    while True:
        running = children(pid)
        counts = [taken_alone(pid)]
        for child in running:
            with suppress(OSError):
                counts.append(taken_alone(child))
        if running == children(pid):  # otherwise a child's counts may have moved to its parent
            return [sum(column) for column in zip(*counts)]


class Spent:
    """What programs take from here on: seconds of the processor, and megabytes that reach the disk.

    No count of these is exact. The device has what the whole machine writes; `write_bytes` has up
    to a megabyte for each page that a program touches; `wchar` has what goes to sockets, and each
    time that a page is written before the disk gets it. All are too much: the smallest is taken.
    """

    def __init__(self, folder, pids):
        os.sync()
        number = os.stat(folder).st_dev
        self.device = Path(f"/sys/dev/block/{os.major(number)}:{os.minor(number)}/stat")
        self.before = {pid: taken(pid) for pid in pids}
        self.by_device = self.sectors()

    def sectors(self):
        """Written by the device so far; some file systems have none."""
        return int(self.device.read_text("ascii").split()[6]) if self.device.exists() else None

    def so_far(self, pids):
        """Both."""
        ticks = written = 0
        for pid in pids:
            more = [now - then for now, then in zip(taken(pid), self.before.get(pid, (0, 0, 0)))]
            ticks += more[0]
            written += min(more[1:])
        if self.by_device is not None:
            written = min(written, 512 * (self.sectors() - self.by_device))
        return ticks / os.sysconf("SC_CLK_TCK"), written / 1e6


def allocated_mb(folder: Path) -> float:
    """The disk blocks of everything in it."""
    return sum(path.lstat().st_blocks for path in folder.rglob("*")) * 512 / 1e6


def sync(path):
    """Has a file on the disk, whoever wrote it."""
    with open(path, "rb") as file:
        os.fsync(file.fileno())


def connect(port):
    """A connection to a server that may only just have been started."""
    made = []

    def reached():
        try:
            made.append(socket.create_connection(("127.0.0.1", port)))
        except ConnectionRefusedError:
            return False
        return True

    until(reached, f"a server at port {port}")
    made[0].setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
    return made[0]


class Place:
    """As a context: what was started ends with it, and the folder is removed.

    Servers run without root's rights, also when root starts them.
    """

    def __init__(self):
        self.path = Path(tempfile.mkdtemp(prefix="fedcat-peers-", dir="/var/tmp"))
        self.running = []
        self.environment = dict(os.environ)
        self.rights = {}
        if os.geteuid() == 0:
            self.rights = {"user": "nobody", "group": "nogroup", "extra_groups": []}
            shutil.chown(self.path, "nobody", "nogroup")

    def __enter__(self):
        return self

    def __exit__(self, kind, *_):
        kept = signal.signal(signal.SIGINT, signal.SIG_IGN)
        if kind and issubclass(kind, Exception):
            for log in self.path.glob("*.log"):
                last = log.read_text(encoding="utf-8", errors="replace").splitlines()[-15:]
                print(f"--- {log.name}", *last, sep="\n", file=sys.stderr)
        for process in list(self.running):
            self.stop(process, signal.SIGTERM if process.stdin else signal.SIGKILL)
        shutil.rmtree(self.path, ignore_errors=True)
        signal.signal(signal.SIGINT, kept)

    def folder(self, name):
        """A new one that servers may write to."""
        path = self.path / name
        path.mkdir()
        if self.rights:
            shutil.chown(path, "nobody", "nogroup")
        return path

    def package(self, name, program):
        """The folder with that Debian package's usr/ and etc/, and the path of its `program`.

        An unpacked package is copied here, because servers may not be allowed into the clone."""
        if installed := shutil.which(program):
            return Path("/"), Path(installed)
        root = shutil.copytree(ROOT / "build-tools" / name, self.path / name, symlinks=True)
        self.environment["LD_LIBRARY_PATH"] = ":".join(map(str, root.glob("usr/lib/*-linux-*")))
        return root, root / "usr/sbin" / program

    def free_port(self):
        """One that nobody listens at."""
        with socket.socket() as one:
            one.bind(("127.0.0.1", 0))
            return one.getsockname()[1]

    def start(self, *command, talks=False):
        """Starts a server; what it says goes to a log. Or, if it talks, a program of ours."""
        how = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE, "text": True}
        with (self.path / f"{Path(command[0]).name}.log").open("ab") as log:
            if not talks:
                how = {"stdin": subprocess.DEVNULL, "stdout": log, "stderr": log, **self.rights}
            process = subprocess.Popen(  # pylint: disable=consider-using-with
                [str(word) for word in command], start_new_session=True, cwd=self.path,
                env=self.environment, **how)
        self.running.append(process)
        return process

    def stop(self, process, how=signal.SIGTERM):
        """Ends a server and waits."""
        if process.poll() is None:
            os.killpg(process.pid, how)
        process.wait()
        if process in self.running:
            self.running.remove(process)

    def run(self, *command):
        """A command of the servers' packages, which has to succeed."""
        done = subprocess.run([str(word) for word in command], capture_output=True, text=True,
                              cwd=self.path, env=self.environment, check=False, **self.rights)
        if done.returncode != 0:
            raise RuntimeError(f"{command[0]}: status {done.returncode}: {done.stderr.strip()}")
        return done.stdout
