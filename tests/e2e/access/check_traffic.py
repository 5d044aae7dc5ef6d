"""Unfinished uploads, redirects, and the links that pages make of contacts."""

import socket
import time
import unittest
from urllib.parse import quote

from support import CONTEXT, NODE, fedcat, firms, get, publish, request, serve, token_of

EMPTY_PAGE = (200, {"Content-Type": "application/json"}, "[]")


class Uploads(unittest.TestCase):
    """One caller without a token fills its share of the memory."""

    def test_others_still_work(self):
        """Token holders can publish on every route, and small requests pass."""
        size = 4 * 1024 * 1024
        for _ in range(33):
            link = socket.create_connection((NODE.hostname, NODE.port), timeout=60)
            self.addCleanup(link.close)
            link.sendall(b"POST /v1/deltas HTTP/1.1\r\nHost: x\r\n")
            link.sendall(b"Content-Length: %d\r\n\r\n" % size + bytes(size - 1))
        deadline = time.monotonic() + 60
        while (refused := request("POST", "/v1/deltas", bytes(2 * size - 8192)))[0] != 503:
            self.assertLess(time.monotonic(), deadline)
        self.assertIn("24 MiB for request bodies of one caller", refused[1])
        document = {"@context": CONTEXT, "id": "urn:example:large", "issuer": "did:web:a.example",
                    "type": ["VerifiableCredential"], "credentialSubject": {"name": "a " * 200000}}
        publish(document, firms()[0][0])
        self.assertEqual(request("POST", "/xfsc/assets", document, token_of())[0], 201)
        self.assertEqual(request("GET", "/xfsc/assets/urn:example:large")[0], 200)
        self.assertEqual(request("POST", "/v1/search", {"q": "large"})[0], 200)


class Redirects(unittest.TestCase):
    """The server that the operator named is trusted; where it redirects to is not."""

    def test_to_another_private_server(self):
        """Only with --any-address, also after a redirect within the server."""
        inner = serve(self, lambda _: EMPTY_PAGE)
        outer = serve(self, lambda it: (
            302, {"Location": inner.url if it.path == "/next" else "/next"}, "moved"))
        refused = fedcat("follow", outer.url, "--once")
        self.assertNotEqual(refused.returncode, 0)
        self.assertRegex(refused.stdout, f"redirected to {inner.url}.*--any-address")
        self.assertIn(f"redirected to {inner.url}", fedcat("join", outer.url).stdout)
        self.assertEqual(inner.paths, [])
        self.assertEqual(fedcat("follow", outer.url, "--once", "--any-address").returncode, 0)
        self.assertEqual(inner.paths, ["/"])

    def test_within_the_server(self):
        """It is followed, up to five times."""
        moved = serve(self, lambda it: (
            EMPTY_PAGE if it.path == "/next" else (307, {"Location": "/next"}, "moved")))
        self.assertEqual(fedcat("follow", moved.url, "--once").returncode, 0)
        loop = serve(self, lambda _: (302, {"Location": "/again"}, ""))
        self.assertIn("more than 5 redirects", fedcat("follow", loop.url, "--once").stdout)
        self.assertEqual(len(loop.paths), 6)


class Contacts(unittest.TestCase):
    """What facts and pages keep of mailto: and tel: URIs."""

    def test_address_alone(self):
        """Parameters and further recipients are dropped."""
        publish({"@context": {"dcat": "http://www.w3.org/ns/dcat#",
                              "vcard": "http://www.w3.org/2006/vcard/ns#"},
                 "@id": "urn:example:contact", "@type": "dcat:Dataset", "dcat:contactPoint": {
                     "vcard:hasEmail": {"@id": "mailto:a@x.example%2Cspy@y.example?body=spy"},
                     "vcard:hasTelephone": {"@id": "tel:+4930123;postd=spy"}}}, firms()[0][0])
        entry = get("/v1/entries?list=1&key=" + quote("urn:example:contact"))["entries"][0]
        about = get(entry["href"] + "/meta")["about"]
        self.assertEqual(
            (about["contact_email"], about["contact_phone"]), ("a@x.example", "+4930123"))
        page = request("GET", f"/entry/{entry['participant']}/{entry['key_hash']}")[1]
        self.assertIn('href="mailto:a@x.example"', page)
        self.assertIn('href="tel:+4930123"', page)
