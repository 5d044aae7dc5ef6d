"""Operations that roll a node back to a copy of its whole home, with its keys and counters."""

import json

import feeds
import recovery
import writes
from checks import ANSWER_SECONDS, catch_up, eventually
from federation import Skip
from machines import Violation
from model import PUBLIC
from writer import Writer

LOST_VERSIONS = 4


def take_snapshot(federation, participant, with_heartbeat_due):
    """A new feed key has a heartbeat due at once, so nobody needs a wrong clock."""
    node, snapshot = participant.signer, federation.new_name("snapshot{}")
    node.stop()
    if with_heartbeat_due:
        feeds.recover(federation, participant)
    federation.site.shell("cp", "-a", node.home, snapshot)
    node.start()
    catch_up(federation)
    return snapshot


def go_on(writer, step):
    """Changes that the node will have to get back from its peers. The last one is a deletion."""
    keys = step.shuffled(it for folder in ("trees", "roads")
                         for it in writes.keys_in(writer.participant, folder)
                         if writer.can_put(it, PUBLIC))[:LOST_VERSIONS - 1]
    if not keys:
        raise Skip
    for key in keys:
        writes.publish_new(writer, step, key)
    writes.delete_by_command(writer, keys[0])
    catch_up(writer.federation)


def change_elsewhere(federation, step, node):
    """Returns the participant that has published on another node, if any."""
    for participant in step.shuffled(federation.providers()):
        writer, key = Writer(federation, participant, participant.signer), f"urn:late:{participant}"
        if writer.node is not node and feeds.can_sign(federation, participant) \
                and writes.publish_new(writer, step, key) == "done":
            return participant
    return None


def check_cursor(node, cursor, changed):
    """The feed of `changed` has a version that came after the cursor was given out."""
    listed, more, position = [], True, cursor
    while more:
        answer = node.request("GET", f"/v1/changes?after={position}", token=node.token("guest"),
                              quiet=True)
        if answer.status == 410:
            return
        if answer.status != 200:
            raise Violation("5 no list", f"{answer.status} for /v1/changes at {node}")
        page = json.loads(answer.text)
        listed += [it["participant"] for it in page["changes"] if it["type"] == "head"]
        more, position = page["more"], page["cursor"]
    if changed.id not in listed:
        raise Violation("1 cursor skipped a change", f"/v1/changes?after={cursor} at {node} gets "
                        f"neither status 410 nor the new version of {changed}")


def check_closed(federation, participant):
    if participant not in feeds.overtaken(federation, participant.signer):
        raise Violation("8 rollback was not noticed", f"the status of {participant.signer} does "
                        f"not name the key of {participant}")


def apply_remedy(writer, step):
    """One's own past looks like a thief, so the old key must not sign again."""
    federation, key = writer.federation, f"urn:late:{writer.participant}"
    eventually(ANSWER_SECONDS, check_closed, federation, writer.participant)
    marker = federation.new_marker(step, writer.participant, key)
    if writes.publish(writer, step, key, marker, PUBLIC).outcome == "done":
        raise Violation("8 key signed after a rollback", f"{writer.participant} at {writer.node}")
    feeds.recover_overtaken(federation, writer.node)


def roll_back(federation, step, is_alone=False):
    participant = feeds.pick_signer(federation, step)
    node = participant.signer
    writer = Writer(federation, participant, node)
    snapshot = take_snapshot(federation, participant, is_alone or step.one_in(2))
    go_on(writer, step)
    histories = {it: feeds.history(node, it) for it in recovery.signed_at(federation, node)}
    cursor, arrivals = node.get("/v1/changes?after=now")["cursor"], node.status()["arrivals"]

    node.kill()
    federation.site.shell("rm", "-r", node.home)
    federation.site.shell("mv", snapshot, node.home)
    for source in node.sources.values():
        source.forget_entries()
    changed = change_elsewhere(federation, step, node)
    if is_alone:
        federation.cut_off(node)
    node.start()
    if is_alone:
        feeds.watch(feeds.START_SECONDS + feeds.WATCH_SECONDS, feeds.check_same_branch, node,
                    histories)
    catch_up(federation)
    feeds.check_same_branch(node, histories)
    feeds.check_uncontested(federation)

    apply_remedy(writer, step)
    # Until the node has counted as many arrivals again, any release refuses the cursor.
    for _ in range(max(arrivals - node.status()["arrivals"], 1)):
        writes.publish_new(writer, step, f"urn:late:{participant}")
    catch_up(federation)
    if changed:
        check_cursor(node, cursor, changed)
    return "done"


def roll_back_alone(federation, step):
    """The node starts without peers, and with a heartbeat due."""
    return roll_back(federation, step, is_alone=True)
