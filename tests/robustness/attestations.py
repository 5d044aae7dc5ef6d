"""Operations on linked entries, labels, status lists, registers and their issuers."""

import json

from cloud import HOUSE, LIST, SCHEME, Cloud, issuers_at, labels
from governance import decide, governing
from model import MEMBERS, PUBLIC
from writer import Writer, options
from writes import live_offers


def pick_writer(federation, step, among=None):
    return Writer.pick(federation, step, may_be_replaced=False, among=among)


def publish(writer, documents, *words):
    name = writer.node.site.write("cloud.ndjson", labels.lines(documents))
    outcome = writer.run("publish", name, *words).outcome
    writer.end()
    return outcome


def link(federation, step):
    """A service names one of the model's offers as its provider, and so copies its title."""
    writer = pick_writer(federation, step)
    audience = step.pick([PUBLIC, MEMBERS])
    service = {"@context": {"gx": "https://w3id.org/gaia-x/2511#"}, "@type": "gx:ServiceOffering",
               "@id": f"https://{writer.participant.host}/cloud/{audience}", "gx:name": "Service",
               "gx:providedBy": {"@id": step.pick(live_offers(federation, writer.participant))}}
    return publish(writer, [service], *options(audience))


def status_list(federation):
    revoked = [it.index for it in federation.clouds.values() if it.may_be_revoked]
    return HOUSE.status_list(LIST, revoked, validFrom=f"2026-02-{1 + len(revoked):02}T00:00:00Z")


def label(federation, step):
    """A provider publishes its offer, and any member the label: in either order."""
    provider, carrier = pick_writer(federation, step), pick_writer(federation, step)
    cloud = federation.clouds.setdefault(provider.participant.name,
                                         Cloud(provider.participant, len(federation.clouds)))
    evidence = [HOUSE.label(cloud.label_key, cloud.entries, status=(LIST, cloud.index)),
                status_list(federation)]
    writes = [(provider, cloud.entries), (carrier, evidence)]
    return [publish(*it) for it in writes[::step.pick([1, -1])]][-1]


def with_label(operation):
    """It first publishes an offer with a label, if there is none that a register could list."""
    def prepared(federation, step):
        if not set(federation.clouds) - {federation.north.operator}:
            kill_after, federation.kill_after = federation.kill_after, None
            label(federation, step)
            federation.kill_after = kill_after
        return operation(federation, step)
    return prepared


def pick_cloud(federation, step):
    writer = pick_writer(federation, step, among=set(federation.clouds))
    return writer, federation.clouds[writer.participant.name]


def change_linked(federation, step):
    writer, cloud = pick_cloud(federation, step)
    words = step.pick([("delete",), ("set-status", "ended"), ("set-status", "active"), ()])
    if not words:
        return publish(writer, [cloud.place("site", step.pick(["FI", "US"]))])
    return writer.run(*words, cloud.site["id"]).outcome


def revoke_label(federation, step):
    carrier = pick_writer(federation, step)
    step.pick(federation.clouds.values()).may_be_revoked = True
    return publish(carrier, [status_list(federation)])


def delete_status_list(federation, step):
    outcomes = {pick_writer(federation, step, {it.name}).run("delete", LIST).outcome
                for it in federation.providers() if not it.signer.paused}
    return "done" if "done" in outcomes else "refused"


def import_register(federation, step):
    writer = pick_writer(federation, step, among={federation.north.operator})
    cloud = step.pick(it for it in federation.clouds.values()
                      if it.participant is not writer.participant)
    sheet = federation.site.write("register.csv", (
        f"holder,scheme,status,offers\n{cloud.participant.id},{SCHEME},"
        f"{'withdrawn' if step.one_in(4) else 'valid'},{cloud.key}\n"))
    outcome = writer.run("register", "import", sheet).outcome
    writer.node.kill_after = None
    for answer in writer.run("register", "list", "--json").objects():
        federation.register_keys |= {it["key"] for it in answer.get("rows", ())}
    return outcome


def change_issuers(federation, step):
    governing(federation, step)
    key = federation.site.write("house.jwk", json.dumps(HOUSE.jwk))
    house = (HOUSE.did, "--name", "House", "--scheme", "gaia-x", "--keys", key)
    keeper = (federation.participants[federation.north.operator].id, "--scheme", SCHEME)
    listed = issuers_at(federation.north)
    changes = [("add", *it) for it in (house, keeper) if it[0] not in listed] \
        or [("remove", step.pick(listed))]
    return [decide(federation, step, "rules", "issuer", *it) for it in changes][-1]
