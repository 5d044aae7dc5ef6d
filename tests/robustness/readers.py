"""Operations that change who can read: groups and reading keys."""

import reading_keys
from federation import Skip
from model import MEMBERS, READING_KEY
from writer import GROUPS, Writer


def change_group(federation, step):
    writer = Writer.pick(federation, step)
    group = step.pick(GROUPS)
    members = step.pick(writer.feed.cells["group", group])
    others = [it.name for it in federation.providers() if it is not writer.participant]
    if members is None:
        verb, names = "new", step.shuffled(others)[:2]
    elif step.one_in(8):
        verb, names = "delete", []
    else:
        verb = "remove" if members and not step.one_in(3) else "add"
        names = [step.pick(members if verb == "remove" else others)]
    answer = writer.run("group", verb, group,
                        *(federation.participants[it].argument() for it in names))
    outcome = answer.outcome
    if verb == "new":
        writer.check_rules(outcome, f"the group {group}")
    writer.check_accepted(answer, verb != "delete" and writer.feed.can_restrict(MEMBERS)
                          and len(writer.feed.cells["group", group]) == 1
                          and not any(federation.model.feeds[it].was_revoked for it in names))
    writer.change(("group", group), outcome, lambda old: {
        "new": frozenset(names), "delete": None, "add": (old or frozenset()).union(names),
        "remove": (old or frozenset()).difference(names)}[verb])
    writer.end()
    return outcome


def replace_reading_key(federation, step):
    return replace_key(Writer.pick(federation, step, may_be_replaced=False), step)


def replace_key(writer, _):
    if writer.feed.revoked or writer.node.full:
        raise Skip
    answer = writer.run("reading-key", "new", "--replace")
    if answer.outcome == "unknown":
        answer = writer.run("reading-key", "new", "--replace")
    writer.check_accepted(answer, writer.feed.has_keys())
    if answer.outcome == "done":
        reading_keys.expect_new(writer.federation, writer.participant, writer.node, "replaced")
    else:
        reading_keys.save(writer.federation, writer.participant, writer.node, answer.outcome)
    return answer.outcome


def lend_reading_key(federation, step):
    """Lends a key to another node, or takes it back."""
    node = step.pick(federation.usable())
    participant = step.pick(it for it in federation.providers()
                            if node is not it.signer and node not in it.former_signers)
    for key in sorted(node.keys_of(participant.name)):
        node.must("reading-key", "delete", key.public, "--force")
        node.reading_keys.remove(key)
        return "done"
    key = step.pick(filter(None, federation.feed(participant).cells[READING_KEY]))
    outcome = node.run("reading-key", "import", participant.saved(key)).outcome
    if outcome == "done":
        node.reading_keys.add(key)
    return outcome
