"""Child processes that can be measured, given a time limit, and all stopped at once."""

import contextlib
import os
import signal
import subprocess
import threading
import time
from collections.abc import Mapping
from pathlib import Path
from typing import NamedTuple

from errors import Stopped

GRACE_S = 15  # in which a test that is told to stop can remove its nodes and files


class Finished(NamedTuple):
    """How a process ended. `cpu_s` includes the children that it waited for."""

    status: int
    output: str
    seconds: float
    cpu_s: float


def signal_group(pid: int, number: int) -> None:
    with contextlib.suppress(ProcessLookupError, PermissionError):
        os.killpg(pid, number)


class Processes:
    """Each process gets a session of its own, so that its children can be stopped with it."""

    def __init__(self) -> None:
        self.stopping = threading.Event()

    def run(self, command: list[str], log: Path, timeout_s: float = float("inf"),
            directory: str = ".", environment: Mapping[str, str] | None = None) -> Finished:
        """Runs a command with its output in `log`. Raises Stopped once `stopping` is set."""
        if self.stopping.is_set():
            raise Stopped
        start = time.monotonic()
        with log.open("w") as file:
            child = subprocess.Popen(command, cwd=directory, env=environment, stdout=file,
                                     stderr=file, stdin=subprocess.DEVNULL, start_new_session=True)
        ended = threading.Event()
        watchdog = threading.Thread(target=self.watch, args=(child.pid, start + timeout_s, ended))
        watchdog.start()
        _, status, usage = os.wait4(child.pid, 0)
        child.returncode = os.waitstatus_to_exitcode(status)
        seconds = time.monotonic() - start
        ended.set()
        watchdog.join()
        if self.stopping.is_set():
            raise Stopped
        output = log.read_text(errors="replace")
        if seconds > timeout_s:
            output += f"\nFAILED: it was stopped at its time limit of {timeout_s:g} s\n"
            child.returncode = -signal.SIGTERM
        return Finished(child.returncode, output, seconds, usage.ru_utime + usage.ru_stime)

    def watch(self, pid: int, deadline: float, ended: threading.Event) -> None:
        while not ended.wait(0.2):
            if self.stopping.is_set() or time.monotonic() > deadline:
                signal_group(pid, signal.SIGTERM)
                ended.wait(GRACE_S)
                signal_group(pid, signal.SIGKILL)
                return
