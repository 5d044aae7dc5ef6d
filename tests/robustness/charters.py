"""Operations that change the governors."""

import contextlib

from checks import settle
from federation import Skip
from governance import (block, governing, lift_block, revoke, settled_offer, switch_privacy,
                        take_down_version)


def draft(federation, *more):
    """A complete charter that replaces the governor. Returns its file and the new governor."""
    old, new = federation.governor, federation.new_governor()
    name = federation.new_name("charter{}.fcr")
    # A key remembers its drafts, so it signs a rival only as a copy.
    copy = federation.copy(old, federation.new_name("copy{}.key"))
    federation.north.must("charter", "rotate", "--add", f"{new},FR,{new}", "--drop", old,
                          "--key", copy, "--key", new, "-o", name, *more)
    return name, new


def retire_governor(federation):
    """The old governor keeps the key, and the records as they were."""
    records = federation.new_name("records{}.fcr")
    federation.north.must("records", "-o", records)
    federation.retired_governors.append((federation.governor, records, federation.model.time))
    federation.charter_version += 1


def rotate(federation, step):
    north = governing(federation, step)
    name, governor = draft(federation)
    retire_governor(federation)
    north.must("submit", name)
    federation.governor = governor
    return "done"


def rotate_late(federation, step):
    """A decision is made after the draft, lapses, and is signed again."""
    north = governing(federation, step)
    if federation.backdated:  # the review would offer those decisions too
        raise Skip
    name, governor = draft(federation)
    with contextlib.suppress(Skip):
        decisions = revoke, block, lift_block, take_down_version, switch_privacy
        decisions[step.pick(range(len(decisions)))](federation, step)
    if step.one_in(2):
        settle(federation, step)
    retire_governor(federation)
    north.must("submit", name)
    federation.governor = governor
    for item in north.must("review", "--json", "--key", governor).objects()[0]["items"]:
        north.must("review", "--only", item["id"], "--key", governor)
    federation.unconfirmed.add(north)
    settle(federation, step)
    return "done"


def dispute(federation, step):
    """Two rival charters, submitted at two nodes."""
    north = governing(federation, step)
    if north in federation.unconfirmed:
        settle(federation, step)
    retire_governor(federation)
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
    federation.pins.append(hashes[governor])
    federation.governor = governor
    federation.rivals = {}
    settle(federation, step)
    return "done"


def sign_as_retired_governor(federation, step):
    """A decision that is backdated to the old charter, and must change nothing."""
    model = federation.model
    key, records, _ = step.pick(it for it in federation.retired_governors
                                if it[2] < model.settled_at)
    # A restored node may not know of the rotation, and earlier releases suspend no rule.
    if any(node.restored_at >= model.settled_at or (federation.rivals and not node.is_under_test())
           for node in federation.nodes):
        raise Skip
    node = step.pick(federation.usable())
    participant, entry, _ = settled_offer(federation, step, node)
    words = step.pick([("takedown", participant.id, entry), ("rules", "private", "off"),
                       ("revoke", participant.id, "--remove")][:2 if federation.rivals else 3])
    name = federation.new_name("backdated{}.fcr")
    answer = node.run(*words, "--reason", "test", "--records", records, "--key", key, "-o", name)
    if answer.outcome == "done":
        federation.backdated = True
        node.run("submit", name)
    return answer.outcome
