"""An issuer's DID may be longer than verdicts show it, as a did:jwk with an RSA key is."""

import unittest
from unittest import mock

import check_revocation as signing
from support import firms, publish, request


class LongIssuer(unittest.TestCase):
    """The key is padded with a long `kid`."""

    def test_its_list_counts(self):
        """The credential is revoked."""
        jwk = {"kid": "k" * 400, "kty": "OKP", "crv": "Ed25519",
               "x": signing.encode(signing.PUBLIC[-32:])}
        url = "https://issuer.example/lists/long"
        with mock.patch.object(signing, "ISSUER", "did:jwk:" + signing.encode(jwk)):
            publish(signing.status_list(url), firms()[0][0])
            status, text = request("POST", "/xfsc/verification", signing.credential("a", url, 1))
        self.assertEqual(status, 422, text)
        self.assertIn("is revoked", text)
