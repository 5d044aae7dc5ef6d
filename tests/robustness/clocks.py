"""Operations that give nodes a wrong clock for a few seconds."""

import time

import feeds
import heads
import repairs
import snapshots
import writes
from checks import (ANSWER_SECONDS, CONVERGE_SECONDS, catch_up, check_gate_open, eventually,
                    open_gates)
from federation import Skip
from machines import Violation
from writer import Writer

MINUTE, HOUR, DAY = 60, 3600, 86400
# A heartbeat is due after 6 hours, and a charter is pinned after 14 days.
AHEAD, BEHIND = (8 * HOUR, 20 * DAY), (-HOUR, -2 * DAY)
HOLD_SECONDS = 30  # after a gap, no node signs by itself for this long
BOOT_SECONDS = 6  # until NTP corrects a machine that has booted
# The clocks before and after a suspend. They are a gap apart, but neither is that far from the
# right time, so the test can go on with the dates that were signed.
BEFORE_SUSPEND, AFTER_SUSPEND = -270, 40


def pinned_version(node):
    return (node.status().get("governance") or {}).get("settled_version")


def check_gate_closed(node):
    if node.status().get("signing") == "open":
        raise Violation("8 wrong clock was trusted", f"{node} signs by itself")


def check_harmless(federation, node, pinned):
    feeds.check_dates(federation, node)
    check_gate_closed(node)
    if pinned_version(node) != pinned:
        raise Violation("8 charter was pinned early", f"{node} had version {pinned}, "
                        f"and now has {pinned_version(node)}")


def prepare(federation, step):
    if not federation.skew:
        raise Skip
    participant = feeds.pick_signer(federation, step)
    participant.signer.set_clock(0, federation.skew)
    return participant, participant.signer


def let_jump(federation, nodes):
    """Restarts those daemons whose clock the test cannot set yet."""
    for node in nodes:
        node.set_clock(0, federation.skew)
        if not node.can_jump:
            node.restart()
    catch_up(federation)
    open_gates(federation, is_patient=False)


def correct_clocks(federation, nodes):
    """The nodes must go on without their operators' help, and so must the peers that they may have
    outvoted."""
    for node in nodes:
        node.set_clock(0, federation.skew)
    catch_up(federation)
    for node in federation.members():
        if node in nodes or len(nodes) > 1:
            eventually(CONVERGE_SECONDS, check_gate_open, node)
    for node in nodes:
        feeds.check_dates(federation, node)


def publish(federation, step, participant, accepted=None):
    """A command must succeed, and must not use a time that is ahead."""
    writes.publish_new(Writer(federation, participant, participant.signer), step,
                       step.pick(writes.keys_in(participant, "roads")), accepted=accepted)
    feeds.check_dates(federation, participant.signer)


def jump(federation, step):
    """The clock of a running node jumps one way and then the other."""
    participant, node = prepare(federation, step)
    if not node.can_jump:
        node.restart()
        correct_clocks(federation, [node])
    pinned = pinned_version(node)
    if step.one_in(2):
        federation.cut_off(node)
    for seconds in step.shuffled([step.pick(AHEAD), step.pick(BEHIND)]):
        node.set_clock(seconds, federation.skew)
        feeds.watch(feeds.WATCH_SECONDS, check_harmless, federation, node, pinned)
        publish(federation, step, participant)
    correct_clocks(federation, [node])
    return "done"


def start_wrong(federation, step):
    participant, node = prepare(federation, step)
    pinned = pinned_version(node)
    node.stop()
    if is_alone := step.one_in(2):
        federation.cut_off(node)
    node.set_clock(step.pick(BEHIND if step.one_in(3) else AHEAD), federation.skew)
    node.start()
    feeds.watch(feeds.START_SECONDS + feeds.WATCH_SECONDS, check_harmless, federation, node, pinned)
    publish(federation, step, participant, "unconfirmed" if is_alone else None)
    correct_clocks(federation, [node])
    return "done"


def pick_for_wrong_clock(federation, step, fits=bool):
    if not federation.skew:
        raise Skip
    return feeds.pick_signer(federation, step, fits)


def check_state(node, wanted):
    signing = node.status()["signing"]
    if signing != wanted:
        raise Violation("8 wrong state of signing", f"{node} has {signing} instead of {wanted}")


def other_hubs(federation, node):
    return [it for it in federation.members() if it.hub and it.operator != node.operator]


def publish_ahead(federation, step):
    """The clock is ahead by too little to look absurd, and by enough for peers to hold a head back.
    They must get the change while the clock is still wrong."""
    participant = pick_for_wrong_clock(federation, step)
    node = participant.signer
    hub = step.pick(other_hubs(federation, node))
    if not node.can_jump or step.one_in(2):
        node.stop()
    node.set_clock(25 * MINUTE, federation.skew)
    if not node.process:
        node.start()
    eventually(CONVERGE_SECONDS, check_state, node, "clock_ahead")
    publish(federation, step, participant)
    eventually(ANSWER_SECONDS, snapshots.check_same_head, hub, node, participant)
    answer = repairs.run(node, "--yes", "--keep-key")
    if answer.status != repairs.PROBLEMS_LEFT or node.status()["signing"] != "clock_ahead":
        raise Violation("10 script resumed signing", f"at {node}:\n{answer.text}")
    correct_clocks(federation, [node])
    return "done"


def check_votes(node, wrong_peers, seconds):
    """The node's own clock has a vote, and wins a tie. Operators whose checkpoints it has seen have
    votes too, so their number must come from the node."""
    clock = node.must("clock", "--json", quiet=True).objects()[0]
    operators = {node.federation.participants[it.operator].id for it in wrong_peers}
    if {it["participant"] for it in clock["differing"]} != operators:
        raise Violation("8 wrong clock was not named", f"{wrong_peers} differ; {node} has {clock}")
    if clock["disagreeing"] <= clock["agreeing"] + 1:
        allowed = {"open"}
    else:
        allowed = {"clock_ahead" if seconds < 0 else "unconfirmed"}
        allowed |= {"open"} if node.may_outvote_peers else set()
    if clock["signing"] not in allowed:
        raise Violation("8 wrong state of signing", f"{node} has {clock} instead of {allowed}")


def mislead(federation, step):
    """One of a node's two hubs gets a wrong clock, and then the other."""
    participant = pick_for_wrong_clock(
        federation, step, lambda it: not it.signer.hub
        and len({hub.operator for hub in other_hubs(federation, it.signer)}) == 2
        and sum(node.hub for node in federation.members()) == 2)
    node, seconds = participant.signer, step.pick([HOUR, -HOUR])
    hubs = step.shuffled(other_hubs(federation, node))
    federation.touched.update(hubs)
    let_jump(federation, hubs)
    node.restart()  # so that it forgets the checkpoints that it has seen
    eventually(CONVERGE_SECONDS, check_gate_open, node)
    for count, hub in enumerate(hubs, 1):
        hub.set_clock(seconds, federation.skew)
        eventually(CONVERGE_SECONDS, check_votes, node, hubs[:count], seconds)
        publish(federation, step, participant)
    correct_clocks(federation, hubs)
    return "done"


def check_held(nodes, since):
    """On a busy machine, the hold may be over before a node is asked."""
    for node in nodes:
        if node.status()["signing"] == "open" and time.monotonic() < since + HOLD_SECONDS - 1:
            raise Violation("8 wrong clock was trusted", f"{node} signs by itself "
                            f"{time.monotonic() - since:.0f} s after a gap")


def boot_all_ahead(federation, step):
    """All clocks agree, and are wrong."""
    pick_for_wrong_clock(federation, step)
    nodes = sorted(federation.members(), key=lambda it: not it.hub)
    federation.touched.update(nodes)
    seconds, pinned = step.pick(AHEAD), {it: pinned_version(it) for it in nodes}
    for node in nodes:
        node.stop()
        node.set_clock(seconds, federation.skew)
    booted_at = time.monotonic()
    for node in nodes:
        node.start()
    time.sleep(max(booted_at + BOOT_SECONDS - time.monotonic(), 0))
    check_held(nodes, booted_at)
    correct_clocks(federation, nodes)
    for node in nodes:
        heads.check_latest(federation, node)
        if pinned_version(node) != pinned[node]:
            raise Violation("8 charter was pinned early", f"{node} had version {pinned[node]}")
    return "done"


def suspend_all(federation, step):
    """Nobody has a confirmed clock afterwards, and yet all must sign again after the hold."""
    # A clock that is behind would revive a certificate that has just expired.
    if any(it.expired_at for it in federation.model.feeds.values()):
        raise Skip
    participant = pick_for_wrong_clock(federation, step)
    nodes = sorted(federation.members(), key=lambda it: not it.hub)
    federation.touched.update(nodes)
    for node in nodes:
        node.stop()
        node.set_clock(BEFORE_SUSPEND, federation.skew)
    catch_up(federation)
    open_gates(federation, is_patient=False)
    for node in nodes:
        node.pause(True)
    for node in nodes:
        node.set_clock(AFTER_SUSPEND, federation.skew)
    resumed_at = time.monotonic()
    for node in nodes:
        node.pause(False)
    check_held(nodes, resumed_at)
    publish(federation, step, participant)
    time.sleep(max(resumed_at + HOLD_SECONDS - 5 - time.monotonic(), 0))
    check_held(nodes, resumed_at)
    for node in nodes:
        eventually(CONVERGE_SECONDS, check_gate_open, node)
    correct_clocks(federation, nodes)
    return "done"
