"""The tests that failed when they last ran, for --failed. Each is an empty file."""

from pathlib import Path

from registry import Build, Test


def folder_of(build: Build) -> Path:
    return Path(build.folder, "failed-tests")


def note_result(test: Test, failed: bool) -> None:
    mark = folder_of(test.build) / test.name
    if failed:
        mark.parent.mkdir(exist_ok=True)
        mark.touch()
    else:
        mark.unlink(missing_ok=True)


def failed_names(build: Build) -> set[str]:
    return {mark.name for mark in folder_of(build).glob("*")}
