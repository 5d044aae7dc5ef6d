"""The part of check_same_answer.py about the offers of standing_offers.py."""
import json
import re
from urllib.parse import quote
from xml.etree import ElementTree

from ask_node import api, command, entry_markup, fetch, same, text_of, tool, wrong
from standing_offers import BADGES, NEW_NAME, OFFERS, RESELLER, SITE, STRANGERS, wording

QUERY = "name:depot kind:service"
WORDS = "depot", "depot OR lyon"  # one word and several are ranked in different ways
ROW = "row"  # stands for any row of the register
TITLE = re.compile(r"Depot (\w+)")
# The offers that each filter must find.
FILTERS = {
    "origin:own": lambda it: not it.is_resold,
    "origin:copy": lambda it: it.is_resold,
    f"provider:{NEW_NAME} origin:own": lambda it: not it.is_resold,
    "attested:iso-27001": lambda it: it.certificate == "attested",
    "certified:iso-27001": lambda it: it.certificate in ("attested", "claimed"),
    "hosting-only:EU": lambda it: it.has_site,
    "jurisdiction-only:EU": lambda it: it.has_law,
    "lifecycle:current": lambda it: it.is_on_sale(),
    "lifecycle:unavailable": lambda it: not it.is_on_sale(),
    "state:active": lambda it: it.status == "active",
}


def name_in(text):
    name = TITLE.search(text)[1]
    return ROW if name == "Depot" else name


def named(items, title_of):
    return [(name_in(title_of(it)), it) for it in items]


# Each of these searches, and returns pairs of a hit's name and the hit.

def v1_hits(query):
    hits = api(f"/v1/search?limit=50&q={quote(query)}")["hits"]
    return named(hits, lambda it: it["name"]["text"])


def json_hits(query):
    hits = json.loads(command("search", "--json", "--limit", "50", query))["hits"]
    return named(hits, lambda it: it["name"]["text"])


def printed_hits(query):
    results = re.split(r"\n(?=\S)", command("search", "--limit", "50", query))
    return named(filter(TITLE.search, results), str)


def mcp_hits(query, **more):
    return named(tool("search", query=query, limit=50, **more)["hits"], lambda it: it["title"])


def cards(query):
    """Machines are rows of a table instead."""
    markup = re.split("</ol>|</table>", fetch(f"/search?q={quote(query)}"))[0]
    hits = re.split('<li class="card hit">|<tr><td class="provider"[^>]*>', markup)[1:]
    return named(hits, text_of)


def atom_entries(query):
    feed = ElementTree.fromstring(fetch(f"/v1/search.atom?limit=50&q={quote(query)}"))
    return named(feed.findall("{*}entry"), lambda it: it.findtext("{*}title"))


def feed_items(query):
    items = api(f"/v1/search.json-feed?limit=50&q={quote(query)}")["items"]
    return named(items, lambda it: it["title"])


RANKED = {"/v1/search": v1_hits, "search --json": json_hits, "search": printed_hits,
          "MCP search": mcp_hits}
FEEDS = {"Atom": atom_entries, "JSON Feed": feed_items}


def warnings_of(name):
    return OFFERS[name].warnings()


def provider_of(name):
    return RESELLER if OFFERS[name].is_resold and not OFFERS[name].has_two_providers else NEW_NAME


def check_wording(where, name, text):
    text = re.sub(r"[\s|:()]+", " ", text)
    for pattern, is_wanted in wording(OFFERS[name]).items():
        if bool(re.search(pattern, text)) != is_wanted:
            wrong.append(f"{where}, {name}: {'lacks' if is_wanted else 'has'} {pattern!r}")


def check_markup(where, name, markup):
    check_wording(where, name, text_of(markup))
    badges = re.findall('class="badge[^>]*>([^<]*)', markup)
    same(f"{where}, {name}: warnings", [it for it in BADGES if BADGES[it] in badges],
         warnings_of(name))


def check_facts(where, name, about, provider, suffix=""):
    """What hits and descriptions have in common."""
    offer = OFFERS[name]
    same(f"{where}, {name}: provider", provider, provider_of(name))
    same(f"{where}, {name}: is a copy", about.get("origin") == "copy", offer.is_resold)
    same(f"{where}, {name}: attested",
         any(it["state"] == "current" for it in about.get("attestations" + suffix, [])),
         offer.certificate == "attested")


def check_description(where, name, about, suffix=""):
    offer = OFFERS[name]
    check_facts(where, name, about, about.get("provider", {}).get("name", NEW_NAME), suffix)
    same(f"{where}, {name}: certifications",
         [(it["basis"], it.get("withdrawn_by")) for it in about.get("certifications" + suffix, [])],
         {"attested": [("attested", None)], "claimed": [("claimed", None)],
          "withdrawn": [("claimed", "Yard Inspectors")]}.get(offer.certificate, []))
    same(f"{where}, {name}: hosting", about.get("hosting", []), ["FR"] * offer.has_site)
    # `passes` has the provider's own claims, and no attestations.
    for it, is_wanted in (("certified:iso-27001", offer.certificate == "claimed"),
                          ("jurisdiction-only:EU", offer.has_law),
                          ("lifecycle:current", offer.is_on_sale())):
        same(f"{where}, {name}: passes {it}", it in about.get("passes", []), is_wanted)


def hits():
    for where in "/v1/search", "search --json", "MCP search":
        for name, hit in RANKED[where](QUERY):
            check_facts(where, name, hit, hit["provider"])
            same(f"{where}, {name}: signer", hit["participant_name"], NEW_NAME)
            same(f"{where}, {name}: status", hit["status"], OFFERS[name].status)
            same(f"{where}, {name}: warnings", hit.get("warnings", []), warnings_of(name))
    for name, result in printed_hits(QUERY):
        check_wording("search", name, result)
        states = result.splitlines()[2].replace("not available", "unavailable")
        states = states.replace(BADGES["service_missing"].lower(), "service_missing")
        same(f"search, {name}: warnings", [it for it in BADGES if it in states], warnings_of(name))
    for name in OFFERS:  # one at a time, because the page folds the sizes of a service into one hit
        check_markup("search page", name, dict(cards(f"{QUERY} name:{name}")).get(name, ""))


def entries():
    for name, hit in v1_hits(QUERY):
        check_markup("entry page", name, entry_markup(hit))
        check_wording("get --about", name, command("get", "--about", SITE + name))
        check_description("get --json", name,
                          json.loads(command("get", "--json", SITE + name))["description"])
        for where, entry, suffix in (("/v1 meta", api(hit["href"] + "/meta"), ""),
                                     ("get_entry", tool("get_entry", key=SITE + name), "_details")):
            check_description(where, name, entry["description"], suffix)
            same(f"{where}, {name}: warnings", entry.get("warnings", []), warnings_of(name))


def feeds():
    def tags_of(name):
        return ["service", *["copy"] * OFFERS[name].is_resold, *warnings_of(name)]

    for name, entry in atom_entries(QUERY):
        same(f"Atom, {name}", [it.get("term") for it in entry.findall("{*}category")],
             tags_of(name))
        same(f"Atom, {name}: author", entry.findtext("{*}author/{*}name"), provider_of(name))
    for name, item in feed_items(QUERY):
        same(f"JSON Feed, {name}", item["tags"], tags_of(name))
        same(f"JSON Feed, {name}: author", item["authors"][0]["name"], provider_of(name))


def filters():
    for where, search in {**RANKED, **FEEDS}.items():
        for words, passes in {"": lambda _: True, **FILTERS}.items():
            found = {name for name, _ in search(f"{QUERY} {words}")}
            wanted = {name for name, it in OFFERS.items() if passes(it)}
            same(f"{where}, {words}: wrongly found or left out", sorted(found ^ wanted), [])


def check_last(where, found, last):
    """The names in `last` end the list, in any order, and others come before them."""
    names = [name for name, _ in found]
    if len(names) <= len(last) or sorted(names[len(names) - len(last):]) != sorted(last):
        wrong.append(f"{where}: {names} does not end with {last}")


def orders():
    unsold = [name for name, it in OFFERS.items() if it.price and not it.is_on_sale()]
    # Without `provider:`, the page would fold all of a provider's machines into one hit.
    machines = f"{QUERY} vcpu:stated provider:{NEW_NAME}"
    for where, search in {**RANKED, "search page": cards}.items():
        for order in "price", "monthly", "vcpu":
            check_last(f"{where} by {order}", search(f"{machines} sort:{order}"), unsold)
        for words in WORDS:
            check_last(f"{where}, {words}, by relevance", search(f"({words}) kind:service"),
                       [it for it in unsold if OFFERS[it].service])


def register_rows():
    searches = {**RANKED, **FEEDS, "MCP search": lambda it: mcp_hits(it, supporting=True)}
    for where, search in searches.items():
        for words in WORDS:
            check_last(f"{where}, {words}: the rows", search(words), [ROW] * len(STRANGERS))
    for where in "/v1/search", "search --json", "MCP search":
        same(f"{where}: the rows' countries",
             {it.get("country") for name, it in searches[where]("depot") if name == ROW}, {None})
    same("country:DE finds rows", ROW in dict(v1_hits("depot country:DE")), False)
    for where, search in ("MCP search", mcp_hits), ("search page", cards):
        found = dict(search("depot"))
        same(f"{where} shows offers, and rows", (bool(found), ROW in found), (True, False))


def check():
    for part in hits, entries, feeds, filters, orders, register_rows:
        part()
