"""A revoked credential stays revoked, whatever others publish and wherever it is in a document."""

import base64
import gzip
import json
import subprocess
import unittest

from support import CONTEXT, SCRATCH, fedcat, firms, get, publish, request

KEY = SCRATCH / "issuer.pem"


def encode(value):
    """Base64url of bytes, or of a value's JSON."""
    data = value if isinstance(value, bytes) else json.dumps(value).encode()
    return base64.urlsafe_b64encode(data).rstrip(b"=").decode()


subprocess.check_call(["openssl", "genpkey", "-algorithm", "ed25519", "-out", KEY])
PUBLIC = subprocess.check_output(["openssl", "pkey", "-in", KEY, "-pubout", "-outform", "DER"])
ISSUER = "did:jwk:" + encode({"kty": "OKP", "crv": "Ed25519", "x": encode(PUBLIC[-32:])})


def sign(iri, subject, **claims):
    """A credential as a JWT."""
    text = encode({"alg": "EdDSA", "typ": "vc+jwt", "kid": f"{ISSUER}#0"}) + "." + encode({
        "@context": CONTEXT, "id": iri, "type": ["VerifiableCredential"], "issuer": ISSUER,
        "credentialSubject": {"id": f"{iri}#it", **subject}, **claims})
    (SCRATCH / "signed").write_text(text)
    return text + "." + encode(subprocess.check_output(
        ["openssl", "pkeyutl", "-sign", "-rawin", "-inkey", KEY, "-in", SCRATCH / "signed"]))


def status_list(url, first_byte=b"\x40", **claims):
    """By default, index 1 is revoked."""
    return sign(url, {"type": "BitstringStatusList", "statusPurpose": "revocation",
                      "encodedList": "u" + encode(gzip.compress(first_byte + bytes(16383)))},
                **claims)


def credential(name, url, *indexes):
    """A credential with one status entry for each index."""
    return sign(f"https://issuer.example/{name}", {"name": name}, credentialStatus=[
        {"type": "BitstringStatusListEntry", "statusPurpose": "revocation",
         "statusListIndex": str(index), "statusListCredential": url} for index in indexes])


class Revocation(unittest.TestCase):
    """Verdicts of /xfsc/verification, of searches and of `get`."""

    def assert_refused(self, document, words):
        """Verification answers 422 with these words."""
        status, text = request("POST", "/xfsc/verification", document)
        self.assertEqual(status, 422, text)
        self.assertIn(words, text)

    def test_list_behind_entries_of_others(self):
        """Among them are copies of an undated earlier version, which has the issuer's signature."""
        url = "https://issuer.example/lists/crowded"
        *others, (publisher, _) = firms()
        publish(status_list(url), publisher)
        for number, (other, _) in enumerate(others):
            publish({"@id": url, "name": "note"} if number % 2 else status_list(url, b"\0"), other)
        self.assert_refused(credential("crowded", url, 1), "is revoked")
        self.assertEqual(request("POST", "/xfsc/verification", credential("a", url, 2))[0], 200)
        publish(credential("crowded", url, 1), publisher)
        self.assertRegex(
            fedcat("get", "https://issuer.example/crowded", "--about").stdout, "status +revoked")

    def test_newer_list_replaces_older(self):
        """Dated versions are not merged."""
        url = "https://issuer.example/lists/dated"
        publish(status_list(url, validFrom="2020-01-01T00:00:00Z"), firms()[0][0])
        publish(status_list(url, b"\0", validFrom="2021-01-01T00:00:00Z"), firms()[1][0])
        self.assertEqual(request("POST", "/xfsc/verification", credential("a", url, 1))[0], 200)

    def test_every_hit_of_a_page(self):
        """Each has a list of its own."""
        for number in range(70):
            url = f"https://issuer.example/lists/{number}"
            publish(status_list(url), firms()[0][0])
            publish(credential(f"numbat-{number}", url, 1), firms()[0][0])
        hits = get("/v1/search?q=numbat&limit=100")["hits"]
        self.assertEqual([hit["credential_status"] for hit in hits], ["revoked"] * 70)

    def test_last_of_many_status_entries(self):
        """It is checked, or the document is refused for its size."""
        url = "https://issuer.example/lists/many"
        publish(status_list(url), firms()[0][0])
        self.assert_refused(credential("a", url, *range(2, 129), 1), "is revoked")
        self.assert_refused(credential("a", url, *range(2, 131)), "128 credentialStatus")

    def test_forgery_behind_padding(self):
        """Every credential of a document is examined, however far back or deep it is."""
        genuine = sign("https://issuer.example/genuine", {"name": "genuine"})
        forged = genuine[:genuine.rindex(".") + 1] + encode(bytes(64))

        def presentation(*credentials):
            return sign("https://issuer.example/presentation", {}, holder=ISSUER,
                        type=["VerifiablePresentation"], verifiableCredential=credentials)

        self.assertEqual(request("POST", "/xfsc/verification", presentation(genuine))[0], 200)
        self.assert_refused(presentation(genuine, [0] * 1024 + [forged]), "wrong")
        self.assert_refused(presentation(genuine, [[[[[[[[forged]]]]]]]]), "not verifiable")
