"""A federation of real nodes, its model, and what its operators know and do."""

import hashlib
import json
import re
import shutil
from typing import NamedTuple

from machines import Machine, Page, Violation, serve_portal
from model import Model

MARKER = re.compile("zq[b-x]{10}")
PORTAL_TOKEN = "portal.token"
ECHOED_FILES = "offers.csv", "offers.xlsx", "catalogue.ttl"  # a report may quote their titles


class Skip(Exception):
    """The operation is not possible in this state."""


class Program(NamedTuple):
    name: str
    path: str


class Backup(NamedTuple):
    folder: str
    time: int  # it holds all that happened before
    sources: dict  # as in Node
    hosted: set  # the participants whose feed key the node had then, or earlier


class Step:
    """A step's random choices. Removing other steps rarely changes them, which helps shrinking."""

    def __init__(self, seed):
        self.seed, self.draws = seed, 0

    def shuffled(self, candidates):
        self.draws += 1
        return sorted(candidates, key=lambda it: hashlib.sha256(
            f"{self.seed} {self.draws} {it}".encode()).digest())

    def pick(self, candidates):
        for chosen in self.shuffled(candidates):
            return chosen
        raise Skip

    def one_in(self, number):
        return self.pick(range(number)) == 0

    def marker(self):
        """Consonants, which no stemmer changes."""
        self.draws += 1
        digest = hashlib.sha256(f"{self.seed} {self.draws}".encode()).digest()
        return "zq" + "".join("bcfghjkmpqvwx"[byte % 13] for byte in digest[:10])


class Participant:
    def __init__(self, name, key_name, signer):
        self.name, self.key_name = name, key_name
        self.legal_name = name  # in its certificate; the test goes on calling it `name`
        self.host = f"{name.lower()}.example"
        self.id = None
        self.signer = signer  # the node that has its feed key; None if it signs offline
        self.former_signers = []  # they have a key that was replaced
        self.recovered_at = -2  # when its feed key was last replaced
        self.safe = f"safe/{name.lower()}"  # its saved recovery key and reading keys
        self.recovery_key = f"{self.safe}/recovery-{key_name}.key"
        self.saved_keys = set()
        self.sheets = []  # its exports
        self.portal = None
        self.large_key = f"https://{self.host}/large/0"
        self.removed_members = set()  # (group, member) that a recovery may have brought back
        self.revoked_in_recovery, self.left = False, False
        self.imposition = None  # when the governors set its feed key, and the nodes that saw it
        self.may_lack_recovery = False  # a rotation may have dropped one

    def __repr__(self):
        return self.name

    def argument(self):
        """What a command calls it. A restored node may not know a new name yet."""
        return self.name if self.legal_name == self.name else self.id

    def forget_harvests(self, nodes):
        """Its feed may have been rolled back, so no source is sure to own an entry."""
        for node in nodes:
            if self in node.sources:
                node.sources[self].forget_entries()

    def saved(self, reading_key):
        return f"{self.safe}/reading-{reading_key.public[:8]}.key"


class Node(Machine):
    """A machine whose every answer is checked for text that its caller must not have."""

    def __init__(self, federation, name, operator, program, hub=False):
        super().__init__(federation.site, name, program, hub)
        self.federation, self.operator = federation, operator
        self.key = None
        self.reading_keys = set()
        self.tokens = {}  # (role, participant): token
        self.callers = {}  # token: the participant that it reads for, or None
        self.revoked_tokens = []
        self.backups = []  # the first and the last
        self.sources = {}  # participant: Source
        self.pins = set()
        self.given = set()  # markers that it was asked to publish in the clear
        self.dropped_at = None
        self.restored_at = -2
        self.confirmed_process = None  # the daemon whose signing gate was last seen open
        self.may_outvote_peers = False  # its operator has confirmed its clock at some time
        self.cloned_process = None  # the daemon beside which a copy last ran
        self.damaged_process = None  # the daemon that last started on a damaged store

    def is_under_test(self):
        """A released node gets fewer operations and checks."""
        return self.program is self.federation.program

    def must_be_confirmed(self):
        """Whether a peer has confirmed its feeds since its start, or will while a command waits."""
        federation = self.federation
        if self.process and self.process is self.confirmed_process:
            return True
        return not federation.replaced_hubs and any(
            hub.hub and hub.operator != self.operator and hub.process
            and (not self.process or hub.answered_at < self.answered_at)
            and hub.restored_at < federation.model.settled_at
            and frozenset((self, hub)) not in federation.site.links for hub in federation.usable())

    def force(self, hazard):
        """The options that accept a hazard. A released node has no review."""
        return [f"--force={hazard}"] if hazard and self.is_under_test() else []

    def confirm_clock(self):
        self.must("clock", "--confirm")
        self.may_outvote_peers = True

    def keys_of(self, participant):
        return {key for key in self.reading_keys if key.participant == participant}

    def run(self, *words, quiet=False):
        words, reader = list(words), None
        if "--reader" in words:
            at = words.index("--reader") + 1
            reader, words[at] = words[at], self.federation.participants[words[at]].argument()
        answer = super().run(*words, quiet=quiet)
        self.federation.witness(self, self.command_line(words), answer.text,
                                self.keys_of(reader) if reader else
                                self.reading_keys if "--as" in words else set(), not quiet,
                                asked="".join(str(self.site.read("@" + it)) for it in words
                                              if it in ECHOED_FILES))
        return answer

    def must(self, *words, quiet=False):
        answer = self.run(*words, quiet=quiet)
        if answer.status != 0:
            raise Violation(f"6 {words[0]} failed", f"{self.command_line(words)}\n{answer.text}")
        return answer

    def request(self, method, path, body=None, token=None, quiet=False):
        answer = super().request(method, path, body, token, quiet)
        what = f"{method} {path} at {self}" + (f" with {token}" if token else "")
        asked = f"{path} {self.site.read(body)}"
        if token not in self.callers and self.federation.is_private(self) \
                and any(it not in asked for it in MARKER.findall(answer.text)):
            raise Violation("3 private node answered a stranger", what)
        self.federation.witness(self, what, answer.text, self.keys_of(self.callers.get(token)),
                                not quiet, asked)
        return answer

    def token(self, role, participant=None):
        """The role is "guest" (reads public entries), "reader", "publisher", "owner" (both) or
        "governor"."""
        if (role, participant) not in self.tokens:
            if self.full or self.paused:
                raise Skip
            options = ["--participant", participant.id] if participant else []
            options += {"publisher": [], "owner": ["--read"], "guest": ["--role", "reader"]}.get(
                role, ["--role", role])
            kill_after, self.kill_after = self.kill_after, None
            name = f"{role}-{len(self.site.transcript)}"
            made = self.run("token", "new", name, *options, "--json")
            self.kill_after = kill_after
            if made.status != 0:  # the node does not know the participant yet
                raise Skip
            self.tokens[role, participant] = name, made.objects()[0]["token"]
            self.callers[self.tokens[role, participant][1]] = \
                participant.name if role in ("reader", "owner") else None
        return self.tokens[role, participant][1]

    def get(self, path):
        """The parsed answer to a guest, or None."""
        answer = self.request("GET", path, token=self.token("guest"), quiet=True)
        return json.loads(answer.text) if answer.status == 200 else None

    def status(self):
        return next(iter(self.run("status", "--json", quiet=True).objects()), {})

    def conditions(self):
        return {it["name"] for it in self.status().get("conditions", [])}

    def launch(self):
        """The first start of a new home."""
        self.configure()
        self.tokens, self.callers, self.revoked_tokens = {}, {}, []
        self.key = self.status()["node_key"]
        self.token("guest")
        self.start()


class Federation:
    def __init__(self, site, program, skew):
        self.site, self.program, self.model = site, program, Model()
        self.skew = skew  # the library that gives a program a wrong clock, if there is one
        self.nodes, self.participants = [], {}
        self.touched = set()  # the nodes that the current step has used
        self.unchecked = []  # answers to the current step
        self.unconfirmed = set()  # nodes and participants with records that others may not have
        self.stranded = set()  # participants whose key may have signed what no node has
        self.governor, self.retired_governors = None, []
        self.retired_certificates = set()  # hashes of those that retired governors signed late
        self.rivalled_by_hand = set()  # hashes of charters; `records` omits a pinned one's rivals
        self.cosigner = None  # a second governor, who makes the quorum two
        self.charter_version, self.backdated = 1, False
        self.private_off_version = 0  # of the charter under which "private off" was last signed
        self.rivals, self.pins = {}, []  # charter hash: its governor; the hashes agreed on
        self.drafted_after = None  # when the federation had settled before the last draft
        self.unsigned_texts = {}  # a stranger's text: the record that it was put into
        self.intruders = set()  # node keys that only a replaced feed key has added
        self.dead = set()  # Model.dead() when the federation last settled
        self.busy = set()  # the participants that write most
        self.clouds, self.register_keys = {}, set()  # see cloud.py
        self.services = []  # see services.py
        self.orphaned = set()  # services that were withdrawn with --force=orphans
        self.kill_after = None  # for the next writer's node
        self.replaced_hubs = set()
        self.heads = {}  # (participant, version): the hash of the head that was first seen
        self.settle_times, self.names = [], 0
        self.portal_url = serve_portal(site, self.portal_page)
        self.portals, self.pages = {}, {}  # path: a Portal; path: any other text
        site.write(PORTAL_TOKEN, "secret")

    def portal_page(self, path, has_token):
        if "lastReceivedID" in path:
            return Page("[]")
        path = path.partition("?")[0]
        if path in self.portals:
            return self.portals[path].page(has_token)
        return Page(self.pages[path]) if path in self.pages else Page("", 404)

    def serve(self, path, text):
        self.pages[path] = text
        self.site.note(f"# {self.portal_url}{path} now serves: {text}")

    def cut_off(self, *nodes):
        """These nodes can reach only each other."""
        self.site.note(f"# all links between {list(nodes)} and the other nodes are cut")
        self.site.links.update({frozenset((node, other)): "cut" for node in nodes
                                for other in self.nodes if other not in nodes})

    def hand_over_kill(self, node, slower=1):
        """If a kill is due, it cuts off this node's next command or request."""
        node.kill_after, self.kill_after = self.kill_after and self.kill_after * slower, None

    def new_name(self, pattern):
        self.names += 1
        return pattern.format(self.names)

    def feed(self, participant):
        return self.model.feeds[participant.name]

    def with_id(self, participant_id):
        return next(it for it in self.participants.values() if it.id == participant_id)

    def new_marker(self, step, participant, key):
        marker = step.marker()
        self.model.births[marker] = self.model.time, participant.name, key
        return marker

    def expelled_at(self, node):
        return node.dropped_at or self.model.feeds[node.operator].revoked_at

    def members(self):
        return [node for node in self.nodes if not self.expelled_at(node)]

    def was_cut_off(self, node, time):
        """Whether all nodes knew by then that it is expelled. A restore may undo that."""
        expelled = self.expelled_at(node)
        return expelled and any(expelled < it <= time for it in self.settle_times) \
            and all(it.restored_at <= expelled for it in self.nodes)

    def usable(self, nodes=None):
        """The nodes on which an operator's commands should work."""
        return [node for node in (self.members() if nodes is None else nodes)
                if not node.paused and not node.full]

    def providers(self):
        """The participants that publish from a node."""
        return [it for it in self.participants.values() if it.signer and not it.left]

    def is_private(self, node):
        return self.model.private and self.model.private_at < self.model.settled_at \
            and node in self.members()

    def witness(self, node, what, text, keys, later, asked=""):
        """Checks an answer. That to a step waits until the model knows the step's outcome."""
        if later:
            self.touched.add(node)
            self.unchecked.append((node, what, text, keys, False, asked))
            return
        for marker in set(MARKER.findall(text)) & self.model.births.keys():
            born, owner, key = self.model.births[marker]
            kind = self.model.forbids(marker, keys)
            its_own = owner == node.operator or node in self.participants[owner].former_signers
            if not its_own and self.was_cut_off(node, born):
                kind = "4 expelled node was served"
            if kind and marker not in asked:
                raise Violation(kind, f"{marker}, the title of {key}, is in: {what}")

    def end_step(self):
        for node in self.nodes:
            for participant, source in node.sources.items():
                source.anticipate(self.feed(participant), node is participant.signer)
        self.model.grant()
        while self.unchecked:
            self.witness(*self.unchecked.pop())

    def found(self, step, released):
        """Two hubs, three dial-only providers, a hosted and an offline participant."""
        north = self.north = Node(self, "north", "North", self.program, hub=True)
        self.governor = self.new_governor()
        self.id = north.must(
            "setup", "--federation", "Test", *identity("North"), *north.address_options(),
            "--governor-name", self.governor, "--key", self.governor, "--json"
        ).objects()[0]["federation"]
        self.nodes.append(north)
        north.launch()
        self.enrol(Participant("North", "operator", north), north)
        south = self.join("South", self.program, hub=True)
        self.join("Alpha", self.program)
        self.join("Beta", self.program)
        self.join("Gamma", released or self.program)
        self.host("Hosted", step.pick([north, south]))
        self.admit_offline("Far")

    def new_governor(self):
        name = self.new_name("governor{}.key")
        self.north.must("key", "new", "governor", "-o", name)
        return name

    def governor_options(self):
        return ["--key", self.governor, *(["--key", self.cosigner] if self.cosigner else [])]

    def enrol(self, participant, node):
        """Notes a new participant, and saves its recovery key."""
        listed = self.north.must("participants", "--json", quiet=True).objects()
        participant.id = next(it["participant"] for it in listed if it["name"] == participant.name)
        self.participants[participant.name] = participant
        self.model.admit(participant.name)
        if node:
            self.site.shell("mkdir", "-p", participant.safe)
            self.site.shell("mv", f"{node.home}/keys/recovery-{participant.key_name}.key",
                            participant.safe)

    def approve(self, *files):
        """Signs what is pending. A backdated decision is offered too if one of its signers is still
        a governor, so it is dismissed first."""
        if self.backdated:
            pending = self.north.must("review", "--json", "--key", self.governor).objects()[0]
            for item in pending["items"]:
                if item["what"] == "lapsed" and item["record"]["type"] != "certificate" \
                        and not item["unverified"]:
                    self.north.must("review", "--dismiss", item["id"])
        self.north.must("review", *files, "--yes", *self.governor_options())

    def join(self, name, program, hub=False):
        node = Node(self, name.lower(), name, program, hub)
        node.must("join", self.north.url, "--federation", self.id, *identity(name),
                  *node.address_options())
        self.approve()
        self.enrol(Participant(name, "operator", node), node)
        self.nodes.append(node)
        node.launch()
        return node

    def host(self, name, node):
        participant = Participant(name, f"{name.lower()}.example", node)
        self.site.write("hosted.csv", f"name,country,url\n{name},FR,https://{participant.host}\n")
        node.must("host", "hosted.csv", "-o", f"{name}.fcr")
        self.approve(f"{name}.fcr")
        self.enrol(participant, node)

    def admit_offline(self, name):
        for kind in ("feed", "recovery"):
            self.north.must("key", "new", kind, "-o", f"{name}-{kind}.key")
        self.north.must("apply", *identity(name), "--feed", f"{name}-feed.key", "--recovery",
                        f"{name}-recovery.key", "--node-key", "none", "-o", f"{name}.fcr")
        self.approve(f"{name}.fcr")
        self.enrol(Participant(name, None, None), None)

    def bootstrap(self, node):
        """Gives the node a current bootstrap file."""
        member = next(it for it in self.members() if it is not node and not it.paused
                      and it.restored_at < self.model.settled_at and (it.hub or it.process))
        member.must("bootstrap", "-o", "bootstrap.json")
        node.must("join", "bootstrap.json")

    def new_standby(self, participant):
        """A node that still has to be added."""
        node = Node(self, self.new_name(f"{participant.name.lower()}{{}}"), participant.name,
                    self.program)
        node.must("init")
        self.bootstrap(node)
        node.key = node.status()["node_key"]
        return node

    def check_groups(self, participant, report):
        """After a recovery, the operator corrects the groups that its report lists. Like the
        recovery, that goes on without a peer."""
        def correct(*words):
            node, words = participant.signer, ["group", *words, "--as", participant.key_name]
            if node.run(*words).is_unconfirmed():
                node.run(*words, *node.force("unconfirmed"))

        for group, name in sorted(participant.removed_members):
            if group in report:
                correct("remove", group, self.participants[name].argument())
        participant.removed_members.clear()
        if "group confirm" in report:
            correct("confirm")

    def may_lose(self, participant, time):
        """A recovery may undo the changes from `time` on, but not readmit a reader unnoticed."""
        feed = self.feed(participant)
        feed.roll_back(time, ("offer", "price", "reading key"))
        participant.forget_harvests(self.nodes)
        for cell in [it for it in feed.cells if it[0] == "group"]:
            members = frozenset().union(*filter(None, feed.cells[cell]))
            earlier = feed.since(time, cell)
            participant.removed_members |= {
                (cell[1], name) for it in earlier for name in it or () if name not in members}
            feed.assign(cell, {it and it & members for it in earlier})

    def copy(self, source, target):
        self.site.note(f"cp {source} {target}")
        shutil.copy(self.site.folder / source, self.site.folder / target)
        return target


def identity(name, legal_name=None):
    return ["--name", legal_name or name, "--country", "FR",
            "--url", f"https://{name.lower()}.example"]


def key_hash(key):
    return hashlib.blake2b(key.encode(), digest_size=32, person=b"fedcat.key.1").hexdigest()
