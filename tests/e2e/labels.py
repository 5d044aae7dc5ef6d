"""Credentials for tests: Gaia-X offers made of linked entries, and the labels and status lists of
invented clearing houses. Keys are derived from names, so they are the same in every run."""
import base64
import ctypes
import ctypes.util
import datetime
import gzip
import hashlib
import json

CONTEXT = ["https://www.w3.org/ns/credentials/v2", "https://w3id.org/gaia-x/development#"]
LIST_BITS = 131072
sodium = ctypes.CDLL(ctypes.util.find_library("sodium") or "libsodium.so")


def base64url(data):
    return base64.urlsafe_b64encode(data).rstrip(b"=").decode()


def canonical(value):
    """RFC 8785, for documents without fractions or names beyond the basic plane."""
    return json.dumps(value, sort_keys=True, separators=(",", ":"), ensure_ascii=False).encode()


def payload_of(document):
    if not isinstance(document, str):
        return document
    return json.loads(base64.urlsafe_b64decode(document.split(".")[1] + "=="))


def digest(document):
    return "sha256-" + hashlib.sha256(canonical(payload_of(document))).hexdigest()


def moment(days=0, seconds=0):
    at = datetime.datetime.now(datetime.UTC) + datetime.timedelta(days, seconds)
    return at.strftime("%Y-%m-%dT%H:%M:%SZ")


def credential(key, kind, issuer, subject, **more):
    return {"@context": CONTEXT, "type": ["VerifiableCredential", kind], "id": key,
            "issuer": issuer, "validFrom": "2026-01-01T00:00:00Z",
            "credentialSubject": {"id": key + "#cs", **subject}, **more}


def revoked_by(status_list):
    encoded = payload_of(status_list)["credentialSubject"]["encodedList"]
    bits = gzip.decompress(base64.urlsafe_b64decode(encoded[1:] + "=="))
    return {8 * at + bit for at, byte in enumerate(bits) if byte
            for bit in range(8) if byte & 0x80 >> bit}


class Signer:
    """An Ed25519 key. With another `secret`, it forges the DID's signatures."""

    def __init__(self, did, secret=""):
        self.did = did
        self.private = ctypes.create_string_buffer(64)
        public = ctypes.create_string_buffer(32)
        seed = hashlib.sha256((did + secret).encode()).digest()
        sodium.crypto_sign_seed_keypair(public, self.private, seed)
        self.jwk = {"kty": "OKP", "crv": "Ed25519", "x": base64url(public.raw)}

    def sign(self, payload):
        header = {"alg": "EdDSA", "typ": "vc+jwt", "cty": "vc", "kid": self.did + "#key"}
        text = f"{base64url(canonical(header))}.{base64url(json.dumps(payload).encode())}".encode()
        signature = ctypes.create_string_buffer(64)
        sodium.crypto_sign_detached(signature, None, text, ctypes.c_ulonglong(len(text)),
                                    self.private)
        return f"{text.decode()}.{base64url(signature.raw)}"

    def label(self, key, listed, level="L2", status=None, **more):
        """A label in Loire's form. `status` is a list's id and an index."""
        items = [{"id": payload_of(one)["id"], "type": payload_of(one)["type"][-1],
                  "gx:digestSRI": digest(one)} for one in listed]
        label = credential(key, "gx:LabelCredential", self.did,
                           {"gx:labelLevel": level, "gx:compliantCredentials": items},
                           **{"validFrom": moment(-1), "validUntil": moment(89), **more})
        if status:
            label["credentialStatus"] = {
                "type": "BitstringStatusListEntry", "statusPurpose": "revocation",
                "statusListCredential": status[0], "statusListIndex": str(status[1])}
        return self.sign(label)

    def tagus_label(self, key, listed):
        """A compliance credential, with one subject for each credential that was submitted."""
        subjects = [{"type": "gx:labelLevel1" if "Level1" in one["type"][-1] else "gx:compliance",
                     "id": one["id"], "gx:type": one["type"][-1], "gx:integrity": digest(one),
                     "gx:integrityNormalization": "RFC8785:JCS"} for one in listed]
        return self.sign({"@context": CONTEXT, "type": ["VerifiableCredential"], "id": key,
                          "issuer": self.did, "validFrom": moment(-1), "validUntil": moment(89),
                          "credentialSubject": subjects})

    def status_list(self, key, revoked=(), **more):
        bits = bytearray(LIST_BITS // 8)
        for index in revoked:
            bits[index // 8] |= 0x80 >> index % 8
        subject = {"type": "BitstringStatusList", "statusPurpose": "revocation",
                   "encodedList": "u" + base64url(gzip.compress(bits, mtime=0))}
        return self.sign(credential(key, "BitstringStatusListCredential", self.did, subject,
                                    **{"validFrom": moment(-1), **more}))


class Provider:
    """The credentials of a company at https://NAME.example, each an entry of its own."""

    def __init__(self, name, seat="AT", site="FI", folder=""):
        self.base, self.did = f"https://{name}.example/{folder}", f"did:web:{name}.example"
        self.address = self.place("address", seat)
        self.site = self.place("site", site)
        self.company = self.make("company", "gx:LegalPerson", {
            "schema:name": f"{name.title()} Cloud", "gx:legalAddress": self.link("address"),
            "gx:headquartersAddress": self.link("address")})
        self.centre = self.make("centre", "gx:Datacenter", {
            "schema:name": "Hall 1", "gx:location": self.link("site")})
        self.terms = self.make("terms", "gx:LegalDocument", {
            "gx:url": self.base + "terms.pdf", "gx:governingLawCountries": [seat]})

    def link(self, name):
        return {"id": f"{self.base}{name}#cs"}

    def make(self, name, kind, subject):
        return credential(self.base + name, kind, self.did, subject)

    def place(self, name, country, town="Riverton"):
        return self.make(name, "gx:Address", {"gx:countryCode": country, "vcard:locality": town})

    def linked(self):
        return [self.address, self.site, self.company, self.centre, self.terms]

    def offer(self, name, title=None, more=None):
        return self.make(name, "gx:ObjectStorageServiceOffering", {
            "schema:name": title or f"Storage {name}", "gx:providedBy": self.link("company"),
            "gx:aggregationOfResources": [self.link("centre")],
            "gx:legalDocuments": [self.link("terms")], **(more or {})})


def lines(documents):
    """A file for `fedcat publish`, with one document on each line."""
    return "".join((one if isinstance(one, str) else json.dumps(one)) + "\n" for one in documents)


def presentation(tokens):
    """One entry with several signed credentials."""
    return {"@context": CONTEXT[:1], "type": "VerifiablePresentation", "verifiableCredential": [
        {"@context": CONTEXT[0], "type": "EnvelopedVerifiableCredential",
         "id": "data:application/vc+jwt," + token} for token in tokens]}
