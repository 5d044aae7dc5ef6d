"""Operations of the governors, who all work on the node `north`."""

import json
import time

import reading_keys
from checks import settle
from documents import DCAT, DCT
from federation import Skip, identity, key_hash
from machines import Violation
from model import PUBLIC, READING_KEY

DAY_SECONDS = 86400


def governing(federation, step):
    """Returns the governors' node, once it is fit to decide."""
    north = federation.north
    if federation.rivals or north not in federation.usable():
        raise Skip
    if north.restored_at >= federation.model.settled_at:
        settle(federation, step)
    federation.unconfirmed.add(north)
    return north


def can_propose_rules(federation):
    """A rule's data is published in the operator's feed, which a standby may have taken over."""
    north = federation.north
    return federation.participants[north.operator].signer is north


def check_incomplete(federation, name):
    if federation.north.run("submit", name).outcome != "refused":
        raise Violation("4 one signature was enough for a quorum of two", name)


def cosign(federation, *files):
    """The second governor signs what the first has signed: a file, or on the page."""
    north, key = federation.north, federation.cosigner
    for name in files:
        check_incomplete(federation, name)
    items = north.must("review", *files, "--json", "--key", key).objects()[0]["items"]
    item = next(it for it in items if it["signatures"] == 1)
    return north.run("review", *files, "--hash", item["record"]["hash"], "--key", key).outcome


def has_drafted(answer):
    """A command that asks for what is in force already succeeds, but writes no file."""
    return answer.outcome == "done" and "nothing was proposed" not in answer.text


def decide(federation, step, *words):
    """Signs a record, and submits it in one of three ways."""
    north, name = federation.north, federation.new_name("decision{}.fcr")
    if federation.cosigner and step.one_in(2):
        answer = north.run(*words, "--key", federation.governor, "-o", name)
        return cosign(federation, name) if has_drafted(answer) else answer.outcome
    way = step.pick(["at once", "submit", "post"])
    answer = north.run(*words, *federation.governor_options(), "-o", name,
                       *(["--submit"] if way == "at once" else []))
    if has_drafted(answer) and way != "at once":
        answer = north.request("POST", "/v1/records", "@" + name) \
            if way == "post" and north.process else north.run("submit", name)
    return answer.outcome


def decide_on_page(federation, _, command, participant, *words):
    """Proposes the same with the review page's request, which gives it one signature."""
    north, site = federation.north, federation.site
    if not north.process or not north.is_under_test():
        raise Skip
    token, key = north.token("governor"), f"{north.home}/keys/governor-page.key"
    path = words[0][2:].replace("lift", "unfreeze") if command == "revoke" else \
        f"entries/{key_hash(words[0])}/{'lift' if '--lift' in words else 'takedown'}"
    site.shell("cp", federation.governor, key)
    north.must("key", "seal", key, "--passphrase-file", site.write("passphrase", "secret\n"))
    answer = north.request("POST", f"/v1/account/review/participants/{participant}/{path}?key=page",
                           "secret\ntest", token)
    site.shell("rm", key)
    return cosign(federation) if federation.cosigner and answer.outcome == "done" \
        else answer.outcome


def on_page(operation):
    return lambda federation, step: operation(federation, step, decide_on_page)


def give_reading_keys(federation):
    for participant in federation.providers():
        if not participant.saved_keys:
            participant.signer.must("reading-key", "new", "--as", participant.key_name)
            reading_keys.save(federation, participant, participant.signer)


def admit(federation, step):
    """A provider with a node of its own, or a hosted one."""
    if not governing(federation, step).process or len(federation.participants) > 8:
        raise Skip
    renew_all(federation, step)
    name = federation.new_name("Newcomer{}")
    if step.one_in(2):
        federation.join(name, federation.program)
    else:
        federation.host(name, step.pick(it for it in federation.usable() if it.hub))
    federation.busy.add(name)
    settle(federation, step)
    give_reading_keys(federation)
    return "done"


def expendable(federation):
    """The participants without a hub."""
    return [it for it in federation.participants.values() if not it.left
            and not any(node.hub and node.operator == it.name for node in federation.nodes)]


def revoke(federation, step, route=decide):
    governing(federation, step)
    mode = step.pick(["freeze", "remove"])
    participant = step.pick(it for it in expendable(federation) if it.signer
                            and federation.feed(it).revoked not in (mode, "remove")
                            and not federation.feed(it).expired_at)
    far = federation.model.feeds["Far"]
    if far.history and far.history[-1][0] >= federation.model.settled_at:
        settle(federation, step)  # its node may have the only copy of an offline signer's change
        federation.unconfirmed.add(federation.north)
    if participant.signer.restored_at >= federation.model.settled_at:
        settle(federation, step)  # until a restore has finished, there is no version to freeze at
    federation.touched.add(participant)
    words = "revoke", participant.id, f"--{mode}", "--reason", "test"
    outcome = route(federation, step, *words)
    if mode == "freeze" and outcome == "unknown":  # it is drafted only on a node that is in sync
        settle(federation, step)
        federation.unconfirmed.add(federation.north)
        outcome = route(federation, step, *words)
        if outcome == "unknown":
            raise Violation("6 freeze was held", f"although {federation.north} is in sync")
    if outcome == "done":
        federation.feed(participant).revoke(mode)
        participant.revoked_in_recovery |= participant in federation.unconfirmed
    return outcome


def apply(federation, participant):
    """A member's application for a new certificate."""
    node = participant.signer
    federation.touched.add(participant)
    node.must("apply", "--keys", participant.key_name,
              *identity(participant.name, participant.legal_name),
              "--participant", participant.id, "--recovery", participant.recovery_key,
              *(["--node-key", "none"] if node.operator != participant.name else []),
              "-o", "application.fcr")
    return "application.fcr"


def expire(federation, step):
    """A certificate for one day is signed with a clock that is almost a day behind."""
    north = governing(federation, step)
    participant = step.pick(it for it in expendable(federation) if it.signer and federation.skew
                            and not federation.feed(it).revoked
                            and not federation.feed(it).expired_at)
    settle(federation, step)
    application, name = apply(federation, participant), federation.new_name("decision{}.fcr")
    with north.clock_behind(DAY_SECONDS - 1, federation.skew):
        north.must("admit", application, "--days", "1", *federation.governor_options(), "-o", name)
    north.must("submit", name)
    time.sleep(1)
    federation.feed(participant).expired_at = federation.model.time
    federation.unconfirmed |= {north, participant}
    return "done"


def renew(federation, step):
    governing(federation, step)
    if not renew_all(federation, step):
        raise Skip
    return "done"


def renew_all(federation, step):
    """Every review offers these renewals, so they come before one that signs all items."""
    expired = [it for it in federation.providers() if federation.feed(it).expired_at]
    if federation.unconfirmed.intersection(expired):
        settle(federation, step)
    for participant in expired:
        federation.north.must("review", "--only", participant.id, *federation.governor_options())
        federation.feed(participant).expired_at = None
        federation.touched.add(participant)
    if expired:
        settle(federation, step)
        federation.unconfirmed.add(federation.north)
    return expired


def await_recovery(federation, step, participant):
    """A certificate from governors who are unaware of a key recovery changes nothing."""
    if participant in federation.unconfirmed:
        settle(federation, step)


def readmit(federation, step):
    north = governing(federation, step)
    participant = step.pick(it for it in expendable(federation) if federation.feed(it).revoked
                            and it.signer in federation.usable(federation.nodes))
    await_recovery(federation, step, participant)
    north.must("admit", apply(federation, participant), *federation.governor_options(), "--submit",
               "-o", federation.new_name("decision{}.fcr"))
    return note_readmission(federation, step, participant)


def unfreeze(federation, step, route=decide):
    governing(federation, step)
    participant = step.pick(it for it in expendable(federation)
                            if federation.feed(it).revoked == "freeze"
                            and it.signer in federation.usable(federation.nodes))
    await_recovery(federation, step, participant)
    federation.touched.add(participant)
    outcome = route(federation, step, "revoke", participant.id, "--lift")
    return note_readmission(federation, step, participant) if outcome == "done" else outcome


def note_readmission(federation, step, participant):
    federation.feed(participant).readmit()
    participant.forget_harvests(federation.nodes)
    if participant.revoked_in_recovery:  # a freeze may have undone all that its new key signed
        participant.revoked_in_recovery = False
        federation.stranded.add(participant)
    settle(federation, step)
    return "done"


def leave(federation, step):
    north = governing(federation, step)
    participant = step.pick(it for it in expendable(federation)
                            if it.signer and not federation.feed(it).revoked)
    if not renew_all(federation, step):
        settle(federation, step)
    federation.touched.add(participant)
    words = "leave", "--yes", "--as", participant.key_name, "-o", "removal.fcr"
    answer = participant.signer.run(*words)
    # A write that a crash interrupted may be completed when the key next signs.
    if "published meanwhile" in answer.text and any(federation.feed(participant).pending.values()):
        answer = participant.signer.run(*words)
    if answer.status != 0:
        raise Violation("6 leave failed", answer.text)
    federation.approve("removal.fcr")
    federation.unconfirmed.add(north)
    federation.feed(participant).revoke("remove")
    participant.left = True
    return "done"


def settled_offer(federation, step, node):
    """An offer that every node has in the same version: its provider, stored key and marker."""
    model = federation.model
    offers = {key: (it, next(iter(versions))) for it in federation.participants.values()
              for key, versions in federation.feed(it).offers().items()
              if len(federation.feed(it).since(model.settled_at, ("offer", key))) == 1
              and versions != {None} and not federation.feed(it).revoked}
    key = step.pick(offers)
    participant, version = offers[key]
    if node.restored_at >= model.settled_at or any(
            until >= model.settled_at and cell in (("offer", key), READING_KEY)
            for until, cell, _ in federation.feed(participant).history):
        raise Skip
    if version.audience != PUBLIC:
        signer = participant.signer
        if not signer.process or signer.paused:
            raise Skip
        path = f"/v1/participants/{participant.id}/entries/{key_hash(key)}/meta"
        meta = signer.request("GET", path, token=signer.token("reader", participant), quiet=True)
        if meta.status != 200:
            raise Skip
        key = json.loads(meta.text)["encrypted"]["key"]
    federation.touched.add(participant)
    return participant, key, version


def take_down_version(federation, step):
    participant, key, version = settled_offer(federation, step, governing(federation, step))
    model = federation.model
    if federation.cosigner and version.marker in model.withheld | model.doubtful:
        raise Skip  # the same takedown may already have both signatures
    outcome = decide(federation, step, "takedown", participant.id, key, "--reason", "test",
                     "--this-version")
    if outcome == "done":
        federation.model.withheld.add(version.marker)
        federation.model.doubtful |= version.markers() - {version.marker}
        if version.origin == "source":  # the next harvest signs it again
            federation.model.rewritten(version.marker)
    return outcome


def take_down_locally(federation, step):
    """It covers later versions too, until it is lifted."""
    model, node = federation.model, step.pick(federation.usable())
    for (name, key), nodes in sorted(model.hidden_at.items()):
        if node in nodes:
            node.must("takedown", federation.participants[name].id, key, "--local", "--lift")
            nodes.remove(node)
            return "done"
    participant, key, version = settled_offer(federation, step, node)
    outcome = node.run("takedown", participant.id, key, "--local", "--reason", "test").outcome
    if outcome == "done":
        nodes = model.hidden_at.setdefault(model.births[version.marker][1:], set())
        nodes |= {node} if version.audience == PUBLIC else set()
    return outcome


def block(federation, step, route=decide):
    governing(federation, step)
    offers = {key: it for it in federation.participants.values()
              for key, versions in federation.feed(it).offers().items()
              if any(version and version.audience == PUBLIC for version in versions)}
    key = step.pick(offers)
    federation.touched.add(offers[key])
    outcome = route(federation, step, "takedown", offers[key].id, key, "--reason", "test")
    if outcome == "done":
        federation.model.blocked.add((offers[key].name, key))
    return outcome


def lift_block(federation, step, route=decide):
    governing(federation, step)
    name, key = step.pick(federation.model.blocked)
    outcome = route(federation, step, "takedown", federation.participants[name].id, key, "--lift")
    if outcome == "done":
        federation.model.lift_block(name, key)
    return outcome


def switch_privacy(federation, step):
    governing(federation, step)
    model = federation.model
    outcome = decide(federation, step, "rules", "private", "off" if model.private else "on")
    if outcome == "done":
        model.private, model.private_at = not model.private, model.time
        if not model.private:
            federation.private_off_version = federation.charter_version
    return outcome


def switch_restricted(federation, step):
    """Forbids new groups and restricted offers, or allows them again."""
    governing(federation, step)
    model = federation.model
    outcome = decide(federation, step, "rules", "restricted",
                     "allow" if model.forbidden else "forbid")
    if outcome == "done":
        model.forbidden, model.rules_at = not model.forbidden, model.time
    return outcome


def change_rules(federation, step):
    """Shapes judge entries, and must not change what is listed."""
    governing(federation, step)
    shapes = federation.site.write("shapes.ttl", (
        f"@prefix sh: <http://www.w3.org/ns/shacl#> .\n<urn:shape> a sh:NodeShape; sh:targetClass "
        f"<{DCAT}Dataset>; sh:property [sh:path <{DCT}{step.marker()[2:]}>; sh:minCount 1] .\n"))
    return decide(federation, step, "rules", "add", shapes)
