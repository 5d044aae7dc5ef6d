"""A participant that writes to its feed: it tells the model, and knows what must succeed."""

import time

import reading_keys
from checks import check_spelling
from federation import Skip
from machines import Violation
from model import MEMBERS, PUBLIC, READING_KEY, YES, Version

GROUPS = ("partners", "auditors")
SETTLE_SECONDS = 10  # a node that hears no peer refuses writes for 3 seconds after its start


class Writer:
    """A participant at one of the nodes that have, or had, its feed key."""

    def __init__(self, federation, participant, node):
        self.federation, self.participant, self.node = federation, participant, node
        self.may_be_killed = node.kill_after is not None
        self.may_lack_rights = False  # the token of its last request

    @classmethod
    def pick(cls, federation, step, may_be_replaced=True, among=None):
        """Most writes go to the same few feeds, where they meet."""
        among = among or (federation.participants if step.one_in(4) else federation.busy)
        participant = step.pick(it for it in federation.providers()
                                if not it.signer.paused and it.name in among)
        node = participant.signer
        if may_be_replaced and participant.former_signers and step.one_in(3):
            node = step.pick(it for it in participant.former_signers if not it.paused)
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
        role = None if step.one_in(12) else "publisher" if step.one_in(6) else "owner"
        token = self.node.token(role, self.participant) if role else step.pick(void)
        self.may_lack_rights = role != "owner" or bool(self.feed.expired_at)
        path = path.replace("{feed}", f"participants/{self.participant.id}")
        if "participants/" not in path:
            query += f"&participant={self.participant.id}"
        answer = self.node.request(method, f"{path}?{query.lstrip('&')}".rstrip("?"), body, token)
        if token in void and answer.outcome == "done":
            raise Violation("4 write without a valid token", f"{method} {path} at {self.node}")
        return answer

    def change(self, cell, outcome, effect):
        self.feed.change(cell, outcome, effect, self.node is not self.participant.signer)

    def groups(self):
        return [it for it in GROUPS if self.feed.cells["group", it] != {None}]

    def audience(self, step):
        """PUBLIC, a group, or None for neither option."""
        return step.pick([None, PUBLIC] if step.one_in(2) else
                         [MEMBERS, *self.groups(), *self.groups(), PUBLIC])

    def is_unhindered(self):
        """Whether the manual gives the node no reason to refuse the participant's writes."""
        federation, node = self.federation, self.node
        return node is self.participant.signer and not (
            self.may_be_killed or self.may_lack_rights or node.full or self.feed.revoked
            or node.restored_at >= federation.model.settled_at or federation.expelled_at(node)
            or self.participant in federation.stranded or federation.model.disputed)

    def is_untouched(self, key):
        """Whether no takedown concerns the key."""
        model, name = self.federation.model, self.participant.name
        return not model.may_be_blocked(name, key) and not any(
            it and model.may_be_withheld(name, key, it) for it in self.feed.cells["offer", key])

    def has(self, key):
        """Whether the offer certainly exists, and the node can change it."""
        return None not in self.feed.cells["offer", key] and self.is_untouched(key) \
            and self.feed.has_keys()

    def has_whole(self, key):
        return self.has(key) and len(self.feed.cells["offer", key]) == 1 and all(
            self.federation.model.has_all_parts(self.participant.name, key, it)
            for it in self.feed.cells["offer", key])

    def can_put(self, key, audience):
        """Whether the manual gives no reason to refuse this offer for this audience."""
        is_public = all(not it or it.audience == PUBLIC for it in self.feed.cells["offer", key])
        return (audience or is_public) and self.is_untouched(key) \
            and self.feed.can_restrict(audience or PUBLIC)

    def check_accepted(self, answer, is_valid):
        is_starting = answer.status == 503 \
            and ("has just started" in answer.text or answer.is_unconfirmed()) \
            and time.monotonic() < self.node.answered_at + SETTLE_SECONDS
        is_alone = answer.is_unconfirmed() and not self.node.must_be_confirmed()
        if is_valid and answer.outcome != "done" and self.is_unhindered() \
                and not (is_starting or is_alone):
            raise Violation("6 valid write was refused", f"status {answer.status} for "
                            f"{self.participant} at {self.node}:\n{answer.text}")

    def retitles(self, *keys):
        """The hazard of an import that may give one of these offers a new marker, if any."""
        return "replaces" if self.node.is_under_test() and any(
            self.feed.since(0, ("offer", key)) != {None} for key in keys) else None

    def check_rules(self, outcome, what):
        """For a write that makes a group or a restricted offer."""
        if outcome == "done" and self.federation.model.forbids_restricted() == YES \
                and self.is_unhindered():
            raise Violation("2 forbidden write was accepted", f"{what} at {self.node}")

    def put(self, key, marker, audience, outcome, origin="publish", status=None, files=None):
        """Without an audience, a write must keep a restricted offer restricted."""
        model, before = self.federation.model, self.feed.cells["offer", key]
        if audience not in (None, PUBLIC) and all(not it or it.marker != marker for it in before):
            self.check_rules(outcome, key)
        self.node.given |= {marker, files, *(it.files for it in before if it)} \
            if audience == PUBLIC else set()
        self.change(("offer", key), outcome, lambda old: Version(
            marker, audience or (old.audience if old else PUBLIC),
            status or (old.status if old else "active"),
            origin if origin != "sheet" or not old or old.origin == "sheet" else "edited",
            old.files if origin == "sheet" and old else files))
        if origin == "sheet" and outcome != "refused" and any(  # it may have had nothing to edit
                it and model.may_be_withheld(self.participant.name, key, it) for it in before):
            self.change(("offer", key), "unknown", lambda it: it._replace(
                origin="sheet", files=None) if it and it.marker == marker else it)
        # A takedown erases a restricted offer's status together with its document.
        if not status and outcome != "refused" and any(
                it and it.audience != PUBLIC and it.status != "active"
                and model.may_be_withheld(self.participant.name, key, it) for it in before):
            self.change(("offer", key), "unknown", lambda it: it._replace(status="active")
                        if it and it.marker == marker else it)
        self.check_gone(key, before, outcome)

    def end(self):
        """A feed that has lost its reading key gets a new one with its next restricted offer."""
        if None in self.feed.cells[READING_KEY] and self.node is self.participant.signer:
            reading_keys.save(self.federation, self.participant, self.node, "unknown")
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
