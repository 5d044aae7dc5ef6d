"""Operations on nodes and feed keys: backups, restores and takeovers."""

import re

import reading_keys
from checks import check_sources, heal, listed_sources, settle
from federation import Backup, Node, Skip
from machines import Violation
from model import READING_KEY


def back_up(federation, step, node=None):
    node = node or step.pick(it for it in federation.members() if not it.paused)
    folder = federation.new_name(f"{node}-backup{{}}")
    outcome = node.run("backup", folder).outcome
    if outcome == "done" and node.restored_at < federation.model.settled_at:
        node.backups = [*node.backups[:1], Backup(
            folder, federation.model.settled_at,
            {participant: it.backed_up() for participant, it in node.sources.items()},
            {it for it in federation.providers() if node in (it.signer, *it.former_signers)})]
    return outcome


def signed_at(federation, node):
    return [it for it in federation.providers() if it.signer is node]


def head(node, participant):
    listed = node.run("participants", "--json", quiet=True).objects()
    return next((it.get("head") for it in listed if it["participant"] == participant.id), None)


def has_left_its_node(federation, participant, doomed=None):
    """Whether the feed's last version is on a node other than its signer and `doomed`."""
    signer = participant.signer
    if signer.paused or signer.restored_at >= federation.model.settled_at:
        return False
    last = head(signer, participant)
    return any(head(node, participant) == last for node in federation.members()
               if node not in (signer, doomed) and not node.paused)


def prepare_loss(federation, step, node, participants):
    """Settles if the node may have the only copy of a record, or if much is at risk already."""
    model = federation.model
    restored = [it for it in federation.nodes if it.restored_at >= model.settled_at]
    if federation.unconfirmed & {node, *participants} or len(restored) > 1 or any(
            it.signer in restored for it in federation.providers()):
        settle(federation, step)
    federation.touched.update(participants)


def forget(federation, node):
    """The node's store is replaced, and its pins and local takedowns may be gone with it."""
    node.restored_at, node.pins = federation.model.time, set()
    for nodes in federation.model.hidden_at.values():
        nodes.discard(node)


def pick_backup(step, node):
    return node.backups[step.pick(range(len(node.backups)))]


def restore_store(federation, step, node=None, backup=None):
    """The node keeps its keys and sources, and gets an old database."""
    node = node or step.pick(it for it in federation.usable() if it.backups)
    folder = (backup or pick_backup(step, node)).folder
    prepare_loss(federation, step, node, signed_at(federation, node))
    node.stop()
    for participant in signed_at(federation, node):
        if not has_left_its_node(federation, participant):
            federation.may_lose(participant, federation.model.settled_at)
            federation.stranded.add(participant)
    node.must("restore", folder, "--force")
    forget(federation, node)
    for source in node.sources.values():
        source.forget_entries()
        source.restored = True
    if node.is_under_test():
        check_sources(node)
    node.start()
    return "done"


def recovery_options(participants):
    return [word for it in participants for word in ("--recovery", it.safe)]


def run_recovery(federation, step, node, words, left_out=()):
    """Repeats a command that was cut off, or that stopped because too few nodes answered."""
    report, may_have_finished = "", False
    node.kill_after = step.pick(range(1, 40)) ** 2 / 1000 if step.one_in(3) else None
    for attempt in range(4):
        if attempt == 2:
            heal(federation, but=node)
        answer = node.run(*words, *(["--wait", "3s"] if attempt < 2 else []))
        report += answer.text
        disputed = re.findall(r"(\S+)/\S+ was left out: .*fedcat charter pin", answer.text)
        if answer.status == 0 or answer.status == 3 and not disputed and any(
                it.legal_name in answer.text or it.host in answer.text for it in left_out):
            return report
        if answer.status == 3 and disputed:  # the restore itself is finished
            words = ["takeover", *(word for it in disputed for word in ("--recovery", it)),
                     *{"--stolen"}.intersection(words)]
        # A restore that is killed as it exits has finished, and says what to do instead.
        if may_have_finished and "leave out the backup" in answer.text:
            words = ["restore", *words[2:]]
        may_have_finished = answer.status < 0 and "now publishes from this node" in answer.text
        if "Address already in use" in answer.text:  # the old machine still has the HTTP port
            node.configure()
        for charter in federation.pins if "fedcat charter pin" in answer.text else ():
            node.run("charter", "pin", charter)
    raise Violation(f"6 {words[0]} failed", answer.text)


def moved(federation, participant, node, report, was_stolen):
    """The participant now publishes from this node, with a new feed key."""
    if node is not participant.signer:
        participant.forget_harvests(federation.nodes)
    participant.former_signers = [it for it in [*participant.former_signers, participant.signer]
                                  if it is not node]
    participant.signer, participant.recovered_at = node, federation.model.time
    federation.unconfirmed |= {participant, node}
    federation.stranded.discard(participant)
    node.reading_keys |= participant.saved_keys
    if was_stolen:
        reading_keys.expect_new(federation, participant, node, "stolen")
    else:
        reading_keys.expect_kept(federation, participant, node)
    federation.check_groups(participant, report)


def stolen(step):
    return ["--stolen"] if step.one_in(4) else []


def warned(report):
    """Whether a recovery says that it went on without hearing from some nodes."""
    return "only these nodes hold is lost" in report


def replace_machine(federation, step, old=None, backup=None):
    """A new machine gets the saved keys, and mostly a backup. The old one is dead or stolen."""
    model = federation.model
    old = old or step.pick(it for it in federation.usable() if it.backups and it.is_under_test())
    backup = backup or pick_backup(step, old)
    via = step.pick(it for it in federation.usable() if it is not old and it.process and it.hub)
    participants = sorted({federation.participants[old.operator], *signed_at(federation, old)},
                          key=str)
    if any(federation.feed(it).revoked for it in participants):
        raise Skip
    prepare_loss(federation, step, old, participants)
    hasty = step.one_in(4) and not model.private
    safe = [it for it in participants if has_left_its_node(federation, it, old)]
    has_backup = hasty or not step.one_in(4)
    theft = stolen(step)  # then a participant's new feed key may be the thief's
    gone = moved_away(federation, old, backup) if has_backup and not (hasty or theft) else []
    old_key, node = old.key, successor(federation, step, old)
    source = [backup.folder, "--via", via.url] if has_backup else \
        [via.url, "--federation", federation.id]
    words = ["restore", *source, *recovery_options(participants + gone), *theft,
             "--replaces", old_key, *node.address_options(), *(["--caught-up"] if hasty else [])]
    if model.private or model.private_at >= model.settled_at:
        words += ["--token-file", federation.site.write("via.token", via.token("guest"))]
    recovered = [it for it in participants
                 if it.key_name != "operator" and it.recovered_at >= backup.time]
    report = run_recovery(federation, step, node, words, gone + recovered)
    check_left_out(node, gone, report)
    for participant in recovered:  # the restore cannot know who replaced its key
        if not has_feed_key(node, participant):
            report += run_recovery(federation, step, node, [
                "takeover", *recovery_options([participant]), *theft])
    federation.intruders.add(old_key)
    for participant in participants:
        feed = federation.feed(participant)
        saved = feed.cells[READING_KEY]
        if hasty or warned(report) or participant not in safe:
            federation.may_lose(participant, backup.time if hasty else model.settled_at)
        feed.assign(READING_KEY, saved)  # the folder has the newest key
        moved(federation, participant, node, report, theft)
    if node is not old:
        old.dropped_at = model.time
        federation.nodes.append(node)
    if has_backup:
        restore_sources(federation, node, backup, report, heard_peers=not hasty)
    node.launch()
    return "done"


def moved_away(federation, node, backup):
    """The hosted participants that are elsewhere now. The operator still has their saved keys."""
    return sorted((it for it in backup.hosted if it.key_name != "operator" and not it.left
                   and it.signer is not node and it not in federation.unconfirmed
                   and not federation.feed(it).revoked), key=str)


def has_feed_key(node, participant):
    return (node.site.folder / node.home / f"keys/feed-{participant.key_name}.key").exists()


def check_left_out(node, participants, report):
    for it in participants:
        if has_feed_key(node, it):
            raise Violation("4 restore took back a moved participant", f"{it} at {node}")
        if it.legal_name not in report and it.host not in report:
            raise Violation("4 restore did not name a moved participant", f"{it}:\n{report}")
        node.reading_keys |= reading_keys.listed_keys(it, node)[0]


def restore_sources(federation, node, backup, report, heard_peers):
    """The backup's sources return. Those whose settings are out of date must be paused."""
    node.sources = {participant: it.backed_up() for participant, it in backup.sources.items()}
    check_sources(node)
    listed = listed_sources(node)
    for participant, source in node.sources.items():
        name, feed = participant.host, federation.feed(participant)
        source.restored = True
        reason = participant.signer is node and source.restore(feed, heard_peers)
        if reason and not listed[name]["paused"]:
            raise Violation("3 restored source is not paused", f"{name} at {node}: {reason}")
        if reason and not (name in report and name in node.run("status", quiet=True).text):
            raise Violation("3 paused source is not named", f"{name} at {node}:\n{report}")
        source.forget_entries()


def successor(federation, step, old):
    """An empty machine. The old one keeps running if the new one has another address."""
    node = old
    if len(federation.nodes) < 8 and step.one_in(3):
        node = Node(federation, federation.new_name(old.operator.lower() + "{}"), old.operator,
                    old.program, old.hub)
    else:
        old.kill()
        federation.site.shell("rm", "-r", old.home)
        old.reading_keys, old.backups, old.sources = set(), [], {}
        for participant in federation.providers():
            participant.former_signers = [it for it in participant.former_signers if it is not old]
    federation.replaced_hubs |= {old.operator} if old.hub else set()
    federation.north = node if federation.north is old else federation.north
    forget(federation, node)
    return node


def take_over(federation, step, among=None):
    """On another of the operator's nodes, or for a hosted participant on the other hub."""
    participant, node = step.pick(
        (it, node) for it in among or federation.providers() for node in federation.usable()
        if node is not it.signer and not federation.feed(it).revoked
        and (node.operator == it.name if it.key_name == "operator" else node.hub))
    prepare_loss(federation, step, None, [participant])
    if node.restored_at >= federation.model.settled_at or node in federation.unconfirmed:
        settle(federation, step)
    safe = has_left_its_node(federation, participant)
    theft = stolen(step)
    report = run_recovery(federation, step, node, [
        "takeover", *recovery_options([participant]), *theft])
    if warned(report) or not safe:
        federation.may_lose(participant, federation.model.settled_at)
    moved(federation, participant, node, report, theft)
    return "done"


def recover_key(federation, step, among=None):
    participant = step.pick(it for it in among or federation.providers()
                            if it.signer in federation.usable() and it.signer.is_under_test()
                            and not federation.feed(it).revoked)
    node = participant.signer
    prepare_loss(federation, step, None, [participant])
    if node.restored_at >= federation.model.settled_at:
        raise Skip
    theft = stolen(step)
    words = "recover", participant.id, *theft, "--recovery", participant.recovery_key
    federation.hand_over_kill(node, slower=3)
    answer = node.run(*words)
    if answer.outcome == "unknown":  # status 3 remains if no peer confirms the new key
        answer = node.run(*words)
    if answer.outcome == "refused":
        raise Violation("6 recover failed", answer.text)
    moved(federation, participant, node, answer.text, theft)
    return "done"


def add_node(federation, step, participant=None):
    """Also with a feed key that was replaced, which must have no effect."""
    participant = participant or step.pick(
        it for it in federation.providers()
        if it.key_name == "operator" and not federation.feed(it).revoked)
    signer = step.pick(federation.usable([participant.signer, *participant.former_signers]))
    if len(federation.nodes) > 7 or participant in federation.unconfirmed:
        raise Skip
    node = federation.new_standby(participant)
    outcome = signer.run("node", "add", node.key).outcome
    if signer is not participant.signer:
        federation.intruders.add(node.key)
    elif outcome == "done":
        federation.nodes.append(node)
        federation.unconfirmed |= {signer, node, participant}
        node.launch()
    return outcome


def drop_node(federation, step):
    """The node keeps running, and must get nothing more. A replaced key must have no effect."""
    node = step.pick(it for it in federation.members()
                     if not it.hub and not signed_at(federation, it))
    participant = federation.participants[node.operator]
    signer = step.pick(federation.usable([participant.signer, *participant.former_signers]))
    if federation.unconfirmed & {participant, node}:
        raise Skip
    outcome = signer.run("node", "drop", node.key).outcome
    if outcome == "done" and signer is participant.signer:
        node.dropped_at = federation.model.time
        federation.unconfirmed |= {signer, participant}
    return outcome
