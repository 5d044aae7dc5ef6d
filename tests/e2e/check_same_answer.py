"""Asks each interface about the offers of awkward_offers.py, and prints every wrong answer.
standing_answers.py does the same for those of standing_offers.py.

The environment has FEDCAT, FEDCAT_HOME, NODE, the shop's TOKEN, and the URL of the graph STORE.
"""
import csv
import io
import json
import os
import re
import sys
from xml.etree import ElementTree

import standing_answers
from ask_node import api, command, entry_markup, fetch, same, text_of, tool, wrong
from awkward_offers import MARKS, OFFERS

NAMES = sorted(MARKS["offers"])
QUERY = "name:vault kind:service"
ISO, MIRROR = "ISO/IEC 27001", "Cloud Observatory"
ANY_FACT = re.compile(MARKS["facts"] + '|"77"|iso-27001|secnumcloud|gaia-x-l|[Aa]ttest')
# The attestations about each offer itself.
STATES = {"current": ["current"], "withdrawn": ["ended"], "disowned": ["ended"],
          "expired": ["expired"], "untrusted": ["invalid"], "mirrored": ["current"]}
# The marks that the register's rows need, which are entries of their own.
ROWS = {f"{ISO}: Vault current": [], f"{ISO}: Vault withdrawn": ["withdrawn"],
        f"{ISO}: Vault expired": ["expired"]}


def by_name(where, items, title_of=str, names=NAMES):
    """Finds each offer's item, by the first title in its text."""
    titles = ((re.search(r"Vault (\w+)", title_of(item)), item) for item in items)
    found = {title[1]: item for title, item in titles if title}
    same(f"{where} lists", sorted(found), sorted(names))
    return found


def signer_of(name):
    return MIRROR if name == "copied" else "Corner Shop"


def check_text(where, name, text, is_full):
    """Each fact is there with its mark, and nowhere without it."""
    text = re.sub(r"[\s|:()]+", " ", text)
    for mark in MARKS["offers"][name]:
        text, count = re.subn(mark, "", text)
        if count == 0 and (is_full or name not in MARKS["only_in_full"]):
            wrong.append(f"{where}, {name}: lacks {mark!r}")
    text = re.sub("|".join(MARKS["anywhere"]), "", text)
    same(f"{where}, {name}: unmarked", [it[0] for it in re.finditer(MARKS["facts"], text)], [])


def check_attestations(where, name, attestations):
    own = [it for it in attestations if it["kind"] != "provider"]
    same(f"{where}, {name}: states", [it["state"] for it in own], STATES.get(name, []))
    for it in attestations:
        same(f"{where}, {name}: mirror", it.get("mirror", {}).get("participant_name"),
             MIRROR if it.get("issuer_name") == "Agency" else None)


def check_offer(where, name, offer, price):
    """What hits and descriptions have in common."""
    amount = {"current": 11, "copied": 33}.get(name)
    same(f"{where}, {name}: price", price and int(price), amount)
    same(f"{where}, {name}: monthly", offer.get("monthly", {}).get("amount"), amount)
    same(f"{where}, {name}: is a copy", offer.get("origin") == "copy", name == "copied")


def check_hits(where, hits):
    for name, hit in by_name(where, hits, lambda it: str(it.get("title") or it["name"])).items():
        check_attestations(where, name, hit.get("attestations", []))
        if where != "search --json":  # which has no price
            check_offer(where, name, hit, hit.get("facts", hit).get("price"))
        same(f"{where}, {name}: is a copy", hit.get("origin") == "copy", name == "copied")


def check_description(where, name, about, suffix=""):
    check_attestations(where, name, about.get("attestations" + suffix, []))
    check_offer(where, name, about, about.get("price", {}).get("amount"))
    same(f"{where}, {name}: plans", [it.get("state") for it in about.get("prices", [])],
         {"lapsed": ["expired"], "typed": ["expired"], "current": [None],
          "copied": [None]}.get(name, []))
    same(f"{where}, {name}: certifications",
         [(it["basis"], it["state"], it.get("withdrawn_by"), "mirror" in it)
          for it in about.get("certifications" + suffix, [])],
         {"current": [("attested", "current", None, False)],
          "expired": [("attested", "expired", None, False)],
          "mirrored": [("attested", "current", None, True)],
          "claimed": [("claimed", "current", None, False)],
          "disowned": [("claimed", "current", "Audit Bureau", False)]}.get(name, []))


def check_row_marks(where, marks):
    """`marks` has the warnings of entries by their titles."""
    same(f"{where}: the register's rows", {title: marks.get(title) for title in ROWS}, ROWS)


def page(hits):
    cards = fetch(f"/search?q={QUERY}").split('<li class="card hit">')[1:]
    for name, card in by_name("search page", cards, text_of).items():
        check_text("search page", name, text_of(card.split("</ol>")[0]), False)
    for name, hit in hits.items():
        check_text("entry page", name, text_of(entry_markup(hit)), True)


def v1(hits):
    check_hits("/v1/search", hits.values())
    for name, hit in hits.items():
        check_description("/v1 meta", name, api(hit["href"] + "/meta")["description"])
    for name, offer in OFFERS.items():
        same(f"/v1 document, {name}", api(hits[name]["href"]), offer)
    rows = api("/v1/search?q=name:vault")["hits"]
    check_row_marks("/v1/search", {it["name"]["text"]: it["warnings"] for it in rows})


def commands(hits):
    results = re.split(r"\n(?=\S)", command("search", "--limit", "50", QUERY))
    for name, result in by_name("search", results).items():
        check_text("search", name, result, False)
    check_hits("search --json",
               json.loads(command("search", "--json", "--limit", "50", QUERY))["hits"])
    for name, hit in hits.items():
        check_text("get --about", name, command("get", "--about", hit["key"]), True)
        check_description("get --json", name,
                          json.loads(command("get", "--json", hit["key"]))["description"])
    for name, offer in OFFERS.items():
        same(f"get, {name}", json.loads(command("get", offer["id"])), offer)


def mcp(hits):
    check_hits("MCP search", tool("search", query=QUERY, limit=50)["hits"])
    attested = {"current": [ISO], "mirrored": ["SecNumCloud"]}
    for name, hit in hits.items():
        about = tool("get_entry", key=hit["key"])["description"]
        check_description("get_entry", name, about, "_details")
        same(f"get_entry, {name}: attested", about.get("attestations", []), attested.get(name, []))
        same(f"get_entry, {name}: certified", about.get("certifications", []),
             {**attested, "claimed": ["ISO 27001"]}.get(name, []))
    rows = [it for it in tool("search", query="name:vault", limit=50, supporting=True)["hits"]
            if it["title"] in ROWS]
    check_row_marks("MCP search", {it["title"]: it.get("warnings", []) for it in rows})
    check_row_marks("get_entry", {
        it["title"]: tool("get_entry", key=it["key"]).get("warnings", []) for it in rows})


def feeds(hits):
    entries = ElementTree.fromstring(fetch("/v1/search.atom?q=name:vault")).findall("{*}entry")
    atom = {it.findtext("{*}title"): [tag.get("term") for tag in it.findall("{*}category")]
            for it in entries}
    items = api("/v1/search.json-feed?q=name:vault")["items"]
    for where, tags in ("Atom", atom), ("JSON Feed", {it["title"]: it["tags"] for it in items}):
        check_row_marks(where, {title: each[1:] for title, each in tags.items()})
        for name in hits:
            same(f"{where}, {name}", tags.get(f"Vault {name}"),
                 ["service", "copy"] if name == "copied" else ["service"])
    offers = [it for it in entries if it.findtext("{*}title").startswith("Vault")]
    for name, entry in by_name("Atom", offers, lambda it: it.findtext("{*}title")).items():
        same(f"Atom, {name}: copied by", entry.findtext("{*}contributor/{*}name"),
             MIRROR if name == "copied" else None)
        adds_nothing("Atom", name, ElementTree.tostring(entry, "unicode"))


def adds_nothing(where, name, text):
    """For an interface without a place for certificates or prices, and so for their marks."""
    same(f"{where}, {name}: unmarked", [it[0] for it in ANY_FACT.finditer(text)], [])


def sheet(hits):
    """The provider's own download has only what it wrote, and an ended price keeps its date."""
    path = f"/v1/account/participants/{hits['typed']['participant']}/sheet?format=csv"
    text = fetch(path, Authorization="Bearer " + os.environ["TOKEN"])
    rows = by_name("CSV", csv.DictReader(io.StringIO(text)), lambda it: it["Title"],
                   set(NAMES) - {"copied"})
    for name, row in rows.items():
        cells = [it for it in row.values() if ANY_FACT.search(it)]
        same(f"CSV, {name}", cells, ["77 EUR/month (until 2021-12-31)"] if name == "typed" else [])


def check_statements(where, described):
    """`described` has the statements about each entry, as text, by the entry's title."""
    check_row_marks(where, {
        title: ["withdrawn"] * ("dataset-status/WITHDRAWN" in text)
        + ["expired"] * bool(re.search(r'expires>? "2021-06-30"', text))
        for title, text in described.items()})
    offers = [title for title in described if title.startswith("Vault")]
    for name, title in by_name(where, offers).items():
        adds_nothing(where, name, described[title])


def dcat(hits):
    blocks = fetch("/dcat/catalog.ttl").split("\n\n")
    titles = ((re.search(r'dct:title "(.*)"', block), block) for block in blocks)
    check_statements("DCAT", {title[1]: block for title, block in titles if title})
    for name, hit in hits.items():
        signers = [re.search("prov:wasAttributedTo <(.*?)>", it)[1] for it in blocks
                   if f"foaf:primaryTopic <{hit['key']}>" in it]
        same(f"DCAT, {name}: signer", signers,
             ["https://hub.example" if name == "copied" else "https://shop.example"])


def sparql(hits):
    subjects = {}
    for line in fetch(os.environ["STORE"] + "/all").splitlines():
        subject = line.split(" ")[0]
        subjects[subject] = subjects.get(subject, "") + line + "\n"
    titles = ((re.search(r'/title> "(.*)"', text), text) for text in subjects.values())
    check_statements("SPARQL", {title[1]: text for title, text in titles if title})
    for name, hit in hits.items():
        signers = [re.search("wasAttributedTo> (<.*?>)", it)[1] for it in subjects.values()
                   if f"/primaryTopic> <{hit['key']}>" in it]
        same(f"SPARQL, {name}: signer",
             [f'name> "{signer_of(name)}"' in subjects[it] for it in signers], [True])


def ckan(_):
    packages = api("/api/3/action/package_search?q=vault&rows=50")["result"]["results"]
    for name, package in by_name("CKAN", packages, lambda it: it["title"]).items():
        adds_nothing("CKAN", name, json.dumps(package))
        same(f"CKAN, {name}: signer", package["organization"]["title"], signer_of(name))


def dataspace(hits):
    """A dataset has the provider's own statements, and no others about certificates or prices."""
    datasets = api("/dsp/2025-1/catalog/request", {
        "@type": "CatalogRequestMessage",
        "@context": ["https://w3id.org/dspace/2025/1/context.jsonld"]})["dataset"]
    for name, dataset in by_name("DSP", datasets, lambda it: it["dct:title"], OFFERS).items():
        text, own = json.dumps(dataset), json.dumps(OFFERS[name])
        same(f"DSP, {name}", [it[0] for it in ANY_FACT.finditer(text)],
             [it[0] for it in ANY_FACT.finditer(own)])
        same(f"DSP, {name}: has the price's end", "2021-12-31" in text, name == "lapsed")
        same(f"DSP, {name}: signer", dataset["dct:provenance"]["@id"],
             "urn:fedcat:participant:" + hits[name]["participant"])


def xfsc(hits):
    assets = {it["meta"]["key"]: it
              for it in api("/xfsc/assets?withContent=true&limit=100")["items"]}
    for name, hit in hits.items():
        asset = assets[hit["key"]]
        same(f"XFSC, {name}: content", asset.pop("content"), fetch(hit["href"]))
        adds_nothing("XFSC", name, json.dumps(asset))
        same(f"XFSC, {name}: validators", asset["meta"]["validatorDids"], [])
        same(f"XFSC, {name}: signer", asset["meta"]["publishedBy"],
             "urn:fedcat:participant:" + hit["participant"])


def main():
    hits = by_name("/v1/search", api(f"/v1/search?q={QUERY}&limit=50")["hits"],
                   lambda it: it["name"]["text"])
    for name, hit in hits.items():
        same(f"/v1/search, {name}: signer", hit["participant_name"], signer_of(name))
    for interface in page, v1, commands, mcp, feeds, sheet, dcat, sparql, ckan, dataspace, xfsc:
        interface(hits)
    standing_answers.check()
    sys.exit("\n".join(wrong) or 0)


main()
