"""Operations that change an offer's standing without changing its document."""

from checks import settle
from federation import Skip
from governance import apply, await_recovery, decide, expendable, governing
from services import NO_PRICE, PRICES, Service
from writer import Writer


def publish_service(writer):
    """Imports a new service with its sizes. Returns the service and the outcome."""
    federation, participant = writer.federation, writer.participant
    service = Service(participant, federation.new_name(f"https://{participant.host}/cloud/vm{{}}"))
    answer = writer.run("import", federation.site.write("sizes.csv", service.sheet()))
    writer.check_accepted(answer, writer.feed.has_keys())
    for key, price in zip([service.key, *service.sizes()], [NO_PRICE, *PRICES]):
        writer.change(("price", key), answer.outcome, lambda _: price)
    writer.end()
    if answer.outcome != "refused":
        federation.services.append(service)
    return service, answer.outcome


def end_service(federation, step):
    """Its provider sets a status, or the governors take it down."""
    ending = step.pick(["deprecated", "ended", "revoked", "takedown"])
    if ending == "takedown":
        governing(federation, step)
    provider = step.pick(federation.providers())
    writer = Writer.pick(federation, step, may_be_replaced=False, among={provider.name})
    kill_after, writer.node.kill_after = writer.node.kill_after, None
    service, outcome = publish_service(writer)
    writer.node.kill_after = kill_after
    if outcome != "done":
        return outcome
    if ending == "takedown":
        federation.kill_after, writer.node.kill_after = kill_after, None
        outcome = decide(federation, step, "takedown", writer.participant.id, service.key,
                         "--reason", "test")
        if outcome == "done":
            federation.model.blocked.add((writer.participant.name, service.key))
        return outcome
    answer = writer.run("set-status", ending, service.key)
    writer.check_accepted(answer, writer.feed.has_keys())
    return answer.outcome


def rename(federation, step):
    """The member first publishes under its old name, which has no word of the new one."""
    north = governing(federation, step)
    participant = step.pick(
        it for it in expendable(federation) if it.signer in federation.usable()
        and not federation.feed(it).revoked
        and not federation.feed(it).expired_at)
    if participant.signer.restored_at >= federation.model.settled_at:
        raise Skip
    await_recovery(federation, step, participant)
    publish_service(Writer(federation, participant, participant.signer))
    participant.legal_name = federation.new_name("Successor{:04}")
    north.must("admit", apply(federation, participant), *federation.governor_options(), "--submit",
               "-o", federation.new_name("decision{}.fcr"))
    settle(federation, step)
    return "done"
