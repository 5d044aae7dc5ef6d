"""Progress messages, and the times of a run's stages."""

import time
from collections.abc import Iterator
from contextlib import contextmanager

STARTED = time.monotonic()
STAGES: list[tuple[float, float, str]] = []  # start, duration and name


def say(text: str) -> None:
    """Prints in one write, so that the lines of threads do not mix."""
    print(f"{text}\n", end="", flush=True)


@contextmanager
def stage(name: str) -> Iterator[None]:
    """Announces a stage and notes its time."""
    start = time.monotonic() - STARTED
    say(f"== {name} ({start:.0f} s)")
    try:
        yield
    finally:
        STAGES.append((start, time.monotonic() - STARTED - start, name))


def stage_times() -> str:
    """A table of the stages, many of which overlap."""
    lines = [f"{start:6.0f} {seconds:6.0f}  {name}" for start, seconds, name in sorted(STAGES)]
    total = f"{0:6} {time.monotonic() - STARTED:6.0f}  in all"
    return "\n".join(["Start and duration of each stage, in seconds:", *lines, total])
