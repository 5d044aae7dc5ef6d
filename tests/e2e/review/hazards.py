"""Each hazard of docs/publish/review.md, crossed with each way in. test_hazards.sh runs this.

test_unconfirmed.sh has the hazard "unconfirmed", because that needs peers.
"""

import collections
import contextlib
import csv
import io
import itertools
import json
import os
import pty
import subprocess
import unittest
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, replace

import ways
from ways import GROUP, Input, Offer, output

WAYS = {
    "sheet": ways.Sheet, "stopped": ways.SheetWhenStopped, "nodeless": ways.SheetWithoutNode,
    "list": ways.PriceList, "dcat": ways.Catalogue, "s_sheet": ways.HarvestedSheet,
    "s_list": ways.HarvestedList, "s_dcat": ways.HarvestedCatalogue, "publish": ways.Publish,
    "prepare": ways.Prepare, "upload": ways.Upload, "form": ways.Form, "api": ways.Api,
    "xfsc": ways.Xfsc,
}

# H  held until its option is given       w  done, with a warning       p  done
# -  the entry stays, and nothing is held  .  the way cannot express the change
#
# "sheet", "stopped" and "nodeless" import a sheet on a running node, on a stopped one, and in a
# home that submits to a hub. "s_" is a source. "publish" includes `delete`.
TABLE = """
sheet stopped nodeless  list dcat  s_sheet s_list s_dcat  publish prepare  upload form api xfsc
price_falls        H H H  H H  H H H  w w  H H w w
restricted_price   H H .  H H  H H H  w .  H H w w
cost_lost          H H H  H w  H H w  w w  H H w w
attribute_lost     H H H  H .  H H .  w w  H H w w
price_unread       H H H  H p  H H p  p p  H H p p
amounts_unread     H H H  . .  H . .  . .  H . . .
key_renamed        H H H  H H  H H p  p p  H H p p
title_replaced     H H H  H H  H H p  p p  H p p p
key_of_a_sheet     H H H  H .  H H .  p p  H p p p
stale_export       H H H  . .  . . .  . .  H . . .
service_deleted    . . .  . .  . . .  H H  . H w p
service_restricted H H .  . .  . . .  w .  H H w w
service_missing    H H H  . .  H . .  w w  H H w w
audience_omitted   - - .  - H  . . .  H H  - H H H
secret_worksheet   H H H  . .  H . .  . .  H . . .
secret_caption     H H H  . .  H . .  . .  H . . .
hidden_row         H H H  . .  H . .  . .  H . . .
hidden_column      H H H  . .  H . .  . .  H . . .
size_of_restricted H H .  . .  . . .  H .  H H H H
new_in_mixed_sheet H H .  . .  . . .  . .  H . . .
most_are_missing   - - -  - H  . . .  . .  - . . .
"""

FOR_GROUP = ("--for", GROUP)
MACHINE = Offer("m", "Machine", "70 EUR/month", "8")
CHEAP = replace(MACHINE, price="0.70 EUR/month")
OTHER = Offer("other", "Storage", "10 EUR/month")
DEARER = replace(OTHER, price="13 EUR/month")  # an ordinary edit beside the doubtful one
THIRD = Offer("third", "Backup", "5 EUR/month")
SERVICE = Offer("compute", "Compute")
SIZE = replace(MACHINE, service="compute")
SPARE = tuple(Offer(f"spare{n}", f"Spare{'x' * n}", "5 EUR/month") for n in range(3))


@dataclass(frozen=True)
class Change:
    hazard: str
    reason: str  # words of the message
    option: str
    before: Input
    after: Input
    doubtful: str = "m"
    row: int = 2
    audience: str = "public"  # of the doubtful entry once it is accepted; "" if it is deleted
    from_sheet: Input | None = None  # is imported after `before`, whatever the way
    is_export: bool = False
    insufficient: str = ""  # an option that must not accept it

    @property
    def has_restricted(self):
        inputs = self.before, self.after, self.from_sheet
        return any(it and "--for" in it.options for it in inputs)


def edit(hazard, reason, offer, *, option="", had=(MACHINE,), sheet=None, **more):
    return Change(hazard, reason, option or f"--force={hazard}", Input((*had, OTHER)),
                  Input((offer, DEARER), **(sheet or {})), offer.id, **more)


CHANGES = {
    "price_falls": edit("price", "from EUR 70.00 to EUR 0.70", CHEAP),
    "restricted_price": Change("price", "from EUR 70.00 to EUR 0.70", "--force=price",
                               Input((MACHINE, OTHER), options=FOR_GROUP),
                               Input((CHEAP, DEARER), options=FOR_GROUP), audience=GROUP),
    "cost_lost": edit("loses", "the monthly cost is lost", replace(MACHINE, price="")),
    "attribute_lost": edit("loses", "vcpu would become unknown", replace(MACHINE, vcpu="")),
    "price_unread": edit("unread", "soon", replace(MACHINE, price="70 EUR/month from soon"),
                         had=()),
    "amounts_unread": edit("unread", "would have no price",
                           replace(MACHINE, price="", amount="70.00"), had=()),
    "key_renamed": edit("duplicate", "is published already", replace(MACHINE, id="renamed")),
    "title_replaced": edit("replaces", "would replace the offer",
                           replace(MACHINE, title="Newsletter")),
    "key_of_a_sheet": Change("replaces", "", "--force=replaces", Input((OTHER, THIRD)),
                             Input((replace(MACHINE, vcpu="16"), DEARER, THIRD)),
                             from_sheet=Input((MACHINE,))),
    "stale_export": edit("conflict", "changed", replace(MACHINE, price="75 EUR/month"),
                         is_export=True),
    "service_deleted": Change("orphans", "1 size would be left", "--with-sizes",
                              Input((SERVICE, SIZE, OTHER)), Input(deleted=("compute", "other")),
                              "compute", audience=""),
    "service_restricted": Change("orphans", "1 size would be left", "--with-sizes",
                                 Input((SERVICE, SIZE, OTHER)),
                                 Input((SERVICE, DEARER), options=FOR_GROUP), "compute",
                                 audience=GROUP),
    "service_missing": edit("orphans", "is not in the feed", SIZE, had=()),
    "audience_omitted": Change("exposes", "restricted", "--public",
                               Input((MACHINE,), options=FOR_GROUP), Input((MACHINE,))),
    "secret_worksheet": edit("exposes", "Confidential", MACHINE, option="--public", had=(),
                             sheet={"worksheet": "Confidential"}),
    "secret_caption": edit("exposes", "Vertrauliche", MACHINE, option="--public", had=(), row=3,
                           sheet={"worksheet": "Banken", "caption": "Vertrauliche Preise"}),
    "hidden_row": edit("exposes", "the row is hidden", replace(MACHINE, is_hidden=True), had=(),
                       sheet={"worksheet": "Offers"}, insufficient="--public"),
    "hidden_column": edit("exposes", "the column is hidden",
                          replace(MACHINE, email="home@private.example"), had=(),
                          sheet={"worksheet": "Offers", "hidden_column": "Contact email"},
                          insufficient="--public"),
    "size_of_restricted": edit("exposes", "size of a restricted service", SIZE, option="--public",
                               had=(), from_sheet=Input((SERVICE,), options=FOR_GROUP)),
    "new_in_mixed_sheet": Change("exposes", "has restricted offers", "--public",
                                 Input((OTHER, THIRD)), Input((MACHINE, DEARER, THIRD)),
                                 from_sheet=Input((THIRD,), options=FOR_GROUP)),
    "most_are_missing": Change("deletes", "lacks 4 of", "--max-delete=4",
                               Input((MACHINE, *SPARE, OTHER)), Input((DEARER,)), audience=""),
}


class Case(unittest.TestCase):
    def succeeds(self, answer):
        self.assertIn(answer.status, (0, 200, 201, 204), answer.text)
        self.assertEqual([it for it in answer.hazards if not it["warning"]], [])
        return answer

    def audiences(self, way):
        return {name: entry[0] for name, entry in way.entries().items()}


class Table(Case):
    """Gets a test for each cell."""

    def stale_export(self, way, after):
        """Exports the sheet, changes the doubtful offer elsewhere, and edits the export."""
        text = output(way.home, "export", "--format", "csv")
        headings, *rows = csv.reader(io.StringIO(text))
        rows = {row[0]: row for row in rows}
        self.succeeds(way.send(Input((replace(MACHINE, price="72 EUR/month"), OTHER))))
        for offer in after.offers:
            rows[way.key(offer.id)][headings.index("Price")] = offer.price.split()[0]
        return Input(ways.csv_bytes([headings, *(rows[way.key(it.id)] for it in after.offers)]))

    def check_cell(self, change, way, expected):
        self.succeeds(way.send(change.before))
        if change.from_sheet:
            self.succeeds(ways.Sheet.send(way, change.from_sheet))
        after = self.stale_export(way, change.after) if change.is_export else change.after
        before = way.entries(change.has_restricted)
        if expected == "H":
            self.check_hold(change, way, after, before)
            self.check_acceptance(change, way, after, before)
            return

        answer = self.succeeds(way.send(after))
        now = way.entries(change.has_restricted)
        self.assertEqual(now.get(change.doubtful) == before.get(change.doubtful), expected == "-")
        if expected == "w" and isinstance(way, ways.Xfsc):
            self.assertIn(change.hazard, answer.text)
        elif expected == "w":
            self.assertIn("warning", answer.text)
            self.assertIn(change.reason, answer.text)

    def check_hold(self, change, way, after, before):
        if way.can_be_strict and not after.deleted:
            answer = way.send(after, "--strict", "--json")
            # Under --strict, an unknown heading is also invalid input.
            self.assertEqual(answer.status, 2 if "Figure B" in answer.text else 3, answer.text)
            self.assertEqual({it["hazard"] for it in answer.hazards if not it["warning"]},
                             {change.hazard}, answer.text)
            self.assertIsNone(answer.version, answer.text)

        tried = [way.remedy(change.insufficient)] if change.insufficient else []
        answer = way.send(after, *([] if isinstance(way, ways.Source) else tried))
        self.assertEqual(answer.status, way.held_status, answer.text)
        self.check_message(change, way, answer)

        now = way.entries(change.has_restricted)
        changed = {name for name in before | now if before.get(name) != now.get(name)}
        has_others = "other" in before and change.hazard != "deletes"
        self.assertEqual(changed, {"other"} if has_others else set(), answer.text)

    def check_message(self, change, way, answer):
        self.assertIn(change.reason, answer.text)
        if isinstance(way, ways.Xfsc):
            pass  # its errors have only a message, and a request has only one entry
        elif isinstance(way, ways.Request):
            held = [it for it in answer.hazards if not it["warning"]]
            self.assertEqual([(it["hazard"], it["key"]) for it in held],
                             [(change.hazard, way.key(change.doubtful))], answer.text)
            self.assertEqual(held[0]["row"], change.row if way.has_rows else 0)
        elif way.has_rows:
            self.assertRegex(answer.text, rf"(row |cell [A-Z]+){change.row}\b")
        elif change.hazard != "deletes":
            self.assertRegex(answer.text, rf"\b({change.doubtful}|row {change.row}|ndjson:1)\b")
        if not isinstance(way, ways.Upload):  # the page words its own question
            self.assertIn(way.remedy(change.option), answer.text.replace("delete 4", "delete=4"))

    def check_acceptance(self, change, way, after, before):
        after = replace(after, deleted=after.deleted[:1])  # the others are gone
        answer = way.send(after, way.remedy(change.option))
        if isinstance(way, ways.Source) and "unknown heading" in answer.text:
            self.assertIn(" 0 failed", answer.text)  # a harvest that omits values ends with 3
        else:
            self.succeeds(answer)
        now = way.entries(change.has_restricted)
        self.assertNotEqual(now.get(change.doubtful), before.get(change.doubtful), answer.text)
        self.assertEqual(now.get(change.doubtful, [""])[0], change.audience)
        if change.option == "--with-sizes":
            self.assertEqual(now.get(SIZE.id, [""])[0], change.audience)


def add_cells():
    headings, *rows = (line.split() for line in TABLE.strip().splitlines())
    assert headings == list(WAYS) and [row[0] for row in rows] == list(CHANGES)
    for name, *cells in rows:
        for (way_name, way), expected in zip(WAYS.items(), cells, strict=True):
            def test(self, change=CHANGES[name], way=way, expected=expected):
                self.check_cell(change, way(), expected)
            if expected != ".":
                test.home = way.home
                setattr(Table, f"test_{name}_by_{way_name}", test)


add_cells()


class Options(Case):
    def setUp(self):
        """Each row but the last has another hazard."""
        self.way = ways.Sheet()
        self.succeeds(self.way.send(Input((MACHINE, THIRD, OTHER))))
        self.before = self.way.entries(False)
        self.sent = Input((CHEAP, replace(THIRD, price=""), DEARER))

    def changed(self):
        return {name for name, it in self.way.entries(False).items() if it != self.before[name]}

    def at_terminal(self, typed, *options):
        """Returns the status and the output of an import."""
        master, terminal = pty.openpty()
        command = [os.environ["FEDCAT"], "import", self.way.write_sheet(self.sent), *options,
                   "--home", ways.SCRATCH / self.way.home]
        shown = b""
        with subprocess.Popen(command, stdin=terminal, stdout=terminal, stderr=terminal) as process:
            os.close(terminal)
            os.write(master, typed.encode())
            with contextlib.suppress(OSError):  # EIO, once the command has ended
                while more := os.read(master, 4096):
                    shown += more
        os.close(master)
        return process.returncode, shown.decode()

    def test_only_the_named_hazard_is_accepted(self):
        # `import` asks nothing that --yes could answer, so it has no such option.
        self.assertEqual(self.way.send(self.sent, "--yes").status, 2)
        self.assertEqual(self.way.send(self.sent, "--force=prize").status, 2)
        self.assertEqual(self.changed(), set())
        for option in ("--force", "--public", "--force=unread,conflict"):
            self.assertEqual(self.way.send(self.sent, option).status, 3, option)
        self.assertEqual(self.changed(), {"other"})
        self.assertEqual(self.way.send(self.sent, "--force=loses").status, 3)
        self.assertEqual(self.changed(), {"other", "third"})

    def test_several_names(self):
        self.succeeds(self.way.send(self.sent, "--force=price,loses", "--strict"))
        self.assertEqual(self.changed(), {"m", "third", "other"})

    def test_dry_run_shows_the_holds(self):
        answer = self.way.send(self.sent, "--dry-run", "--json")
        self.assertEqual(answer.status, 3)
        self.assertEqual([(it["hazard"], it["row"]) for it in answer.hazards],
                         [("price", 2), ("loses", 3)])
        self.assertEqual(self.changed(), set())

    def test_terminal_asks_for_each_hazard(self):
        status, shown = self.at_terminal("\n\n")
        self.assertIn("from EUR 70.00 to EUR 0.70", shown)
        self.assertEqual((status, self.changed()), (3, {"other"}), shown)
        status, shown = self.at_terminal("no\nyes\n")
        self.assertEqual((status, self.changed()), (3, {"other", "third"}), shown)
        status, shown = self.at_terminal("yes\n")
        self.assertEqual((status, self.changed()), (0, {"other", "third", "m"}), shown)

    def test_terminal_asks_once_for_many_rows(self):
        self.sent = Input((CHEAP, replace(THIRD, price="0 EUR/month"), OTHER))
        status, shown = self.at_terminal("yes\nno\n")
        self.assertEqual((status, self.changed()), (0, {"m", "third"}), shown)

    def test_terminal_does_not_ask_when_strict(self):
        status, shown = self.at_terminal("yes\nyes\n", "--strict")
        self.assertEqual((status, self.changed()), (3, set()), shown)


class Audiences(Case):
    def test_hold_does_not_delay_restricting(self):
        """The held row itself is restricted too, with its old price."""
        for way in ways.Sheet(), ways.Upload():
            self.succeeds(way.send(Input((MACHINE, OTHER))))
            document = way.entries()["m"][1]
            answer = way.send(Input((CHEAP, OTHER), options=FOR_GROUP))
            self.assertIn("EUR 0.70", answer.text)
            self.assertEqual(self.audiences(way), {"m": GROUP, "other": GROUP})
            self.assertEqual(way.entries()["m"][1], document)

    def test_hold_does_not_delay_ending(self):
        way = ways.Sheet()
        self.succeeds(way.send(Input((MACHINE, OTHER))))
        before = way.entries(False)
        headings, held, ended = way.rows((CHEAP, OTHER))
        rows = [*headings, "Service status"], [*held, ""], [*ended, "ended"]
        self.assertEqual(way.send(Input(ways.csv_bytes(rows))).status, 3)
        now = way.entries(False)
        self.assertEqual(now["m"], before["m"])
        self.assertRegex(json.dumps(now["other"]), "(?i)ended|discontinued|withdrawn")

    def test_mixed_sheet_keeps_its_audiences(self):
        for way in ways.Sheet(), ways.Upload():
            self.succeeds(way.send(Input((SERVICE, SIZE, OTHER))))
            self.succeeds(way.send(Input((SIZE,), options=FOR_GROUP)))
            before = way.entries()
            self.succeeds(way.send(Input((SERVICE, replace(SIZE, price="75 EUR/month"), DEARER))))
            self.assertEqual(self.audiences(way),
                             {"compute": "public", "m": GROUP, "other": "public"})
            self.assertEqual({name for name, it in way.entries().items() if it != before[name]},
                             {"m", "other"})

    def test_group_accepts_a_confidential_worksheet(self):
        way = ways.Sheet()
        self.succeeds(way.send(Input((MACHINE, OTHER), worksheet="Poufne"), *FOR_GROUP))
        self.assertEqual(self.audiences(way), {"m": GROUP, "other": GROUP})

    def test_confidential_computing_is_a_product(self):
        way = ways.Sheet()
        self.succeeds(way.send(Input((MACHINE, OTHER), worksheet="Confidential VMs")))

    def test_group_does_not_accept_a_hidden_row(self):
        way = ways.Sheet()
        sent = Input((replace(MACHINE, is_hidden=True), OTHER), worksheet="Offers")
        self.assertEqual(way.send(sent, *FOR_GROUP).status, 3)
        self.assertEqual(self.audiences(way), {"other": GROUP})

    def test_forcing_a_hidden_row_exposes_nothing_confidential(self):
        way = ways.Sheet()
        sent = Input((replace(MACHINE, is_hidden=True), OTHER), worksheet="Confidential")
        self.assertEqual(way.send(sent, "--force=exposes").status, 3)
        self.assertEqual(self.audiences(way), {"other": "public"})

    def test_service_takes_sizes_of_all_audiences_along(self):
        for way in ways.Publish(), ways.Form():
            self.succeeds(way.send(Input((SERVICE, SIZE, OTHER))))
            self.succeeds(way.send(Input((replace(THIRD, service="compute"),), options=FOR_GROUP)))
            deletion = Input(deleted=("compute",))
            self.assertIn("2 sizes would be left", way.send(deletion).text)
            self.succeeds(way.send(deletion, way.remedy("--with-sizes")))
            self.assertEqual(self.audiences(way), {"other": "public"})

    def test_documents_take_their_sizes_along_when_asked(self):
        for way in ways.Publish(), ways.Api():
            self.succeeds(way.send(Input((SERVICE, SIZE))))
            restriction = Input((SERVICE,), options=FOR_GROUP)
            self.succeeds(way.send(restriction, way.remedy("--with-sizes")))
            self.assertEqual(self.audiences(way), {"compute": GROUP, "m": GROUP})
            self.succeeds(way.send(Input((SERVICE,)), way.remedy("--public")))
            self.assertEqual(self.audiences(way), {"compute": "public", "m": GROUP})


class Retries(Case):
    def test_result_that_is_there_needs_no_condition(self):
        for way, query in (ways.Api(), ""), (ways.Form(), "review=true"):
            for _ in range(2):
                status, _, text = way.put(OTHER, query, {"If-None-Match": "*"})
            self.assertEqual((status, json.loads(text).get("changed")), (200, False), text)
            stale = {"If-Match": ways.request("GET", way.path("other"))[1]["ETag"]}
            for changed in True, False:
                status, _, text = way.put(DEARER, query, stale)
                self.assertEqual((status, json.loads(text).get("changed")), (200, changed), text)
            self.assertEqual(way.put(OTHER, query, stale)[0], 412)


class HomeByHome(unittest.TestSuite):
    """Runs the tests of different homes side by side, because most of their time is waiting."""

    def run(self, result, debug=False):
        homes = collections.defaultdict(list)
        for test in itertools.chain.from_iterable(self):
            method = getattr(test, test.id().rpartition(".")[2])
            homes[getattr(method, "home", None)].append(test)
        with ThreadPoolExecutor(len(homes)) as pool:
            list(pool.map(lambda tests: [test(result) for test in tests], homes.values()))
        return result


def load_tests(_loader, tests, _pattern):
    return HomeByHome(tests)


if __name__ == "__main__":
    unittest.main()
