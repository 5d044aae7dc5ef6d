"""Every route that writes, crossed with every kind of caller, entry and audience."""

import hashlib
import itertools
import json
import time
import unittest
import urllib.error
import urllib.request
from typing import NamedTuple
from urllib.parse import quote

from support import CONTEXT, NODE, SCRATCH, fedcat, firms, get, request, serve, token_of

(FIRM, URL), (OTHER, _) = firms()
KEY = "https://offers.example/it"
FEED, ACCOUNT = f"/v1/participants/{FIRM}", f"/v1/account/participants/{FIRM}"
PROTECTED = ("group", "reading-key")
MISTAKES = ("For", "FOR", "fro", "fo", "forr", "four", "for[]", "amp;for", "audience", "group",
            "Group", "restricted", "private", "visibility", "for_group", "forGroup")
SECRECY = ("public=false", "public=0", "public=no", "Public=FALSE", "public=true&public=false",
           "is_public=0", "visibility=private", "visibility=", "private", "private=true",
           "restricted=1", "confidential=yes", "access=internal", "group=", "group=public")


def new_token(name, *options):
    """A token for the participant."""
    made = fedcat("token", "new", name, "--participant", FIRM, *options, "--json", "--quiet")
    return json.loads(made.stdout)["token"]


OWNER, PUBLISHER = new_token("owner", "--read"), token_of(FIRM)
ADMIN = new_token("admin", "--read")
assert fedcat("grant", "add", "admin", "--participant", FIRM, "--role", "admin").returncode == 0
CALLERS = {"owner": OWNER, "publisher": PUBLISHER, "any": token_of(), "anonymous": None,
           "stranger": token_of(OTHER), "reader": new_token("reader", "--role", "reader")}


def colleague(*roles):
    """A token that the administrator has added."""
    body = {"name": "Colleague", **dict.fromkeys(roles, True)}
    return json.loads(request("POST", f"{ACCOUNT}/colleagues", body, ADMIN)[1])["token"]


CALLERS |= {"owner colleague": colleague("publisher", "reader"), "admin": colleague("admin"),
            "publisher colleague": colleague("publisher")}


class Entry(NamedTuple):
    """The ways to name an entry, and the document that a request sends for it."""
    key: str
    key_hash: str
    sha256: str
    document: dict


def credential(key, name):
    """A self-description, which XFSC's routes for participants accept too."""
    return {"@context": CONTEXT, "id": key, "type": ["VerifiableCredential"], "issuer": URL,
            "credentialSubject": {"id": URL, "type": "gx:LegalParticipant", "gx:legalName": name}}


def dataset(key, name):
    """What a sheet can change."""
    return {"@context": {"dct": "http://purl.org/dc/terms/"}, "@id": key,
            "@type": "http://www.w3.org/ns/dcat#Dataset", "dct:title": name}


def event(it):
    """The document as a credentials event."""
    return {"specversion": "1.0", "type": "eu.gaia-x.credential", "source": "/shop",
            "time": "2026-01-01T00:00:00Z", "data": it.document}


def document(it):
    """The body of most puts."""
    return it.document


class Route(NamedTuple):
    """`finds`: the kinds of entries that the route's way of naming reaches."""
    effect: str
    finds: str
    body: object = None
    edits: bool = False  # a put without an audience keeps the group
    path: str = ""


BY_KEY, BY_HASH = "new public restricted encrypted", "public restricted encrypted"
V1 = "/v1/participants/{participant}"
SHEET = "POST /v1/account/participants/{participant}/sheet"
ROUTES = {
    f"POST {V1}/entries": Route("put", BY_KEY, document),
    f"POST {V1}/groups/{{group}}/entries": Route("put", BY_KEY, document),
    f"PUT {V1}/entries/{{key}}": Route("put", BY_HASH, document, edits=True),
    f"PUT {V1}/entries/{{key}}/status": Route("status", BY_HASH, lambda _: {"status": "revoked"}),
    f"DELETE {V1}/entries/{{key}}": Route("delete", BY_HASH),
    SHEET: Route("put", BY_KEY, lambda it: f"ID,Title\n{it.key},after\n"),
    "POST /credentials-events": Route("put", BY_KEY, event),
    "POST /v2/credentials-events": Route("put", BY_KEY, event),
    "POST /xfsc/assets": Route("put", BY_KEY, document),
    "PUT /xfsc/assets/{asset}": Route("put", BY_KEY, document, True, "/xfsc/assets/{id}"),
    "DELETE /xfsc/assets/{asset}": Route("delete", "public"),
    "DELETE /xfsc/assets/by-id/{id}": Route("delete", BY_HASH),
    "POST /xfsc/assets/{asset}/revoke": Route("status", "public"),
    "POST /xfsc/assets/{id}/versions/{version}/revoke": Route("status", "public"),
    "POST /xfsc/participants": Route("put", BY_KEY, document),
    "PUT /xfsc/participants/{id}": Route("put", BY_KEY, document,
                                         path="/xfsc/participants/" + FIRM),
    "DELETE /xfsc/participants/{id}": Route("delete", "public", path="/xfsc/participants/" + FIRM),
}
SOURCES = "/v1/account/participants/{participant}/sources"
# These take an audience or must refuse one, but change no entry in the caller's name.
INDIRECT = {f"POST {SOURCES}", f"DELETE {SOURCES}/{{name}}", f"POST {SOURCES}/{{name}}/run",
            f"{SHEET}/preview", "POST /v1/deltas", "POST /v1/records",
            "POST /v1/uploads/{participant}/{upload}"}
REVIEW = "POST /v1/account/review/participants/{participant}"
# Governors' decisions. Whoever may write to the feed cannot make them.
DECISIONS = {f"{REVIEW}/{it}" for it in ("freeze", "unfreeze", "remove", "identity",
                                         "entries/{entry}/takedown", "entries/{entry}/lift")}
COLLEAGUES = "/v1/account/participants/{participant}/colleagues"
ACCESS = {f"POST {COLLEAGUES}", f"POST {COLLEAGUES}/{{user}}/token",
          f"DELETE {COLLEAGUES}/{{user}}"}
NO_ENTRY = {f"POST {it}" for it in (
    "/v1/validate", "/v1/applications", "/v1/applications/progress", "/v1/hosting/applications",
    "/v1/account/application", "/v1/account/review/{hash}/sign", "/v1/charter/drafts", "/v1/search",
    "/v1/account/review/{hash}/decline", "/oai", "/mcp", "/dsp/2025-1/catalog/request",
    "/dsp/2025-1/negotiations/{rest}", "/dsp/2025-1/transfers/{rest}", "/xfsc/assets/validate",
    "/xfsc/schemas", "/xfsc/verification", "/xfsc/query", "/xfsc/query/search", "/v1/session",
    "/v1/account/participants/{participant}/preview", "/api/3/action/{action}",
    "/v1/account/row", "/api/action/{action}")} | {
        "DELETE /xfsc/schemas/{id}", "PUT /xfsc/schemas/{id}", "DELETE /v1/session"}


def expected(name, caller, kind, audience):
    """The entry's new audience, "deleted" or "revoked"; None if nothing may change."""
    route, caller = ROUTES[name], caller.removesuffix(" colleague")
    if caller not in ("owner", "publisher", "any") or kind not in route.finds.split():
        return None
    if kind == "encrypted":
        return "deleted" if route.effect == "delete" and caller == "owner" else None
    if kind == "restricted" and caller != "owner":  # it may only send a new version to the group
        sends = route.finds == BY_KEY and name != SHEET
        return "partners" if sends and audience == "partners" else None
    if route.effect != "put":
        return "deleted" if route.effect == "delete" else "revoked"
    keeps_group = route.edits or name == SHEET
    return audience or ("public" if kind != "restricted" else "partners" if keeps_group else None)


def listed(*kinds):
    """The feed's encrypted entries of these kinds."""
    return [it for it in get(f"{FEED}/entries")["entries"] if it.get("restricted_kind") in kinds]


def version():
    """Changes with every delta."""
    return get(FEED)["version"]


def status_of(key_hash):
    """An entry's status. A private view shows a new version a moment after the write."""
    for _ in range(1000):
        status, text = request("GET", f"{FEED}/entries/{key_hash}/meta", token=OWNER)
        if status != 404:
            break
        time.sleep(0.02)
    return json.loads(text)["status"]


class Writes(unittest.TestCase):
    """One entry is put into each state, and then is the target of each request."""

    @classmethod
    def setUpClass(cls):
        assert fedcat("group", "new", "partners", "--as", FIRM).returncode == 0
        cls.key_hash = json.loads(
            request("POST", f"{FEED}/entries", dataset(KEY, "first"), OWNER)[1])["key_hash"]

    def prepare(self, kind, make):
        """Returns an entry of this kind."""
        request("DELETE", f"{FEED}/entries/{self.key_hash}", token=OWNER)
        key, key_hash, text = KEY, self.key_hash, json.dumps(make(KEY, "before"))
        if kind != "new":
            query = "" if kind == "public" else "?for=partners"
            self.assertEqual(request("POST", f"{FEED}/entries{query}", text, OWNER)[0], 200)
        if kind in ("encrypted", *PROTECTED):
            found = listed("offer" if kind == "encrypted" else kind)[0]
            key, key_hash = found["key"], found["key_hash"]
            text = request("GET", f"{FEED}/entries/{key_hash}")[1]
        return Entry(key, key_hash, hashlib.sha256(text.encode()).hexdigest(), make(key, "after"))

    def send(self, name, entry, query, token):
        """Returns the status and the text of the response."""
        route = ROUTES.get(name, Route("", ""))
        method, path = name.split()
        versions = f"/xfsc/assets/{quote(KEY, safe='')}/versions"
        known = request("GET", versions) if "{version}" in path else (404, "")
        path = (route.path or path).format(
            participant=FIRM, group="partners", key=entry.key_hash, asset=entry.sha256, name="x",
            upload="ab" * 32,
            id=quote(entry.key, safe=""), version=known[0] == 200 and json.loads(known[1])["total"])
        if "/v1/" not in name:
            query += f"&participant={FIRM}"
        body = route.body and route.body(entry)
        if name == SHEET:
            query += "&force=replaces"  # the new title is unrelated to the old
            status, text = request("POST", f"{path}/preview?{query}", body, token)
            query += "&plan=" + (json.loads(text).get("plan") or "0" if status == 200 else "0")
        return request(method, f"{path}?{query}", body, token)

    def outcome(self):
        """What has become of the entry, in the words of `expected`."""
        status, text = request("GET", f"{ACCOUNT}/entries/{self.key_hash}", token=OWNER)
        if status == 404:
            return "deleted"
        entry = json.loads(text)
        if "after" not in entry["text"]:
            return status_of(self.key_hash)
        is_public = request("GET", f"{FEED}/entries/{self.key_hash}")[0] == 200
        self.assertEqual(is_public, "group" not in entry)
        return entry.get("group", "public")

    def test_every_route_has_a_row(self):
        """Another test holds this description to the route tables."""
        self.assertEqual({f"{method.upper()} {path}"
                          for path, methods in get("/v1/openapi.json")["paths"].items()
                          for method in methods if method in ("post", "put", "delete", "patch")},
                         set(ROUTES) | INDIRECT | DECISIONS | ACCESS | NO_ENTRY)

    def test_publishing_gives_no_say_over_access_or_decisions(self):
        """An administrator without other roles can neither give herself one nor take a token."""
        entry = self.prepare("public", credential)
        owner = json.loads(request("GET", "/v1/session", token=OWNER)[1])["user"]
        before = version(), fedcat("grant", "list").stdout, get("/v1/status")["digest"]
        for name, (caller, token) in itertools.product(DECISIONS | ACCESS, CALLERS.items()):
            method, path = name.format(participant=FIRM, entry=entry.key_hash, user=owner).split()
            body = {"name": "x", "publisher": True} if path.endswith("colleagues") else None
            if (caller, method) != ("admin", "DELETE"):
                self.assertEqual(request(method, path, body, token)[0], 403 if token else 401,
                                 (name, caller))
        self.assertEqual((version(), fedcat("grant", "list").stdout, get("/v1/status")["digest"]),
                         before)

    def test_routes_callers_entries_and_audiences(self):
        """A request has the one effect that the manual gives it, or none."""
        for name, kind in itertools.product(ROUTES, (*BY_KEY.split(), *PROTECTED)):
            if name.startswith("DELETE /xfsc/participants") and kind not in ("new", "public"):
                kind = "restricted"  # the route names no entry
            audiences = ("partners",) if "{group}" in name else (None,) \
                if ROUTES[name].effect != "put" else (None, "partners", "members", "public")
            entry = None
            for caller, audience in itertools.product(CALLERS, audiences):
                entry = entry or self.prepare(kind, dataset if name == SHEET else credential)
                query = "" if not audience or "{group}" in name else \
                    "public=true" if audience == "public" else f"for={audience}"
                before = version()
                status, text = self.send(name, entry, query, CALLERS[caller])
                changed = version() != before
                with self.subTest(route=name, caller=caller, entry=kind, audience=audience):
                    self.assertEqual(self.outcome() if changed else None,
                                     expected(name, caller, kind, audience), text)
                    # 204 is XFSC's answer for an unknown id. A sheet reports its refused rows.
                    if status != 204 and '"published":0' not in text:
                        self.assertEqual(status < 300, changed, text)
                entry = None if changed else entry

    def test_upload_with_marked_rows(self):
        """Neither the preview nor the upload accepts them until the request names the audience."""
        path, sheet = f"{ACCOUNT}/sheet", f"ID,Title,Description,Poufne\n{KEY},after,Text,tak\n"
        for query, outcome in (("", "deleted"), ("for=partners", "partners"),
                               ("public=true", "public")):
            self.prepare("new", dataset)
            plan = json.loads(request("POST", f"{path}/preview?{query}", sheet, OWNER)[1])
            refused = [(it["row"], it["column"]) for it in plan["problems"] if not it["warning"]]
            self.assertEqual(refused, [] if query else [(2, "D")])
            request("POST", f"{path}?{query}&plan={plan['plan']}", sheet, OWNER)
            self.assertEqual(self.outcome(), outcome)

    def test_preview_follows_language_weights(self):
        def preview(languages):
            headers = {"Accept-Language": languages}
            sheet = f"ID,Title,Description\n{KEY},after,Text\n"
            return request("POST", f"{ACCOUNT}/sheet/preview", sheet, OWNER, headers)
        self.prepare("new", dataset)
        self.assertNotEqual(preview("de"), preview("fr"))
        self.assertEqual(preview("de;q=0.1, fr"), preview("fr"))

    def test_mistakes_for_the_audience(self):
        """Publishing cannot be recalled, so they are refused before anything else happens."""
        entry, before = self.prepare("public", credential), version()
        for name, mistake in itertools.product([*ROUTES, *INDIRECT], MISTAKES):
            if "{group}" not in name:
                status, text = self.send(name, entry, f"{quote(mistake)}=partners", OWNER)
                self.assertEqual((status, "To publish to a group" in text), (400, True),
                                 (name, mistake))
        self.assertIn("already signed", request("POST", "/v1/deltas?for=partners", "x")[1])
        body = {"url": "http://127.0.0.1:1/", "group": "partners"}
        self.assertEqual(request("POST", f"{ACCOUNT}/sources", body, OWNER)[0], 400)
        body = {**event(entry), "for": "partners"}
        self.assertEqual(request("POST", "/credentials-events", body, OWNER)[0], 400)
        for parameters in (' name="for"', " name=for", 'name="for"; filename="blob"'):
            fields = ((' name="file"', json.dumps(entry.document)), (parameters, "partners"))
            form = "".join(f"--b\r\nContent-Disposition: form-data;{name}\r\n\r\n{text}\r\n"
                           for name, text in fields)
            asked = urllib.request.Request(
                f"{NODE.geturl().rstrip('/')}/xfsc/assets", f"{form}--b--\r\n".encode(),
                {"Authorization": f"Bearer {OWNER}",
                 "Content-Type": "multipart/form-data; boundary=b"})
            with self.assertRaisesRegex(urllib.error.HTTPError, "400", msg=parameters):
                urllib.request.build_opener(urllib.request.ProxyHandler({})).open(asked)
        self.assertEqual(version(), before)

    def test_values_that_ask_for_secrecy(self):
        """No route publishes in the clear for them."""
        putting = [it for it in ROUTES if ROUTES[it].effect == "put" and "{group}" not in it]
        for name in putting:
            entry = self.prepare("public", dataset if name == SHEET else credential)
            before = version()
            for query in SECRECY:
                status, text = self.send(name, entry, query, OWNER)
                self.assertEqual((status, "for=GROUP" in text), (400, True), (name, query))
            self.assertEqual(version(), before)
        url = {"url": "http://127.0.0.1:1/"}
        for query, more in (("public=false", {}), ("", {"public": False}), ("", {"private": 1}),
                            ("", {"visibility": "private"})):
            status, text = request("POST", f"{ACCOUNT}/sources?{query}", url | more, OWNER)
            self.assertEqual((status, "for=GROUP" in text), (400, True), (query, more))

    def test_public_false_where_nothing_becomes_public(self):
        """With a group, and in an edit of a restricted offer."""
        entry, path = self.prepare("new", credential), f"{FEED}/entries/{self.key_hash}"
        for method, target in (("POST", f"{FEED}/entries?for=partners&"), ("PUT", f"{path}?")):
            self.assertEqual(request(method, f"{target}public=0", entry.document, OWNER)[0], 200)
            self.assertEqual(self.outcome(), "partners")

    def test_members_without_a_reading_key_are_counted(self):
        """Commands and routes tell the provider, until the member has a key."""
        field, said = "members_without_reading_key", "1 member of the group cannot read"
        self.assertEqual(fedcat("group", "new", "slow", OTHER, "--as", FIRM).returncode, 0)
        self.addCleanup(fedcat, "group", "delete", "slow", "--as", FIRM)
        self.addCleanup(self.prepare, "new", dataset)
        (SCRATCH / "it.json").write_text(json.dumps(dataset(KEY, "first")))
        (SCRATCH / "it.csv").write_text(f"ID,Title,Description\n{KEY},Title,Text\n")
        for command, name in (("publish", "it.json"), ("import", "it.json"), ("import", "it.csv")):
            words = (command, SCRATCH / name, "--for", "slow", "--as", FIRM)
            self.assertIn(said, fedcat(*words).stdout, words)
            self.assertIn(f'"{field}":1', fedcat(*words, "--json").stdout, words)
        for name in (f"POST {FEED.replace(FIRM, '{participant}')}/entries", SHEET):
            text = self.send(name, self.prepare("new", dataset), "for=slow", OWNER)[1]
            self.assertEqual(json.loads(text)[field], 1, name)
        for path in (f"{FEED}/entries", "/xfsc/assets", "/credentials-events"):
            entry = self.prepare("new", credential)
            body = event(entry) if "events" in path else entry.document
            asked = urllib.request.Request(
                f"{NODE.geturl().rstrip('/')}{path}?for=slow", json.dumps(body).encode(),
                {"Authorization": f"Bearer {OWNER}", "Content-Type": "application/json"})
            with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(asked) as reply:
                self.assertIn(said, reply.headers["Fedcat-Note"], path)
        groups = json.loads(request("GET", f"{ACCOUNT}/groups", token=OWNER)[1])
        self.assertEqual(dict(zip(groups["groups"], groups[field])),
                         {"members": 2, "partners": 0, "slow": 1})
        self.assertEqual(fedcat("reading-key", "new", "--as", OTHER).returncode, 0)
        text = request("POST", f"{FEED}/entries?for=slow", dataset(KEY, "last"), OWNER)[1]
        self.assertNotIn(field, json.loads(text))

    def test_xfsc_does_not_open_a_renewal(self):
        """A restricted credential cannot be found by its subject."""
        self.prepare("new", credential)
        text = request("POST", "/xfsc/assets?for=partners", credential(KEY, "first"), OWNER)[1]
        self.assertEqual(json.loads(text)["id"], KEY)
        before = version()
        renewal = credential(KEY + "-2", "second")
        for token in (OWNER, PUBLISHER):
            status, text = request("PUT", f"/xfsc/assets/{quote(URL, safe='')}", renewal, token)
            self.assertEqual((status, "restricted" in text), (409, True), text)
        path = f"/xfsc/assets/by-id/{quote(KEY, safe='')}"
        self.assertEqual(request("DELETE", path, token=PUBLISHER)[0], 403)
        self.assertEqual(version(), before)

    def test_unknown_parameters_change_nothing(self):
        """The refusal names the route's parameters, which include all that the API describes."""
        entry, before = self.prepare("public", credential), version()
        paths = get("/v1/openapi.json")["paths"]
        for name in [*ROUTES, *INDIRECT]:
            status, text = self.send(name, entry, "dry_run=true", OWNER)
            self.assertEqual((status, "dry_run" in text), (400, True), (name, text))
            method, path = name.split()
            for parameter in paths[path][method.lower()].get("parameters", []):
                if parameter["in"] == "query":
                    self.assertRegex(text, rf"Supported parameters:.* {parameter['name']}[,.]")
        for query in ("for=partners", "public=false"):
            path = f"{FEED}/entries/{self.key_hash}?{query}"
            self.assertEqual(request("DELETE", path, token=OWNER)[0], 400)
        self.assertEqual(version(), before)

    def test_several_offers_in_one_document(self):
        """They are refused, unless a signature prevents splitting the document."""
        entry, before = self.prepare("public", credential), version()
        offers = [{"id": f"{KEY}/{it}", "type": "gx:ServiceOffering", "gx:name": it} for it in "ab"]
        entry.document["credentialSubject"] = offers
        for name in ROUTES:
            if ROUTES[name].body in (document, event):
                status, text = self.send(name, entry, "", OWNER)
                self.assertEqual((status, "several offers" in text), (400, True), (name, text))
        self.assertEqual(version(), before)
        signed = entry.document | {"proof": {"type": "JsonWebSignature2020"}}
        self.assertEqual(request("POST", f"{FEED}/entries", signed, OWNER)[0], 200)

    def test_a_restricted_source_keeps_its_address_from_a_mere_publisher(self):
        """Also in the errors of its harvest."""
        url = serve(self, lambda _: (404, {}, "")).url + "/secret-product"
        status, text = request("POST", f"{ACCOUNT}/sources?for=partners", {"url": url}, OWNER)
        self.assertEqual(status, 200, text)
        name = json.loads(text)["source"]["name"]
        self.addCleanup(fedcat, "source", "remove", name)
        fedcat("source", "run", name)
        for path in (f"{ACCOUNT}/sources", f"{ACCOUNT}/sources/{name}"):
            self.assertIn(url, request("GET", path, token=OWNER)[1])
            status, text = request("GET", path, token=PUBLISHER)
            self.assertEqual((status, name in text, "127.0.0.1" in text), (200, True, False), text)
