"""Operations on sources and the portals that they harvest."""

from documents import catalogue
from federation import PORTAL_TOKEN, Skip
from model import MEMBERS, PUBLIC, Version
from writer import Writer
from writes import keys_in


def harvest(federation, step):
    """Changes a participant's portal, which its node may also read at any later time."""
    writer = Writer.pick(federation, step, may_be_replaced=False)
    participant, node = writer.participant, writer.node
    if node.full or writer.feed.revoked:
        raise Skip
    kind = federation.source_kinds.setdefault(participant, step.pick([PUBLIC, MEMBERS, "token"]))
    for key in keys_in(participant, "portal"):
        if key not in participant.portal or step.one_in(2):
            audience = step.pick([PUBLIC, MEMBERS]) if kind == "token" else kind
            participant.portal[key] = None if key[-1] != "0" and step.one_in(3) else Version(
                federation.new_marker(step, participant, key), audience, "active", "source")
        writer.change(("offer", key), "unknown", lambda _: participant.portal[key])
    path = f"/{participant.host}.ttl"
    for secret in (False, True):
        federation.serve(path, catalogue({
            key: it.marker for key, it in participant.portal.items()
            if it and (secret or kind != "token" or it.audience == PUBLIC)}), secret)
    federation.end_step()
    kill_after, node.kill_after = node.kill_after, None
    if participant.host not in node.run("source", "list", "--json", quiet=True).text:
        writer.run("source", "add", federation.portal_url + path, "--name", participant.host,
                   "--any-address", *{PUBLIC: [], MEMBERS: ["--for", MEMBERS],
                                      "token": ["--token-file", PORTAL_TOKEN]}[kind])
    node.kill_after = kill_after
    outcome = node.run("source", "run", participant.host).outcome
    for key, version in participant.portal.items():
        if outcome == "done" and version:
            writer.change(("offer", key), "done", lambda _: version)
        writer.feed.pending["offer", key] = {version} if outcome == "done" else \
            writer.feed.pending["offer", key]
    writer.end()
    return outcome
