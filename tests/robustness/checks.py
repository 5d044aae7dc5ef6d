"""Lets the federation settle, and compares what its nodes show and store with the model."""

import contextlib
import re
import time

from federation import MARKER, key_hash
from interfaces import FEEDS, INTERFACES, SEARCH, Refused
from machines import Violation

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


def check_list(federation, node, interface, reader):
    """Compares one list with the model. Returns its markers."""
    model = federation.model
    token = node.token("reader", reader) if reader else model.private and node.token("guest")
    keys = node.keys_of(reader.name) if reader and interface.restricted else set()
    seen = set(MARKER.findall(interface.read(node, token, reader and reader.name)))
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


def check_spelling(federation, node, marker):
    """A search for a misspelt marker must not suggest it."""
    typo = marker[:-1] + "z"
    if not node.is_under_test() or "spelling" in federation.without:
        return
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
                                   *(folder / backup for backup, _ in node.backups)):
        keys = {key for key in node.reading_keys if key.public[:16] in file.parent.name}
        kind = federation.model.forbids(marker, keys)
        # A failed transaction may leave what it was given in the store's free pages.
        if kind and federation.model.readers[marker] and (
                marker not in node.given or file.name not in ("data.mdb", "journal")):
            raise Violation(kind, f"{marker}, the title of {federation.model.births[marker][2]}, "
                            f"is in {file.relative_to(folder)}")


def check_convergence(federation):
    model, digests = federation.model, {}
    for node in federation.members():
        status = node.get("/v1/status")
        for charter in federation.pins if status and status["disputed"] else ():
            if charter not in node.pins and node.run("charter", "pin", charter).status == 0:
                node.pins.add(charter)
        if not status or not status["ready"] or status["sync"] != "in sync":
            raise Violation("5 no convergence", f"{node} is not in sync: {status}")
        digests[node] = status["digest"]
        listed = {it["key"] for it in node.get("/v1/nodes")["nodes"]}
        found = {
            "the charter": (status["disputed"], status["disputed"] or status["charter_version"]),
            "privacy": node.request("GET", "/v1/participants", quiet=True).status == 401,
            "revocations": {it["name"]: it["revoked"]
                            for it in node.get("/v1/participants?limit=100")["participants"]},
            "the nodes": {it.name: it.key in listed for it in federation.nodes
                          if not model.feeds[it.operator].revoked}}
        disputed = bool(federation.rivals)
        wanted = {
            "the charter": (disputed, disputed or federation.charter_version),
            "privacy": model.private,
            "revocations": {name: bool(feed.revoked) for name, feed in model.feeds.items()},
            "the nodes": {it.name: not it.dropped_at for it in federation.nodes
                          if not model.feeds[it.operator].revoked}}
        for what in (it for it in wanted if found[it] != wanted[it]):
            raise Violation(f"5 no agreement on {what}", f"{node} has {found[what]}, "
                            f"and the model {wanted[what]}")
        if listed & federation.intruders and node.is_under_test():
            raise Violation("4 replaced key added a node", f"{node} lists it")
    if len(set(digests.values())) > 1:
        raise Violation("5 no convergence", "\n".join(
            f"{node}: " + ", ".join(f"{it['name']} {it.get('version')} {it['state']}" for it in
                                    node.get("/v1/participants?limit=100")["participants"])
            for node in digests))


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
        readers = sorted({key.participant for key in node.reading_keys})
        for interface in [FEEDS] if not node.is_under_test() else \
                INTERFACES if node in thoroughly else [SEARCH]:
            for reader in [None, *(federation.participants[name] for name in readers)]:
                if reader is None or not federation.feed(reader).revoked and (
                        interface.restricted or not interface.name.startswith("fedcat")):
                    seen |= check_list(federation, node, interface, reader)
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


def replace_stranded_keys(federation):
    """As the manual says for a key that has signed versions which no node has any more."""
    for participant in sorted(federation.stranded, key=str):
        federation.stranded.remove(participant)
        if federation.feed(participant).revoked:
            continue
        node = participant.signer
        answer = node.must("recover", participant.id, "--recovery", participant.recovery_key)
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
    if federation.north in federation.unconfirmed and (
            model.blocked or model.lifted or federation.backdated):
        eventually(CONVERGE_SECONDS, check_blocks, federation)
    federation.end_step()
    thoroughly = step.shuffled(federation.members())[:3 if last else 1]
    seen = eventually(ANSWER_SECONDS, check_answers, federation, thoroughly)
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
    for node in thoroughly:
        for interface in INTERFACES if model.private else ():
            if not interface.name.startswith("fedcat"):
                with contextlib.suppress(Refused):
                    interface.read(node, None, None)
        for marker in step.shuffled(set(model.births) - public)[:5]:
            check_spelling(federation, node, marker)
