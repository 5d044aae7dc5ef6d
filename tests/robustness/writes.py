"""Operations that change offers."""

import hashlib
import json
from urllib.parse import quote

from checks import settle
from documents import catalogue, credential, document, event
from federation import Skip, key_hash
from interfaces import ALL
from machines import Violation
from model import MEMBERS, PUBLIC, Version
from writer import Writer, options, query


def keys_in(participant, folder):
    """Few keys, so that operations meet. Each folder is a catalogue."""
    return [f"https://{participant.host}/{folder}/{number}" for number in range(3)]


def live_offers(federation, participant):
    """The keys that may be in use, except for those that a source looks after."""
    return [key for key, versions in federation.feed(participant).offers().items()
            if versions != {None} and "/portal/" not in key]


def putting(route, edits=False, takes_audience=True, status=None, replaces=True):
    """An operation that sends a new version of an offer, or its text to another audience."""
    def operation(federation, step):
        writer = Writer.pick(federation, step)
        live = live_offers(federation, writer.participant)
        key = step.pick(live if edits or live and step.one_in(2) else
                        keys_in(writer.participant, step.pick(["trees", "roads"])))
        old = step.pick(writer.feed.cells["offer", key])
        marker = old.marker if old and not status and step.one_in(4) else \
            federation.new_marker(step, writer.participant, key)
        audience = writer.audience(step) if takes_audience else None
        answer = route(writer, step, key, marker, audience)
        may_write = replaces or writer.feed.cells["offer", key] == {None}
        writer.check_accepted(answer, may_write and writer.can_put(key, audience) and (
            writer.has(key) or not edits) and not (old and old.marker == marker))
        writer.put(key, marker, audience, answer.outcome, status=status)
        return answer.outcome
    return operation


def publish(writer, step, key, marker, audience, accepted=None):
    text = json.dumps((document if step.one_in(2) else credential)(key, marker))
    return writer.run("publish", writer.node.site.write("offer.json", text), *options(audience),
                      *writer.node.force(accepted))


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
    return delete_key(writer, step, existing_key(writer, step))


def delete_key(writer, step, key):
    route = step.pick(["command", "v1", "xfsc"])
    answer = writer.run("delete", key) if route == "command" else writer.request(
        step, "DELETE", f"/v1/{{feed}}/entries/{key_hash(key)}" if route == "v1" else
        f"/xfsc/assets/by-id/{quote(key, safe='')}")
    before = writer.feed.cells["offer", key]
    writer.check_accepted(answer, writer.has(key) and (
        route != "xfsc" or all(it.audience == PUBLIC for it in before)))
    writer.change(("offer", key), answer.outcome, lambda _: None)
    writer.check_gone(key, before, answer.outcome)
    return answer.outcome


def set_status(federation, step):
    writer = Writer.pick(federation, step)
    return set_status_of(writer, step, existing_key(writer, step))


def set_status_of(writer, step, key):
    status, is_valid = step.pick(ALL), writer.has(key)
    if step.one_in(2):
        answer = writer.run("set-status", status, key)
    elif status != "revoked":
        answer = writer.request(step, "PUT", f"/v1/{{feed}}/entries/{key_hash(key)}/status",
                                {"status": status})
    else:
        is_valid &= all(it and (it.audience, it.status) == (PUBLIC, "active")
                        for it in writer.feed.cells["offer", key])
        text = writer.node.run("get", key, "--participant", writer.participant.id, quiet=True).text
        answer = writer.request(
            step, "POST", f"/xfsc/assets/{hashlib.sha256(text.encode()).hexdigest()}/revoke")
    writer.check_accepted(answer, is_valid)
    writer.change(("offer", key), answer.outcome, lambda old: old and old._replace(status=status))
    return answer.outcome


def import_catalogue(federation, step):
    """It deletes what an import of the same catalogue has published for the same audience."""
    writer = Writer.pick(federation, step)
    keys = step.shuffled(keys_in(writer.participant, step.pick(["trees", "roads"])))
    listed = step.pick([1, 2, 2, 3])
    markers = {key: federation.new_marker(step, writer.participant, key) for key in keys[:listed]}
    audience = writer.audience(step)
    limit = step.pick([None, None, "0", "100%"])
    answer = writer.run("import", federation.site.write("catalogue.ttl", catalogue(markers)),
                        *options(audience), *writer.node.force(writer.retitles(*markers)),
                        *(["--max-delete", limit, "--prefix", keys[0][:-1]] if limit else []))
    outcome = answer.outcome
    writer.check_accepted(answer, all(writer.can_put(key, audience) for key in keys) and (
        limit == "100%" or all(writer.feed.cells["offer", key] == {None} for key in keys[listed:])))
    for key in keys[listed:] if limit != "0" else ():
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
    if node.full or not node.process or writer.feed.revoked or writer.feed.expired_at:
        raise Skip
    node.kill_after, audience = None, step.pick([PUBLIC, MEMBERS])
    key = step.pick(keys_in(participant, "trees"))
    marker = federation.new_marker(step, participant, key)
    fillers = [f"https://{participant.host}/filler/{number}" for number in range(300)]
    text = "Filler " * step.pick([1, 50])  # 50 make a large version, which peers fetch
    lines = [document(key, marker), *({"id": it, "name": text} for it in fillers)]
    name = federation.site.write("burst.ndjson", "\n".join(map(json.dumps, lines)))
    answer = writer.run("publish", name, *options(audience))
    outcome = answer.outcome
    writer.check_accepted(answer, writer.can_put(key, audience))
    writer.put(key, marker, audience, outcome)
    if outcome == "done":
        token = node.token("owner", participant)
        for _ in range(step.pick([0, 70])):
            node.request("DELETE", f"/v1/participants/{participant.id}/entries/"
                         + key_hash(fillers.pop()), token=token)
        node.must("delete", *fillers, "--as", participant.key_name)
        settle(federation, step)  # so that no rollback brings the fillers back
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


def publish_new(writer, step, key, audience=PUBLIC, accepted=None):
    """Publishes a new version by a command. `accepted` is a hazard."""
    marker = writer.federation.new_marker(step, writer.participant, key)
    answer = publish(writer, step, key, marker, audience, accepted)
    if accepted == "unconfirmed" and answer.is_unconfirmed():
        raise Violation("6 forced write was held", f"at {writer.node}:\n{answer.text}")
    writer.check_accepted(answer, writer.can_put(key, audience))
    writer.put(key, marker, audience, answer.outcome)
    return answer.outcome


def delete_by_command(writer, key):
    answer = writer.run("delete", key)
    writer.check_accepted(answer, writer.has(key))
    writer.change(("offer", key), answer.outcome, lambda _: None)
    writer.end()


def publish_last(federation, step, participant):
    """A write that must succeed, and others that no former reader may open."""
    writer, key = Writer(federation, participant, participant.signer), f"urn:last:{participant}"
    marker = federation.new_marker(step, participant, key)
    name = federation.site.write("offer.json", json.dumps(document(key, marker)))
    writer.node.must("publish", name, "--public", "--as", participant.key_name)
    writer.put(key, marker, PUBLIC, "done")
    for audience in [MEMBERS, *writer.groups()]:
        publish_new(writer, step, f"urn:last:{participant}:{audience}", audience)
