"""Oversized requests and long polls, against the node of test_strangers.sh."""

import json
import selectors
import socket
import ssl
import time
import unittest

from support import NODE, SCRATCH, get, request, token_of

HEAD_BYTES_MAX = 32 * 1024
POOL_BYTES = 64 * 1024
PLACES = 512
RESERVED = 128
TLS = ssl.create_default_context(cafile=SCRATCH / "tls.pem")


def send(text):
    """Returns the connection, on which the text was sent as far as the node took it."""
    link = socket.create_connection((NODE.hostname, NODE.port), 30)
    link.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
    if NODE.scheme == "https":
        link = TLS.wrap_socket(link, server_hostname=NODE.hostname)
    try:
        link.sendall(text.encode())
    except (ConnectionError, ssl.SSLError):
        pass
    return link


def status_of(text):
    """The status of the response, or None if there is none."""
    with send(text) as link:
        try:
            return int(link.recv(12)[9:])
        except (ConnectionError, ValueError):
            return None


def padded(head, start, filler, size):
    """Ends a head with a header that brings it to this size."""
    count = size - len(head + start) - 4
    return head + start + (filler * count)[:count - 1] + "1\r\n\r\n"


def await_waiting(count):
    """Waits until so many requests wait for changes."""
    until = time.monotonic() + 10  # an idle stream is written to after 15 s, and a poll ends later
    while f"\nfedcat_http_waiting_requests {count}\n" not in request("GET", "/metrics")[1]:
        assert time.monotonic() < until, f"not {count} waiting requests"
        time.sleep(0.02)


def first_statuses(links, count):
    """The statuses of the first so many responses, or of fewer if no more come."""
    statuses = []
    with selectors.DefaultSelector() as selector:
        for link in links:
            selector.register(link, selectors.EVENT_READ)
        while len(statuses) < count and (ready := selector.select(20)):
            link = selector.unregister(ready[0][0].fileobj).fileobj
            statuses.append(int(link.recv(12)[9:]))
    return statuses


class Heads(unittest.TestCase):
    """libmicrohttpd keeps a request's head and the response's in one pool."""

    def test_a_write_is_made_only_if_it_is_answered(self):
        """Whatever fills the head."""
        operator = get("/v1/status")["operator"]
        sizes = [*range(15000, POOL_BYTES + 8000, 1900), HEAD_BYTES_MAX, HEAD_BYTES_MAX + 1]
        kinds = [("X-Pad: ", "a"), ("Cookie: a=", "a"), ("Cookie: ", "a=1; "), ("Trailer: ", "a")]
        for number, (start, filler) in enumerate(kinds):
            # Version 0.9.75 takes the last header for a trailer too, so these end a little earlier.
            for size in sizes[:-2] if start == "Trailer: " else sizes:
                key = f"urn:test:{number}:{size}"
                body = json.dumps({"id": key, "type": "x"})
                head = (f"POST /v1/participants/{operator}/entries HTTP/1.1\r\nHost: x\r\n"
                        f"Authorization: Bearer {token_of()}\r\n")
                if start == "Trailer: ":
                    head += "Transfer-Encoding: chunked\r\n\r\n"
                    text = (f"{head}{len(body):x}\r\n{body}\r\n0\r\n"
                            + padded("", "X-Pad: ", filler, size - len(head) + 2))
                else:
                    text = padded(f"{head}Content-Length: {len(body)}\r\n", start, filler, size)
                    text += body
                fits = size <= HEAD_BYTES_MAX
                self.assertEqual(status_of(text), 200 if fits else 431, key)
                self.assertEqual(request("GET", f"/v1/entries?key={key}")[0], 200 if fits else 404)

    def test_a_head_that_just_fills_the_pool(self):
        """There is no room left for any response."""
        for size in range(POOL_BYTES - 900, POOL_BYTES + 50, 23):
            text = padded("GET /healthz HTTP/1.1\r\nHost: x\r\n", "Cookie: a=", "a", size)
            self.assertEqual(status_of(text), 431, size)

    def test_many_parameters_and_headers(self):
        """Each takes more of the pool than its own bytes."""
        for count, status in (32, 200), (480, 400), (1000, 400), (2000, 400), (9000, 414):
            text = f"GET /healthz?{'a=1&' * count} HTTP/1.1\r\nHost: x\r\n\r\n"
            self.assertEqual(status_of(text), status, count)
        for count in 199, 200, *range(880, 960, 2), 5000:
            text = "GET /healthz HTTP/1.1\r\nHost: x\r\n" + "A: b\r\n" * count + "\r\n"
            self.assertEqual(status_of(text), 200 if count < 200 else 431, count)


class Waiting(unittest.TestCase):
    """The places for requests that wait for changes."""

    def poll(self, count, headers="", path="/v1/changes?after=now&wait=60"):
        """Opens so many long polls, which are closed after the test."""
        links = [send(f"GET {path} HTTP/1.1\r\nHost: x\r\n{headers}\r\n") for _ in range(count)]
        self.addCleanup(lambda: [link.close() for link in links])
        return links

    def setUp(self):
        await_waiting(0)

    def test_clients_that_left_give_up_their_places(self):
        """Polls and streams."""
        links = self.poll(10) + self.poll(10, "Accept: text/event-stream\r\n")
        await_waiting(20)
        for link in links[5:15]:
            link.close()
        await_waiting(10)

    def test_one_address_does_not_keep_out_another(self):
        """It loses a place, and gets no new one."""
        greedy = "X-Forwarded-For: 192.0.2.1\r\n"
        self.poll(PLACES, greedy)
        await_waiting(PLACES)
        short = "GET /v1/changes?after=now&wait=1 HTTP/1.1\r\nHost: x\r\n"
        self.assertEqual(status_of(f"{short}{greedy}\r\n"), 503)
        self.assertEqual(status_of(f"{short}X-Forwarded-For: 192.0.2.2\r\n\r\n"), 200)
        await_waiting(PLACES - 1)

    def test_many_addresses_do_not_keep_out_a_token(self):
        """Up to the reserved places."""
        strangers = []
        for number in range(PLACES):
            strangers += self.poll(1, f"X-Forwarded-For: 198.18.{number // 256}.{number % 256}\r\n")
        await_waiting(PLACES)
        members = self.poll(RESERVED + 1, f"Authorization: Bearer {token_of()}\r\n")
        self.assertEqual(first_statuses(members, 1), [503])
        self.assertEqual(first_statuses(strangers, RESERVED), [200] * RESERVED)


if __name__ == "__main__":
    unittest.main()
