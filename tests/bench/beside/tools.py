"""Builds or installs the programs that a benchmark runs."""

import os
import shutil
import subprocess
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parents[3]


def need(section, *programs):
    """Installs that section of node/debian-packages if a program is missing."""
    if not all(shutil.which(program) for program in programs):
        subprocess.run([ROOT / "node/install-packages", section], stdout=sys.stderr, check=True)


def fedcat_and_pair(*targets):
    """The paths of fedcat and fedcat-pair. Unless FEDCAT is set, builds them and `targets`."""
    if "FEDCAT" in os.environ:
        fedcat = Path(os.environ["FEDCAT"]).resolve()
    else:
        build = Path(os.environ.get("FEDCAT_BUILD", ROOT / "build-gcc"))
        subprocess.run([ROOT / "tests/bench/build", build, "-DCMAKE_BUILD_TYPE=Release",
                        "-DFEDCAT_BENCH=ON", "fedcat", "fedcat-pair", *targets], check=True)
        fedcat = build.resolve() / "fedcat"
    return fedcat, fedcat.parent / "tests/bench/fedcat-pair"


def build_release(commit: str, folder: Path) -> Path:
    """Puts the optimised program of that commit into the folder, and beside it PROGRAM-pair."""
    program = folder / f"fedcat-{commit}"
    subprocess.run([ROOT / "tests/release/build", commit, program, "--optimised", "--with-pair"],
                   stdout=sys.stderr, check=True)
    return program
