"""Readers of an id get its owner's entry, and a token writes for its own participant only."""

import json
import unittest
from urllib.parse import quote

from support import CONTEXT, fedcat, firms, get, publish, request, token_of


def credential(key, subject, name):
    """An unsigned credential."""
    return {"@context": CONTEXT, "id": key, "type": ["VerifiableCredential"],
            "issuer": "did:web:issuer.example", "credentialSubject": {"id": subject, "name": name}}


def dataset(key, title):
    """A dataset that the Dataspace Protocol can offer."""
    return {"@context": {"dcat": "http://www.w3.org/ns/dcat#", "dct": "http://purl.org/dc/terms/",
                         "odrl": "http://www.w3.org/ns/odrl/2/"},
            "@id": key, "@type": "dcat:Dataset", "dct:title": title,
            "odrl:hasPolicy": {"@type": "odrl:Offer",
                               "odrl:permission": {"odrl:action": {"@id": "odrl:use"}}},
            "dcat:distribution": {"@type": "dcat:Distribution", "dct:format": "CSV",
                                  "dcat:accessURL": {"@id": "https://files.example/1"}}}


class Ids(unittest.TestCase):
    """The owner is the participant whose id sorts last."""

    def setUp(self):
        self.other = firms()[0][0]
        self.owner, self.domain = firms()[-1]

    def assert_asset_is_owners(self, iri):
        """By XFSC's two ways to ask for an id."""
        asset = get("/xfsc/assets/" + quote(iri, safe=""))
        self.assertEqual(json.loads(asset["rawContent"])["credentialSubject"]["name"], "genuine")
        items = get("/xfsc/assets?withContent=true&ids=" + quote(iri, safe=""))["items"]
        self.assertEqual(["genuine" in json.dumps(it) for it in items], [True, False])

    def test_same_key(self):
        """Also in the lists of /v1 and of the command line."""
        key = f"{self.domain}/same-key"
        publish(credential(key, f"{key}/offer", "genuine"), self.owner)
        publish(credential(key, f"{key}/offer", "copy"), self.other)
        self.assert_asset_is_owners(key)
        self.assert_asset_is_owners(f"{key}/offer")
        entries = get("/v1/entries?key=" + quote(key, safe=""))["entries"]
        self.assertEqual([it["participant"] for it in entries], [self.owner, self.other])
        self.assertRegex(fedcat("get", key).stdout, f"(?s){self.owner}.*{self.other}")

    def test_subject_used_as_key(self):
        """Keys come before subjects, but not a third party's before the owner's."""
        subject = f"{self.domain}/subject"
        publish(credential(f"{self.domain}/about", subject, "genuine"), self.owner)
        publish(credential(subject, "https://elsewhere.example/x", "copy"), self.other)
        self.assert_asset_is_owners(subject)

    def test_dataset(self):
        """In the Dataspace Protocol."""
        key = f"{self.domain}/dataset"
        publish(dataset(key, "genuine"), self.owner)
        publish(dataset(key, "copy"), self.other)
        self.assertIn(
            "genuine", request("GET", "/dsp/2025-1/catalog/datasets/" + quote(key, safe=""))[1])

    def test_token_that_names_another(self):
        """On every interface that writes."""
        token, named = token_of(self.other), f"?participant={self.owner}"
        body = credential("urn:example:named", "urn:example:named:it", "named")
        for method, path in [
            ("POST", f"/v1/participants/{self.owner}/entries"),
            ("POST", f"/xfsc/assets{named}"),
            ("POST", f"/xfsc/assets?participant={self.other}&participant={self.owner}"),
            ("PUT", f"/xfsc/assets/urn:example:named{named}"),
            ("DELETE", f"/xfsc/assets/by-id/urn:example:named{named}"),
            ("POST", f"/xfsc/participants{named}"),
            ("POST", f"/credentials-events{named}"),
            ("POST", f"/v2/credentials-events{named}"),
        ]:
            with self.subTest(path):
                status, text = request(method, path, None if method == "DELETE" else body, token)
                self.assertEqual(status, 403, text)
        self.assertEqual(
            request("POST", f"/xfsc/assets?participant={self.other}", body, token)[0], 201)
