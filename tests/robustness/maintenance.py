"""Operations that look after a node."""

import signal

from checks import markers_in
from machines import Violation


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


def verify_and_repair(federation, step):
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


def export_keys(federation, step):
    """The folder must have the node's reading keys, and no recovery key that is nobody's."""
    node = step.pick(it for it in federation.usable() if it.reading_keys)
    site, folder = federation.site, federation.new_name("keys{}")
    kept = {it: f"{node.home}/keys/recovery-{it.key_name}.key" for it in federation.providers()
            if it.signer is node and not federation.feed(it).revoked
            and node.restored_at < federation.model.settled_at and step.one_in(2)}
    kept = {it: federation.copy(it.recovery_key, path) for it, path in kept.items()
            if not (site.folder / path).exists()}
    node.must("key", "export", folder)
    for path in kept.values():
        site.shell("rm", path)
    real = {site.read("@" + it.recovery_key): it for it in federation.participants.values()
            if it.signer}
    found = {real.get(it.read_bytes(), it.name) for it in (site.folder / folder).glob("recovery-*")}
    if found - set(real.values()):
        raise Violation("4 exported recovery key is nobody's", f"{folder} has {found}")
    if kept.keys() - found:
        raise Violation("1 key was not exported", f"a recovery key of {list(kept)} at {node}")
    for key in sorted(node.reading_keys):
        file = next((site.folder / folder).glob(f"reading-*-{key.public[:16]}.key"), None)
        if not file:
            raise Violation("1 key was not exported", f"{key} at {node}")
        participant = federation.participants[key.participant]
        if key in participant.saved_keys:  # later recoveries use the exported file
            federation.copy(f"{folder}/{file.name}", participant.saved(key))
    return "done"
