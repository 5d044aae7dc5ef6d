"""Operations with a doubtful change. The review must hold it, and sometimes it is then accepted."""

import contextlib

from documents import FILE, workbook
from federation import Skip
from machines import Violation
from model import MEMBERS
from services import PRICES
from sheets import send_file, send_sheet
from standing import publish_service
from writer import Writer


def pick_writer(federation, step):
    writer = Writer.pick(federation, step, may_be_replaced=False, among={
        it.name for it in federation.providers()
        if it.signer.is_under_test() and not federation.feed(it).revoked})
    if writer.node.full:
        raise Skip
    return writer


@contextlib.contextmanager
def preparing(writer):
    """A kill that is due is left for what follows."""
    kill_after, writer.node.kill_after = writer.node.kill_after, None
    yield
    writer.node.kill_after = kill_after


def check_held(writer, answer, hazard, is_valid=True):
    """Returns the outcome of the rows that are not held."""
    is_held = answer.status in (3, 200) and f'"hazard":"{hazard}"' in answer.text
    if not is_held and answer.status in (0, 200):
        raise Violation("2 doubtful change was not held",
                        f"expected {hazard} at {writer.node}:\n{answer.text}")
    if is_held and writer.is_unhindered():
        return "done"
    writer.check_accepted(answer, is_valid)
    return answer.outcome


# -- a row of datasets ----------------------------------------------------------------------------

def on_row(hazard, send, accepted="replaces", audience=None):
    """An operation that sends an ordinary and a doubtful row. Each attempt has new markers, so a
    held one may never appear. `accepted` and `audience` accept the hold, and the new titles."""
    def operation(federation, step):
        writer = pick_writer(federation, step)
        keys = [federation.new_name(f"https://{writer.participant.host}/rows/{{}}")
                for _ in range(2)]

        def attempt(send, audience=None, accepted=None):
            markers = [federation.new_marker(step, writer.participant, it) for it in keys]
            rows = [["ID", "Title", "Access URL"], *([*it, FILE] for it in zip(keys, markers))]
            return markers, send(writer, step, rows, audience, accepted)

        def put(keys, markers, audience, outcome):
            for key, marker in zip(keys, markers):
                writer.put(key, marker, audience, outcome, "sheet")

        if hazard == "replaces":
            with preparing(writer):
                markers, answer = attempt(send_last_row)
            put(keys[1:], markers[1:], None, answer.outcome)
            if answer.outcome != "done":
                return answer.outcome
        markers, answer = attempt(send)
        outcome = check_held(writer, answer, hazard, writer.can_put(keys[0], None))
        put(keys[:1], markers, None, outcome)
        if outcome == "done" and step.one_in(2):
            markers, answer = attempt(send, audience, accepted)
            writer.check_accepted(answer, writer.can_put(keys[0], audience))
            put(keys, markers, audience, outcome := answer.outcome)
        return outcome
    return operation


def send_rows(writer, step, rows, *choices):
    return send_sheet(writer, step, "".join(",".join(it) + "\n" for it in rows), *choices)


def send_last_row(writer, step, rows, *choices):
    return send_rows(writer, step, [rows[0], rows[-1]], *choices)


def send_confidential(writer, step, rows, *choices):
    cells = "Visibility", "", "confidential"
    return send_rows(writer, step, [[*row, it] for row, it in zip(rows, cells)], *choices)


def send_hidden(writer, step, rows, *choices):
    site = writer.federation.site
    site.note(f"# offers.xlsx has these rows, and the last is hidden: {rows}")
    (site.folder / "offers.xlsx").write_bytes(workbook(rows, hidden=rows[-1]))
    return send_file(writer, step, "offers.xlsx", *choices)


retitled_row = on_row("replaces", send_rows)
hidden_row = on_row("exposes", send_hidden, accepted="exposes,replaces")
confidential_row = on_row("exposes", send_confidential, audience=MEMBERS)


# -- a service and its sizes ----------------------------------------------------------------------

def on_service(action):
    """An operation that publishes a service, and calls `action(writer, step, service)`."""
    def operation(federation, step):
        writer = pick_writer(federation, step)
        with preparing(writer):
            service, outcome = publish_service(writer)
        outcome = action(writer, step, service) if outcome == "done" else outcome
        writer.end()
        return outcome
    return operation


def drop_price(writer, step, service):
    """One price falls to a hundredth, and the other rises by 30 %."""
    prices = PRICES[0] / 100, PRICES[1] * 13 / 10
    sheet, (doubtful, ordinary) = service.sheet(prices), service.sizes()
    outcome = check_held(writer, send_sheet(writer, step, sheet, None), "price")
    writer.change(("price", ordinary), outcome, lambda old: old and prices[1])
    if outcome == "done" and step.one_in(2):
        answer = send_sheet(writer, step, sheet, None, "price")
        writer.check_accepted(answer, True)
        writer.change(("price", doubtful), outcome := answer.outcome, lambda _: prices[0])
    return outcome


def rename_id_column(writer, step, service):
    """Every row would get a new key. The remedy changes nothing."""
    sheet = service.sheet().replace("ID,", "Our number,", 1)
    outcome = check_held(writer, send_sheet(writer, step, sheet, None), "duplicate")
    if outcome == "done" and step.one_in(2):
        answer = writer.run("import", "offers.csv", "--column", "Our number=ID")
        writer.check_accepted(answer, True)
    return outcome


def withdraw(writer, step, service, words, is_valid):
    """`words` would hide the service from the public. Accepting that is often cut off."""
    with preparing(writer):
        outcome = check_held(writer, writer.run(*words, "--json"), "orphans", is_valid)
    if outcome != "done" or step.one_in(4):
        return outcome
    if step.one_in(2):
        writer.node.kill_after, writer.may_be_killed = step.pick(range(1, 40)) / 1000, True
    leaves_sizes = step.one_in(4)
    if leaves_sizes:
        writer.federation.orphaned.add(service)
    answer = writer.run(*words, "--force=orphans" if leaves_sizes else "--with-sizes")
    writer.check_accepted(answer, is_valid)
    for key in [service.key, *([] if leaves_sizes else service.sizes())]:
        writer.change(("price", key), answer.outcome, lambda _: None)
    return answer.outcome


def delete_service(writer, step, service):
    return withdraw(writer, step, service, ["delete", service.key], writer.feed.has_keys())


def restrict_service(writer, step, service):
    sheet = writer.node.site.write("service.csv", "\n".join(service.sheet().splitlines()[:2]))
    return withdraw(writer, step, service, ["import", sheet, "--for", MEMBERS],
                    writer.feed.can_restrict(MEMBERS))
