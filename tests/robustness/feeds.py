"""Watches the heads that a node signs, for the faults of virtual machines."""

import time

import recovery
import writes
from checks import settle
from documents import document
from federation import Skip
from heads import describe, history, is_dated_ahead
from machines import Violation
from model import PUBLIC

WATCH_SECONDS = 1.5  # a node looks for work once a second
START_SECONDS = 3  # a node without peers would sign nothing before this, even without its gate


def can_sign(federation, participant):
    feed = federation.feed(participant)
    return participant.signer in federation.members() and not (feed.revoked or feed.expired_at)


def pick_signer(federation, step, fits=bool):
    """Settles, and returns a participant whose node is meant to survive these faults."""
    participant = step.pick(it for it in federation.providers() if can_sign(federation, it)
                            and fits(it))
    if federation.model.disputed:
        raise Skip
    settle(federation, step)
    federation.touched.update((participant, participant.signer))
    return participant


def pick_hub_with_standby(federation, step):
    """Settles, and returns a hub's operator and another of its nodes, which is added if need be."""
    def standbys(participant):
        return [it for it in federation.members() if it.operator == participant.name
                and it is not participant.signer]

    def fits(participant):
        return participant.key_name == "operator" and participant.signer.hub

    has_pair = any(fits(it) and standbys(it) for it in federation.providers())
    operator = pick_signer(federation, step, lambda it: fits(it) and (standbys(it) or not has_pair))
    if not standbys(operator):
        recovery.add_node(federation, step, operator)
        settle(federation, step)
    standby = step.pick(standbys(operator))
    federation.touched.add(standby)
    return operator, standby


def check_dates(federation, node):
    """Other nodes hold back a feed until the date of its latest head."""
    for participant in recovery.signed_at(federation, node):
        for head in history(node, participant).values():
            if is_dated_ahead(head):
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


def check_cannot_sign(writer, step):
    """For a feed that is out of step. One's own past looks like a thief."""
    key = f"urn:late:{writer.participant}"
    marker = writer.federation.new_marker(step, writer.participant, key)
    answer = writes.publish(writer, step, key, marker, PUBLIC)
    if answer.outcome == "done":
        raise Violation("8 key signed after a rollback", f"{writer.participant} at {writer.node}")
    if "fedcat repair" not in answer.text:
        raise Violation("10 refusal does not name repair", f"at {writer.node}:\n{answer.text}")


def check_held_alone(writer, step, by_command=True):
    """For a node that has reached no other operator since its start, or is stopped and cut off.
    A command waits 10 s for a peer. A token is refused at once, and cannot force the write."""
    federation, node, key = writer.federation, writer.node, f"urn:late:{writer.participant}"
    marker, answers = federation.new_marker(step, writer.participant, key), []
    if node.process:
        path, body = f"/v1/participants/{writer.participant.id}/entries", document(key, marker)
        token = node.token("owner", writer.participant)
        if node.request("POST", path + "?force=unconfirmed", body, token).outcome != "refused":
            raise Violation("8 key signed without a peer", f"a token forced it at {node}")
        answers.append(node.request("POST", path, body, token))
    if by_command:
        answers.append(writes.publish(writer, step, key, marker, PUBLIC))
    for answer in answers:
        is_starting = answer.status == 503 and "has just started" in answer.text
        if answer.outcome != "refused" or not (answer.is_unconfirmed() or is_starting):
            raise Violation("8 key signed without a peer",
                            f"status {answer.status} at {node}:\n{answer.text}")


def out_of_step(federation, node):
    """The participants whose feed has versions that, as the node says, it does not remember."""
    listed = {it["participant"] for it in node.status()["unusable_keys"]
              if it["reason"] in ("counter_behind", "no_counter")}
    return [it for it in recovery.signed_at(federation, node) if it.id in listed]


def recover(federation, participant):
    """Replaces the feed key, and tells the model that nothing may be lost."""
    node = participant.signer
    answer = node.run("recover", participant.id, "--recovery", participant.recovery_key)
    if answer.status not in (0, 3):  # 3: no peer has confirmed it yet
        raise Violation("6 recover failed", answer.text)
    recovery.moved(federation, participant, node, answer.text, was_stolen=False)
    federation.end_step()
