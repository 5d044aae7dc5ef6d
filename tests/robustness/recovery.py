"""Operations on nodes and feed keys: backups, restores, takeovers and maintenance."""

import signal

from checks import heal, markers_in, settle
from federation import Node, Skip
from machines import Violation


def back_up(federation, step, node=None):
    node = node or step.pick(it for it in federation.members() if not it.paused)
    folder = federation.new_name(f"{node}-backup{{}}")
    outcome = node.run("backup", folder).outcome
    if outcome == "done" and node.restored_at < federation.model.settled_at:
        node.backups = [*node.backups[-1:], (folder, federation.model.settled_at)]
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


def restore_store(federation, step):
    """The node keeps its keys, and gets an old database."""
    node = step.pick(it for it in federation.usable() if it.backups)
    folder, _ = step.pick(node.backups)
    prepare_loss(federation, step, node, signed_at(federation, node))
    node.stop()
    for participant in signed_at(federation, node):
        if not has_left_its_node(federation, participant):
            federation.may_lose(participant, federation.model.settled_at)
            federation.stranded.add(participant)
    node.must("restore", folder, "--force")
    forget(federation, node)
    node.start()
    return "done"


def recovery_options(node, participants):
    """Earlier releases take only recovery keys, not a folder with reading keys too."""
    return [word for it in participants for word in (
        "--recovery", it.safe if node.program.knows("key", "export") else it.recovery_key)]


def run_recovery(federation, step, node, words):
    """Repeats a command that was cut off, or that stopped because too few nodes answered."""
    report = ""
    node.kill_after = step.pick(range(1, 40)) ** 2 / 1000 if step.one_in(3) else None
    for attempt in range(4):
        if attempt == 2:
            heal(federation, but=node)
        answer = node.run(*words, *(["--wait", "3s"] if attempt < 2 else []))
        report += answer.text
        if answer.status == 0:
            return report
        if "Address already in use" in answer.text:  # the backup's http.listen
            node.configure()
        for charter in federation.pins if "fedcat charter pin" in answer.text else ():
            node.run("charter", "pin", charter)
    raise Violation(f"6 {words[0]} failed", answer.text)


def moved(federation, participant, node, report):
    """The participant now publishes from this node, with a new feed key."""
    participant.former_signers = [it for it in [*participant.former_signers, participant.signer]
                                  if it is not node]
    participant.signer = node
    federation.unconfirmed |= {participant, node}
    federation.stranded.discard(participant)
    for key in sorted(participant.saved_keys) if not node.program.knows("key", "export") else ():
        report += node.run("reading-key", "import", participant.saved(key)).text
    node.reading_keys |= participant.saved_keys
    federation.save_reading_key(participant, node)
    federation.check_groups(participant, report)


def stolen(step, node):
    return ["--stolen"] if node.program.knows("recover", "--stolen") and step.one_in(4) else []


def warned(report):
    """Whether a recovery says that it went on without hearing from some nodes."""
    return "only these nodes hold is lost" in report


def replace_machine(federation, step):
    """A new machine gets the saved keys, and mostly a backup. The old one is dead or stolen."""
    model = federation.model
    old = step.pick(it for it in federation.usable() if it.backups and it.is_under_test())
    folder, backed_up_at = step.pick(old.backups)
    via = step.pick(it for it in federation.usable() if it is not old and it.process and it.hub)
    participants = sorted({federation.participants[old.operator], *signed_at(federation, old)},
                          key=str)
    if any(federation.feed(it).revoked for it in participants):
        raise Skip
    prepare_loss(federation, step, old, participants)
    hasty = step.one_in(4) and not model.private
    safe = [it for it in participants if has_left_its_node(federation, it, old)]
    old_key, node = old.key, successor(federation, step, old)
    source = [folder, "--via", via.url] if hasty or not step.one_in(4) else \
        [via.url, "--federation", federation.id]
    words = ["restore", *source, *recovery_options(node, participants), "--replaces", old_key,
             *node.address_options(), *stolen(step, node), *(["--caught-up"] if hasty else [])]
    if model.private or model.private_at >= model.settled_at:
        words += ["--token-file", federation.site.write("via.token", via.token("guest"))]
    report = run_recovery(federation, step, node, words)
    federation.intruders.add(old_key)
    for participant in participants:
        if hasty or warned(report) or participant not in safe:
            federation.may_lose(participant, backed_up_at if hasty else model.settled_at)
        moved(federation, participant, node, report)
    if node is not old:
        old.dropped_at = model.time
        federation.nodes.append(node)
    node.launch()
    return "done"


def successor(federation, step, old):
    """An empty machine. The old one keeps running if the new one has another address."""
    node = old
    if len(federation.nodes) < 8 and step.one_in(3):
        node = Node(federation, federation.new_name(old.operator.lower() + "{}"), old.operator,
                    old.program, old.hub)
    else:
        old.kill()
        federation.site.shell("rm", "-r", old.home)
        old.reading_keys, old.backups = set(), []
        for participant in federation.providers():
            participant.former_signers = [it for it in participant.former_signers if it is not old]
    federation.replaced_hubs |= {old.operator} if old.hub else set()
    federation.north = node if federation.north is old else federation.north
    forget(federation, node)
    return node


def take_over(federation, step):
    """On another of the operator's nodes, or for a hosted participant on the other hub."""
    participant, node = step.pick(
        (it, node) for it in federation.providers() for node in federation.usable()
        if node is not it.signer and not federation.feed(it).revoked
        and (node.operator == it.name if it.key_name == "operator" else node.hub))
    prepare_loss(federation, step, None, [participant])
    if node.restored_at >= federation.model.settled_at or node in federation.unconfirmed:
        settle(federation, step)
    safe = has_left_its_node(federation, participant)
    report = run_recovery(federation, step, node, [
        "takeover", *recovery_options(node, [participant]), *stolen(step, node)])
    if warned(report) or not safe:
        federation.may_lose(participant, federation.model.settled_at)
    moved(federation, participant, node, report)
    return "done"


def recover_key(federation, step):
    participant = step.pick(it for it in federation.providers()
                            if it.signer in federation.usable() and it.signer.is_under_test()
                            and not federation.feed(it).revoked)
    node = participant.signer
    prepare_loss(federation, step, None, [participant])
    if node.restored_at >= federation.model.settled_at:
        raise Skip
    words = "recover", participant.id, *stolen(step, node), "--recovery", participant.recovery_key
    federation.hand_over_kill(node, slower=3)
    answer = node.run(*words)
    if answer.outcome == "unknown":  # status 3 remains if no peer confirms the new key
        answer = node.run(*words)
    if answer.outcome == "refused":
        raise Violation("6 recover failed", answer.text)
    moved(federation, participant, node, answer.text)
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


def interruptible(federation, step):
    node = step.pick(it for it in federation.members() if not it.paused)
    federation.hand_over_kill(node, slower=10)
    return node


def erase(federation, step):
    """No file may keep what was deleted, replaced or taken down when the nodes last agreed."""
    model, node = federation.model, interruptible(federation, step)
    dead = federation.dead & model.dead()
    outcome = node.run("erase").outcome
    if outcome == "done" and node.restored_at < model.settled_at:
        for marker, file in markers_in(federation.site.folder / node.home):
            if marker in dead and "/portal/" not in model.births[marker][2]:
                raise Violation("1 erased text is still stored", f"{marker}, a former title of "
                                f"{model.births[marker][2]}, is in {file}")
    return outcome


def reindex(federation, step):
    return interruptible(federation, step).run("reindex").outcome


def repair(federation, step):
    return interruptible(federation, step).run("verify", "--repair").outcome


def reload(federation, step):
    node = step.pick(it for it in federation.usable() if it.process)
    node.configure(threads=step.pick([1, 2, 3]))
    node.signal(signal.SIGHUP)
    federation.touched.add(node)
    return "done"


def upgrade(federation, step):
    """After a clean stop, or a crash."""
    node = step.pick(it for it in federation.usable() if not it.is_under_test())
    node.kill() if step.one_in(2) else node.stop()
    node.program = federation.program
    node.start()
    federation.touched.add(node)
    return "done"
