"""Operations that change the governors."""

import contextlib

from checks import settle
from federation import Skip
from governance import (block, can_propose_rules, check_incomplete, governing, lift_block,
                        renew_all, revoke, settled_offer, switch_privacy, take_down_version)


def copied_keys(federation):
    """Options to sign with copies of the governors' keys, which remember no drafts."""
    return [word for key in filter(None, [federation.governor, federation.cosigner])
            for word in ("--key", federation.copy(key, federation.new_name("copy{}.key")))]


def note_uncarried_recoveries(federation):
    """The last draft may not carry the recoveries that its node did not know."""
    for participant in federation.providers():
        participant.may_lack_recovery |= participant.recovered_at >= federation.drafted_after


def draft(federation, *more):
    """A complete charter that replaces the governor. Returns its file and the new governor."""
    federation.drafted_after = federation.model.settled_at
    note_uncarried_recoveries(federation)
    old, new = federation.governor, federation.new_governor()
    name = federation.new_name("charter{}.fcr")
    federation.north.must("charter", "rotate", "--add", f"{new},FR,{new}", "--drop", old,
                          *copied_keys(federation), "--key", new, "-o", name, *more)
    return name, new


def retire_governor(federation):
    """The old governor keeps the key, and the records as they were."""
    records = federation.new_name("records{}.fcr")
    federation.north.must("records", "-o", records)
    federation.retired_governors.append((copied_keys(federation), records, federation.model.time))
    federation.charter_version += 1


def rotate(federation, step):
    north = governing(federation, step)
    name, governor = draft(federation)
    retire_governor(federation)
    north.must("submit", name)
    federation.governor = governor
    return "done"


def change_quorum(federation, step):
    """A second governor comes or goes. While there are two, one signature decides nothing."""
    north = governing(federation, step)
    cosigner = None if federation.cosigner else federation.new_governor()
    change = ["--add", f"{cosigner},FR,{cosigner}", "--key", cosigner] if cosigner else \
        ["--drop", federation.cosigner]
    quorum = "2" if cosigner else "1"
    name, governor = draft(federation, *change, "--quorum", quorum, "--admit", quorum)
    retire_governor(federation)
    north.must("submit", name)
    federation.governor, federation.cosigner = governor, cosigner
    if cosigner and can_propose_rules(federation):
        name = federation.new_name("decision{}.fcr")
        north.must("rules", "private", "off" if federation.model.private else "on",
                   *copied_keys(federation)[:2], "-o", name)
        check_incomplete(federation, name)
    return "done"


def rotate_late(federation, step):
    """A decision is made after the draft, lapses, and is signed again."""
    north = governing(federation, step)
    if federation.backdated:  # the review would offer those decisions too
        raise Skip
    renew_all(federation, step)
    name, governor = draft(federation)
    was_private = federation.model.private
    with contextlib.suppress(Skip):
        decisions = revoke, block, lift_block, take_down_version, switch_privacy
        decisions[step.pick(range(len(decisions)))](federation, step)
    if step.one_in(2):
        settle(federation, step)
    note_uncarried_recoveries(federation)
    retire_governor(federation)
    north.must("submit", name)
    federation.governor = governor
    for item in north.must("review", "--json", "--key", governor).objects()[0]["items"]:
        north.must("review", "--only", item["id"], *federation.governor_options())
    if was_private and not federation.model.private:
        federation.private_off_version = federation.charter_version
    federation.unconfirmed.add(north)
    settle(federation, step)
    return "done"


def dispute(federation, step):
    """Two rival charters, submitted at two nodes."""
    north = governing(federation, step)
    if north in federation.unconfirmed:
        settle(federation, step)
    retire_governor(federation)
    federation.model.disputed = True
    drafts = [draft(federation, "--allow-rival") for _ in range(2)]
    for node, (name, governor) in zip([north, step.pick(federation.usable())], drafts):
        node.must("submit", name, "--allow-rival")
        federation.unconfirmed.add(node)
        shown = node.must("show", name, "--json", quiet=True).objects()
        federation.rivals[next(it["hash"] for it in shown if it["type"] == "charter")] = governor
    return "done"


def pin(federation, step):
    """Each operator pins the charter as soon as its node reports the dispute."""
    hashes = {governor: charter for charter, governor in federation.rivals.items()}
    governor = step.pick(hashes)
    settle(federation, step)
    note_uncarried_recoveries(federation)
    federation.pins.append(hashes[governor])
    federation.governor = governor
    federation.rivals = {}
    federation.model.disputed, federation.model.rules_at = False, federation.model.time
    settle(federation, step)
    return "done"


def sign_as_retired_governor(federation, step):
    """A decision that is backdated to the old charter, and must change nothing."""
    model = federation.model
    keys, records, _ = step.pick(it for it in federation.retired_governors
                                 if it[2] < model.settled_at)
    # A restored node may not know of the rotation.
    if any(node.restored_at >= model.settled_at for node in federation.nodes):
        raise Skip
    node = step.pick(federation.usable())
    participant, entry, _ = settled_offer(federation, step, node)
    words = step.pick([("takedown", participant.id, entry), ("rules", "private", "off"),
                       ("revoke", participant.id, "--remove", "--records", records)
                       ][:2 if federation.rivals else 3])
    name = federation.new_name("backdated{}.fcr")
    answer = node.run(*words, "--reason", "test", *keys, "-o", name)
    if answer.outcome == "done":
        federation.backdated = True
        node.run("submit", name)
    return answer.outcome
