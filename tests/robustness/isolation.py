"""Operations in which a node reaches no other operator."""

import contextlib
import time
from pathlib import Path

import feeds
import sources
import writes
from checks import CONVERGE_SECONDS, catch_up, check_gate_open, eventually, heal, open_gates
from federation import Skip
from machines import Violation
from model import PUBLIC
from portal import Settings
from writer import Writer

ALONE_SECONDS = 8  # the setting sign_alone_after
RUN_SECONDS = 5  # a node without peers signs nothing in its first 3
RUNS_MAX = 8


def is_harvesting(node):
    """A node runs each harvest in a child process."""
    for children in Path(f"/proc/{node.process.pid}/task").glob("*/children"):
        with contextlib.suppress(OSError):  # a thread or a child has just ended
            for child in children.read_text().split():
                if b"\0source\0run\0" in Path(f"/proc/{child}/cmdline").read_bytes():
                    return True
    return False


def has_harvested(writer):
    key = sources.portal_keys(writer.participant)[0]
    return key in writer.node.must("list", "--json", quiet=True).text


def check_harvested(writer):
    if not has_harvested(writer):
        raise Violation("8 a harvest without a peer did not end", f"at {writer.node}")


def starts_harvest_within(seconds, writer):
    """The harvest need not end in that time: it has a low priority, and the machine may be busy."""
    deadline = time.monotonic() + seconds
    while time.monotonic() < deadline:
        if is_harvesting(writer.node) or has_harvested(writer):
            return True
        time.sleep(0.5)
    return False


def restart_often(federation, step):
    """No run lasts as long as `sign_alone_after`, but together they do, so a harvest must come."""
    participant = feeds.pick_signer(federation, step, lambda it: not it.portal)
    node = participant.signer
    writer = Writer(federation, participant, node)
    if not writer.feed.can_restrict(PUBLIC):
        raise Skip
    node.stop()
    sources.add_source(writer, step, [Settings(False, PUBLIC)])
    node.change_setting("sign_alone_after", f"{ALONE_SECONDS} s")
    federation.cut_off(node)
    for _ in range(RUNS_MAX):
        node.restart()
        if starts_harvest_within(RUN_SECONDS, writer):
            break
    else:
        raise Violation("8 restarts held back a harvest", f"{node} has run {RUNS_MAX} times")
    eventually(CONVERGE_SECONDS, check_harvested, writer)
    if node.status()["signing"] == "open":
        raise Violation("8 gate opened without a peer", f"at {node}")
    node.change_setting("sign_alone_after", None)
    node.restart()
    catch_up(federation)
    return "done"


def check_freeze_is_held(federation, node, participant):
    name = federation.new_name("decision{}.fcr")
    answer = node.run("revoke", participant.id, "--freeze", "--reason", "test",
                      *federation.governor_options(), "-o", name)
    if answer.status != 3 or (federation.site.folder / name).exists():
        raise Violation("8 freeze was drafted without a peer", f"at {node}:\n{answer.text}")


def publish_alone(federation, step):
    """The node is cut off, and stopped or restarted. The write is forced, or waits for a peer."""
    participant = feeds.pick_signer(federation, step, lambda it: it.signer.is_under_test())
    node, key = participant.signer, f"urn:late:{participant}"
    writer = Writer(federation, participant, node)
    node.stop()
    federation.cut_off(node)
    if step.one_in(2):
        node.start()
    feeds.check_held_alone(writer, step)
    if node.process:
        check_freeze_is_held(federation, node, federation.participants["Far"])
    if step.one_in(2):
        return writes.publish_new(writer, step, key, accepted="unconfirmed")
    node.stop()
    heal(federation, but=node)
    return writes.publish_new(writer, step, key)


def set_checkpoint_seconds(federation, nodes, seconds):
    for node in nodes:
        node.change_setting("checkpoint_seconds", seconds)
        node.restart()
    catch_up(federation)
    open_gates(federation, is_patient=False)


def reach_own_hub(federation, step):
    """A standby hears other operators only through their checkpoints, which its hub passes on."""
    operator, standby = feeds.pick_hub_with_standby(federation, step)
    others = step.shuffled(it.signer for it in federation.providers()
                           if it.key_name == "operator" and it is not operator
                           and feeds.can_sign(federation, it))
    witnesses = sorted(others, key=lambda it: it.hub)[:2]  # a hub's restart takes longer
    if not witnesses:
        raise Skip
    federation.touched.update(witnesses)
    set_checkpoint_seconds(federation, witnesses, 1)
    standby.stop()
    federation.site.note(f"# {standby} can reach only {operator.signer}")
    federation.site.links.update({frozenset((standby, it)): "cut" for it in federation.nodes
                                  if it is not operator.signer})
    standby.start()
    eventually(CONVERGE_SECONDS, check_gate_open, standby)
    set_checkpoint_seconds(federation, witnesses, None)
    return "done"
