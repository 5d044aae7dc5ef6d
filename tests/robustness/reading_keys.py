"""Follows each participant's reading key. The model says when it must change, and when not.

A key is random, so its value has to come from the node that made it.
"""

import base64

from federation import key_hash
from machines import Violation
from model import READING_KEY, ReadingKey


def listed_keys(participant, node):
    """The participant's keys on this node, and which of them the node calls current."""
    listed = {ReadingKey(participant.name, it["key"]): it["current"]
              for it in node.must("reading-key", "list", "--json", quiet=True).objects()
              if it["participant"] == participant.id}
    return set(listed), next((key for key in listed if listed[key]), None)


def save(federation, participant, node, outcome="done"):
    """After a command that may have made a key: tells the model, and saves a copy."""
    feed, (keys, current) = federation.feed(participant), listed_keys(participant, node)
    for key in keys - node.reading_keys - {current}:  # a command that made it was cut off
        feed.history.append((federation.model.time, READING_KEY, {key}))
    if current and current not in node.reading_keys:
        node.must("reading-key", "export", participant.saved(current), "--as", participant.key_name)
        participant.saved_keys.add(current)
        feed.change(READING_KEY, outcome, lambda _: current)
    node.reading_keys |= keys
    return current


def expect_new(federation, participant, node, why):
    """After a command that must have replaced the key. `why` is "replaced" or "stolen"."""
    feed = federation.feed(participant)
    known, may_lack = feed.since(0, READING_KEY), None in feed.cells[READING_KEY]
    current = save(federation, participant, node)
    if current in known - {None} or not (current or may_lack):
        raise Violation(f"4 {why} reading key has no successor",
                        f"the current key of {participant} at {node} is {current}")


def expect_kept(federation, participant, node):
    """After a recovery, which by itself neither replaces a key nor brings back a replaced one."""
    feed = federation.feed(participant)
    allowed, known = set(feed.cells[READING_KEY]), feed.since(0, READING_KEY)
    current = save(federation, participant, node)
    if current in known - allowed - {None}:
        raise Violation("4 replaced reading key is current again", f"{current} at {node}")
    if current not in allowed and len(known - {None}) == 1 and None not in allowed:
        raise Violation("1 recovery changed the reading key", f"{current} at {node}")


def check_published(federation, node):
    """Providers encrypt to the key that the feed has."""
    for participant in federation.providers():
        feed = federation.feed(participant)
        if feed.revoked or None in feed.cells[READING_KEY]:
            continue
        jwk = node.get(f"/v1/participants/{participant.id}/entries/"
                       + key_hash("urn:fedcat:reading-key"))
        public = jwk and base64.urlsafe_b64decode(jwk["x"] + "=").hex()
        if ReadingKey(participant.name, public) not in feed.cells[READING_KEY]:
            raise Violation("4 wrong reading key is published", f"{node} has {public}, "
                            f"and the model {feed.cells[READING_KEY]}")


def try_replaced_keys(federation, step, count):
    """Reads with nothing but a replaced key. The answers are checked as they arrive."""
    for participant in step.shuffled(federation.providers()):
        feed = federation.feed(participant)
        replaced = participant.saved_keys - feed.cells[READING_KEY]
        nodes = [it for it in federation.members() if it.is_under_test()
                 and not it.keys_of(participant.name)
                 and it not in (participant.signer, *participant.former_signers)]
        if not (count and replaced and nodes) or feed.revoked:
            continue
        count, node, key = count - 1, step.pick(nodes), step.pick(replaced)
        node.must("reading-key", "import", participant.saved(key))
        node.reading_keys.add(key)
        node.must("list", "--long", "--reader", participant.name, quiet=True)
        node.must("reading-key", "delete", key.public, "--force")
        node.reading_keys.remove(key)
        federation.end_step()
