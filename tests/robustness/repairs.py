"""Runs `fedcat repair` as an operator would, and checks what it may do and must say."""

import json
import re

import feeds
import heads
import recovery
from checks import ANSWER_SECONDS, catch_up, eventually, open_gates
from machines import Violation

SKIP_MIN = 600000  # the least distance between a skip and the version before it
PROBLEMS_LEFT = 3  # the exit status
# A silent node costs the whole wait, so the long one is tried only if the short one fails.
WAITS = "3s", "60s"


def run(node, *options, wait=WAITS[0]):
    return node.run("repair", *options, "--wait", wait)


def must(node, *options):
    """Repeats the command with more patience if it leaves a problem. Returns all that it said."""
    report = ""
    for wait in WAITS:
        answer = run(node, *options, wait=wait)
        report += answer.text
        if answer.status == 0:
            return report
    raise Violation("6 repair failed", f"at {node}:\n{report}")


def must_at_terminal(node):
    """Answers yes to every question."""
    report = ""
    for wait in WAITS:
        answer = node.converse(["repair", "--wait", wait], lambda: "yes")
        report += answer.text
        if answer.status == 0:
            return report
    raise Violation("6 repair failed", f"at {node}:\n{report}")


def feed_keys(node):
    return {it.name: it.read_bytes()
            for it in (node.site.folder / node.home / "keys").glob("feed-*.key")}


def versions(node, participants):
    """Each feed's incarnation and sequence number."""
    listed = {it["participant"]: it.get("version") or "0.0"
              for it in node.must("participants", "--json", quiet=True).objects()}
    return {it: tuple(map(int, listed[it.id].split("."))) for it in participants}


def has_skipped(before, after):
    return before[0] == after[0] and after[1] - before[1] >= SKIP_MIN


def check_refusal(node, participants, options, kind):
    """With these options, the command must report the feeds, and leave them out of step."""
    before = versions(node, participants), feed_keys(node)
    answer = run(node, *options)
    if (versions(node, participants), feed_keys(node)) != before \
            or set(participants) - set(feeds.out_of_step(node.federation, node)):
        raise Violation(kind, f"at {node}:\n{answer.text}")
    if answer.status != PROBLEMS_LEFT:
        raise Violation("10 repair overlooked a problem",
                        f"status {answer.status} at {node}:\n{answer.text}")


def check_needs_statement(node, participants):
    check_refusal(node, participants, ["--dry-run", "--yes", "--keep-key"],
                  "10 dry run changed a feed")
    check_refusal(node, participants, ["--yes"], "10 feed was continued without the statement")


def check_second_run(node):
    """The node may harvest meanwhile, so a feed may grow. It must not skip, or get a new key."""
    participants = recovery.signed_at(node.federation, node)
    before, keys = versions(node, participants), feed_keys(node)
    report = must(node, "--yes", "--keep-key", "--json")
    after = versions(node, participants)
    findings = json.loads(re.findall(r'^\{"findings".*', report, re.MULTILINE)[-1])["findings"]
    if findings or keys != feed_keys(node) or any(
            has_skipped(before[it], after[it]) for it in participants):
        raise Violation("10 second run changed something", f"at {node}:\n{report}")


def check_shown(node, report, changed=(), deleted=()):
    """The operator tells the node's own past from a thief's work by these keys."""
    lacks_operations = re.search(r"the operations of \d+ versions? are unknown", report)
    lines = [("changed", key) for key in changed]
    if not lacks_operations:
        lines += [("deleted", key) for key in deleted]
    for change, key in lines:
        if not re.search(rf"{change} +{re.escape(key)}\s", report) and "more entries" not in report:
            raise Violation("10 forgotten change was not shown",
                            f"{key} was {change}, but {node} says:\n{report}")


def check_noticed(federation, node, participants):
    missing = set(participants) - set(feeds.out_of_step(federation, node))
    if missing:
        raise Violation("8 rollback was not noticed",
                        f"the status of {node} does not name the keys of {missing}")


def await_problem(federation, node, participants):
    """Waits until the feeds can be continued. Returns all of the node's that need it."""
    catch_up(federation)
    open_gates(federation, is_patient=False)
    eventually(ANSWER_SECONDS, check_noticed, federation, node, participants)
    return feeds.out_of_step(federation, node)


def continued(federation, node, before, keys, report):
    """After a repair of the feeds whose versions were `before`, with the feed keys `keys`."""
    after = versions(node, before)
    for participant in before:
        if not has_skipped(before[participant], after[participant]):
            raise Violation("10 feed did not skip", f"{participant} went from "
                            f"{before[participant]} to {after[participant]}:\n{report}")
    if keys != feed_keys(node):
        raise Violation("10 repair replaced a key", f"at {node}:\n{report}")
    for participant in before:
        if participant in node.sources:
            node.sources[participant].restored = True  # so it may be paused
        federation.check_groups(participant, report)
    federation.end_step()


def keep_keys(federation, step, node, participants):
    """The remedy for feeds that are out of step, with all its checks. Returns the report."""
    participants = await_problem(federation, node, participants)
    check_needs_statement(node, participants)
    before, keys = versions(node, participants), feed_keys(node)
    route = step.pick(["terminal", "option", "stopped node"])
    if route == "stopped node" and not node.hub:  # a hub would have to wait to be dialled
        node.stop()
    report = must_at_terminal(node) if route == "terminal" else must(node, "--keep-key")
    continued(federation, node, before, keys, report)
    check_aftermath(federation, node, participants)
    return report


def check_aftermath(federation, node, participants):
    catch_up(federation)
    open_gates(federation, is_patient=False)
    check_second_run(node)
    heads.remember_histories(federation.members(), participants)
    feeds.check_uncontested(federation)


def replace_stolen_keys(federation, node):
    """A thief had the machine's keys, so every feed that it signs gets a new one."""
    participants = recovery.signed_at(federation, node)
    report = must(node, "--stolen", "--yes", *recovery.recovery_options(participants))
    for participant in participants:
        recovery.moved(federation, participant, node, report, was_stolen=True)
    federation.end_step()
    check_aftermath(federation, node, participants)
