"""Operations that put a feed out of step without a rollback: a thief, and a lost counter."""

import itertools
import json

import feeds
import repairs
import snapshots
import writes
from checks import catch_up
from documents import document
from machines import Violation
from model import PUBLIC
from writer import Writer

# The command writes files with the first two groups, and talks to its node with the third.
WRITING_CALLS = "write,pwrite64,writev", "fsync,fdatasync", "sendto,sendmsg"


def pick_writer(federation, step, fits=bool):
    """Its feed has a version by the current key, without which no key can be kept."""
    participant = feeds.pick_signer(federation, step, fits)
    writer = Writer(federation, participant, participant.signer)
    writes.publish_new(writer, step, f"urn:late:{participant}")
    catch_up(federation)
    return writer


def key_files(writer, suffix):
    keys = writer.federation.site.folder / writer.node.home / "keys"
    return sorted(f"{writer.node.home}/keys/{it.name}"
                  for it in keys.glob(f"feed-{writer.participant.key_name}.key{suffix}"))


# -- a thief --------------------------------------------------------------------------------------

def copy_key(writer):
    """Returns the path of the copy, which has its counter beside it."""
    site, folder = writer.federation.site, writer.federation.new_name("thief{}")
    site.shell("mkdir", "-m", "700", folder)
    site.shell("cp", "-a", *key_files(writer, ""), *key_files(writer, ".count?"), folder)
    return f"{folder}/feed-{writer.participant.key_name}.key"


def forge(writer, step, stolen_key):
    """The thief publishes through another node. Returns the offer's key once all nodes have it."""
    federation, participant = writer.federation, writer.participant
    other = step.pick(it for it in federation.members()
                      if it is not writer.node and it.is_under_test())
    key = federation.new_name("urn:forged:{}")
    marker = federation.new_marker(step, participant, key)
    offer = federation.site.write("offer.json", json.dumps(document(key, marker)))
    other.must("prepare", "-p", participant.id, offer, "--public", "-o", "forged.prepared")
    other.must("sign", "forged.prepared", "--key", stolen_key, "-o", "forged.signed")
    other.must("submit", "forged.signed")
    writer.put(key, marker, PUBLIC, "done")
    catch_up(federation)
    return key


def forge_during_question(writer, step, stolen_key):
    """The yes covers only the versions that were shown."""
    node, participant, forged, before = writer.node, writer.participant, [], {}

    def answer():
        forged.append(forge(writer, step, stolen_key))
        before.update(repairs.versions(node, [participant]))
        return "yes"

    repairs.await_problem(writer.federation, node, [participant])
    result = node.converse(["repair", "--wait", repairs.WAITS[0]], answer)
    if len(forged) == 1 and (result.status != repairs.PROBLEMS_LEFT
                             or repairs.versions(node, [participant]) != before):
        raise Violation("10 yes covered a version that was not shown", f"{node}:\n{result.text}")
    return forged


def may_be_robbed(federation, participant):
    """The node signs nothing by itself, which would fork the feed. All its feeds can recover."""
    node = participant.signer
    return not node.sources and all(
        feeds.can_sign(federation, it) and not it.left
        for it in federation.participants.values() if it.signer is node)


def steal_key(federation, step):
    """The operator keeps the key by mistake. The thief's next version stops the feed again."""
    writer = pick_writer(federation, step, lambda it: may_be_robbed(federation, it))
    node, participant = writer.node, writer.participant
    stolen_key = copy_key(writer)
    forged = [forge(writer, step, stolen_key)]
    forged += forge_during_question(writer, step, stolen_key)
    report = repairs.keep_keys(federation, step, node, [participant])
    repairs.check_shown(node, report, changed=forged)

    catch_up(federation)
    forge(writer, step, copy_key(writer))
    repairs.await_problem(federation, node, [participant])
    feeds.check_cannot_sign(writer, step)
    repairs.replace_stolen_keys(federation, node)
    writes.publish_new(writer, step, f"urn:late:{participant}")
    return "done"


# -- a lost counter -------------------------------------------------------------------------------

def remove_counter(writer, step):
    if step.one_in(2):
        writer.node.stop()
    writer.federation.site.shell("rm", *key_files(writer, ".count?"))


def lose_counter(federation, step):
    writer = pick_writer(federation, step)
    remove_counter(writer, step)
    repairs.await_problem(federation, writer.node, [writer.participant])
    feeds.check_cannot_sign(writer, step)
    repairs.keep_keys(federation, step, writer.node, [writer.participant])
    writes.publish_new(writer, step, f"urn:late:{writer.participant}")
    return "done"


def kill_repair(federation, step):
    """Kills the command at its first write, in the next run at its second, and so on."""
    writer = pick_writer(federation, step)
    node = writer.node
    if step.one_in(2):
        remove_counter(writer, step)
    else:
        snapshot = snapshots.take_snapshot(federation, writer.participant)
        snapshots.change_all_feeds(federation, step, writer)
        snapshots.return_to(node, snapshot)
    participants = repairs.await_problem(federation, node, [writer.participant])
    before, keys = repairs.versions(node, participants), repairs.feed_keys(node)
    calls, report = step.pick(WRITING_CALLS), ""
    for count in itertools.count(1):
        answer = node.run_until_call(["repair", "--keep-key", "--wait", repairs.WAITS[0]],
                                     calls, count)
        report += answer.text
        if answer.status is not None:
            break
    report += repairs.must(node, "--keep-key")
    repairs.continued(federation, node, before, keys, report)
    repairs.check_aftermath(federation, node, participants)
    writes.publish_new(writer, step, f"urn:late:{writer.participant}")
    return "done"
