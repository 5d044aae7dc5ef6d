"""Lets the federation settle, and compares what its nodes show and store with the model."""

import contextlib
import json
import re
import time

import heads
import reading_keys
from cloud import MIRROR_SOURCE, check_attested
from documents import LARGE_FILES
from federation import MARKER, key_hash
from interfaces import FEEDS, INTERFACES, LIST, SEARCH, Refused
from machines import Violation
from model import NO, YES
from oversight import check_marks, check_unsigned_text
from services import check_sizes

# A node retries a lost peer at least once a minute, and compares records every two. A task
# that failed on a full disk is retried after half a minute.
CONVERGE_SECONDS, ANSWER_SECONDS = 200, 60


def eventually(seconds, check, *arguments):
    """Repeats a check until it passes. Leaks, crashes and hangs are final."""
    deadline, pause = time.monotonic() + seconds, 0.1
    while True:
        try:
            return check(*arguments)
        except Violation as violation:
            if violation.rule in (2, 3, 6) or time.monotonic() > deadline:
                raise
        time.sleep(pause)
        pause = min(pause * 1.5, 1)


def token_of(federation, node, reader):
    return node.token("reader", reader) if reader else \
        federation.model.private and node.token("guest")


def readers_at(federation, node):
    """The participants that the node can read for, and None for anybody else."""
    return [None, *(federation.participants[name]
                    for name in sorted({key.participant for key in node.reading_keys})
                    if not federation.model.feeds[name].revoked)]


def check_list(federation, node, interface, reader):
    """Compares one list with the model. Returns its markers."""
    model = federation.model
    token = interface.is_http() and token_of(federation, node, reader)
    keys = node.keys_of(reader.name) if reader and interface.restricted else set()
    seen = set(MARKER.findall(interface.read(node, token, reader and reader.name))) \
        - model.file_markers
    expected = model.expects(node, keys, interface.lists)
    where = f"{interface.name} at {node}" + (f", for {reader}" if reader else "")
    kind = "1 change lost or undone" if interface is SEARCH else f"5 wrong list in {interface.name}"
    for marker in seen - set().union(*expected.values()):
        key = model.births[marker][2]
        raise Violation(kind, f"{where} shows {marker} for {key}; the model has "
                        f"{model.feeds[model.births[marker][1]].offers().get(key)}")
    for (provider, key), allowed in expected.items():
        if interface.complete and None not in allowed and not allowed & seen:
            raise Violation(kind, f"{where} lacks {key}; the model has "
                            f"{model.feeds[provider].offers()[key]}")
    return seen


def check_parts(federation, node, provider, reader):
    """A dataset's parts have its audience and status, and go when it goes."""
    model, key = federation.model, provider.large_key
    keys = node.keys_of(reader.name) if reader else set()
    token, where = token_of(federation, node, reader), f"{key} at {node}, for {reader or 'anybody'}"
    versions = federation.feed(provider).cells["offer", key]
    shown = {it: model.shows(provider.name, key, it, node, keys) for it in versions
             if it and it.files}
    answers = (node.request("GET", f"/v1/participants/{provider.id}/entries/"
                            f"{key_hash(f'{key}#fedcat-part-{digits}')}/meta", token=token,
                            quiet=True) for digits in ("0", "1", "00", "01", "10", "11"))
    parts = [json.loads(it.text) for it in answers if it.status == 200]
    if parts and all(shown[it] == NO and model.has_all_parts(provider.name, key, it)
                     for it in shown):
        raise Violation("1 part was left behind", f"{where}: {parts[0]}")
    for version in shown if len(versions) == 1 else ():
        if shown[version] != YES or not model.has_all_parts(provider.name, key, version):
            continue
        text = node.run("get", "--urls", key, *(["--reader", reader.name] if reader else []),
                        quiet=True).text
        if text.count(version.files) != LARGE_FILES:
            raise Violation("1 dataset lost its parts",
                            f"{where} has {text.count(version.files)} of {LARGE_FILES} files")
        if {it["status"] for it in parts} - {version.status}:
            raise Violation("1 part has another status", f"{where} is {version.status}: {parts}")


def check_large_datasets(federation, node, providers):
    for provider in providers:
        feed = federation.feed(provider)
        if feed.was_revoked or feed.since(0, ("offer", provider.large_key)) == {None}:
            continue
        for reader in readers_at(federation, node):
            if not reader or not federation.feed(reader).expired_at:
                check_parts(federation, node, provider, reader)


def listed_sources(node):
    """Those that the model follows."""
    return {it["name"]: it for it in node.run("source", "list", "--json", quiet=True).objects()
            if it["name"] != MIRROR_SOURCE}


def check_sources(node):
    found, wanted = set(listed_sources(node)), {it.host for it in node.sources}
    if found != wanted:
        raise Violation("1 wrong sources", f"{node} has {found or 'none'}, "
                        f"and the model {wanted or 'none'}")


def check_assembled(node):
    """An offer is found by the old title of an entry that it links until it is assembled again."""
    if (node.get("/v1/search?limit=0") or {}).get("pending_offers") and not node.full:
        raise Violation("5 offers are not assembled", f"at {node}")


def check_spelling(federation, node, marker):
    """A search for a misspelt marker must not suggest it."""
    typo = marker[:-1] + "z"
    if not node.is_under_test():
        return
    eventually(ANSWER_SECONDS, check_assembled, node)
    for path in (f"/v1/search?q={typo}", f"/v1/search?q={marker[:-2]}*", f"/?q={typo}"):
        answer = node.request("GET", path, token=node.token("guest"), quiet=True)
        if answer.status not in (200, 503):
            raise Violation("6 search failed", f"{answer.status} for {path} at {node}")
        if marker in answer.text:
            raise Violation("3 search suggested hidden text", f"{path} at {node} gives away "
                            f"{marker}, a former title of {federation.model.births[marker][2]}")


def markers_in(*paths):
    """Each marker in these files and folders, with its file."""
    for path in paths:
        for file in [path, *path.rglob("*")]:
            try:
                found = re.findall(MARKER.pattern.encode(), file.read_bytes())
            except OSError:  # a folder, a socket, or gone by now
                continue
            yield from ((marker.decode(), file) for marker in set(found))


def check_files(federation, node):
    """Only a reader's private view may hold restricted text."""
    folder = federation.site.folder
    for marker, file in markers_in(folder / node.home, node.log,
                                   *(folder / it.folder for it in node.backups)):
        keys = {key for key in node.reading_keys if key.public[:16] in file.parent.name}
        kind = federation.model.forbids(marker, keys)
        # A failed transaction may leave what it was given in the store's free pages.
        if kind and federation.model.readers[marker] and (
                marker not in node.given or file.name not in ("data.mdb", "journal")):
            raise Violation(kind, f"{marker}, the title of {federation.model.births[marker][2]}, "
                            f"is in {file.relative_to(folder)}")


def repeat_pins(federation):
    """A new machine has no pins, and until then it may refuse members that the others accept."""
    for node in federation.members() if federation.pins else ():
        status = node.get("/v1/status")
        for charter in federation.pins if status and status["disputed"] else ():
            if charter not in node.pins and node.run("charter", "pin", charter).status == 0:
                node.pins.add(charter)


def check_convergence(federation):
    model, digests = federation.model, {}
    repeat_pins(federation)
    for node in federation.members():
        status = node.get("/v1/status")
        if not status or not status["ready"] or status["sync"] != "in sync":
            raise Violation("5 no convergence", f"{node} is not in sync: {status}")
        digests[node] = status["digest"]
        listed = {it["key"] for it in node.get("/v1/nodes")["nodes"]}
        members = node.get("/v1/participants?limit=100")["participants"]
        found = {
            "the charter": (status["disputed"], status["disputed"] or status["charter_version"]),
            "privacy": node.request("GET", "/v1/participants", quiet=True).status == 401,
            "names": {it["participant"]: it["name"] for it in members},
            "revocations": {it["name"]: it["revoked"] for it in members},
            "the nodes": {it.name: it.key in listed for it in federation.nodes
                          if not model.feeds[it.operator].revoked}}
        disputed = bool(federation.rivals)
        wanted = {
            "the charter": (disputed, disputed or federation.charter_version),
            "privacy": model.private,
            "names": {it.id: it.legal_name for it in federation.participants.values()},
            "revocations": {it.legal_name: bool(federation.feed(it).revoked)
                            for it in federation.participants.values()},
            "the nodes": {it.name: not it.dropped_at for it in federation.nodes
                          if not model.feeds[it.operator].revoked}}
        for what in (it for it in wanted if found[it] != wanted[it]):
            raise Violation(f"5 no agreement on {what}", f"{node} has {found[what]}, "
                            f"and the model {wanted[what]}")
        if listed & federation.intruders:
            raise Violation("4 replaced key added a node", f"{node} lists it")
    if len(set(digests.values())) > 1:
        raise Violation("5 no convergence", "\n".join(
            f"{node}: " + ", ".join(f"{it['name']} {it.get('version')} {it['state']}" for it in
                                    node.get("/v1/participants?limit=100")["participants"])
            for node in digests))


def check_expiry(federation, node):
    for it in node.get("/v1/participants?limit=100")["participants"]:
        feed = federation.feed(federation.with_id(it["participant"]))
        if not feed.revoked and (it["state"] == "expired") != bool(feed.expired_at):
            raise Violation("5 certificate has the wrong state", f"{node} has {it}")


def check_blocks(federation):
    for node in federation.members():
        found = {it["key_hash"] for it in node.must("blocks", "--json", quiet=True).objects()}
        if found != {key_hash(key) for _, key in federation.model.blocked}:
            raise Violation("5 no agreement on blocks",
                            f"{node} has {found}, and the model {federation.model.blocked}")


def check_answers(federation, thoroughly):
    """Every node's search, and all interfaces of those in `thoroughly`. Returns the markers."""
    seen = set()
    for node in federation.members():
        check_expiry(federation, node)
        for interface in [FEEDS] if not node.is_under_test() else \
                INTERFACES if node in thoroughly else [SEARCH]:
            for reader in readers_at(federation, node):
                if reader is None or (not federation.feed(reader).expired_at
                                      if interface.is_http() else interface.restricted):
                    seen |= check_list(federation, node, interface, reader)
        for reader in filter(None, readers_at(federation, node)):
            if federation.feed(reader).expired_at and node.is_under_test():  # it has no tokens
                seen |= check_list(federation, node, LIST, reader)
        if node in thoroughly:
            check_attested(federation, node)
        if node.is_under_test():
            check_sizes(federation, node)
            check_large_datasets(federation, node, [it for it in federation.providers()
                                                    if node in (*thoroughly, it.signer)])
    return seen


def check_strangers(federation, step, node):
    """Asks with every token, valid or not. The answers are checked as they arrive."""
    paths = ["/v1/search?limit=200", "/dcat/catalog.ttl", "/xfsc/assets?withContent=true"]
    for _, name, key in step.shuffled(
            birth for marker, birth in federation.model.births.items()
            if federation.model.readers[marker])[:1]:
        provider = federation.participants[name].id
        paths = [step.pick(paths), f"/v1/account/participants/{provider}/entries/{key_hash(key)}",
                 f"/v1/account/participants/{provider}/restricted", f"/v1/entries?key={key}",
                 f"/entry/{provider}/{key_hash(key)}"]
    for token in [None, *node.callers, *node.revoked_tokens]:
        for path in step.shuffled(paths)[:3]:
            node.request("GET", path, token=token, quiet=True)


def heal(federation, but=None):
    """Ends all faults, and starts all nodes but one."""
    if federation.site.links:
        federation.site.note("# repair all links")
        federation.site.links.clear()
    for node in sorted(federation.nodes, key=lambda it: not it.hub):
        if node.full:
            node.fill_disk(None)
        if node.paused:
            node.pause(False)
        if not node.process and node is not but:
            node.start()


def check_gate_open(node):
    signing = node.status().get("signing")
    if signing != "open":
        raise Violation("8 unattended signing did not resume", f"{node} has \"{signing}\"")
    node.confirmed_process = node.process


def has_few_peers(federation, node):
    """Whether the node may be linked to fewer than two other operators."""
    own_peers = [it for it in federation.members()
                 if it is not node and it.operator == node.operator and (it.hub or node.hub)]
    return node.get("/v1/status")["peers_open"] - len(own_peers) < 2


def open_gates(federation, is_patient):
    """Waits until every node may sign by itself. A node with a single peer would wait 30 s, so its
    operator confirms the clock unless `is_patient`. The nodes must have caught up."""
    for node in federation.members():
        if node.confirmed_process is not node.process:
            if not is_patient and has_few_peers(federation, node) \
                    and node.status().get("signing") != "open":
                node.confirm_clock()
            eventually(CONVERGE_SECONDS, check_gate_open, node)


def check_no_false_alarm(node):
    causes = {"node_cloned": node.cloned_process, "store_damaged": None,
              "store_repaired": node.damaged_process}
    for name in sorted(node.conditions() & causes.keys()):
        if causes[name] is not node.process:
            raise Violation("7 false alarm", f"{node} has the condition {name}")


def catch_up(federation):
    """Heals and waits, without the checks of `settle`."""
    heal(federation)
    federation.site.note("# wait until all nodes agree")
    eventually(CONVERGE_SECONDS, check_convergence, federation)


def replace_stranded_keys(federation):
    """As the manual says for a key that has signed versions which no node has any more."""
    for participant in sorted(federation.stranded, key=str):
        federation.stranded.remove(participant)
        if federation.feed(participant).revoked:
            continue
        node = participant.signer
        answer = node.must("recover", participant.id, "--recovery", participant.recovery_key)
        participant.recovered_at = federation.model.time
        federation.check_groups(participant, answer.text)
        eventually(CONVERGE_SECONDS, check_convergence, federation)


def settle(federation, step, last=False):
    """Heals, waits, and checks: one node thoroughly, or the `last` time three."""
    model = federation.model
    federation.end_step()
    heal(federation)
    for node in federation.members():  # it may know no hub that still exists
        status = node.status() if federation.replaced_hubs else {}
        stale = len(federation.replaced_hubs) > 1 or status.get("restored")
        if stale and not status.get("peers_open"):
            federation.bootstrap(node)
    federation.site.note("# wait until all nodes agree")
    eventually(CONVERGE_SECONDS, check_convergence, federation)
    replace_stranded_keys(federation)
    open_gates(federation, is_patient=last)
    if federation.north in federation.unconfirmed and (
            model.blocked or model.lifted or federation.backdated):
        eventually(CONVERGE_SECONDS, check_blocks, federation)
    for node in federation.members():
        heads.check_latest(federation, node)
        check_unsigned_text(federation, node)
        check_marks(federation, node)
    federation.end_step()
    thoroughly = step.shuffled(federation.members())[:3 if last else 1]
    seen = eventually(ANSWER_SECONDS, check_answers, federation, thoroughly)
    reading_keys.check_published(federation, thoroughly[0])
    model.settle(seen)
    federation.settle_times.append(model.settled_at)
    federation.unconfirmed.clear()
    federation.dead = model.dead()
    public = set().union(*model.expects(None, set(), lambda _: True).values())
    for node in federation.nodes:
        check_strangers(federation, step, node)
        check_files(federation, node)
    for node in federation.members() if last else thoroughly:
        if node.is_under_test():
            node.must("verify", quiet=True)
            check_no_false_alarm(node)
    reading_keys.try_replaced_keys(federation, step, 3 if last else 1)
    for node in thoroughly:
        if node.is_under_test():
            check_sources(node)
        for interface in INTERFACES if model.private else ():
            if interface.is_http():
                with contextlib.suppress(Refused):
                    interface.read(node, None, None)
        for marker in step.shuffled(set(model.births) - public - model.file_markers)[:5]:
            check_spelling(federation, node, marker)
