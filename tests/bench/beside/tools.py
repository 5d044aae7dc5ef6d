"""Builds or installs the programs that a benchmark runs, and runs the benchmark itself."""

import os
import shutil
import signal
import subprocess
import sys
from collections.abc import Callable
from pathlib import Path
from typing import NoReturn

ROOT = Path(__file__).resolve().parents[3]


def need(section: str, *programs: str) -> None:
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


def release_program(release: str, folder: Path) -> Path:
    """The program that `release` names, or else a build of that commit in the folder."""
    return Path(release).resolve() if Path(release).is_file() else build_release(release, folder)


def terminate(*_: object) -> NoReturn:
    """Exits through the clean-up, which a second signal must not interrupt."""
    signal.signal(signal.SIGTERM, signal.SIG_IGN)
    sys.exit(143)


def run_main(name: str, main: Callable[[], int]) -> NoReturn:
    """Exits with the status of `main`, or with one line that says why it failed."""
    signal.signal(signal.SIGTERM, terminate)
    try:
        sys.exit(main())
    except KeyboardInterrupt:
        sys.exit(130)
    except (RuntimeError, OSError, subprocess.CalledProcessError) as error:
        sys.exit(f"{name}: {error}")
