"""Draws the operations of a seed."""

import random

from operations import OPERATIONS, PREPARED_BY

SHARES = 4  # this many consecutive seeds draw every operation


def draw(seed, length, only=None):
    """Each seed favours other operations, so that rare ones meet."""
    generator, names = random.Random(seed), only or list(OPERATIONS)
    weights = [OPERATIONS[name][0] * generator.choice([0.3, 1, 1, 3]) for name in names]
    steps = generator.choices(names, weights, k=length)
    return steps if only else with_share(steps, names[seed % SHARES::SHARES], generator)


def with_share(steps, share, generator):
    """Adds those operations of `share` that are missing, in place of repeated steps if possible."""
    missing = [[*PREPARED_BY.get(name, ()), name] for name in share
               if name in PREPARED_BY or name not in steps]
    repeats = [at for at, name in enumerate(steps) if name in steps[:at]]
    others = [at for at, name in enumerate(steps) if at not in repeats and name not in share]
    needed = sum(map(len, missing))
    dropped = generator.sample(repeats, min(len(repeats), needed))
    dropped += generator.sample(others, min(len(others), needed - len(dropped)))
    runs = [[name] for at, name in enumerate(steps) if at not in dropped]
    for run in missing:
        runs.insert(generator.randint(0, len(runs)), run)
    return [name for run in runs for name in run][:len(steps)]


def never_drawn(seeds, length, only=None):
    drawn = {name for seed in seeds for name in draw(seed, length, only)}
    return [name for name in OPERATIONS if name not in drawn]
