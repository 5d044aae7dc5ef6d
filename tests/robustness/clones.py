"""An operation that runs a copy of a node beside the original."""

import contextlib

import feeds
import readers
import writes
from checks import CONVERGE_SECONDS, catch_up, eventually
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
    for version, head in feeds.history(node, participant).items():
        if version not in versions:
            raise Violation("8 cloned node signed by itself",
                            f"{node} signed {feeds.describe(participant, head)}")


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
    copy.start()
    if node.has_gate():  # the two take links from each other, so the copy might wait 30 s
        copy.run("clock", "--confirm")
    eventually(CONVERGE_SECONDS, check_noticed, node)
    copy.stop()
    federation.site.shell("rm", "-r", copy.home)
    catch_up(federation)
    feeds.check_uncontested(federation)

    # The node cannot know that the copy has stopped.
    versions = feeds.history(node, operator)
    cause_unattended_work(federation, step, node)
    catch_up(federation)
    feeds.watch(feeds.WATCH_SECONDS, check_silent, node, operator, versions)
    node.must("clock", "--confirm")
    feeds.recover_overtaken(federation, node)
    return "done"
