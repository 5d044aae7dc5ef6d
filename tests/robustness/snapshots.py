"""Operations that roll a node back to a copy of its whole home, with its keys and counters."""

import json
from typing import NamedTuple

import feeds
import heads
import recovery
import repairs
import writes
from checks import ANSWER_SECONDS, CONVERGE_SECONDS, catch_up, eventually, heal, open_gates
from federation import Skip
from machines import Violation
from model import PUBLIC
from writer import Writer

LOST_VERSIONS = 4


class Forgotten(NamedTuple):
    """What a node has signed since its snapshot."""
    participants: list
    changed: list = []  # keys
    deleted: list = []


def copy_home(node):
    """The node must be stopped."""
    snapshot = node.federation.new_name("snapshot{}")
    node.site.shell("cp", "-a", node.home, snapshot)
    return snapshot


def take_snapshot(federation, participant, with_heartbeat_due=False):
    """A new feed key has a heartbeat due at once, so nobody needs a wrong clock."""
    node = participant.signer
    node.stop()
    if with_heartbeat_due:
        feeds.recover(federation, participant)
    snapshot = copy_home(node)
    node.start()
    catch_up(federation)
    return snapshot


def return_to(node, snapshot):
    """Leaves the node stopped. First notes its heads, to compare them with those it signs later."""
    heads.remember_histories([node], recovery.signed_at(node.federation, node))
    node.kill()
    node.site.shell("rm", "-r", node.home)
    node.site.shell("cp", "-a", snapshot, node.home)
    for source in node.sources.values():
        source.forget_entries()


def change_offers(writer, step):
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
    return Forgotten([writer.participant], changed=keys[1:], deleted=keys[:1])


def change_all_feeds(federation, step, writer):
    """Also those of the other participants that the node hosts."""
    participants, changed = [], []
    for participant in recovery.signed_at(federation, writer.node):
        key = f"urn:late:{participant}"
        if feeds.can_sign(federation, participant) and writes.publish_new(
                Writer(federation, participant, writer.node), step, key) == "done":
            participants.append(participant)
            changed.append(key)
    catch_up(federation)
    return Forgotten(participants, changed)


def publish_and_delete(writer, step):
    """The feed ends with the entries that it had in the snapshot."""
    key = writer.federation.new_name("urn:fleeting:{}")
    writes.publish_new(writer, step, key)
    writes.delete_by_command(writer, key)
    catch_up(writer.federation)
    return Forgotten([writer.participant], deleted=[key])


def check_has_signed(writer, incarnation):
    if repairs.versions(writer.node, [writer.participant])[writer.participant][0] != incarnation:
        raise Violation("8 unattended signing did not resume",
                        f"{writer.node} signs no heartbeat for {writer.participant}")


def await_heartbeat(writer):
    """The snapshot must have been taken with one due."""
    federation = writer.federation
    open_gates(federation, is_patient=False)
    listed = writer.node.must("participants", "--json", quiet=True).objects()
    incarnation = next(it["incarnation"] for it in listed
                       if it["participant"] == writer.participant.id)
    eventually(ANSWER_SECONDS, check_has_signed, writer, incarnation)
    catch_up(federation)
    return Forgotten([writer.participant])


def go_on(writer, step, is_heartbeat_due):
    """Signs what the rollback will undo."""
    kinds = ["changes", "publish and delete", *(["heartbeat"] if is_heartbeat_due else [])]
    kind = step.pick(kinds)
    if len(recovery.signed_at(writer.federation, writer.node)) > 1 and step.one_in(2):
        return change_all_feeds(writer.federation, step, writer)
    if kind == "heartbeat":
        return await_heartbeat(writer)
    return change_offers(writer, step) if kind == "changes" else publish_and_delete(writer, step)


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


def apply_remedy(writer, step, forgotten):
    """The key must not sign until the operator has acted."""
    federation, node = writer.federation, writer.node
    eventually(ANSWER_SECONDS, repairs.check_noticed, federation, node, forgotten.participants)
    feeds.check_cannot_sign(writer, step)
    report = repairs.keep_keys(federation, step, node, forgotten.participants)
    repairs.check_shown(node, report, forgotten.changed, forgotten.deleted)


def histories_of(node):
    return {it: heads.history(node, it) for it in recovery.signed_at(node.federation, node)}


def roll_back(federation, step, is_alone=False):
    participant = feeds.pick_signer(federation, step)
    node = participant.signer
    writer = Writer(federation, participant, node)
    is_heartbeat_due = is_alone or step.one_in(2)
    snapshot = take_snapshot(federation, participant, is_heartbeat_due)
    forgotten = go_on(writer, step, is_heartbeat_due)
    histories = histories_of(node)
    cursor, arrivals = node.get("/v1/changes?after=now")["cursor"], node.status()["arrivals"]

    return_to(node, snapshot)
    changed = change_elsewhere(federation, step, node)
    if is_alone:
        federation.cut_off(node)
    elif node.is_under_test() and step.one_in(2):
        feeds.check_cannot_sign(writer, step)  # the command starts the node
    node.start()
    if is_alone:
        feeds.watch(feeds.START_SECONDS + feeds.WATCH_SECONDS, feeds.check_same_branch, node,
                    histories)
    if is_alone and node.is_under_test():
        feeds.check_held_alone(writer, step, by_command=step.one_in(3))
    catch_up(federation)
    feeds.check_same_branch(node, histories)
    feeds.check_uncontested(federation)

    apply_remedy(writer, step, forgotten)
    # Until the node has counted as many arrivals again, it refuses the cursor.
    for _ in range(max(arrivals - node.status()["arrivals"], 1)):
        writes.publish_new(writer, step, f"urn:late:{participant}")
    catch_up(federation)
    if changed:
        check_cursor(node, cursor, changed)
    return "done"


def roll_back_alone(federation, step):
    """The node starts without peers, and with a heartbeat due."""
    return roll_back(federation, step, is_alone=True)


def roll_back_twice(federation, step):
    """The second time, the node has also forgotten its repair."""
    participant = feeds.pick_signer(federation, step)
    writer = Writer(federation, participant, participant.signer)
    snapshot = take_snapshot(federation, participant)
    for _ in range(2):
        forgotten = change_all_feeds(federation, step, writer)
        return_to(writer.node, snapshot)
        catch_up(federation)
        apply_remedy(writer, step, forgotten)
    writes.publish_new(writer, step, f"urn:late:{participant}")
    return "done"


def check_unconfirmed(node, histories):
    feeds.check_same_branch(node, histories)
    clock = node.must("clock", "--json", quiet=True).objects()[0]
    if clock["signing"] == "open" or clock["agreeing"]:
        raise Violation("8 own node was trusted", f"{node} reaches no other operator: {clock}")


def roll_back_with_standby(federation, step):
    """A hub and its standby return to the same moment, and at first reach only each other."""
    operator, standby = feeds.pick_hub_with_standby(federation, step)
    hub = operator.signer
    writer = Writer(federation, operator, hub)
    standby.stop()
    standby_snapshot = copy_home(standby)
    hub_snapshot = take_snapshot(federation, operator, with_heartbeat_due=True)
    forgotten = go_on(writer, step, is_heartbeat_due=True)
    histories = histories_of(hub)

    return_to(standby, standby_snapshot)
    return_to(hub, hub_snapshot)
    federation.cut_off(hub, standby)
    hub.start()
    standby.start()
    feeds.watch(feeds.START_SECONDS + feeds.WATCH_SECONDS, check_unconfirmed, hub, histories)
    feeds.check_held_alone(writer, step, by_command=step.one_in(3))
    catch_up(federation)
    apply_remedy(writer, step, forgotten)
    writes.publish_new(writer, step, f"urn:late:{operator}")
    return "done"


def check_same_head(node, other, participant):
    if recovery.head(node, participant) != recovery.head(other, participant):
        raise Violation("5 no convergence", f"{node} and {other} differ on {participant}")


def publish_only_to(writer, step, holder):
    """Only `holder` gets this version, and then stops. Returns the offer's key."""
    federation, key = writer.federation, writer.federation.new_name("urn:unheard:{}")
    federation.cut_off(writer.node, holder)
    writes.publish_new(writer, step, key)
    eventually(CONVERGE_SECONDS, check_same_head, holder, writer.node, writer.participant)
    holder.stop()
    return key


def pick_holder(federation, step):
    """Returns a participant, and a node that `repair` asks: a hub, or its own hub's standby."""
    if step.one_in(3):
        return feeds.pick_hub_with_standby(federation, step)
    participant = feeds.pick_signer(federation, step)
    return participant, step.pick(it for it in federation.members()
                                  if it.hub and it.operator != participant.signer.operator)


def roll_back_unheard(federation, step):
    """The newest version is only on a stopped node. It is lost, and `repair` must name the node."""
    participant, holder = pick_holder(federation, step)
    node = participant.signer
    writer = Writer(federation, participant, node)
    witness = step.pick(it for it in federation.members() if (it.hub or node.hub)
                        and it.operator not in (node.operator, holder.operator))
    federation.touched.add(holder)
    snapshot = take_snapshot(federation, participant)
    forgotten = change_all_feeds(federation, step, writer)
    key = publish_only_to(writer, step, holder)

    return_to(node, snapshot)
    heal(federation, but=holder)
    for it in forgotten.participants:
        eventually(CONVERGE_SECONDS, check_same_head, node, witness, it)
    eventually(ANSWER_SECONDS, repairs.check_noticed, federation, node, forgotten.participants)
    node.confirm_clock()  # it may have a single peer
    participants = feeds.out_of_step(federation, node)
    before, keys = repairs.versions(node, participants), repairs.feed_keys(node)
    answer = repairs.run(node, "--keep-key")
    report = answer.text
    if f"(node {holder.key[:12]}) has not answered" not in report:
        raise Violation("10 loss was not announced", f"{node} does not name {holder}:\n{report}")
    if answer.status != 0:  # too few nodes have answered
        report += repairs.must(node, "--keep-key", "--caught-up")
        for source in node.sources.values():
            source.restored = True
    # Now and then the relay lets a message through a link that has just been cut.
    if f'"{key}"' not in node.must("list", "--json", quiet=True).text:
        writer.change(("offer", key), "done", lambda _: None)
    repairs.continued(federation, node, before, keys, report)

    # Without the skip, this version would have the number of the lost one.
    writes.publish_new(writer, step, f"urn:late:{participant}")
    repairs.check_aftermath(federation, node, participants)
    return "done"
