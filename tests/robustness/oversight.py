"""Checks what nodes say about governance: their warnings, marks and the records they serve."""

from machines import Violation


def fetch_record(node, record):
    return node.request("GET", f"/v1/records/{record.hash().hex()}", token=node.token("guest"),
                        quiet=True)


def check_held(nodes, record):
    for node in nodes:
        if fetch_record(node, record).status != 200:
            raise Violation("5 record did not spread", f"{node} lacks {record.hash().hex()}")


def check_warning(federation, kind, subject, expected=True):
    for node in federation.members():
        warnings = (node.status().get("governance") or {}).get("warnings", [])
        if any((it["kind"], it["subject"]) == (kind, subject) for it in warnings) != expected:
            raise Violation(f"7 warning {kind} " + ("is missing" if expected else "did not end"),
                            f"for {subject}; {node} has {warnings}")


def check_unsigned_text(federation, node):
    """Neither the record that brought the text has it, nor any other."""
    if not federation.unsigned_texts:
        return
    node.must("records", "-o", "held.fcr", quiet=True)
    held = node.site.read("@held.fcr")
    (node.site.folder / "held.fcr").unlink()
    for text, record in federation.unsigned_texts.items():
        if text.encode() in held or text in fetch_record(node, record).text:
            raise Violation("2 unsigned text is served",
                            f"{node} has {text} from the {record.kind} {record.hash().hex()}")


def has_cause(federation, participant, mark):
    if participant.imposition or (mark["kind"] == "replaced_key" and participant.may_lack_recovery):
        return True
    # A restored or new node has no pins, so an old dispute puts the retired governors in office.
    return bool(federation.pins) and mark["certificate"] in federation.retired_certificates


def check_marks(federation, node):
    """A node that was restored or came later may miss a mark, if a rotation dropped its cause."""
    for listed in node.get("/v1/participants?limit=100")["participants"]:
        participant, mark = federation.with_id(listed["participant"]), listed.get("imposed_keys")
        time, witnesses = participant.imposition or (None, ())
        if not mark and node in witnesses and node.restored_at < time:
            raise Violation("7 imposed key is not marked", f"{node} has {listed}")
        if mark and not has_cause(federation, participant, mark):
            raise Violation("7 member is marked without cause", f"{node} has {listed}")
