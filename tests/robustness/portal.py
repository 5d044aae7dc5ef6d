"""A participant's portal, and what the manual says that a source does with it."""

import collections
import hashlib
from typing import NamedTuple

from documents import catalogue
from machines import Page
from model import PUBLIC, Version

RATE_LIMIT = Page('{"message": "API rate limit exceeded"}', 403, (("Retry-After", "1"),))


class Record(NamedTuple):
    marker: str
    closed: bool  # only a caller with the token sees it


class Settings(NamedTuple):
    has_token: bool
    audience: str | None  # PUBLIC, a group, or None for --no-public

    def version(self, record):
        """The entry that a source makes of a record, if any."""
        audience = record and (PUBLIC if self.has_token and not record.closed else self.audience)
        return Version(record.marker, audience, "active", "source") if audience else None


class Portal:
    def __init__(self, host, settings, has_etag):
        self.path, self.has_etag = f"/{host}.ttl", has_etag
        self.settings = settings  # what the operator last chose for its source
        self.records = {}  # key: its Record, or None once it is withdrawn
        self.by_hand = set()  # keys that were published by hand before the portal had them
        self.released = set()  # those of them that a source was told to take over
        self.deleted_by_hand = set()  # keys that a source may remember not to publish again
        self.limits_rate = False  # for callers without the token
        self.reads = collections.Counter()  # with the token (True), and without

    def page(self, has_token):
        self.reads[has_token] += 1
        if self.limits_rate and not has_token:
            return RATE_LIMIT
        text = catalogue({key: it.marker for key, it in list(self.records.items())
                          if it and (has_token or not it.closed)})
        etag = f'"{hashlib.sha256(text.encode()).hexdigest()[:16]}"'
        return Page(text, headers=(("ETag", etag),) if self.has_etag else ())


class Source:
    """A source on one node. A running node may harvest it at any time, unless it is paused."""

    def __init__(self, portal, settings):
        self.portal, self.settings = portal, settings
        self.owned = set()  # keys that it has certainly published, and is still served
        self.absences = {}  # a key that it owned: the complete harvests that have lacked it
        self.adoptable = {key for key in portal.records if self.served(key)}  # from the start
        self.taking_over = set()
        self.restored = False  # and not yet harvested
        self.paused = False  # until the operator resumes it
        self.deleted, self.restricted = set(), set()  # keys that keep it paused while served

    def backed_up(self):
        copy = Source(self.portal, self.settings)
        copy.owned = set(self.owned)
        return copy

    def forget_entries(self):
        """Its feed or its state may have been rolled back."""
        self.adoptable |= self.owned
        self.owned, self.absences = set(), {}

    def served(self, key):
        return self.settings.version(self.portal.records[key])

    def notice_changes(self):
        """The portal or the settings have changed."""
        for key in self.portal.records:
            if self.served(key):
                self.absences.pop(key, None)
                continue
            self.adoptable.discard(key)
            if key in self.owned:
                self.owned.remove(key)
                self.absences[key] = 0

    def may_delete_too_much(self, feed, audience):
        """Whether more than half of its entries for this audience may be missing."""
        missing = kept = 0
        for key in self.portal.records:
            served = self.served(key)
            has = [bool(it) and it.audience == audience for it in feed.cells["offer", key]]
            if served and served.audience == audience:
                kept += key in self.owned and all(has)
            else:
                missing += any(has)
        return missing > kept

    def results(self, feed, key, old, unlimited=False):
        """What a complete harvest may leave in a cell that has the value `old`."""
        served, portal = self.served(key), self.portal
        if old and old.origin != "source":
            if key in portal.by_hand - portal.released:
                return {old}
            if key not in self.owned | self.taking_over:
                return {old, served}
        if not served:
            is_held = old and not unlimited and self.may_delete_too_much(feed, old.audience)
            return {None} if self.absences.get(key, 0) > 1 and not is_held else {old, None}
        if not old and key in portal.deleted_by_hand:
            return {None, served}  # a source that is new, or restored, does not know
        audiences = {served.audience, old.audience if old else PUBLIC} - {PUBLIC}
        if audiences and not feed.can_restrict(served.audience):
            return {old, served, None}
        if old and key not in self.owned and (
                old.audience not in (PUBLIC, served.audience)
                or key not in self.adoptable | self.taking_over):
            return {old, served}  # it may count as another source's entry
        return {served}

    def anticipate(self, feed, has_feed_key):
        """Allows whatever a harvest may do from now on."""
        if self.is_held(feed):
            return
        self.resume()  # it may have done so by itself
        for key in self.portal.records:
            cell = "offer", key
            if not has_feed_key:
                feed.model.expose(filter(None, [self.served(key)]))
                continue
            for new in {it for old in feed.cells[cell] for it in self.results(feed, key, old)
                        if it != old} - (feed.pending[cell] & feed.cells[cell]):
                feed.change(cell, "unknown", lambda _: new)

    def complete_harvest(self, feed, confirms_absence):
        for key in self.absences:
            self.absences[key] += 2 if confirms_absence else 1
        results = {key: {it for old in feed.cells["offer", key]
                         for it in self.results(feed, key, old, confirms_absence)}
                   for key in self.portal.records}
        for key, values in results.items():
            cell, served = ("offer", key), self.served(key)
            if len(values) == 1:
                feed.change(cell, "done", lambda _: next(iter(values)))
            if served and values == {served}:
                self.owned.add(key)
        self.restored = False

    def opens(self, feed, key):
        """Whether it would publish in the clear what the operator has restricted."""
        served = self.served(key)
        return served and served.audience == PUBLIC \
            and served != self.portal.settings.version(self.portal.records[key]) \
            and all(it and it.audience != PUBLIC for it in feed.cells["offer", key])

    def restore(self, feed, heard_peers):
        """Compares it with the feed. Returns why the restore must pause it, if so."""
        self.restricted = {key for key in self.portal.records if self.opens(feed, key)}
        self.deleted = {key for key in self.owned if feed.cells["offer", key] == {None}}
        self.paused = self.settings == Settings(True, PUBLIC) and not heard_peers
        for key in sorted(self.restricted & self.owned):
            return f"it would publish {key} in the clear, which is now restricted"
        for key in sorted(self.deleted):
            return f"it owned {key}, which has been deleted since"
        return self.paused and "it has a token and --public, and no peer was heard"

    def is_held(self, feed):
        """Whether it must not be harvested, because its backup is out of date."""
        return self.paused or any(self.opens(feed, key) for key in self.restricted) or any(
            self.served(key) and feed.cells["offer", key] == {None} for key in self.deleted)

    def resume(self):
        self.paused, self.deleted, self.restricted = False, set(), set()
