"""Installs the packages and builds the targets that tests need."""

import os
import subprocess
import threading
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from errors import StepFailed
from processes import Processes
from registry import ADDRESSES, PLAIN, THREADS, Build, Tests, needed, read_tests
from stages import stage

INSTALLING = threading.Lock()  # apt runs only once at a time
BUILDING = {build: threading.Lock() for build in (PLAIN, ADDRESSES, THREADS)}  # each has one log


def install(sections: list[str]) -> None:
    """It keeps the terminal, where sudo may ask for a password."""
    if not sections:
        return
    with INSTALLING, stage(f"checking and installing packages ({', '.join(sections)})"):
        if subprocess.run(["node/install-packages", *sections]).returncode != 0:
            raise StepFailed("installing packages", "see apt's lines above")


def build_targets(processes: Processes, build: Build, *arguments: str) -> None:
    log = Path(f"{build.folder}.log")
    # The sanitizers' builds take the time that running tests leave.
    priority = ["nice", "-n", "19"] if build.sanitizer else []
    with BUILDING[build]:
        done = processes.run([*priority, "node/build", build.folder, *arguments], log)
    if done.status != 0:
        raise StepFailed(f"building {build.folder} (see {log})", done.output)


def configure(processes: Processes, build: Build, benchmarks: bool) -> Tests:
    """Configures a build folder, and returns its tests."""
    install([*(["sanitizer"] if build.compiler == "clang" else []),
             *(["bench"] if benchmarks else [])])
    settings = {
        "CMAKE_C_COMPILER": build.compiler,
        "CMAKE_BUILD_TYPE": "Debug" if build.sanitizer else "Release",
        # Hundreds of programs are linked, and mold takes a twentieth of the usual linker's time.
        # With --no-fork it has finished when the build goes on to run one of them.
        "CMAKE_EXE_LINKER_FLAGS": "-fuse-ld=mold -Wl,--no-fork",
        **({build.sanitizer: "ON"} if build.sanitizer else {}),
        "FEDCAT_WERROR": "ON" if os.environ.get("CI") else "OFF",
        "FEDCAT_TESTS": "ON",
        **({"FEDCAT_BENCH": "ON"} if benchmarks else {}),
    }
    with stage(f"configuring {build.folder}"):
        options = [f"-D{name}={value}" for name, value in settings.items()]
        build_targets(processes, build, *options, "build.ninja")
        return read_tests(build)


def prepare(processes: Processes, build: Build, part: str, tests: Tests) -> None:
    """Installs and builds at the same time, and gives the tests their programs."""
    targets = needed(tests.values(), "target")
    with ThreadPoolExecutor(max_workers=1) as background:
        installing = background.submit(install, needed(tests.values(), "packages"))
        if targets:
            with stage(f"building for {part} in {build.folder}"):
                build_targets(processes, build, *targets)
        installing.result()
    if not all(test.command for test in tests.values()):
        registered = read_tests(build)
        for name, test in tests.items():
            test.command = test.command or registered[name].command
