"""For every kind of source, whatever happens to a portal while it is read: no live entry is
deleted, and three quiet harvests bring the feed up to date."""

import os
import random
import unittest
from concurrent.futures import ThreadPoolExecutor

from kinds import KINDS
from portal import BUSY, MAINTENANCE, NOT_FOUND, Node

RECORDS = 14  # so few that the limit on deletions rarely hides a wrong one
ROUNDS = 2
NOISY_HARVESTS = 6
QUIET_HARVESTS = 3
WITHDRAWALS = 5  # in a round; more than ten would need --max-delete


class Noise:
    """Changes the portal between requests, and spoils some answers."""

    def __init__(self, portal, seed):
        self.portal = portal
        self.random = random.Random(seed)
        self.withdrawals = 0
        self.outage = None  # the answer to all further requests of this harvest

    def change(self):
        """One edit, insertion or withdrawal."""
        name, dice = self.random.choice(sorted(self.portal.live)), self.random.random()
        if dice < 0.3 and self.withdrawals > 0:
            self.withdrawals -= 1
            self.portal.withdraw(name)
        elif dice < 0.5:
            self.portal.insert()
        else:
            self.portal.edit(name)

    def truncate(self, answer):
        """Cuts the body, if possible where the rest is still valid Turtle."""
        end = self.random.randrange(len(answer.body))
        if ".\n" in answer.body and self.random.random() < 0.7:
            end = answer.body.rfind(".\n", 0, end) + 1
        return answer._replace(body=answer.body[:end])

    def __call__(self, _, answer):
        while self.random.random() < 0.3:
            self.change()
        dice = self.random.random()
        if self.outage or dice > 0.1:
            return self.outage or answer()
        if dice < 0.035:
            return self.truncate(answer())
        failure = self.random.choice([BUSY, MAINTENANCE, NOT_FOUND])
        self.outage = failure if dice < 0.06 else None
        return failure


def play(kind, seed):
    """Returns the first violation with the harvests that led to it, or None."""
    portal = kind(RECORDS)
    calm, noise, story = portal.disturb, Noise(portal, f"{kind.__name__} {seed}"), []
    try:
        node = Node(portal)
        story.append(node.harvest().stdout)
        had = node.names()
        if had != set(portal.live):
            return f"the first harvest is incomplete: {story}"
        for _ in range(ROUNDS):
            noise.withdrawals = WITHDRAWALS
            for number in range(NOISY_HARVESTS + QUIET_HARVESTS):
                noise.outage = None
                portal.disturb = noise if number < NOISY_HARVESTS else calm
                if number == NOISY_HARVESTS - 1:
                    portal.withdraw(min(had & set(portal.live)))
                story.append(f"{number}: {node.harvest().stdout}")
                has = node.names()
                if lost := (had - has) & set(portal.live):
                    return f"deleted the live records {lost}:\n{''.join(story)}"
                had = has
            if wrong := had ^ set(portal.live):
                return f"{wrong} are wrong; live: {wrong & set(portal.live)}:\n{''.join(story)}"
        return None
    finally:
        portal.close()


class Property(unittest.TestCase):
    """The rule holds for all harvesters."""

    def test_every_kind(self):
        """Each run is determined by its kind and seed."""
        seeds = range(int(os.environ.get("CHANGING_SEEDS", 1)))
        with ThreadPoolExecutor(4) as pool:
            runs = {(k.__name__, s): pool.submit(play, k, s) for k in KINDS for s in seeds}
        for (kind, seed), run in runs.items():
            with self.subTest(kind=kind, seed=seed):
                if violation := run.result():
                    self.fail(violation)
