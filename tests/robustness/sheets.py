"""Operations with spreadsheets."""

import copy
import csv
import io
import json

from documents import FILE
from federation import Skip
from model import PUBLIC
from writer import Writer, options, query
from writes import keys_in


def upload(writer, step, name, parameters):
    """The answer's text begins with the preview, which lists the holds."""
    kill_after, writer.node.kill_after = writer.node.kill_after, None
    preview = writer.request(copy.copy(step), "POST", "/v1/account/{feed}/sheet/preview",
                             "@" + name, parameters)
    if preview.outcome != "done":
        return preview._replace(outcome="refused")
    writer.node.kill_after = kill_after
    answer = writer.request(step, "POST", "/v1/account/{feed}/sheet", "@" + name,
                            f"{parameters}&plan={json.loads(preview.text).get('plan')}")
    return answer._replace(text=f"{preview.text}\n{answer.text}")


def send_sheet(writer, step, text, audience, accepted=None):
    return send_file(writer, step, writer.node.site.write("offers.csv", text), audience, accepted)


def send_file(writer, step, name, audience, accepted):
    """The answer's outcome is that of the sheet's one changed row. `accepted` is a hazard."""
    if step.one_in(2):
        answer = writer.run("import", name, *options(audience), *writer.node.force(accepted),
                            "--json")
    else:
        answer = upload(writer, step, name,
                        query(audience) + (f"&force={accepted}" if accepted else ""))
    if answer.outcome == "done" and '"published":0' in answer.text:
        return answer._replace(outcome="refused")
    return answer


def import_sheet(federation, step):
    writer = Writer.pick(federation, step)
    key = step.pick(keys_in(writer.participant, step.pick(["trees", "roads"])))
    marker, audience = federation.new_marker(step, writer.participant, key), writer.audience(step)
    answer = send_sheet(writer, step, f"ID,Title,Access URL\n{key},{marker},{FILE}\n", audience,
                        writer.retitles(key))
    writer.check_accepted(answer, writer.can_put(key, audience) and all(  # not a credential
        not it or it.origin != "publish" for it in writer.feed.cells["offer", key]))
    writer.put(key, marker, audience, answer.outcome, "sheet")
    return answer.outcome


def export_sheet(federation, step):
    participant = Writer.pick(federation, step).participant
    if not any(it and it.audience == PUBLIC
               for it in set().union(*federation.feed(participant).offers().values())):
        raise Skip
    name, participant.signer.kill_after = federation.new_name("export{}.csv"), None
    answer = participant.signer.run("export", "--participant", participant.id, "--out", name)
    if answer.outcome == "done":
        participant.sheets.append(name)
    return answer.outcome


def import_export(federation, step):
    """One title is edited. The other rows must change nothing, however old they are."""
    writer = Writer.pick(federation, step)
    text = (federation.site.folder / step.pick(writer.participant.sheets)).read_text("utf-8-sig")
    rows = list(csv.reader(io.StringIO(text)))
    row = rows[step.pick(n for n, it in enumerate(rows) if n and "/portal/" not in it[0]
                         and "/cloud/" not in it[0] and it[0] != rows[n - 1][0])]
    marker = row[rows[0].index("Title")] = federation.new_marker(step, writer.participant, row[0])
    csv.writer(edited := io.StringIO()).writerows(rows)
    outcome = send_sheet(writer, step, edited.getvalue(), None).outcome
    writer.put(row[0], marker, None, outcome, "sheet")
    return outcome
