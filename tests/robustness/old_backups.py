"""A restore from a backup whose settings the operator has changed since."""

import contextlib

import readers
import recovery
import sources
from checks import settle
from federation import Skip
from model import PUBLIC
from portal import Settings
from writer import Writer


def move_away(writer, step):
    if writer.participant.key_name == "operator":
        raise Skip
    recovery.take_over(writer.federation, step, [writer.participant])


# Each with the chance, one in so many, that it is made.
CHANGES = ((sources.change_source, 1), (readers.replace_key, 2),
           (lambda *both: sources.withdraw(*both, unlimited=True), 3), (sources.remove_source, 4),
           (move_away, 2))


def restore_old_backup(federation, step):
    participant = step.pick(it for it in federation.providers()
                            if it.signer in federation.usable() and it.signer.is_under_test()
                            and not federation.feed(it).revoked)
    node = participant.signer
    if node.restored_at >= federation.model.settled_at:
        settle(federation, step)
    writer = Writer(federation, participant, node)
    sources.source_of(writer, step, [Settings(True, PUBLIC), Settings(False, PUBLIC)])
    if recovery.back_up(federation, step, node) != "done":
        raise Skip
    backup = node.backups[-1]
    for change, chance in CHANGES:
        with contextlib.suppress(Skip):
            if step.one_in(chance):
                change(writer, step)
    settle(federation, step)
    restore = recovery.restore_store if step.one_in(4) else recovery.replace_machine
    return restore(federation, step, node, backup)
