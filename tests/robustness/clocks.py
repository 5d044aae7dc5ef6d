"""Operations that give one node a wrong clock for a few seconds."""

import feeds
import writes
from checks import CONVERGE_SECONDS, catch_up, check_gate_open, eventually
from federation import Skip
from machines import Violation
from writer import Writer

HOUR, DAY = 3600, 86400
# A heartbeat is due after 6 hours, and a charter is pinned after 14 days.
AHEAD, BEHIND = (8 * HOUR, 20 * DAY), (-HOUR, -2 * DAY)


def pinned_version(node):
    return (node.status().get("governance") or {}).get("settled_version")


def check_gate_closed(node):
    if node.has_gate() and node.status().get("signing") == "open":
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


def correct_clock(federation, node):
    """The node must go on without its operator's help."""
    node.set_clock(0, federation.skew)
    catch_up(federation)
    if node.has_gate():
        eventually(CONVERGE_SECONDS, check_gate_open, node)
    feeds.check_dates(federation, node)


def jump(federation, step):
    """The clock of a running node jumps one way and then the other. A command that is given while
    it is ahead must succeed, and must not use that time."""
    participant, node = prepare(federation, step)
    if not node.can_jump:
        node.stop()
        node.start()
        correct_clock(federation, node)
    pinned = pinned_version(node)
    if step.one_in(2):
        federation.cut_off(node)
    for seconds in step.shuffled([step.pick(AHEAD), step.pick(BEHIND)]):
        node.set_clock(seconds, federation.skew)
        feeds.watch(feeds.WATCH_SECONDS, check_harmless, federation, node, pinned)
        if seconds > 0:
            writes.publish_new(Writer(federation, participant, node), step,
                               step.pick(writes.keys_in(participant, "roads")))
            feeds.check_dates(federation, node)
    correct_clock(federation, node)
    return "done"


def start_wrong(federation, step):
    """No command is given meanwhile: a node that has never had the right time would sign it."""
    _, node = prepare(federation, step)
    pinned = pinned_version(node)
    node.stop()
    if step.one_in(2):
        federation.cut_off(node)
    node.set_clock(step.pick(BEHIND if step.one_in(3) else AHEAD), federation.skew)
    node.start()
    feeds.watch(feeds.START_SECONDS + feeds.WATCH_SECONDS, check_harmless, federation, node, pinned)
    correct_clock(federation, node)
    return "done"
