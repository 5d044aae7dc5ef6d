"""A participant that writes to its feed: it tells the model, and knows what must succeed."""

from typing import NamedTuple

from checks import check_spelling
from federation import Node, Participant, Skip
from machines import Violation
from model import MEMBERS, PUBLIC, READING_KEY, Version

GROUPS = ("partners", "auditors")


class Writer(NamedTuple):
    """A participant at one of the nodes that have, or had, its feed key."""
    federation: object
    participant: Participant
    node: Node

    @classmethod
    def pick(cls, federation, step, may_be_replaced=True, any_release=False):
        """Most writes go to the same few feeds, where they meet."""
        anyone = step.one_in(4)
        participant = step.pick(it for it in federation.providers() if not it.signer.paused
                                and (anyone or it.name in federation.busy))
        node = participant.signer
        if may_be_replaced and participant.former_signers and step.one_in(3):
            node = step.pick(it for it in participant.former_signers if not it.paused)
        if not node.is_under_test() and not any_release:
            raise Skip
        federation.touched.add(participant)
        federation.hand_over_kill(node)
        return cls(federation, participant, node)

    @property
    def feed(self):
        return self.federation.feed(self.participant)

    def run(self, *words):
        return self.node.run(*words, "--as", self.participant.key_name)

    def request(self, step, method, path, body=None, query=""):
        """Mostly with the owner's token, and sometimes with one that must be refused."""
        if not self.node.process:
            raise Skip
        void = [None, self.node.token("guest"), *self.node.revoked_tokens]
        token = step.pick(void) if step.one_in(12) else self.node.token(
            "publisher" if step.one_in(6) else "owner", self.participant)
        path = path.replace("{feed}", f"participants/{self.participant.id}")
        if "participants/" not in path:
            query += f"&participant={self.participant.id}"
        answer = self.node.request(method, f"{path}?{query.lstrip('&')}".rstrip("?"), body, token)
        if token in void and answer.outcome == "done":
            raise Violation("4 write without a valid token", f"{method} {path} at {self.node}")
        return answer

    def change(self, cell, outcome, effect):
        self.feed.change(cell, outcome, effect, self.node is not self.participant.signer)

    def audience(self, step):
        """PUBLIC, a group, or None for neither option."""
        groups = [it for it in GROUPS if self.feed.cells["group", it] != {None}]
        return step.pick([None, PUBLIC] if step.one_in(2) else [MEMBERS, *groups, *groups, PUBLIC])

    def put(self, key, marker, audience, outcome, origin="publish", status=None):
        """Without an audience, a write must keep a restricted offer restricted."""
        before = self.feed.cells["offer", key]
        self.node.given |= {marker} if audience == PUBLIC else set()
        self.change(("offer", key), outcome, lambda old: Version(
            marker, audience or (old.audience if old else PUBLIC),
            status or (old.status if old else "active"),
            origin if origin != "sheet" or not old or old.origin == "sheet" else "edited"))
        model = self.federation.model
        if origin == "sheet" and outcome != "refused" and any(  # it may have had nothing to edit
                it and model.may_be_withheld(self.participant.name, key, it) for it in before):
            self.change(("offer", key), "unknown", lambda it: it._replace(origin="sheet")
                        if it and it.marker == marker else it)
        self.check_gone(key, before, outcome)

    def end(self):
        """A feed that has lost its reading key gets a new one with its next restricted offer."""
        if None in self.feed.cells[READING_KEY] and self.node is self.participant.signer:
            self.federation.save_reading_key(self.participant, self.node, "unknown")
        self.federation.end_step()

    def check_gone(self, key, before, outcome):
        """The writer's own node must stop suggesting a title at once."""
        self.end()
        if outcome != "done" or not self.node.process or self.feed.revoked \
                or self.node is not self.participant.signer:
            return
        public = {it.marker for it in self.feed.cells["offer", key] if it and it.audience == PUBLIC}
        for marker in {it.marker for it in before if it} - public:
            check_spelling(self.federation, self.node, marker)


def options(audience):
    return [] if not audience else ["--public"] if audience == PUBLIC else ["--for", audience]


def query(audience):
    return "" if not audience else "public=true" if audience == PUBLIC else f"for={audience}"
