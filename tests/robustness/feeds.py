"""Watches the heads that a node signs, for the faults of virtual machines."""

import time
from datetime import datetime

import recovery
from checks import settle
from federation import Skip
from machines import Violation

SKEW_SECONDS = 300  # how far ahead a head may be dated
WATCH_SECONDS = 1.5  # a node looks for work once a second
START_SECONDS = 3  # release 0.5 waits this long for a peer, and then signs


def can_sign(federation, participant):
    feed = federation.feed(participant)
    return participant.signer in federation.members() and not (feed.revoked or feed.expired_at)


def pick_signer(federation, step, fits=bool):
    """Settles, and returns a participant whose node is meant to survive these faults."""
    participant = step.pick(it for it in federation.providers() if can_sign(federation, it)
                            and it.signer.is_at_least(0, 6) and fits(it))
    if federation.model.disputed:
        raise Skip
    settle(federation, step)
    federation.touched.update((participant, participant.signer))
    return participant


def history(node, participant):
    """The heads that the node keeps of a feed, by version."""
    listed = node.run("history", participant.id, "--json", quiet=True).objects()
    return {it["version"]: it for it in listed}


def describe(participant, head):
    return f"{'a change' if head['ops'] else 'a heartbeat'} as version {head['version']} of " \
        f"{participant}, dated {head['signed']}"


def check_dates(federation, node):
    """Other nodes hold back a feed until the date of its latest head."""
    for participant in recovery.signed_at(federation, node):
        for head in history(node, participant).values():
            if datetime.fromisoformat(head["signed"]).timestamp() > time.time() + SKEW_SECONDS:
                raise Violation("8 feed is blocked", f"{node} signed {describe(participant, head)}")


def check_same_branch(node, histories):
    """`histories` has, for some participants, the heads that other nodes hold."""
    for participant, theirs in histories.items():
        for version, head in history(node, participant).items():
            if version in theirs and theirs[version]["head"] != head["head"]:
                raise Violation("8 feed is forked", f"{node} signed {describe(participant, head)}; "
                                f"other nodes have {describe(participant, theirs[version])}")


def check_uncontested(federation):
    for node in federation.members():
        for it in node.get("/v1/participants?limit=100")["participants"]:
            if it["contested"]:
                raise Violation("8 feed is forked", f"{node} calls {it['name']} contested")


def watch(seconds, check, *arguments):
    """Gives a node time to do what it must not. On a busy machine this can only miss a fault."""
    deadline = time.monotonic() + seconds
    while time.monotonic() < deadline:
        check(*arguments)
        time.sleep(0.4)
    check(*arguments)


def overtaken(federation, node):
    """The participants whose feed has versions that, as the node says, it did not sign."""
    listed = {it["participant"] for it in node.status()["unusable_keys"]
              if it["reason"] == "counter_behind"}
    return [it for it in recovery.signed_at(federation, node) if it.id in listed]


def recover(federation, participant):
    """Replaces the feed key, and tells the model that nothing may be lost."""
    node = participant.signer
    answer = node.run("recover", participant.id, "--recovery", participant.recovery_key)
    if answer.status not in (0, 3):  # 3: no peer has confirmed it yet
        raise Violation("6 recover failed", answer.text)
    recovery.moved(federation, participant, node, answer.text, was_stolen=False)
    federation.end_step()


def recover_overtaken(federation, node):
    """The manual's remedy, once the node has caught up."""
    for participant in overtaken(federation, node):
        if node.program.knows("recover", "--dry-run"):
            losses = node.must("recover", participant.id, "--dry-run", "--json").objects()[0]
            if losses["entries"] or losses["more"] or not losses["surveyed"]:
                raise Violation("7 false alarm", f"{node} has caught up, but reports {losses}")
        recover(federation, participant)
