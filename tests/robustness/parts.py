"""Operations on a dataset that is too large for one entry, and continues in parts."""

from documents import large_dataset
from federation import Skip, key_hash
from model import MEMBERS, PUBLIC
from sheets import send_sheet
from writer import Writer, options, query


def import_large(writer, step):
    federation, key = writer.federation, writer.participant.large_key
    marker, files = (federation.new_marker(step, writer.participant, key) for _ in range(2))
    federation.model.file_markers.add(files)
    audience = writer.audience(step)
    answer = writer.run("import", federation.site.write(
        "large.ttl", large_dataset(key, marker, files)), "--keep", *options(audience),
        *writer.node.force(writer.retitles(key)))
    writer.check_accepted(answer, writer.can_put(key, audience))
    writer.put(key, marker, audience, answer.outcome, "import", files=files)
    return answer.outcome


def on_large(action):
    """An operation that calls `action(writer, step, key)`. It imports the dataset if need be."""
    def operation(federation, step):
        def has_parts(participant):
            return all(it and it.files
                       for it in federation.feed(participant).cells["offer", participant.large_key])

        owners = {it.name for it in federation.providers() if has_parts(it)}
        writer = Writer.pick(federation, step, may_be_replaced=False, among=owners or None)
        if not owners:
            kill_after, writer.node.kill_after = writer.node.kill_after, None
            import_large(writer, step)
            writer.node.kill_after = kill_after
        if not has_parts(writer.participant):
            raise Skip
        return action(writer, step, writer.participant.large_key)
    return operation


def another_audience(writer, step, key):
    return step.pick({PUBLIC, MEMBERS, *writer.groups()}
                     - {it.audience for it in writer.feed.cells["offer", key]})


def move_by_sheet(writer, step, key):
    audience = another_audience(writer, step, key)
    marker = writer.federation.new_marker(step, writer.participant, key)
    answer = send_sheet(writer, step, f"ID,Title\n{key},{marker}\n", audience, writer.retitles(key))
    writer.check_accepted(answer, writer.can_put(key, audience) and writer.has_whole(key))
    writer.put(key, marker, audience, answer.outcome, "sheet")
    return answer.outcome


def move_by_put(writer, step, key):
    """It sends the main entry back with another title."""
    node, path = writer.node, f"/v1/participants/{writer.participant.id}/entries/{key_hash(key)}"
    if not node.process:
        raise Skip
    audience = another_audience(writer, step, key)
    text = node.request("GET", path, token=node.token("owner", writer.participant), quiet=True).text
    old = step.pick(it for it in writer.feed.cells["offer", key] if it.marker in text)
    marker = writer.federation.new_marker(step, writer.participant, key)
    name = node.site.write("main.json", text.replace(old.marker, marker))
    answer = writer.request(step, "PUT", path, "@" + name, query(audience))
    writer.check_accepted(answer, writer.can_put(key, audience) and writer.has_whole(key))
    writer.put(key, marker, audience, answer.outcome, "import", files=old.files)
    return answer.outcome


def import_dataset(federation, step):
    return import_large(Writer.pick(federation, step), step)
