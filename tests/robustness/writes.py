"""Operations that change offers, groups, reading keys and tokens."""

import copy
import csv
import hashlib
import io
import json
from typing import NamedTuple
from urllib.parse import quote

from checks import ALL, check_spelling, settle
from federation import PORTAL_TOKEN, Node, Participant, Skip, key_hash
from machines import Violation
from model import MEMBERS, PUBLIC, READING_KEY, Version

GROUPS = ("partners", "auditors")
DCAT, DCT, ODRL = \
    "http://www.w3.org/ns/dcat#", "http://purl.org/dc/terms/", "http://www.w3.org/ns/odrl/2/"
CONTEXT = {"dcat": DCAT, "dct": DCT, "odrl": ODRL}
FILE = "https://files.example/data.csv"


def dataset(key, marker):
    """It has a policy and a file, so that every interface lists it."""
    return {"@id": key, "@type": "dcat:Dataset", "dct:title": marker,
            "odrl:hasPolicy": {"@type": "odrl:Offer",
                               "odrl:permission": {"odrl:action": {"@id": "odrl:use"}}},
            "dcat:distribution": {"@type": "dcat:Distribution", "dcat:accessURL": {"@id": FILE}}}


def document(key, marker):
    return {"@context": CONTEXT, **dataset(key, marker)}


def credential(key, marker):
    return {"@context": ["https://www.w3.org/ns/credentials/v2", CONTEXT], "id": key,
            "type": ["VerifiableCredential"], "issuer": key.rsplit("/", 2)[0],
            "credentialSubject": dataset(key + "#subject", marker)}


def catalogue(markers):
    return f"@prefix dcat: <{DCAT}> . @prefix dct: <{DCT}> . @prefix odrl: <{ODRL}> .\n" + "".join(
        f'<{key}> a dcat:Dataset; dct:title "{marker}"; odrl:hasPolicy [a odrl:Offer; '
        f"odrl:permission [odrl:action odrl:use]]; dcat:distribution [a dcat:Distribution; "
        f"dcat:accessURL <{FILE}>] .\n" for key, marker in markers.items())


def keys_in(participant, folder):
    """Few keys, so that operations meet. Each folder is a catalogue."""
    return [f"https://{participant.host}/{folder}/{number}" for number in range(3)]


def live_offers(federation, participant):
    """The keys that may be in use, except for those that a source looks after."""
    return [key for key, versions in federation.feed(participant).offers().items()
            if versions != {None} and "/portal/" not in key]


class Writer(NamedTuple):
    """A participant at one of the nodes that have, or had, its feed key."""
    federation: object
    participant: Participant
    node: Node

    @classmethod
    def pick(cls, federation, step, may_be_replaced=True, any_release=False):
        """Most writes go to the same few feeds, where they meet."""
        anyone = step.one_in(4)
        participant = step.pick(it for it in federation.providers() if not it.signer.paused
                                and (anyone or it.name in federation.busy))
        node = participant.signer
        if may_be_replaced and participant.former_signers and step.one_in(3):
            node = step.pick(it for it in participant.former_signers if not it.paused)
        if not node.is_under_test() and not any_release:
            raise Skip
        federation.touched.add(participant)
        federation.hand_over_kill(node)
        return cls(federation, participant, node)

    @property
    def feed(self):
        return self.federation.feed(self.participant)

    def run(self, *words):
        return self.node.run(*words, "--as", self.participant.key_name)

    def request(self, step, method, path, body=None, query=""):
        """Mostly with the owner's token, and sometimes with one that must be refused."""
        if not self.node.process:
            raise Skip
        void = [None, self.node.token("guest"), *self.node.revoked_tokens]
        token = step.pick(void) if step.one_in(12) else self.node.token(
            "publisher" if step.one_in(6) else "owner", self.participant)
        path = path.replace("{feed}", f"participants/{self.participant.id}")
        if "participants/" not in path:
            query += f"&participant={self.participant.id}"
        answer = self.node.request(method, f"{path}?{query.lstrip('&')}".rstrip("?"), body, token)
        if token in void and answer.outcome == "done":
            raise Violation("4 write without a valid token", f"{method} {path} at {self.node}")
        return answer

    def change(self, cell, outcome, effect):
        self.feed.change(cell, outcome, effect, self.node is not self.participant.signer)

    def audience(self, step):
        """PUBLIC, a group, or None for neither option."""
        groups = [it for it in GROUPS if self.feed.cells["group", it] != {None}]
        return step.pick([None, PUBLIC] if step.one_in(2) else [MEMBERS, *groups, *groups, PUBLIC])

    def put(self, key, marker, audience, outcome, origin="publish", status=None):
        """Without an audience, a write must keep a restricted offer restricted."""
        before = self.feed.cells["offer", key]
        self.node.given |= {marker} if audience == PUBLIC else set()
        self.change(("offer", key), outcome, lambda old: Version(
            marker, audience or (old.audience if old else PUBLIC),
            status or (old.status if old else "active"),
            origin if origin != "sheet" or not old or old.origin == "sheet" else "edited"))
        model = self.federation.model
        if origin == "sheet" and outcome != "refused" and any(  # it may have had nothing to edit
                it and model.may_be_withheld(self.participant.name, key, it) for it in before):
            self.change(("offer", key), "unknown", lambda it: it._replace(origin="sheet")
                        if it and it.marker == marker else it)
        self.check_gone(key, before, outcome)

    def end(self):
        """A feed that has lost its reading key gets a new one with its next restricted offer."""
        if None in self.feed.cells[READING_KEY] and self.node is self.participant.signer:
            self.federation.save_reading_key(self.participant, self.node, "unknown")
        self.federation.end_step()

    def check_gone(self, key, before, outcome):
        """The writer's own node must stop suggesting a title at once."""
        self.end()
        if outcome != "done" or not self.node.process or self.feed.revoked \
                or self.node is not self.participant.signer:
            return
        public = {it.marker for it in self.feed.cells["offer", key] if it and it.audience == PUBLIC}
        for marker in {it.marker for it in before if it} - public:
            check_spelling(self.federation, self.node, marker)


def options(audience):
    return [] if not audience else ["--public"] if audience == PUBLIC else ["--for", audience]


def query(audience):
    return "" if not audience else "public=true" if audience == PUBLIC else f"for={audience}"


def putting(route, any_release=False, edits=False, takes_audience=True, status=None):
    """An operation that sends a new version of an offer, or its text to another audience."""
    def operation(federation, step):
        writer = Writer.pick(federation, step, any_release=any_release)
        live = live_offers(federation, writer.participant)
        key = step.pick(live if edits or live and step.one_in(2) else
                        keys_in(writer.participant, step.pick(["trees", "roads"])))
        old = step.pick(writer.feed.cells["offer", key])
        marker = old.marker if old and not status and step.one_in(4) else \
            federation.new_marker(step, writer.participant, key)
        audience = writer.audience(step) if takes_audience else None
        answer = route(writer, step, key, marker, audience)
        writer.put(key, marker, audience, answer.outcome, status=status)
        return answer.outcome
    return operation


def publish(writer, step, key, marker, audience):
    text = json.dumps((document if step.one_in(2) else credential)(key, marker))
    return writer.run("publish", writer.node.site.write("offer.json", text), *options(audience))


def post(writer, step, key, marker, audience):
    if audience not in (None, PUBLIC) and step.one_in(2):
        return writer.request(step, "POST", f"/v1/{{feed}}/groups/{audience}/entries",
                              document(key, marker))
    return writer.request(step, "POST", "/v1/{feed}/entries", document(key, marker),
                          query(audience))


def replace(writer, step, key, marker, audience):
    return writer.request(step, "PUT", f"/v1/{{feed}}/entries/{key_hash(key)}",
                          document(key, marker), query(audience))


def xfsc_put(writer, step, key, marker, audience):
    method, path = step.pick([("POST", "/xfsc/assets"),
                              ("PUT", f"/xfsc/assets/{quote(key, safe='')}")])
    return writer.request(step, method, path, credential(key, marker), query(audience))


def event(key, marker):
    return {"specversion": "1.0", "type": "eu.gaia-x.credential", "source": "/shop", "id": "1",
            "time": "2026-01-01T00:00:00Z", "data": credential(key, marker)}


def post_event(writer, step, key, marker, audience):
    return writer.request(step, "POST", step.pick(["", "/v2"]) + "/credentials-events",
                          event(key, marker), query(audience))


def follow(writer, step, key, marker, _):
    federation, path = writer.federation, f"/{step.seed}/v2/credentials-events"
    federation.serve(path, json.dumps([event(key, marker)]))
    answer = writer.run("follow", federation.portal_url + path, "--once", "--json")
    return answer._replace(outcome="refused") if '"published":0' in answer.text \
        and answer.status in (0, 3) else answer


def existing_key(writer, step):
    """An offer, or sometimes one of the entries that hold groups and the reading key."""
    if step.one_in(5) and writer.node.process:
        listed = writer.node.get(f"/v1/participants/{writer.participant.id}/entries") or {}
        keys = sorted((it["restricted_kind"], it["key"]) for it in listed.get("entries", [])
                      if it.get("restricted_kind") in ("group", "reading-key"))
        return keys[step.pick(range(len(keys)))][1]
    return step.pick(live_offers(writer.federation, writer.participant))


def delete(federation, step):
    writer = Writer.pick(federation, step)
    key, route = existing_key(writer, step), step.pick(["command", "v1", "xfsc"])
    answer = writer.run("delete", key) if route == "command" else writer.request(
        step, "DELETE", f"/v1/{{feed}}/entries/{key_hash(key)}" if route == "v1" else
        f"/xfsc/assets/by-id/{quote(key, safe='')}")
    before = writer.feed.cells["offer", key]
    writer.change(("offer", key), answer.outcome, lambda _: None)
    writer.check_gone(key, before, answer.outcome)
    return answer.outcome


def set_status(federation, step):
    writer = Writer.pick(federation, step)
    key, status = existing_key(writer, step), step.pick(ALL)
    if step.one_in(2):
        answer = writer.run("set-status", status, key)
    elif status != "revoked":
        answer = writer.request(step, "PUT", f"/v1/{{feed}}/entries/{key_hash(key)}/status",
                                {"status": status})
    else:
        text = writer.node.run("get", key, "--participant", writer.participant.id, quiet=True).text
        answer = writer.request(
            step, "POST", f"/xfsc/assets/{hashlib.sha256(text.encode()).hexdigest()}/revoke")
    writer.change(("offer", key), answer.outcome, lambda old: old and old._replace(status=status))
    return answer.outcome


def import_catalogue(federation, step):
    """It deletes what an import of the same catalogue has published for the same audience."""
    writer = Writer.pick(federation, step)
    keys = step.shuffled(keys_in(writer.participant, step.pick(["trees", "roads"])))
    listed = step.pick([1, 2, 2, 3])
    markers = {key: federation.new_marker(step, writer.participant, key) for key in keys[:listed]}
    audience = writer.audience(step)
    outcome = writer.run("import", federation.site.write("catalogue.ttl", catalogue(markers)),
                         *options(audience)).outcome
    for key in keys[listed:]:
        def without(*origins):
            return lambda old: None if old and old.origin in origins \
                and old.audience == (audience or PUBLIC) else old
        origins = {it.origin for it in writer.feed.cells["offer", key] if it}
        if origins:
            writer.change(("offer", key), outcome, without("import"))
        if outcome != "refused" and origins & {"sheet", "edited"}:  # the manual leaves this open
            writer.change(("offer", key), "unknown", without("sheet", "edited"))
    for key, marker in markers.items():
        writer.put(key, marker, audience, outcome, "import")
    return outcome


def burst(federation, step):
    """More changes than a delta is indexed with one by one, or more versions than nodes keep."""
    writer = Writer.pick(federation, step, may_be_replaced=False)
    participant, node = writer.participant, writer.node
    if node.full or not node.process or writer.feed.revoked:
        raise Skip
    node.kill_after, audience = None, step.pick([PUBLIC, MEMBERS])
    key = step.pick(keys_in(participant, "trees"))
    marker = federation.new_marker(step, participant, key)
    fillers = [f"https://{participant.host}/filler/{number}" for number in range(300)]
    lines = [document(key, marker), *({"id": it, "name": "Filler"} for it in fillers)]
    name = federation.site.write("burst.ndjson", "\n".join(map(json.dumps, lines)))
    outcome = writer.run("publish", name, *options(audience)).outcome
    writer.put(key, marker, audience, outcome)
    if outcome == "done":
        token = node.token("owner", participant)
        for _ in range(step.pick([0, 70])):
            node.request("DELETE", f"/v1/participants/{participant.id}/entries/"
                         + key_hash(fillers.pop()), token=token)
        node.must("delete", *fillers, "--as", participant.key_name)
        settle(federation, step)  # so that no rollback brings the fillers back
    return outcome


def send_sheet(writer, step, text, audience):
    """Returns the outcome for the sheet's one changed row."""
    name = writer.node.site.write("offers.csv", text)
    if step.one_in(2):
        answer = writer.run("import", name, *options(audience), "--json")
    else:
        kill_after, writer.node.kill_after = writer.node.kill_after, None
        answer = writer.request(copy.copy(step), "POST", "/v1/account/{feed}/sheet/preview",
                                "@" + name, query(audience))
        if answer.outcome != "done":
            return "refused"
        writer.node.kill_after = kill_after
        answer = writer.request(step, "POST", "/v1/account/{feed}/sheet", "@" + name,
                                f"{query(audience)}&plan={json.loads(answer.text).get('plan')}")
    if answer.outcome == "done" and '"published":0' in answer.text:
        return "refused"
    return answer.outcome


def import_sheet(federation, step):
    writer = Writer.pick(federation, step)
    key = step.pick(keys_in(writer.participant, step.pick(["trees", "roads"])))
    marker, audience = federation.new_marker(step, writer.participant, key), writer.audience(step)
    outcome = send_sheet(writer, step, f"ID,Title,Access URL\n{key},{marker},{FILE}\n", audience)
    writer.put(key, marker, audience, outcome, "sheet")
    return outcome


def export_sheet(federation, step):
    participant = Writer.pick(federation, step).participant
    if not any(it and it.audience == PUBLIC
               for it in set().union(*federation.feed(participant).offers().values())):
        raise Skip
    name, participant.signer.kill_after = federation.new_name("export{}.csv"), None
    answer = participant.signer.run("export", "--participant", participant.id, "--out", name)
    if answer.outcome == "done":
        participant.sheets.append(name)
    return answer.outcome


def import_export(federation, step):
    """One title is edited. The other rows must change nothing, however old they are."""
    writer = Writer.pick(federation, step)
    text = (federation.site.folder / step.pick(writer.participant.sheets)).read_text("utf-8-sig")
    rows = list(csv.reader(io.StringIO(text)))
    row = rows[step.pick(n for n, it in enumerate(rows) if n and "/portal/" not in it[0])]
    marker = row[rows[0].index("Title")] = federation.new_marker(step, writer.participant, row[0])
    csv.writer(edited := io.StringIO()).writerows(rows)
    outcome = send_sheet(writer, step, edited.getvalue(), None)
    writer.put(row[0], marker, None, outcome, "sheet")
    return outcome


def harvest(federation, step):
    """Changes a participant's portal, which its node may also read at any later time."""
    writer = Writer.pick(federation, step, may_be_replaced=False)
    participant, node = writer.participant, writer.node
    if node.full or writer.feed.revoked:
        raise Skip
    kind = federation.source_kinds.setdefault(participant, step.pick([PUBLIC, MEMBERS, "token"]))
    for key in keys_in(participant, "portal"):
        if key not in participant.portal or step.one_in(2):
            audience = step.pick([PUBLIC, MEMBERS]) if kind == "token" else kind
            participant.portal[key] = None if key[-1] != "0" and step.one_in(3) else Version(
                federation.new_marker(step, participant, key), audience, "active", "source")
        writer.change(("offer", key), "unknown", lambda _: participant.portal[key])
    path = f"/{participant.host}.ttl"
    for secret in (False, True):
        federation.serve(path, catalogue({
            key: it.marker for key, it in participant.portal.items()
            if it and (secret or kind != "token" or it.audience == PUBLIC)}), secret)
    federation.end_step()
    kill_after, node.kill_after = node.kill_after, None
    if participant.host not in node.run("source", "list", "--json", quiet=True).text:
        writer.run("source", "add", federation.portal_url + path, "--name", participant.host,
                   "--any-address", *{PUBLIC: [], MEMBERS: ["--for", MEMBERS],
                                      "token": ["--token-file", PORTAL_TOKEN]}[kind])
    node.kill_after = kill_after
    outcome = node.run("source", "run", participant.host).outcome
    for key, version in participant.portal.items():
        if outcome == "done" and version:
            writer.change(("offer", key), "done", lambda _: version)
        writer.feed.pending["offer", key] = {version} if outcome == "done" else \
            writer.feed.pending["offer", key]
    writer.end()
    return outcome


def sign_offline(federation, step):
    far, node = federation.participants["Far"], step.pick(federation.usable())
    key = step.pick(keys_in(far, "trees"))
    marker = None if step.one_in(4) else federation.new_marker(step, far, key)
    change = [federation.site.write("offer.json", json.dumps(document(key, marker)))] if marker \
        else ["--delete", key]
    if node.run("prepare", "-p", far.id, *change, "-o", "far.prepared").outcome != "done" or \
            node.run("sign", "far.prepared", "--key", "Far-feed.key", "-o",
                     "far.signed").outcome != "done":
        return "refused"
    answer = node.request("POST", "/v1/deltas", "@far.signed") if node.process and step.one_in(2) \
        else node.run("submit", "far.signed")
    federation.feed(far).change(("offer", key), answer.outcome,
                                lambda _: marker and Version(marker, PUBLIC, "active", "publish"))
    federation.unconfirmed.add(node)
    return answer.outcome


def publish_last(federation, step, participant):
    """A write that must succeed."""
    writer, key = Writer(federation, participant, participant.signer), f"urn:last:{participant}"
    marker = federation.new_marker(step, participant, key)
    name = federation.site.write("offer.json", json.dumps(document(key, marker)))
    writer.node.must("publish", name, "--public", "--as", participant.key_name)
    writer.put(key, marker, PUBLIC, "done")


def change_group(federation, step):
    writer = Writer.pick(federation, step, any_release=True)
    group = step.pick(GROUPS)
    members = step.pick(writer.feed.cells["group", group])
    others = [it.name for it in federation.providers() if it is not writer.participant]
    if members is None:
        verb, names = "new", step.shuffled(others)[:2]
    elif step.one_in(8):
        verb, names = "delete", []
    else:
        verb = "remove" if members and not step.one_in(3) else "add"
        names = [step.pick(members if verb == "remove" else others)]
    outcome = writer.run("group", verb, group, *names).outcome
    writer.change(("group", group), outcome, lambda old: {
        "new": frozenset(names), "delete": None, "add": (old or frozenset()).union(names),
        "remove": (old or frozenset()).difference(names)}[verb])
    writer.end()
    return outcome


def replace_reading_key(federation, step):
    writer = Writer.pick(federation, step, may_be_replaced=False, any_release=True)
    if writer.feed.revoked or writer.node.full:
        raise Skip
    outcome = writer.run("reading-key", "new", "--replace").outcome
    if outcome == "unknown":
        outcome = writer.run("reading-key", "new", "--replace").outcome
    federation.save_reading_key(writer.participant, writer.node, outcome)
    return outcome


def lend_reading_key(federation, step):
    """Lends a key to another node, or takes it back."""
    node = step.pick(federation.usable())
    participant = step.pick(it for it in federation.providers()
                            if node is not it.signer and node not in it.former_signers)
    for key in sorted(node.keys_of(participant.name)):
        node.must("reading-key", "delete", key.public, "--force")
        node.reading_keys.remove(key)
        return "done"
    key = step.pick(filter(None, federation.feed(participant).cells[READING_KEY]))
    outcome = node.run("reading-key", "import", participant.saved(key)).outcome
    if outcome == "done":
        node.reading_keys.add(key)
    return outcome


def revoke_token(federation, step):
    node = step.pick(federation.usable())
    held = {f"{role} {who}": (role, who) for role, who in node.tokens if who}
    name, token = node.tokens.pop(held[step.pick(held)])
    node.must("token", "revoke", name)
    del node.callers[token]
    node.revoked_tokens.append(token)
    return "done"


def as_administrator(federation, step):
    """A node, a participant, a role, and a function that sends a request that concerns this role.

    Readers are only added where the feed is not signed: there, a reader's grant makes the node
    replace a lost reading key at a time that the model does not know.
    """
    node = step.pick(it for it in federation.usable() if it.process and it.is_under_test())
    participant = step.pick(federation.providers())
    role = "publisher" if node in (participant.signer, *participant.former_signers) else "reader"
    admin = step.pick(["owner", "owner", "publisher"])
    token = node.token(admin, participant)
    if admin == role:
        raise Skip
    node.must("grant", "add", node.tokens[admin, participant][0], "--participant", participant.id,
              "--role", "admin")

    def send(method, path, body=None):
        federation.hand_over_kill(node)
        answer = node.request(method, f"/v1/account/participants/{participant.id}/colleagues{path}",
                              body, token)
        if answer.status == 201:
            if admin == "publisher":
                raise Violation("4 administrator granted a role that she lacks", f"at {node}")
            made = json.loads(answer.text)
            node.callers[made["token"]] = participant.name if role == "reader" else None
            node.tokens[role, participant] = next(
                it["subject"] for it in node.must("grant", "list", "--json", quiet=True).objects()
                if it["user"] == made["colleague"]["user"]), made["token"]
        return answer.outcome
    return node, participant, role, send


def add_colleague(federation, step):
    """Later operations and checks use the new token."""
    _, _, role, send = as_administrator(federation, step)
    return send("POST", "", {"name": "Colleague", role: True})


def change_colleague(federation, step, replaces):
    """The old token is tried again later, and must be refused."""
    node, participant, role, send = as_administrator(federation, step)
    token = node.token(role, participant)
    user = json.loads(node.request("GET", "/v1/session", token=token, quiet=True).text)["user"]
    held = node.tokens.pop((role, participant))
    outcome = send("POST", f"/{user}/token") if replaces else send("DELETE", f"/{user}")
    if outcome == "done":
        del node.callers[token]
        node.revoked_tokens.append(token)
    elif outcome == "refused":
        node.tokens[role, participant] = held
    return outcome
