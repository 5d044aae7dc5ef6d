"""The ways in which a run, or a part of it, ends early."""


class UsageError(Exception):
    """The options or the environment ask for something impossible."""


class StepFailed(Exception):
    """Installing or building failed. The arguments are the step's name and its output."""


class Stopped(Exception):
    """The run was interrupted, or --fail-fast has met a failure. This work has no result."""
