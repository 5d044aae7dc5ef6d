"""Installs the packages and builds the targets that tests need."""

import os
import subprocess
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from costs import Cost
from errors import StepFailed
from processes import Processes
from registry import ADDRESSES, PLAIN, THREADS, Build, Step, Tests, needed, read_tests, steps_of
from stages import say, stage

INSTALLING = threading.Lock()  # apt runs only once at a time
BUILDING = {build: threading.Lock() for build in (PLAIN, ADDRESSES, THREADS)}  # each has one log


def run_installer(*command: str) -> float:
    """Returns its processor time. It keeps the terminal, where sudo may ask for a password."""
    child = subprocess.Popen(command)
    _, status, usage = os.wait4(child.pid, 0)
    child.returncode = os.waitstatus_to_exitcode(status)
    if child.returncode != 0:
        raise StepFailed("installing packages", "see the installer's lines above")
    cpu_s: float = usage.ru_utime + usage.ru_stime
    return cpu_s


def install(sections: list[str]) -> Cost:
    if not sections:
        return Cost(0, 0)
    with INSTALLING, stage(f"checking and installing packages ({', '.join(sections)})"):
        start = time.monotonic()
        cpu_s = run_installer("node/install-packages", *sections)
    return Cost(cpu_s, time.monotonic() - start)


def build_targets(processes: Processes, build: Build, *arguments: str) -> Cost:
    log = Path(f"{build.folder}.log")
    # The sanitizers' builds take the time that running tests leave.
    priority = ["nice", "-n", "19"] if build.sanitizer else []
    with BUILDING[build]:
        done = processes.run([*priority, "node/build", build.folder, *arguments], log)
    if done.status != 0:
        raise StepFailed(f"building {build.folder} (see {log})", done.output)
    return Cost(done.cpu_s, done.seconds)


def configure(processes: Processes, build: Build, benchmarks: bool) -> Tests:
    """Configures a build folder, and returns its tests."""
    install([*(["sanitizer"] if build.sanitizer else []),
             *(["bench"] if benchmarks else [])])
    # Hundreds of programs are linked, and mold takes a twentieth of the usual linker's time.
    # With --no-fork it has finished when the build goes on to run one of them.
    linker_flags = "-fuse-ld=mold -Wl,--no-fork"
    if build.compiler == "gcc":  # Debian 13's mold cannot read GCC's linker scripts for these
        linker_flags += " -static-libgcc -fno-link-libatomic"
    settings = {
        "CMAKE_C_COMPILER": build.compiler,
        "CMAKE_BUILD_TYPE": "Debug" if build.sanitizer else "Release",
        "CMAKE_EXE_LINKER_FLAGS": linker_flags,
        **({build.sanitizer: "ON"} if build.sanitizer else {}),
        "FEDCAT_WERROR": "ON" if os.environ.get("CI") else "OFF",
        "FEDCAT_TESTS": "ON",
        **({"FEDCAT_BENCH": "ON"} if benchmarks else {}),
    }
    with stage(f"configuring {build.folder}"):
        options = [f"-D{name}={value}" for name, value in settings.items()]
        build_targets(processes, build, *options, "build.ninja")
        return read_tests(build)


def take_step(processes: Processes, build: Build, step: Step) -> None:
    """Installs or builds one thing, and prints its cost in the form that costs.py reads."""
    if step.folder:
        with stage(step.name):
            cost = build_targets(processes, build, step.item)
    else:
        cost = install([step.item])
    say(f"== {step.name} took {cost.seconds:.1f} s, {cost.cpu_s:.1f} s of CPU")


def prepare(processes: Processes, build: Build, part: str, tests: Tests,
            measured: set[Step]) -> None:
    """Installs and builds at the same time, and gives the tests their programs. The steps in
    `measured` come afterwards and one by one, so that each shows its own cost."""
    targets = [it for it in needed(tests.values(), "target")
               if Step(build.folder, it) not in measured]
    sections = [it for it in needed(tests.values(), "packages") if Step("", it) not in measured]
    with ThreadPoolExecutor(max_workers=1) as background:
        installing = background.submit(install, sections)
        if targets:
            with stage(f"building for {part} in {build.folder}"):
                build_targets(processes, build, *targets)
        installing.result()
    for step in dict.fromkeys(step for test in tests.values() for step in steps_of(test)):
        if step in measured:
            take_step(processes, build, step)
    if not all(test.command for test in tests.values()):
        registered = read_tests(build)
        for name, test in tests.items():
            test.command = test.command or registered[name].command
