"""Operations in which a stranger, a member or a governor acts unseen, or tries to.

Most need a record that no command writes. Each ends with the remedy that the manual gives.
"""

import json
import sys
import time
from pathlib import Path

import charters
import governance
import recovery
from checks import ANSWER_SECONDS, CONVERGE_SECONDS, check_convergence, eventually, settle
from documents import document
from federation import Skip
from machines import Violation
from model import MEMBERS, READING_KEY, ReadingKey
from oversight import check_held, check_marks, check_warning, fetch_record
from writer import Writer

sys.path.append(str(Path(__file__).resolve().parents[1] / "e2e"))
from hand_signed import (LAST_NUMBER, NO_HASH, Record, public_key, records_in, rule,  # noqa: E402
                         series)

LAST_INCARNATION = 65535


def post(federation, node, record, *key_files, padding=""):
    """Without a token, as anyone can."""
    site, name = federation.site, federation.new_name("hand-made{}.fcr")
    (site.folder / name).write_bytes(
        record.signed(*(site.folder / it for it in key_files), padding=padding.encode()))
    site.note(f"# {name} is a {record.kind} made by hand, signed by {key_files or 'nobody'}")
    return node.request("POST", "/v1/records", "@" + name).outcome


def spread(federation, node, record, *key_files):
    if post(federation, node, record, *key_files) != "done":
        raise Violation("6 valid record was refused", f"the {record.kind} at {node}")
    eventually(CONVERGE_SECONDS, check_held, federation.members(), record)


def running_node(federation, step):
    return step.pick(it for it in federation.usable() if it.process)


def held_records(federation, kind):
    name = federation.new_name("records{}.fcr")
    federation.north.must("records", "-o", name, quiet=True)
    return records_in(federation.site.folder / name, kind)


def charter_of(federation, governor):
    """Every rotation replaces this governor, so only hand-made charters have the key again."""
    key = public_key(federation.site.folder / governor)
    return min((it for it in held_records(federation, "charter") if key in it.body()),
               key=lambda it: it.fields["version"])


def next_certificate(federation, participant, charter):
    """A renewal that changes nothing."""
    def own(kind):
        return [it for it in held_records(federation, kind)
                if it.fields["participant"].hex() == participant.id and it.fields["g"] < LAST_NUMBER
                and it.fields.get("incarnation") != LAST_INCARNATION]

    certificates = own("certificate")
    standing = max(certificates, key=lambda it: (it.fields["g"], it.fields["r"]))
    return standing.but(charter=charter.hash(), r=0,
                        g=1 + max(it.fields["g"] for it in certificates + own("revocation")))


def in_good_standing(federation, participants):
    """Those that are not revoked or expired."""
    return [it for it in participants if it.signer and not federation.feed(it).revoked
            and not federation.feed(it).expired_at]


# -- strangers

def post_carry_list(federation, step):
    """It is unsigned, and its ascending "hashes" are text."""
    node, text = running_node(federation, step), step.marker()
    hashes = "".join(f"{number:04} {text}".ljust(32) for number in range(8)).encode()
    record = Record("carry", federation=bytes.fromhex(federation.id),
                    version=federation.charter_version + 1, hashes=hashes)
    federation.unsigned_texts[text] = record
    outcome = post(federation, node, record)
    return "done" if outcome == "refused" else outcome  # a node need not even keep it in memory


def submit_padded(federation, step, *words):
    """A stranger gets a decision before any node does, and adds signatures that are text."""
    north, name, text = federation.north, federation.new_name("decision{}.fcr"), step.marker()
    if not north.process:
        raise Skip
    outcome = north.run(*words, *federation.governor_options(), "-o", name).outcome
    if outcome != "done":
        return outcome
    record = federation.unsigned_texts[text] = records_in(north.site.folder / name, "takedown")[-1]
    return post(federation, north, record, *federation.governor_options()[1::2], padding=text)


def pad_decision(federation, step):
    return governance.block(federation, step, submit_padded)


# -- retired governors

def retired_keys(federation, step, last=False):
    """Settles, after a rotation if there was none. Returns a retired quorum and its charter."""
    governance.governing(federation, step)
    if not federation.retired_governors:
        charters.rotate(federation, step)
    settle(federation, step)
    retired = federation.retired_governors
    keys = retired[-1 if last else step.pick(range(len(retired)))][0][1::2]
    return keys, charter_of(federation, keys[0])


def must_decide(federation, *words):
    federation.north.must(*words, *federation.governor_options(), "--submit",
                          "-o", federation.new_name("decision{}.fcr"))


def pin_everywhere(federation, step):
    """Returns the hash of the charter in force, which settles those before it too."""
    charter = charter_of(federation, federation.governor).hash().hex()
    for node in federation.members():
        node.must("charter", "pin", charter)
        node.pins.add(charter)
    federation.pins += [charter] if charter not in federation.pins else []
    settle(federation, step)
    return charter


def sign_highest_g(federation, step):
    """A revocation that does not count must not use up the numbers of renewals."""
    keys, charter = retired_keys(federation, step)
    participant = step.pick(in_good_standing(federation, governance.expendable(federation)))
    spread(federation, running_node(federation, step), Record(
        "revocation", federation=bytes.fromhex(federation.id), charter=charter.hash(),
        participant=bytes.fromhex(participant.id), g=LAST_NUMBER), *keys)
    must_decide(federation, "admit", governance.apply(federation, participant))
    settle(federation, step)
    return "done"


def sign_highest_incarnation(federation, step):
    """A certificate that does not count must not use up the numbers of recoveries."""
    keys, charter = retired_keys(federation, step)
    participant = step.pick(in_good_standing(federation, federation.providers()))
    record = next_certificate(federation, participant, charter).but(incarnation=LAST_INCARNATION)
    federation.retired_certificates.add(record.hash().hex())
    spread(federation, running_node(federation, step), record, *keys)
    return recovery.recover_key(federation, step, [participant])


def sign_late_private_on(federation, step):
    """With the highest serial. New nodes would obey it, so the governors answer with "off".

    If they have already signed "off" under a later charter, that outranks it, and nobody warns.
    """
    if federation.model.private or not governance.can_propose_rules(federation):
        raise Skip
    keys, charter = retired_keys(federation, step)
    pin_everywhere(federation, step)
    record = rule(bytes.fromhex(federation.id), charter.hash(), "private", "on", LAST_NUMBER)
    if fetch_record(federation.north, record).status == 200:
        raise Skip
    spread(federation, running_node(federation, step), record, *keys)
    time.sleep(1)  # for a node to close that is going to
    for node in federation.members():
        if node.request("GET", "/v1/participants", quiet=True).status == 401:
            raise Violation("4 retired key made a node private", f"{node}")
    warning = federation, "privacy_rule", record.hash().hex()
    if federation.private_off_version <= charter.fields["version"]:
        check_warning(*warning)
        must_decide(federation, "rules", "private", "off")
        federation.private_off_version = federation.charter_version
    eventually(CONVERGE_SECONDS, check_warning, *warning, False)
    settle(federation, step)
    return "done"


def sign_rival(federation, step):
    """A rival of the pinned charter, and successors of that rival."""
    keys, charter = retired_keys(federation, step, last=True)
    if charter.hash() in federation.rivalled_by_hand or [
            it.fields["previous"] for it in held_records(federation, "charter")].count(
            charter.hash()) > 1:
        charters.rotate(federation, step)  # nodes keep only a few rivals of one charter
        keys, charter = retired_keys(federation, step, last=True)
    federation.rivalled_by_hand.add(charter.hash())
    pinned, node = pin_everywhere(federation, step), running_node(federation, step)
    rival, *successors = series(charter.but(
        federation=bytes.fromhex(federation.id), version=charter.fields["version"] + 1,
        previous=charter.hash(), carried_count=0, carried=NO_HASH), 4, None)
    spread(federation, node, rival, *keys)
    for record in successors:
        post(federation, node, record, *keys)
    settle(federation, step)  # it expects no dispute
    for node in federation.members():
        if any(fetch_record(node, it).status == 200 for it in successors):
            raise Violation("4 successor of a rival charter was stored", f"at {node}")
    check_warning(federation, "rival_charter", rival.hash().hex())
    for node in federation.members():
        node.must("charter", "pin", pinned)
    check_warning(federation, "rival_charter", rival.hash().hex(), False)
    return "done"


# -- governors in office

def publish_for(writer, step, member):
    """An offer for a new group of one member. Returns its key and marker."""
    federation, group = writer.federation, writer.federation.new_name("circle{}")
    key = f"urn:{group}"
    marker = federation.new_marker(step, writer.participant, key)
    writer.node.must("group", "new", group, member.argument(), "--as", writer.participant.key_name)
    writer.change(("group", group), "done", lambda _: frozenset([member.name]))
    name = federation.site.write("offer.json", json.dumps(document(key, marker)))
    writer.node.must("publish", name, "--for", group, "--as", writer.participant.key_name)
    writer.put(key, marker, group, "done")
    return key, marker


def seize(federation, victim):
    """The governors certify a feed key of their own, and publish a reading key with it."""
    north, name = federation.north, federation.new_name("imposed{}")
    north.must("key", "new", "feed", name)
    key_file = federation.site.folder / north.home / f"keys/feed-{name}.key"
    renewal = next_certificate(federation, victim, charter_of(federation, federation.governor))
    version = north.get(f"/v1/participants/{victim.id}")["version"]
    victim.imposition = federation.model.time, federation.members()
    federation.feed(victim).was_seized = True
    spread(federation, north, renewal.but(
        feed_key=public_key(key_file), incarnation=renewal.fields["incarnation"] + 1,
        floor=int(str(version).split(".")[-1])), *federation.governor_options()[1::2])
    north.must("reading-key", "new", "--replace", "--as", name)
    key = next(ReadingKey(victim.name, it["key"])
               for it in north.must("reading-key", "list", "--json", quiet=True).objects()
               if it["participant"] == victim.id)
    north.reading_keys.add(key)
    federation.feed(victim).change(READING_KEY, "done", lambda _: key)
    federation.site.shell("sh", "-c", f"rm {north.home}/keys/feed-{name}.key*")
    return key


def check_opens(node, reader, key, marker):
    if marker not in node.run("get", key, "--reader", reader.name, quiet=True).text:
        raise Violation("5 confirmed member cannot read", f"{key} at {node}, for {reader}")


def has_groups(node, participant):
    """To publish a reading key for it, the governors would have to discard them."""
    listed = node.get(f"/v1/participants/{participant.id}/entries?limit=1000")["entries"]
    return any(it.get("restricted_kind") == "group" for it in listed)


def impose_feed_key(federation, step):
    north = governance.governing(federation, step)
    if federation.model.forbidden:
        raise Skip
    settle(federation, step)
    fit = [it for it in in_good_standing(federation, federation.providers())
           if it.signer is not north and federation.feed(it).has_keys()]
    victim = step.pick(it for it in fit if it in governance.expendable(federation)
                       and not north.keys_of(it.name) and north not in it.former_signers
                       and not has_groups(north, it))
    provider = step.pick(it for it in fit
                         if it is not victim and federation.feed(it).can_restrict(MEMBERS))
    federation.touched |= {victim, provider}
    offer, marker = publish_for(Writer(federation, provider, provider.signer), step, victim)
    key = seize(federation, victim)
    federation.end_step()
    eventually(CONVERGE_SECONDS, check_convergence, federation)
    provider.signer.must("group", "refresh", "--as", provider.key_name)
    eventually(CONVERGE_SECONDS, check_convergence, federation)
    if marker in north.run("get", offer, "--reader", victim.name, quiet=True).text:
        raise Violation("3 imposed key opened a restricted offer", f"{offer} at {north}")
    for node in federation.members():
        check_marks(federation, node)
    eventually(ANSWER_SECONDS, check_warning, federation, "imposed_keys", victim.id)
    provider.signer.must("group", "confirm", victim.argument(), "--reading-key", key.public,
                         "--as", provider.key_name)
    eventually(ANSWER_SECONDS, check_opens, north, victim, offer, marker)
    north.must("reading-key", "delete", key.public, "--force")
    north.reading_keys.remove(key)
    report = victim.signer.must("recover", victim.id, "--stolen", "--recovery", victim.recovery_key)
    recovery.moved(federation, victim, victim.signer, report.text, True)
    settle(federation, step)
    return "done"


# -- members

def claim_node(federation, step):
    """The node restarts, so that it has to connect while the claim stands."""
    if federation.rivals:
        raise Skip
    node = step.pick(federation.members())
    claimant = step.pick(it for it in in_good_standing(federation, federation.providers())
                         if it.key_name == "operator" and it.name != node.operator)
    settle(federation, step)
    federation.touched |= {node, claimant}
    now = int(time.time() * 1000)
    spread(federation, claimant.signer, Record(
        "descriptor", federation=bytes.fromhex(federation.id), seq=now, time=now,
        participant=bytes.fromhex(claimant.id), node_key=bytes.fromhex(node.key)),
        f"{claimant.signer.home}/keys/feed-operator.key")
    node.stop()
    settle(federation, step)
    check_warning(federation, "claimed_node", node.key)
    claimant.signer.must("node", "drop", node.key)
    eventually(CONVERGE_SECONDS, check_warning, federation, "claimed_node", node.key, False)
    settle(federation, step)
    return "done"


def check_stray(federation, participant, key):
    for node in federation.members():
        listed = node.must("list", "--participant", participant.id, "--json", quiet=True).objects()
        count = node.get(f"/v1/participants/{participant.id}").get("stray_entries")
        if not count or not any(it["key"] == key and it.get("stray") for it in listed):
            raise Violation("7 stray part is not listed", f"{key} at {node}, which counts {count}")


def publish_stray_part(federation, step):
    """A part of a dataset that does not exist."""
    if federation.rivals:
        raise Skip
    participant = step.pick(in_good_standing(federation, federation.providers()))
    node, key = participant.signer, f"https://{participant.host}/absent#fedcat-part-0"
    settle(federation, step)
    federation.touched.add(participant)
    name = federation.site.write("part.json", json.dumps({"id": key, "type": "x"}))
    node.must("publish", name, "--public", "--as", participant.key_name)
    eventually(CONVERGE_SECONDS, check_convergence, federation)
    eventually(ANSWER_SECONDS, check_stray, federation, participant, key)
    node.must("delete", key, "--as", participant.key_name)
    return "done"
