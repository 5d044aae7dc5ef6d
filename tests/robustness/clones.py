"""Operations that run a copy of a node beside the original."""

import contextlib
import time

import feeds
import heads
import readers
import repairs
import snapshots
import writes
from checks import CONVERGE_SECONDS, catch_up, eventually, open_gates
from federation import Skip
from machines import Machine, Violation
from model import MEMBERS
from writer import Writer


def copy_machine(federation, node):
    """The node must be stopped. The copy announces the same address, but listens on its own."""
    copy = Machine(federation.site, federation.new_name(f"{node}-copy{{}}"), node.program, False)
    federation.site.shell("cp", "-a", node.home, copy.home)
    copy.configure()
    if node.hub:
        federation.site.shell("sed", "-i", f"s|{node.listen}|{copy.listen}|",
                              f"{copy.home}/fedcat.yaml")
    return copy


def check_noticed(node):
    conditions, signing = node.conditions(), node.status().get("signing")
    if "node_cloned" not in conditions or signing != "cloned":
        raise Violation("8 clone was not noticed",
                        f"{node} has the conditions {sorted(conditions)}, and signing is {signing}")


def cause_unattended_work(federation, step, node):
    """A provider gives its groups' keys to a reader's new reading key by itself."""
    with contextlib.suppress(Skip):
        reader = step.pick(it for it in federation.providers()
                           if it.signer is not node and feeds.can_sign(federation, it))
        readers.replace_key(Writer(federation, reader, reader.signer), step)
        federation.end_step()


def check_silent(node, participant, versions):
    for version, head in heads.history(node, participant).items():
        if version not in versions:
            raise Violation("8 cloned node signed by itself",
                            f"{node} signed {heads.describe(participant, head)}")


def run_clone(federation, step):
    """Only a node with its operator's feed key signs the checkpoints that give a copy away. Until
    then both might harvest, so the node has no sources."""
    operator = feeds.pick_signer(
        federation, step, lambda it: it.key_name == "operator" and not it.signer.sources)
    node = operator.signer
    writes.publish_new(Writer(federation, operator, node), step, f"urn:cloned:{operator}", MEMBERS)
    node.stop()
    copy = copy_machine(federation, node)
    copy.change_setting("checkpoint_seconds", 1)
    node.start()
    node.cloned_process = node.process
    # An overdue checkpoint must come first, or the copy may be the one that notices and stops.
    catch_up(federation)
    open_gates(federation, is_patient=False)
    time.sleep(feeds.WATCH_SECONDS)
    copy.start()
    copy.run("clock", "--confirm")  # the two take links from each other, so it might wait 30 s
    eventually(CONVERGE_SECONDS, check_noticed, node)
    copy.stop()
    federation.site.shell("rm", "-r", copy.home)
    catch_up(federation)
    feeds.check_uncontested(federation)

    # The node cannot know that the copy has stopped.
    versions = heads.history(node, operator)
    cause_unattended_work(federation, step, node)
    catch_up(federation)
    feeds.watch(feeds.WATCH_SECONDS, check_silent, node, operator, versions)
    resume_after_copy(federation, node)
    return "done"


def resume_after_copy(federation, node):
    """Only a person can say that the copy has stopped."""
    answer = repairs.run(node, "--yes", "--keep-key")
    if answer.status != repairs.PROBLEMS_LEFT or node.status()["signing"] != "cloned":
        raise Violation("10 script resumed signing", f"at {node}:\n{answer.text}")
    participants = feeds.out_of_step(federation, node)
    before, keys = repairs.versions(node, participants), repairs.feed_keys(node)
    report = repairs.must_at_terminal(node)
    node.may_outvote_peers = True
    repairs.continued(federation, node, before, keys, report)
    repairs.check_aftermath(federation, node, participants)


def check_copy_is_stopped(copy, participants):
    status = copy.run("status", "--json", quiet=True).objects()[0]
    if {it.id for it in participants} - {it["participant"] for it in status["unusable_keys"]}:
        raise Violation("8 rollback was not noticed", f"{copy} has {status['unusable_keys']}")


def start_old_snapshot(federation, step):
    """Somebody tries a snapshot while the original runs. It must not take the feeds over."""
    participant = feeds.pick_signer(federation, step, lambda it: not it.signer.sources)
    node = participant.signer
    writer = Writer(federation, participant, node)
    node.stop()
    copy = copy_machine(federation, node)
    node.start()
    node.cloned_process = node.process
    catch_up(federation)
    participants = snapshots.change_all_feeds(federation, step, writer).participants

    copy.start()
    eventually(CONVERGE_SECONDS, check_copy_is_stopped, copy, participants)
    copy.run("clock", "--confirm")  # the two take links from each other, so it might wait 30 s
    answer = repairs.run(copy, "--yes")
    feeds.watch(feeds.WATCH_SECONDS, check_copy_is_stopped, copy, participants)
    copy.stop()
    federation.site.shell("rm", "-r", copy.home)
    catch_up(federation)
    if answer.status != repairs.PROBLEMS_LEFT or feeds.out_of_step(federation, node):
        raise Violation("10 feed was continued without the statement", f"{copy}:\n{answer.text}")
    if node.status()["signing"] == "cloned":
        resume_after_copy(federation, node)
    writes.publish_new(writer, step, f"urn:late:{participant}")
    repairs.check_aftermath(federation, node, participants)
    return "done"
