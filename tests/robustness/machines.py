"""Real daemons on loopback, the links between them, and a server for them to harvest."""

import contextlib
import http.client
import json
import os
import pty
import re
import select
import shlex
import shutil
import signal
import socket
import subprocess
import threading
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from typing import NamedTuple

# Every run has its own block of loopback addresses, so the ports are the same everywhere.
CLAIM_PORT, RELAY_PORT, GOSSIP_PORT, HTTP_PORT = 7390, 7391, 7392, 7393
HANG_SECONDS, STOP_SECONDS = 150, 20
QUESTION_END = "[no]: "
UNCONFIRMED = "no other operator's node has confirmed"
TIMED_OUT = 124  # an exit status of timeout(1)
ENVIRONMENT = {name: value for name, value in os.environ.items()
               if not name.lower().endswith("_proxy") and name != "FEDCAT_HOME"}


class Violation(Exception):
    """A broken rule of README.md. Shrinking keeps the `kind`, such as "6 crash"."""

    def __init__(self, kind, detail):
        rule, _, name = kind.partition(" ")
        self.rule = int(rule)
        self.kind = f"{name} (rule {self.rule})"
        super().__init__(f"FAILED: {self.kind}: {detail}")


class Answer(NamedTuple):
    """The result of a command or a request. `status` is None if there was no answer."""
    status: int | None
    text: str
    outcome: str  # "done", "refused" or "unknown"

    def is_unconfirmed(self):
        """Whether the write was held because no peer has confirmed the feed."""
        return self.status in (3, 503) and UNCONFIRMED in self.text

    def objects(self):
        """The JSON objects, each on a line or all in an array."""
        return [it for line in self.text.splitlines() if line.startswith(("{", "["))
                for it in json.loads(line if line[0] == "[" else f"[{line}]")]


class Page(NamedTuple):
    """An answer of the portal. It is JSON or Turtle."""
    text: str
    status: int = 200
    headers: tuple = ()


class Site:
    """What the machines of one run share: a folder, addresses, links and the transcript."""

    def __init__(self, folder, may_mount):
        self.folder, self.may_mount = folder, may_mount
        self.transcript, self.machines, self.links = ["umask 077"], [], {}
        self.killed_in_flight = set()
        self.cleanup = contextlib.ExitStack()
        for number in range(os.getpid(), os.getpid() + 1000):
            self.block = f"127.{1 + number // 250 % 250}.{number % 250}"
            with contextlib.suppress(OSError):
                self.cleanup.enter_context(socket.create_server((f"{self.block}.1", CLAIM_PORT)))
                break

    def note(self, line):
        self.transcript.append(re.sub("-{1000,}", lambda it: f"[{len(it[0])} dashes]", line))

    def script(self):
        return "\n".join(self.transcript)

    def write(self, name, text):
        (self.folder / name).write_text(text)
        (self.folder / name).chmod(0o600)
        self.note(f"printf %s {shlex.quote(text)} >{name}")
        return name

    def read(self, body):
        """As for curl, a body "@NAME" is that file."""
        return (self.folder / body[1:]).read_bytes() if str(body).startswith("@") else body

    def shell(self, *words):
        self.note(shlex.join(words))
        subprocess.run(words, cwd=self.folder, check=True)

    def owner(self, port):
        """The machine whose daemon dialled from this port."""
        with open("/proc/net/tcp") as table:
            sockets = {f"socket:[{row[9]}]" for row in map(str.split, table)
                       if row[1].endswith(f":{port:04X}")}
        for machine in self.machines:
            with contextlib.suppress(OSError):  # it may stop at any moment
                for entry in machine.open_files():
                    with contextlib.suppress(OSError):
                        if os.readlink(entry) in sockets:
                            return machine
        return None


class Relay:
    """Carries a hub's incoming links. `Site.links` can make each "cut", "stalled" or "slow"."""

    def __init__(self, site, hub):
        self.site, self.hub = site, hub
        self.server = socket.create_server((hub.address, RELAY_PORT))
        site.cleanup.callback(self.server.close)
        site.cleanup.callback(self.server.shutdown, socket.SHUT_RDWR)
        threading.Thread(target=self.accept, daemon=True).start()

    def accept(self):
        with contextlib.suppress(OSError):
            while True:
                threading.Thread(target=self.carry, args=self.server.accept(), daemon=True).start()

    def carry(self, near, peer):
        dialler = []

        def condition():
            if not self.site.links:
                return None
            if not dialler:
                dialler.append(self.site.owner(peer[1]))
            return self.site.links.get(frozenset((self.hub, dialler[0])))

        def pump(source, target):
            target.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            with contextlib.suppress(OSError):
                while (data := source.recv(65536)) and condition() != "cut":
                    while condition() == "stalled":
                        time.sleep(0.1)
                    if condition() == "slow":
                        time.sleep(0.3)
                    target.sendall(data)
            with contextlib.suppress(OSError):
                target.shutdown(socket.SHUT_RDWR)

        with near, contextlib.suppress(OSError), \
                socket.create_connection((self.hub.address, GOSSIP_PORT)) as far:
            back = threading.Thread(target=pump, args=(far, near), daemon=True)
            back.start()
            pump(near, far)
            back.join()


class Machine:
    """A home on a disk of its own, and the daemon that runs in it."""

    def __init__(self, site, name, program, hub):
        self.site, self.name, self.program, self.hub = site, name, program, hub
        site.machines.append(self)
        self.address = f"{site.block}.{len(site.machines) + 1}"
        self.url = f"http://{self.address}:{HTTP_PORT}"
        self.home = f"{name}/home"
        self.log = site.folder / f"{name}.log"
        self.process, self.paused, self.full = None, False, False
        self.command = None  # the process that was last spawned
        self.answered_at = 0  # for the first time since it was last started
        self.environment = ENVIRONMENT
        self.can_jump = False  # whether set_clock reaches the daemon that was last started
        self.kill_after = None  # seconds after which the next change is cut off by kill -9
        (site.folder / name).mkdir()
        site.note(f"mkdir {name}")
        if site.may_mount:
            site.shell("mount", "-t", "tmpfs", "-o", "size=1g", "tmpfs", name)
            site.cleanup.callback(subprocess.run, ["umount", "--lazy", site.folder / name])
        site.cleanup.callback(self.kill)
        if hub:
            Relay(site, self)
        self.endpoint = f"tcp://{self.address}:{RELAY_PORT}"
        self.listen = f"tcp://{self.address}:{GOSSIP_PORT}"

    def __repr__(self):
        return self.name

    def address_options(self):
        return ["--address", self.endpoint.removeprefix("tcp://"), "--listen", self.listen] \
            if self.hub else ["--address", "none"]

    def configure(self, threads=1):
        """Replaces the section `http` of fedcat.yaml."""
        kept, skipping = [], False
        for line in (self.site.folder / self.home / "fedcat.yaml").read_text().splitlines():
            if line.strip() and not line.lstrip().startswith("#"):
                skipping = line.startswith("http:") or (skipping and line.startswith(" "))
                kept += [] if skipping else [line]
        kept.append(f"http: {{listen: '{self.address}:{HTTP_PORT}', threads: {threads}, "
                    "rate_per_second: 100000, sign_in: {offers: true, read: true, "
                    "review: true}}\n")
        self.site.write(f"{self.home}/fedcat.yaml", "\n".join(kept))

    def change_setting(self, name, value):
        """For a setting on one line of fedcat.yaml. None removes it."""
        path = f"{self.home}/fedcat.yaml"
        lines = [it for it in (self.site.folder / path).read_text().splitlines()
                 if not it.startswith(f"{name}:")]
        lines += [] if value is None else [f"{name}: {value}"]
        self.site.write(path, "\n".join(lines) + "\n")

    def command_line(self, words):
        return f"{self.program.name} {shlex.join(words)} --home {self.home}"

    def spawn(self, words, wrapper=(), stdin=subprocess.DEVNULL, **streams):
        self.command = subprocess.Popen(
            [*wrapper, self.program.path, *words, "--home", self.home], env=self.environment,
            cwd=self.site.folder, stdin=stdin, **streams)
        return self.command

    def open_files(self):
        """Those of the daemon. On a stopped node, a command that signs starts one as its child."""
        daemon, command = self.process, self.command
        pids = [daemon.pid] if daemon else children_of(command) if command else []
        return [it for pid in pids for it in os.scandir(f"/proc/{pid}/fd")]

    @contextlib.contextmanager
    def clock_behind(self, seconds, library):
        """The commands in the body have a wrong clock. The library is tests/tools/skew.c."""
        self.site.note(f"# the clock of the next command is {seconds} s behind")
        (self.site.folder / "skew").write_text(str(-seconds))
        before = self.environment
        self.environment = {**ENVIRONMENT, "LD_PRELOAD": library, "SKEW_FILE": "skew"}
        yield
        self.environment = before

    def set_clock(self, seconds_ahead, library):
        """For commands, and for a daemon that was started after the first call."""
        self.site.note(f"# the clock of {self} is now {seconds_ahead:+} s from the right time")
        draft = self.site.folder / "clock.new"
        draft.write_text(str(seconds_ahead))
        draft.replace(self.site.folder / f"{self}.clock")
        self.environment = {**ENVIRONMENT, "LD_PRELOAD": library, "SKEW_FILE": f"{self}.clock"}

    def start(self):
        self.site.note(f"{self.command_line(['run'])} 2>>{self}.log & {self}=$!")
        with open(self.log, "a") as log:
            self.process = self.spawn(["run"], stdout=log, stderr=log)
        self.can_jump = self.environment is not ENVIRONMENT
        deadline = time.monotonic() + HANG_SECONDS
        while self.request("GET", "/healthz", quiet=True).status is None:
            if time.monotonic() > deadline:
                raise Violation("6 hang", f"{self} does not start")
            time.sleep(0.03)
        self.answered_at = time.monotonic()

    def signal(self, number):
        self.site.note(f"kill -{number.name[3:]} ${self}")
        self.process.send_signal(number)

    def pause(self, paused):
        self.signal(signal.SIGSTOP if paused else signal.SIGCONT)
        self.paused = paused

    def kill(self):
        if self.process:
            self.signal(signal.SIGKILL)
            self.process.wait()
            self.process, self.paused = None, False

    def stop(self):
        if self.process:
            self.check_alive()
            self.signal(signal.SIGTERM)
            try:
                status = self.process.wait(HANG_SECONDS)
            except subprocess.TimeoutExpired:
                raise Violation("6 hang", f"{self} does not stop") from None
            if status < 0 or (status and not self.full):
                raise Violation("6 crash", f"{self} stopped with status {status}")
            self.process = None

    def restart(self):
        self.stop()
        self.start()

    def check_alive(self):
        if self.process and self.process.poll() is not None:
            raise Violation("6 crash", f"{self} ended with status {self.process.returncode}:\n"
                            + self.log.read_text(errors="replace")[-600:])

    def fill_disk(self, spare_bytes):
        """Shrinks the disk to what is in use and `spare_bytes`; None gives it its size back."""
        self.full = spare_bytes is not None
        for _ in range(100):
            disk = os.statvfs(self.site.folder / self.name)
            used = (disk.f_blocks - disk.f_bfree) * disk.f_frsize
            words = ["mount", "-o", f"remount,size={used + spare_bytes if self.full else '1g'}",
                     self.name]
            # This fails if the node has written more meanwhile.
            if not subprocess.run(words, cwd=self.site.folder, capture_output=True).returncode:
                return self.site.note(shlex.join(words))
        raise OSError(f"cannot resize the disk of {self}")

    @contextlib.contextmanager
    def kill_timer(self, command=None):
        """Kills the daemon, or else the command, while the body runs. Yields whether it will."""
        delay, self.kill_after = self.kill_after, None
        victim = self.process or command
        kill = subprocess.Popen.kill if self.process else kill_command
        timer = threading.Timer(delay, kill, [victim]) if delay is not None else None
        if timer:
            self.site.note(f"# kill -9 {f'${self}' if self.process else 'the command'} after "
                           f"{delay * 1000:.0f} ms")
            self.site.killed_in_flight.add(self)
            timer.start()
        yield timer is not None
        if timer:
            timer.join()
            victim.wait()
            self.process = None

    def run(self, *words, quiet=False):
        """Runs a command. The answer's text is its standard output, and then its errors."""
        if not quiet:
            self.site.note(self.command_line(words))
        command = self.spawn(words, stdout=subprocess.PIPE, stderr=subprocess.PIPE)
        with contextlib.nullcontext() if quiet else self.kill_timer(command) as killing:
            try:
                text = b"".join(command.communicate(timeout=HANG_SECONDS)).decode(errors="replace")
            except subprocess.TimeoutExpired:
                command.kill()
                raise Violation("6 hang", self.command_line(words)) from None
        status = command.returncode
        killed = killing and status == -signal.SIGKILL
        if status not in range(7) and not killed:
            raise Violation("6 crash", f"status {status}: {self.command_line(words)}\n{text}")
        if "unrecognized option" in text:
            raise ValueError(f"the test uses an option that the program lacks:\n{text}")
        # These commands also have status 1 if others do not answer, or if they are refused.
        if status == 1 and not (quiet or killing or self.full) \
                and words[0] not in ("restore", "takeover", "source", "follow"):
            raise Violation(f"6 {words[0]} failed", f"{self.command_line(words)}\n{text}")
        is_held = f"nothing was changed, because {UNCONFIRMED}" in text
        unknown = killed or status in (3, 6) and not is_held or "outcome is unknown" in text
        return self.answer(status, text, status == 0, unknown, quiet)

    def converse(self, words, reply):
        """Runs a command at a terminal, and answers each question with `reply()`."""
        self.site.note(f"{self.command_line(words)}  # at a terminal")
        terminal, device = pty.openpty()
        command = self.spawn(words, stdin=device, stdout=device, stderr=device)
        os.close(device)
        text = ""
        try:
            while chunk := read_terminal(terminal, self.command_line(words)):
                text += chunk
                if text.endswith(QUESTION_END):
                    answer = reply()
                    self.site.note(f"# {text.splitlines()[-1]}{answer}")
                    os.write(terminal, f"{answer}\n".encode())
            command.wait(HANG_SECONDS)
        finally:
            command.kill()
            os.close(terminal)
        return self.checked_answer(words, command.wait(), text)

    def run_until_call(self, words, calls, count):
        """Kills a command when it makes one of these system calls for the `count`th time.
        Without strace, it kills it after a time that grows with `count`."""
        if shutil.which("strace"):
            wrapper = ["strace", "-o", os.devnull, "-e", f"trace={calls}",
                       "-e", f"inject={calls}:signal=KILL:when={count}"]
        else:
            wrapper = ["timeout", "--foreground", "--signal=KILL", str(count ** 2 / 200)]
        self.site.note(f"{shlex.join(wrapper)} {self.command_line(words)}")
        command = self.spawn(words, wrapper, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
        try:
            text = command.communicate(timeout=HANG_SECONDS)[0].decode(errors="replace")
        except subprocess.TimeoutExpired:
            command.kill()
            raise Violation("6 hang", self.command_line(words)) from None
        if command.returncode in (-signal.SIGKILL, 128 + signal.SIGKILL, TIMED_OUT):
            return Answer(None, text, "unknown")
        return self.checked_answer(words, command.returncode, text)

    def checked_answer(self, words, status, text):
        if status not in range(7):
            raise Violation("6 crash", f"status {status}: {self.command_line(words)}\n{text}")
        if status == 1:
            raise Violation(f"6 {words[0]} failed", f"{self.command_line(words)}\n{text}")
        return self.answer(status, text, status == 0, status in (3, 6), quiet=False)

    def request(self, method, path, body=None, token=None, quiet=False):
        headers = {"Authorization": f"Bearer {token}"} if token else {}
        if isinstance(body, dict):
            headers["Content-Type"] = "application/json"
            body = json.dumps(body)
        line = shlex.join(["curl", "-X", method, self.url + path,
                           *(word for it in headers.items() for word in ("-H", ": ".join(it))),
                           *(["--data-binary", body] if body else [])])
        if not quiet:
            self.site.note(line)
        link = http.client.HTTPConnection(self.address, HTTP_PORT, timeout=HANG_SECONDS)
        with contextlib.closing(link), contextlib.nullcontext() if quiet else self.kill_timer():
            try:
                link.request(method, path, self.site.read(body), headers)
                response = link.getresponse()
                status, text = response.status, response.read().decode(errors="replace")
            except TimeoutError:
                raise Violation("6 hang", line) from None
            except (OSError, http.client.HTTPException):
                status, text = None, ""
        self.check_alive()
        if status == 500:
            raise Violation("6 status 500", f"{line}\n{text}")
        unknown = status in (None, 504) or "outcome is unknown" in text
        return self.answer(status, text, status in range(200, 300), unknown, quiet)

    def answer(self, status, text, done, unknown, quiet):
        outcome = "done" if done else "unknown" if unknown else "refused"
        if not done and not quiet:
            self.site.note(f"#   {outcome} ({status}): {' '.join(text.split())[:400]}")
        return Answer(status, text, outcome)


def children_of(process):
    with contextlib.suppress(OSError):  # it may have ended
        return [int(it) for it in
                Path(f"/proc/{process.pid}/task/{process.pid}/children").read_text().split()]
    return []


def kill_command(process):
    """A node that a command has started must then stop by itself. That takes a moment."""
    children, deadline = children_of(process), time.monotonic() + STOP_SECONDS
    process.kill()
    for pid in children:
        with contextlib.suppress(OSError):  # a process that has ended has no open files
            while os.listdir(f"/proc/{pid}/fd") and time.monotonic() < deadline:
                time.sleep(0.03)


def read_terminal(terminal, command_line):
    """What a command prints next, or nothing once it has ended."""
    if not select.select([terminal], [], [], HANG_SECONDS)[0]:
        raise Violation("6 hang", command_line)
    try:
        return os.read(terminal, 65536).decode(errors="replace")
    except OSError:  # Linux reports the end of a terminal as an I/O error
        return ""


def serve_portal(site, page):
    """Serves the Page that `page(path, has_token)` returns. Returns the URL."""

    class Handler(BaseHTTPRequestHandler):
        def log_message(self, *_):
            pass

        def do_GET(self):
            text, status, headers = page(self.path, "Authorization" in self.headers)
            if ("ETag", self.headers["If-None-Match"]) in headers:
                text, status = "", 304
            body = text.encode()
            with contextlib.suppress(OSError):  # the harvester may be killed
                self.send_response(status)
                for header in headers:
                    self.send_header(*header)
                self.send_header("Content-Type",
                                 "application/json" if body[:1] in b"[{" else "text/turtle")
                self.send_header("Content-Length", len(body))
                self.end_headers()
                self.wfile.write(body)

    server = ThreadingHTTPServer((f"{site.block}.1", HTTP_PORT), Handler)
    server.handle_error = lambda *_: None
    threading.Thread(target=server.serve_forever, args=(0.2,), daemon=True).start()
    site.cleanup.callback(server.server_close)
    site.cleanup.callback(server.shutdown)
    return f"http://{site.block}.1:{HTTP_PORT}"
