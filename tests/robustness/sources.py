"""Operations on sources and the portals that they harvest."""

import json
import time

from checks import check_sources, listed_sources
from documents import document
from federation import PORTAL_TOKEN, Skip
from machines import HANG_SECONDS, Violation
from model import MEMBERS, PUBLIC, Version
from portal import Portal, Record, Settings, Source
from writer import Writer

NEW_SETTINGS = (Settings(False, PUBLIC), Settings(False, MEMBERS), Settings(True, MEMBERS),
                Settings(True, PUBLIC))
BUSY = 6  # the exit status while the node itself harvests the source


def on_source(action):
    """An operation that calls `action(writer, step)`, mostly where a source exists."""
    def operation(federation, step):
        harvesting = {it.name for it in federation.providers() if it in it.signer.sources}
        writer = Writer.pick(federation, step, may_be_replaced=False,
                             among=harvesting if harvesting and not step.one_in(4) else None)
        if writer.node.full or writer.feed.revoked:
            raise Skip
        return action(writer, step)
    return operation


def portal_keys(participant, count=3):
    """On a host of their own, so that no import looks like an entry that left the source."""
    return [f"https://data.{participant.host}/portal/{number}" for number in range(count)]


def audience_options(audience):
    return {PUBLIC: ["--public"], None: ["--no-public"]}.get(audience, ["--for", audience])


def when_idle(writer, *words):
    deadline = time.monotonic() + HANG_SECONDS
    while (answer := writer.node.run("source", *words)).status == BUSY \
            and time.monotonic() < deadline:
        time.sleep(0.2)
    return answer


def configure(writer, *words):
    """A kill that is due is left for the harvest."""
    kill_after, writer.node.kill_after = writer.node.kill_after, None
    answer = when_idle(writer, *words)
    writer.node.kill_after = kill_after
    return answer


def serve(writer, records):
    """Changes the portal. None withdraws a record."""
    federation, portal = writer.federation, writer.participant.portal
    portal.records = {**portal.records, **records}
    federation.site.note(f"# {federation.portal_url}{portal.path} now serves" + "".join(
        f" {key} ({it.marker}{', to the token' * it.closed})"
        for key, it in portal.records.items() if it))
    for node in federation.nodes:
        if writer.participant in node.sources:
            node.sources[writer.participant].notice_changes()
    federation.end_step()


def new_record(writer, step, key, closed=None):
    closed = writer.participant.portal.settings.has_token and step.one_in(2) \
        if closed is None else closed
    return Record(writer.federation.new_marker(step, writer.participant, key), closed)


def source_of(writer, step, choices=NEW_SETTINGS):
    """The participant's source on this node. It is added and harvested if there is none."""
    participant, node = writer.participant, writer.node
    if participant not in node.sources:
        add_source(writer, step, choices)
        kill_after, node.kill_after = node.kill_after, None
        run(writer)
        node.kill_after = kill_after
    return node.sources[participant]


def add_source(writer, step, choices):
    federation, participant, node = writer.federation, writer.participant, writer.node
    if not participant.portal:
        participant.portal = Portal(participant.host, step.pick(choices), not step.one_in(4))
        federation.portals[participant.portal.path] = participant.portal
        serve(writer, {key: new_record(writer, step, key, None if number else False)
                       for number, key in enumerate(portal_keys(participant))})
    settings = participant.portal.settings
    answer = configure(
        writer, "add", federation.portal_url + participant.portal.path, "--name", participant.host,
        "--any-address", "--as", participant.key_name, *audience_options(settings.audience),
        *(["--token-file", PORTAL_TOKEN] if settings.has_token else []))
    writer.check_accepted(answer, writer.feed.can_restrict(settings.audience or PUBLIC))
    if answer.outcome != "done":
        raise Skip
    node.sources[participant] = Source(participant.portal, settings)
    federation.end_step()


def must_complete(writer, source, unlimited):
    """Whether the manual gives no reason for this harvest to fail, or to end partly."""
    feed = writer.feed
    if source.settings.has_token and all(it.closed for it in source.portal.records.values() if it) \
            and any(it and it.audience == PUBLIC
                    for key in source.absences for it in feed.cells["offer", key]):
        return False  # an empty public list is no evidence
    return source.settings.audience and feed.can_restrict(source.settings.audience) \
        and not source.portal.limits_rate and all(
            writer.is_untouched(key) and source.results(feed, key, old) == {source.served(key)}
            or unlimited and key in source.absences and old and old.origin == "source"
            and writer.is_untouched(key)
            for key in source.portal.records for old in feed.cells["offer", key])


def is_paused(writer):
    """After a restore, the node may have more reasons to pause a source than the model has."""
    return writer.node.sources[writer.participant].restored \
        and listed_sources(writer.node)[writer.participant.host]["paused"]


def run(writer, *options):
    name, source = writer.participant.host, writer.node.sources[writer.participant]
    unlimited, is_held = "--max-delete" in options, source.is_held(writer.feed)
    certain = must_complete(writer, source, unlimited)
    answer = when_idle(writer, "run", name, *options)
    if answer.outcome == "done":
        if is_held:
            raise Violation("3 paused source was harvested", f"{name} at {writer.node}")
        source.complete_harvest(writer.feed, unlimited)
    else:
        writer.check_accepted(answer, certain and not is_paused(writer))
    writer.end()
    return answer


def harvest(writer, step):
    """Records are added, changed, closed, opened and withdrawn."""
    source = source_of(writer, step)
    if is_paused(writer) and step.one_in(2):
        resume(writer, source)
    serve(writer, {
        key: None if number and step.one_in(3) else new_record(writer, step, key)
        for number, key in enumerate(portal_keys(writer.participant)) if step.one_in(2)})
    outcome = run(writer).outcome
    return run(writer).outcome if source.absences and step.one_in(2) else outcome


def resume(writer, source):
    """The operator accepts a restored source as it is."""
    answer = configure(writer, "resume", writer.participant.host)
    writer.check_accepted(answer, True)
    if answer.outcome == "done":
        source.resume()
        source.portal.settings = source.settings
        writer.federation.end_step()


def withdraw(writer, step, unlimited=False):
    """It takes two harvests, or one with --max-delete, to delete an entry."""
    source, node = source_of(writer, step), writer.node
    key = step.pick(source.owned - set(portal_keys(writer.participant)[:1]))
    is_listed = writer.is_untouched(key) and source.served(key).audience == PUBLIC \
        and writer.feed.cells["offer", key] == {source.served(key)} and writer.is_unhindered()
    source.portal.reads.clear()
    serve(writer, {key: None})
    outcome = run(writer, *(["--max-delete", "100%"] if unlimited else [])).outcome
    if unlimited:
        return outcome
    if is_listed and node.run("get", key, quiet=True).status != 0 \
            and max(source.portal.reads.values(), default=0) < 2:
        raise Violation("1 one absence deleted an entry", f"{key} at {node}")
    return run(writer).outcome


def change_source(writer, step):
    """It gets another audience, which also resumes it after a restore."""
    source = source_of(writer, step)
    audiences = {PUBLIC, MEMBERS, *writer.groups(), *([None] * source.settings.has_token)}
    audience = step.pick(audiences - {source.settings.audience})
    answer = configure(writer, "add", writer.participant.host, *audience_options(audience))
    writer.check_accepted(answer, writer.feed.can_restrict(audience or PUBLIC))
    if answer.outcome != "done":
        return answer.outcome
    source.settings = source.portal.settings = source.settings._replace(audience=audience)
    source.paused = False
    source.notice_changes()
    writer.federation.end_step()
    run(writer)
    return "done"


def remove_source(writer, step):
    """Its entries stay."""
    source_of(writer, step)
    answer = configure(writer, "remove", writer.participant.host)
    writer.check_accepted(answer, True)
    if answer.outcome == "done":
        del writer.node.sources[writer.participant]
        check_sources(writer.node)
    return answer.outcome


def publish_by_hand(writer, step, key):
    marker = writer.federation.new_marker(step, writer.participant, key)
    name = writer.node.site.write("offer.json", json.dumps(document(key, marker)))
    answer = writer.run("publish", name, "--public")
    writer.check_accepted(answer, writer.can_put(key, PUBLIC))
    writer.change(("offer", key), answer.outcome,
                  lambda _: Version(marker, PUBLIC, "active", "publish"))
    writer.end()
    return answer.outcome


def damage_harvested(writer, step):
    """A source repairs its own entry, although the portal has not changed, unless it is deleted."""
    source = source_of(writer, step)
    key = step.pick(source.owned)
    if step.one_in(3):
        source.portal.deleted_by_hand.add(key)
        source.owned.remove(key)
        writer.change(("offer", key), writer.run("delete", key).outcome, lambda _: None)
        writer.end()
    else:
        publish_by_hand(writer, step, key)
    return run(writer).outcome


def harvest_own_key(writer, step):
    """The portal gets a key that was published by hand. The source takes it only if told to."""
    source, name = source_of(writer, step), writer.participant.host
    key = portal_keys(writer.participant, len(source.portal.records) + 1)[-1]
    if publish_by_hand(writer, step, key) != "done":
        source.portal.records = {**source.portal.records, key: None}
        return "unknown"
    source.portal.by_hand.add(key)
    serve(writer, {key: new_record(writer, step, key)})
    report = run(writer).text
    if writer.is_unhindered() and not source.restored and source.served(key) \
            and writer.feed.can_restrict(source.settings.audience or PUBLIC) \
            and key not in report + writer.node.run("source", "report", name, quiet=True).text:
        raise Violation("1 source did not name an entry published by hand", f"{key}:\n{report}")
    if not source.restored and not step.one_in(3):
        take_over_keys(writer, source)
    return "done"


def take_over_keys(writer, source):
    source.portal.released |= source.portal.by_hand
    source.taking_over = set(source.portal.by_hand)
    writer.federation.end_step()
    run(writer, "--take-over")
    source.taking_over = set()


def limit_rate(writer, step):
    """Status 403 for a caller without the token is no evidence that a record was closed."""
    source = source_of(writer, step, [Settings(True, MEMBERS)])
    if not source.settings.has_token or source.settings.audience == PUBLIC or source.restored:
        raise Skip
    writer.node.site.note("# the portal limits the rate of callers without the token")
    source.portal.limits_rate = True
    answer = when_idle(writer, "run", writer.participant.host)
    source.portal.limits_rate = False
    if answer.outcome == "done":
        raise Violation("1 harvest ignored a rate limit", f"at {writer.node}:\n{answer.text}")
    return "done"
