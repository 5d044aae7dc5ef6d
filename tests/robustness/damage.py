"""Operations that flip bits in the documents that a node stores."""

import collections
import mmap
import re
import shutil
import signal
import struct

import feeds
import heads
import repairs
import writes
from checks import ANSWER_SECONDS, CONVERGE_SECONDS, catch_up, eventually, open_gates, settle
from federation import key_hash
from machines import Violation
from model import PUBLIC
from writer import Writer

DOCUMENTS = 3
BAN = "is dishonest"  # in the log of the node that bans a peer


def entries(node):
    """What the node lists, by participant id and key."""
    return {(it["participant"], it["key"]): it
            for it in node.must("list", "--json", quiet=True).objects()}


def held_by_all(nodes):
    """The participant id and key of each document that all these nodes store."""
    return set.intersection(*({name for name, it in entries(node).items()
                               if it["content"] == "present" and not it["hidden"]}
                              for node in nodes))


def is_listed_in_page(data, offset):
    """Whether an LMDB page lists a row at this offset of the file.

    The free space of a page holds remains of earlier rows, which other rows overwrite in part. A
    page's list starts at byte 16, and bytes 12 and 13 say where it ends."""
    page = offset - offset % mmap.PAGESIZE
    end = min(int.from_bytes(data[page + 12:page + 14], "little"), mmap.PAGESIZE)
    return (offset - page,) in struct.iter_unpack("<H", data[page + 16:page + end - end % 2])


def flip_bit(node, step, key):
    """Damages the key's document, also in stale pages. Returns whether it found a small one.

    An LMDB row has its value's size in 4 bytes, 2 bytes of flags and its key's size in 2. A
    document's key is 4 bytes and the hash. Its value is the byte 1 and the text, or the byte 2 and
    a zstd frame."""
    row = re.compile(rb"(?=(..)\0\0\0\0\x24\0....%s(\x01|\x02\x28\xb5\x2f\xfd))"
                     % re.escape(bytes.fromhex(key_hash(key))), re.DOTALL)
    percent, bit = step.pick(range(20, 100)), step.pick(range(8))
    with open(node.site.folder / node.home / "store/data.mdb", "r+b") as file:
        data = file.read()
        offsets = [it.start(2) + int.from_bytes(it[1], "little") * percent // 100
                   for it in row.finditer(data) if is_listed_in_page(data, it.start())]
        for offset in offsets:
            node.site.note(f"# flip bit {bit} of byte {offset} in the store of {node}: {key}")
            file.seek(offset)
            file.write(bytes([data[offset] ^ (1 << bit)]))
    return bool(offsets)


def count_damage(node):
    """This verifies a copy, so that the node does not learn of the damage."""
    home, node.home = node.home, f"{node}/verified"
    shutil.copytree(node.site.folder / home, node.site.folder / node.home)
    count = node.run("verify", "--json", quiet=True).objects()[0]["count"]
    shutil.rmtree(node.site.folder / node.home)
    node.home = home
    return count


def damage(node, step, documents):
    """Stops the node. Some bits of a zstd frame mean nothing, so this may need several flips."""
    node.stop()
    count = 0
    for _, key in documents:
        before = count
        while count == before and flip_bit(node, step, key):
            count = count_damage(node)
        if count == 0:
            raise ValueError(f"the test does not find {key} in the store of {node}")


def with_others(step, document, node, source):
    """Adds other documents that the sound node `source` has too, restricted ones among them."""
    keys = collections.Counter(key for _, key in entries(node))
    # flip_bit cannot tell feeds apart that use the same key.
    others = (it for it in held_by_all([node, source]) - {document} if keys[it[1]] == 1)
    return [document, *step.shuffled(others)[:DOCUMENTS - 1]]


def start_damaged(node):
    node.start()
    node.damaged_process = node.process


def read_document(node, document):
    return node.request("GET", f"/v1/participants/{document[0]}/entries/{key_hash(document[1])}",
                        token=node.token("guest"), quiet=True)


def check_reader(node, document, original):
    answer = read_document(node, document)
    if answer.status != 503 and answer != original:
        raise Violation("9 damaged document was served", f"{document[1]} at {node}: {answer}")


def check_reported(node):
    if not node.conditions() & {"store_damaged", "store_repaired"}:
        raise Violation("9 damage was not reported", f"{node} has only {node.conditions()}")


def check_healed(node, was_reported):
    """`verify` comes last, because it would tell the node of the damage. The node reports only
    what it heals by itself, and not what `repair` has reported and mended."""
    conditions = node.conditions()
    if "store_damaged" in conditions or not (was_reported or "store_repaired" in conditions):
        raise Violation("9 damage was not healed", f"{node} has the conditions {conditions}")
    answer = node.run("verify", quiet=True)
    if answer.status != 0:
        raise Violation("9 damage was not healed", f"at {node}:\n{answer.text}")


def bans(federation):
    return {(node, line) for node in federation.nodes
            for line in node.log.read_text(errors="replace").splitlines() if BAN in line}


def check_not_banned(federation, earlier_bans):
    for node, line in bans(federation) - earlier_bans:
        raise Violation("6 damaged node was banned", f"{node} logs: {line}")


def check_outcome(federation, node, earlier_bans, was_reported=False):
    catch_up(federation)
    eventually(CONVERGE_SECONDS, check_healed, node, was_reported)
    check_not_banned(federation, earlier_bans)


def flip_bits(federation, step):
    """A reader, a command or the background check meets the damage."""
    settle(federation, step)
    source = step.pick(it for it in federation.members() if it.hub)
    node = step.pick(it for it in federation.members() if it is not source)
    offers = {(it.id, key) for it in federation.providers() if not federation.feed(it).revoked
              for key in writes.live_offers(federation, it) if key != it.large_key}
    documents = with_others(step, step.pick(offers & held_by_all([node, source])), node, source)
    federation.touched.add(node)
    original, earlier_bans = read_document(node, documents[0]), bans(federation)
    finder = step.pick(["reader", "verify", "backup", "background", "repair"])
    damage(node, step, documents)
    if finder == "background":
        node.change_setting("verify_every", 1)
    start_damaged(node)
    was_reported = False
    if finder == "reader":
        check_reader(node, documents[0], original)
    elif finder == "repair":
        catch_up(federation)
        open_gates(federation, is_patient=False)
        was_reported = "the database is damaged" in repairs.must(node, "--yes")
    elif finder != "background":  # both may fail, so they are run quietly
        words = [finder] if finder == "verify" else \
            [finder, "--keep", "1", federation.new_name("series{}")]
        federation.site.note(node.command_line(words))
        node.run(*words, quiet=True)
    check_outcome(federation, node, earlier_bans, was_reported)
    if read_document(node, documents[0]) != original:
        raise Violation("9 damage was not healed", f"{documents[0][1]} at {node} has changed")
    if finder == "repair":
        repairs.check_second_run(node)
    if finder == "background":
        node.change_setting("verify_every", None)
        node.signal(signal.SIGHUP)
    return "done"


def check_gone(node, document):
    listed = entries(node).get(document)
    if listed and listed["content"] == "present" or read_document(node, document).status == 200:
        raise Violation("9 healing brought a document back", f"{node} has {listed}")


def check_arrived(nodes, document, version):
    for node in nodes:
        listed = entries(node).get(document, {})
        if (listed.get("version"), listed.get("content")) != (version, "present"):
            raise Violation("5 no convergence", f"{node} lacks {document[1]}")


def check_served(latecomer, provider, version, earlier_bans):
    """The latecomer gets the feed's version, although not the damaged document."""
    check_not_banned(latecomer.federation, earlier_bans)
    if version not in heads.history(latecomer, provider):
        raise Violation("5 no convergence", f"{latecomer} lacks version {version} of {provider}")


def remove(writer, step, node, key):
    """Deletes the offer, or takes it down at the node."""
    if step.one_in(2):
        writes.delete_by_command(writer, key)
    else:
        node.must("takedown", writer.participant.id, key, "--local", "--reason", "test")
        hidden_at = writer.federation.model.hidden_at
        hidden_at.setdefault((writer.participant.name, key), set()).add(node)


def flip_bits_alone(federation, step):
    """A hub cannot reach a sound copy, and its only peer is a node that lacks a damaged offer. That
    offer is then removed, before the others can be healed."""
    provider = feeds.pick_signer(federation, step)
    writer, members = Writer(federation, provider, provider.signer), federation.members()
    hub, source = step.pick((one, other) for one in members for other in members
                            if one.hub and other.hub and one is not other)
    latecomer = step.pick(it for it in members if not it.hub and it is not writer.node)
    key = step.pick(it for it in writes.keys_in(provider, "trees") if writer.can_put(it, PUBLIC))
    document, earlier_bans = (provider.id, key), bans(federation)
    federation.touched.update((hub, latecomer))
    latecomer.stop()
    writes.publish_new(writer, step, key)
    version = entries(writer.node)[document]["version"]
    eventually(CONVERGE_SECONDS, check_arrived, [hub, source], document, version)
    original = read_document(hub, document)

    damage(hub, step, with_others(step, document, hub, source))
    federation.cut_off(hub, latecomer)
    start_damaged(hub)
    latecomer.start()
    eventually(CONVERGE_SECONDS, check_served, latecomer, provider, version, earlier_bans)
    check_reader(hub, document, original)
    eventually(ANSWER_SECONDS, check_reported, hub)
    remove(writer, step, hub, key)
    if step.one_in(2):
        hub.must("erase")
    check_outcome(federation, hub, earlier_bans)
    check_gone(hub, document)
    return "done"
