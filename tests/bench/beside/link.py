"""Two network namespaces joined by a slow link.

Each has a TUN device, on which tc's token bucket filter limits the rate. A relay carries the
packets from one device to the other and delays them, because many kernels lack tc's netem. TCP runs
from end to end, so its windows and buffers matter as on a real link.
"""

import collections
import fcntl
import os
import select
import struct
import subprocess
import threading
import time
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Self

TUNSETIFF, IFF_TUN, IFF_NO_PI = 0x400454CA, 0x0001, 0x1000
DEVICE = "slow0"
SOURCE, REPLICA = 0, 1
ADDRESSES = ("10.77.0.1", "10.77.0.2")
TICK_S = 0.001  # the relay's resolution


@contextmanager
def entered(namespace: str) -> Iterator[None]:
    """The sockets and processes that this thread creates in the block belong to the namespace."""
    with open("/proc/thread-self/ns/net", "rb") as home, \
            open(f"/run/netns/{namespace}", "rb") as there:
        os.setns(there, os.CLONE_NEWNET)
        try:
            yield
        finally:
            os.setns(home, os.CLONE_NEWNET)


def open_tun(namespace):
    """Creates the device in a namespace and returns its descriptor."""
    with entered(namespace):
        tun = os.open("/dev/net/tun", os.O_RDWR | os.O_NONBLOCK)
        request = struct.pack("16sH22x", DEVICE.encode(), IFF_TUN | IFF_NO_PI)
        fcntl.ioctl(tun, TUNSETIFF, request)
    return tun


class Link:
    """As a context: the namespaces are removed at its end."""

    def __init__(self, round_trip_ms: int, mbit: float) -> None:
        self.delay_s = round_trip_ms / 2000
        self.mbit = mbit
        self.namespaces: list[str] = []
        self.tuns: list[int] = []
        self.ending = False
        self.relay = threading.Thread(target=self.carry)
        # (time, bytes delivered to the replica so far, with IP headers)
        self.timeline: list[tuple[float, int]] = []
        self.returned = 0  # bytes delivered to the source, likewise

    def __enter__(self) -> Self:
        try:
            for side in (SOURCE, REPLICA):
                self.add_side(side)
        except BaseException:
            self.__exit__()
            raise
        self.relay.start()
        return self

    def __exit__(self, *_: object) -> None:
        self.ending = True
        if self.relay.is_alive():
            self.relay.join()
        for tun in self.tuns:
            os.close(tun)
        for namespace in self.namespaces:
            subprocess.run(["ip", "netns", "delete", namespace], check=False)

    def add_side(self, side):
        """Creates a namespace and its end of the link, whose queue holds one round trip."""
        namespace = f"fedcat-slow-{os.getpid()}-{side}"
        subprocess.run(["ip", "netns", "add", namespace], check=True)
        self.namespaces.append(namespace)
        self.tuns.append(open_tun(namespace))
        for command in (
                "ip link set lo up",
                f"ip address add {ADDRESSES[side]} peer {ADDRESSES[1 - side]} dev {DEVICE}",
                f"ip link set {DEVICE} txqueuelen 10000 up",
                f"tc qdisc add dev {DEVICE} root tbf rate {self.mbit}mbit burst 32k "
                f"latency {max(10, round(self.delay_s * 2000))}ms"):
            subprocess.run(self.inside(side, *command.split()), check=True)

    def inside(self, side, *command):
        """The command line that runs a command in one of the namespaces."""
        return ["ip", "netns", "exec", self.namespaces[side], *command]

    def delivered(self) -> int:
        """Bytes that have reached the replica's side."""
        return self.timeline[-1][1] if self.timeline else 0

    def time_of(self, delivered):
        """When so many bytes had reached the replica's side."""
        return next(moment for moment, count in self.timeline if count >= delivered)

    def carry(self):
        """The relay's loop."""
        queues = (collections.deque(), collections.deque())  # of the packets from each side
        while not self.ending:
            if any(queues):
                time.sleep(TICK_S)
            else:
                select.select(self.tuns, [], [], 0.1)
            for side, queue in enumerate(queues):
                self.receive(side, queue)
                self.deliver(side, queue)

    def receive(self, side, queue):
        """Queues the packets that a side has sent."""
        due = time.monotonic() + self.delay_s - TICK_S
        try:
            while True:
                queue.append((due, os.read(self.tuns[side], 2048)))
        except BlockingIOError:
            pass

    def deliver(self, side, queue):
        """Passes on those that are due."""
        now, count = time.monotonic(), 0
        while queue and queue[0][0] <= now:
            try:
                count += os.write(self.tuns[1 - side], queue.popleft()[1])
            except OSError:
                pass  # a lost packet
        if side == REPLICA:
            self.returned += count
        elif count:
            self.timeline.append((now, self.delivered() + count))
