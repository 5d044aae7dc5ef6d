"""What the manual says that each caller may see. It knows nothing of processes or HTTP.

Every version of an offer has a marker as its title: a word that occurs nowhere else. A feed is a
set of cells (offers, prices, groups and the reading key), and each cell holds the set of values
that it may have. An acknowledged write leaves one value, and a write of unknown outcome adds one.

Changes take time to spread. The federation *settles* from time to time: all faults end and all
nodes catch up. What happened before that is known everywhere; what happened since may not be.
"""

from collections import defaultdict
from typing import NamedTuple

PUBLIC, MEMBERS = "public", "members"
READING_KEY = ("reading key", None)
NO, MAYBE, YES = range(3)


class Version(NamedTuple):
    """The value of a cell ("offer", key). A cell ("group", name) holds a set of participants."""
    marker: str
    audience: str  # PUBLIC or a group
    status: str
    origin: str  # "publish", "import", "source", "sheet", or "edited" by a sheet
    files: str | None = None  # if it has parts: a second marker, in the URL of each file

    def markers(self):
        return {self.marker, self.files} - {None}


class ReadingKey(NamedTuple):
    participant: str
    public: str


class Feed:
    def __init__(self, model):
        self.model = model
        self.cells = defaultdict(lambda: {None})
        self.pending = defaultdict(set)  # values that a cell may still take by itself
        self.history = []  # (time, cell, the values that it may have had until then)
        self.revoked, self.revoked_at = None, None  # "freeze" or "remove"
        self.was_revoked = False
        self.was_seized = False  # named groups then give it no new key unless they confirm it
        self.expired_at = None  # until its certificate is renewed

    def offers(self):
        return {name[1]: values for name, values in self.cells.items() if name[0] == "offer"}

    def since(self, time, cell):
        """Every value that the cell may have had from `time` on."""
        return self.cells[cell].union(
            *(values for until, name, values in self.history if name == cell and until >= time))

    def has_keys(self):
        """Whether its node certainly can open its groups and restricted offers."""
        return not self.was_revoked and None not in self.cells[READING_KEY]

    def can_restrict(self, audience):
        """Whether its node certainly can write to this audience, also over a restricted offer."""
        exists = audience in (PUBLIC, MEMBERS) or None not in self.cells["group", audience]
        return exists and self.has_keys() and (
            audience == PUBLIC or self.model.forbids_restricted() == NO)

    def assign(self, cell, values):
        self.history.append((self.model.time, cell, self.cells[cell]))
        self.cells[cell] = values

    def change(self, cell, outcome, effect, replaced_key=False):
        """A write. `effect` maps each old value to the new one."""
        if outcome == "refused":
            return
        # A node whose changes do not count goes on from its own state.
        new = {effect(old) for old in self.since(
            0 if replaced_key else self.revoked_at or self.model.time + 1, cell)}
        for version in filter(lambda it: isinstance(it, Version), new):
            self.model.rewritten(version.marker)
        if replaced_key or self.revoked:
            # Its own node may show it. It counts only if the participant is admitted again.
            self.model.expose(version for version in new if isinstance(version, Version))
            if not replaced_key:
                self.history.append((self.model.time, cell, new))
                if self.revoked_at >= self.model.settled_at:  # others may drop the old value
                    self.assign(cell, self.cells[cell] | {None})
        elif outcome == "done":
            self.assign(cell, new)
            self.pending.pop(cell, None)
        else:
            self.assign(cell, self.cells[cell] | new)
            self.pending[cell] |= new

    def roll_back(self, time, kinds=("offer", "price", "group", "reading key"), or_lose=False):
        """Changes from `time` on may be undone, or with `or_lose` leave nothing."""
        for cell in {name for until, name, _ in self.history if until >= time and name[0] in kinds}:
            self.assign(cell, self.since(time, cell) | ({None} if or_lose else set()))

    def revoke(self, mode):
        self.roll_back(self.model.settled_at, or_lose=True)
        if not self.revoked:
            self.revoked_at = self.model.time
        self.revoked, self.was_revoked = mode, True

    def readmit(self):
        """The feed continues with whatever its own node has kept."""
        self.roll_back(self.revoked_at, or_lose=True)
        if self.revoked == "remove":
            for cell in list(self.cells):
                self.assign(cell, self.cells[cell] | {None})
        self.revoked = self.revoked_at = None


class Model:
    def __init__(self):
        self.time, self.settled_at = 0, -1
        self.feeds = {}
        self.births = {}  # marker: (time, participant, key)
        self.exposed = set()  # markers that were public once, or signed with a key that was void
        self.readers = defaultdict(set)  # marker: the reading keys that may ever open it
        self.blocked, self.lifted = set(), set()  # (participant, key)
        self.withheld = set()  # markers of versions that the governors took down
        self.hidden_at = {}  # (participant, key): the nodes that took it down for themselves
        self.doubtful = set()  # markers whose document any node may lack
        self.file_markers = set()
        self.private, self.private_at = False, -1
        self.forbidden = False  # by the rule on restricted offers
        self.disputed, self.rules_at = False, -2  # when that rule or the dispute last changed

    def admit(self, participant):
        self.feeds[participant] = Feed(self)

    def expose(self, versions):
        for version in versions:
            self.reveal(version, self.keys_of(self.feeds, 0))

    def reveal(self, version, keys):
        """These reading keys may open the version. Anyone may, if it is public."""
        for marker in version.markers():
            if version.audience == PUBLIC:
                self.exposed.add(marker)
            else:
                self.readers[marker] |= keys

    def forbids_restricted(self):
        """Whether every node refuses new groups and restricted offers."""
        if self.disputed or self.rules_at >= self.settled_at:
            return MAYBE
        return YES if self.forbidden else NO

    def rewritten(self, marker):
        """A takedown names one signed version, and may not cover the same text signed again."""
        if marker in self.withheld:
            self.withheld.remove(marker)
            self.doubtful.add(marker)

    def lift_block(self, participant, key):
        """Until they know of it, nodes go on dropping the key's documents."""
        self.blocked.remove((participant, key))
        self.lifted.add((participant, key))

    def keys_of(self, participants, time):
        return {key for name in participants
                for key in self.feeds[name].since(time, READING_KEY) if key}

    def members(self, provider, group, certainly):
        """The participants that are, or else may be, in a group."""
        lists = [set(self.feeds)] if group == MEMBERS else \
            [set(it or ()) for it in self.feeds[provider].cells["group", group]]
        listed = set.intersection(*lists) if certainly else set.union(*lists)
        if certainly and group != MEMBERS:
            listed = {name for name in listed if not self.feeds[name].was_seized}
        return {provider} | {name for name in listed if all(
            excluded_at is None or not certainly and excluded_at >= self.settled_at
            for excluded_at in (self.feeds[name].revoked_at, self.feeds[name].expired_at))}

    def grant(self):
        """Lets each audience know the current versions. Nobody is made to forget."""
        for provider, feed in self.feeds.items():
            for version in filter(None, set().union(*feed.offers().values())):
                self.reveal(version, version.audience != PUBLIC and self.keys_of(
                    self.members(provider, version.audience, False), self.settled_at))

    def forbids(self, marker, keys):
        """Why the holder of these reading keys may never learn the marker, if so."""
        if marker not in self.births or marker in self.exposed or self.readers[marker] & keys:
            return None
        return "3 restricted text leaked" if self.readers[marker] else "2 refused write appeared"

    def may_be_blocked(self, provider, key):
        """A node that hides a key does not pass its documents on, so any node may lack them."""
        return (provider, key) in self.blocked | self.lifted | self.hidden_at.keys()

    def may_be_withheld(self, provider, key, version):
        return version.marker in self.withheld | self.doubtful or self.may_be_blocked(provider, key)

    def has_all_parts(self, provider, key, version):
        return not (self.may_be_withheld(provider, key, version) or version.files in self.doubtful
                    or self.feeds[provider].was_revoked)

    def shows(self, provider, key, version, node, keys):
        """Whether a settled node shows this version to a caller with these reading keys."""
        feed = self.feeds[provider]
        if feed.revoked == "remove" or version.marker in self.withheld:
            return NO
        if (provider, key) in self.blocked or node in self.hidden_at.get((provider, key), ()):
            return NO
        if version.audience != PUBLIC:
            if not self.readers[version.marker] & keys:
                return NO
            if feed.revoked or not any(
                    self.feeds[name].cells[READING_KEY] <= keys
                    for name in self.members(provider, version.audience, True)):
                return MAYBE
        return MAYBE if self.may_be_withheld(provider, key, version) else YES

    def expects(self, node, keys, lists):
        """For each offer, the markers that a list may show, with None if it may show none."""
        expected = {}
        for provider, feed in self.feeds.items():
            for key, versions in feed.offers().items():
                allowed = expected[provider, key] = set()
                for version in versions:
                    shown = NO if not version or not lists(version) else \
                        self.shows(provider, key, version, node, keys)
                    allowed |= {None} if shown != YES else set()
                    allowed |= {version.marker} if shown != NO else set()
        return expected

    def dead(self):
        """The markers of versions that were deleted, replaced or taken down."""
        alive = set()
        for provider, feed in self.feeds.items():
            for key in feed.offers():
                # A frozen feed's later versions are hidden, not deleted.
                versions = feed.since(feed.revoked_at or self.time + 1, ("offer", key))
                for it in filter(None, versions):
                    if it.marker not in self.withheld and (provider, key) not in self.blocked:
                        alive |= it.markers()
        return set(self.births) - alive

    def settle(self, seen):
        """All nodes agree, and show these markers. That decides what was uncertain."""
        for provider, feed in self.feeds.items():
            for key, versions in feed.offers().items() if not feed.revoked else ():
                shown = {it for it in versions if it and it.marker in seen} or {
                    it for it in versions if not it or it.audience != PUBLIC
                    or self.shows(provider, key, it, None, set()) != YES}
                if shown | feed.pending["offer", key] != versions:
                    feed.assign(("offer", key), shown | feed.pending["offer", key])
        self.doubtful |= {it for it in self.births if self.births[it][1:] in self.lifted}
        self.lifted.clear()
        self.time += 1
        self.settled_at = self.time
