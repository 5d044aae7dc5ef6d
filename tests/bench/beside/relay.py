"""A TCP relay between nodes that delays all data and notes each message of the protocol.

Messages stay encrypted, but ZeroMQ's framing (ZMTP 3) shows their number and size. Unlike a node's
own counters, these notes outlive closed links and killed nodes.
"""

import asyncio
import contextlib
import random
import threading
import time

GREETING_BYTES = 64
LONG_FRAME = 2  # the flag for a size of eight bytes instead of one
MESSAGE = b"\x07MESSAGE"
CURVE_BYTES = len(MESSAGE) + 8 + 16 + 1  # with the nonce, the authenticator and the flags


class Relay:
    """Runs in a thread of its own. `messages` has the time and unencrypted size of each."""

    def __init__(self, delay_s, jitter_s):
        self.delay_s, self.jitter_s = delay_s, jitter_s
        self.messages = []
        self.servers = {}
        self.loop = asyncio.new_event_loop()
        threading.Thread(target=self.loop.run_forever, daemon=True).start()

    def open(self, host, port, target_port):
        """Forwards connections from one port of `host` to another."""
        async def connect(reader, writer):
            # TCP's own handshake, which loopback completes at once, takes a round trip.
            connected = self.loop.time() + 2 * self.delay_s
            with contextlib.suppress(OSError), contextlib.closing(writer):
                far_reader, far_writer = await asyncio.open_connection(host, target_port)
                await asyncio.gather(self.carry(reader, far_writer, connected),
                                     self.carry(far_reader, writer, connected + self.delay_s))

        self.servers[host] = asyncio.run_coroutine_threadsafe(
            asyncio.start_server(connect, host, port), self.loop).result()

    def close(self, host):
        """Refuses new connections, as the machine of a stopped node does."""
        self.loop.call_soon_threadsafe(self.servers.pop(host).close)

    async def carry(self, reader, writer, not_before):
        queue = asyncio.Queue()
        delivery = asyncio.create_task(self.deliver(queue, writer))
        unparsed, skip = bytearray(), GREETING_BYTES
        with contextlib.suppress(OSError):
            while data := await reader.read(1 << 16):
                delay_s = self.delay_s + random.uniform(0, self.jitter_s)
                queue.put_nowait((max(self.loop.time(), not_before) + delay_s, data))
                unparsed += data[skip:]
                skip = max(0, skip - len(data))
                self.note_frames(unparsed)
        queue.put_nowait((self.loop.time() + self.delay_s, None))
        await delivery

    async def deliver(self, queue, writer):
        while True:
            due, data = await queue.get()
            await asyncio.sleep(due - self.loop.time())
            if data is None or writer.is_closing():
                return writer.close()
            writer.write(data)

    def note_frames(self, unparsed):
        """Removes the complete frames."""
        while unparsed:
            start = 9 if unparsed[0] & LONG_FRAME else 2
            size = int.from_bytes(unparsed[1:start], "big")
            if len(unparsed) < start + size:
                return
            if unparsed.startswith(MESSAGE, start):
                self.messages.append((time.time(), size - CURVE_BYTES))
            del unparsed[:start + size]
