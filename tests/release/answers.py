"""Asks a node over HTTP and by commands, and keeps its answers or compares them with others'.

    answers.py PROGRAM ADDRESS keep FILE       writes what it answers
    answers.py PROGRAM ADDRESS compare FILE    says what of that is missing now, and ends with 1

With the ADDRESS "commands", only the commands run, and must also print the same values as before.
Requests under /v1/account carry the token in GOVERNOR_TOKEN or ADMIN_TOKEN.
"""

import json
import os
import re
import shlex
import subprocess
import sys
import urllib.error
import urllib.request

NONE = "0" * 64
CONTEXT = "https://w3id.org/dspace/2025/1/context.jsonld"
KEY = "https%3A%2F%2Foffers.example%2Ftwo"
# Each line is a path, after a method where it is not GET, and a body where there is one; or "$" and
# a command, which is run with --json.
ASKED = """
/healthz
/readyz
/metrics
/v1
/v1/openapi.json
/v1/status
/v1/peers
/v1/nodes
/v1/charter
/v1/participants
/v1/participants?limit=0
/v1/participants/PARTICIPANT
/v1/participants/NONE
/v1/participants/PARTICIPANT/history
/v1/participants/PARTICIPANT/history?limit=1
/v1/participants/PARTICIPANT/entries
/v1/participants/PARTICIPANT/entries?about=1&limit=1
/v1/participants/PARTICIPANT/entries/ENTRY
/v1/participants/PARTICIPANT/entries/ENTRY/meta
/v1/participants/PARTICIPANT/entries/ENTRY/proof
/v1/participants/PARTICIPANT/entries/NONE
/v1/participants/PARTICIPANT/proof?key=KEY
/v1/entries?key=KEY
/v1/entries?key=KEY&list=1
/v1/entries
/v1/records/RECORD
/v1/records/NONE
/v1/search
/v1/search?q=beds&facets=all&limit=1
/v1/search?country=DE&kind=dataset&sort=name
/v1/search?kind=foo
/v1/search?colour=red
/v1/changes
/v1/changes?limit=1
/v1/changes?after=x
/v1/changes?after=00000000000000ff.1
/v1/nowhere
POST /v1/search {"q": "beds", "facets": ["all"]}
POST /v1/search {"colour": "red"}
POST /v1/participants/PARTICIPANT/entries {"id": "https://offers.example/x"}
/dcat/catalog.ttl
/dcat/catalog.jsonld
/.well-known/dspace-version
POST /dsp/2025-1/catalog/request {"@context": ["CONTEXT"], "@type": "CatalogRequestMessage"}
POST /dsp/2025-1/catalog/request {"@context": ["CONTEXT"], "@type": "x"}
/dsp/2025-1/catalog/datasets/KEY
/dsp/2025-1/catalog/datasets/x
/credentials-events
/credentials-events?size=0
/credentials-events/EVENT
/v2/credentials-events
/v2/credentials-events/EVENT
/xfsc/assets?withContent=true
/xfsc/assets/KEY
/xfsc/assets/x
/xfsc/participants
/xfsc/query/info
$ status
$ digest
$ participants
$ list
$ get https://offers.example/two
$ get https://offers.example/none
$ search beds
$ history PARTICIPANT
$ log
$ charter show
$ key list
$ verify
/ldes/feed.jsonld
/ldes/feed.trig
/v1/search.atom
/v1/search.json-feed
/v1/sources
/xfsc/actuator/health
/xfsc/assets/KEY/versions
/xfsc/assets/KEY/provenance
/api/3/action/package_list
/api/3/action/package_search?q=beds
/api/3/action/package_show?id=none
/api/3/action/organization_list
/dcat/catalog.rdf
/oai?verb=Identify
/v1/session
/v1/rules
/v1/rules/files/shapes.ttl
/v1/participants/PARTICIPANT/violations
/v1/participants/PARTICIPANT/entries/ENTRY/verdict
/xfsc/schemas
POST /v1/validate {"@id": "urn:x", "@type": "http://www.w3.org/ns/dcat#Dataset"}
$ nodes
$ group list
$ group show partners
$ reading-key list
$ token list
$ rules list
$ violations
$ search --reader PARTICIPANT restricted:yes
$ get --reader PARTICIPANT https://offers.example/four
/api/3/action/resource_show?id=RESOURCE
/api/3/action/organization_show?id=ORGANISATION&include_datasets=true
/v1/account/review
/v1/account/review/rules/RULES
/v1/account/participants/PARTICIPANT/colleagues
/v1/account/participants/PARTICIPANT/groups
/v1/account/participants/PARTICIPANT/restricted
DELETE /v1/account/participants/PARTICIPANT/colleagues/NONE
POST /v1/account/participants/PARTICIPANT/colleagues {"name": "Colleague", "publisher": true}
POST /v1/account/participants/PARTICIPANT/colleagues/NONE/token
POST /v1/account/review/participants/PARTICIPANT/freeze {"reason": "No key is given"}
POST /v1/account/review/participants/PARTICIPANT/remove {"reason": "No key is given"}
POST /v1/account/review/participants/PARTICIPANT/entries/ENTRY/takedown {"reason": "No key"}
POST /v1/account/review/participants/PARTICIPANT/entries/ENTRY/lift {"reason": "No key"}
$ review
$ grant list
$ blocks
/v1/search?attested=gaia-x&facets=all&rows=true
/v1/search?q=attested:secnumcloud
/v1/search?provider-attested=iso-27001
/v1/search?category=object-storage&hosting-only=EU&jurisdiction-only=EU&certified=gaia-x-l2
/v1/search?q=Riverton&supporting=true
/v1/search?attested=none
/v1/participants/PARTICIPANT/entries/LABELLED/meta
/v1/participants/TENANT/receipt?head=HEAD
/v1/participants/TENANT/receipt?head=NONE
/v1/participants/TENANT/receipt
/v1/participants/PARTICIPANT/entries/ENTRY/proof?receipts=true
/v1/account/participants/PARTICIPANT/labels
POST /v1/account/review/participants/PARTICIPANT/unfreeze
$ rules issuer list
$ register list --as tenant.example
$ register import register.csv --as tenant.example --dry-run
$ labels -p PARTICIPANT
$ labels -p PARTICIPANT --problems
$ search attested:gaia-x --facets=all
$ get https://solo.example/a
$ get https://house.example/a
/v1/search?vcpu_min=8&ram_min=32&monthly_max=100EUR&sort=monthly&facets=all&rows=true
/v1/search?q=vcpu:stated&collapse=service
/v1/search?q=vcpu:stated&collapse=provider&sort=price
/v1/search?near=Leipzig&near_km=50&arch=arm64
/v1/search?origin=copy&q=-list:stale
/v1/search?variant-of=https://solo.example/machines/elbe&min-term=..12
/v1/search?attested-strict=gaia-x
/v1/search?vcpu=many
/v1/participants/PARTICIPANT/entries/MACHINE/meta
/v1/participants/PARTICIPANT/entries?limit=1&cursor=NONE
POST /v1/account/row Title,Type,Price|Size,Service,5 EUR/month
POST /v1/account/row Title,Type,Price|Size,Service,five
POST /v1/account/review/participants/PARTICIPANT/identity {}
$ clock
$ rules mirror list
$ rules identity list
$ search vcpu:>=8 sort:monthly --facets=all
$ search vcpu:stated --collapse=service
$ search origin:copy sort:name
$ get https://solo.example/machines/e8
$ import list.json --base urn:list: --from https://list.example/prices --dry-run
$ recover PARTICIPANT --dry-run
/v1/overview
/v1/search?q=monthly:<100USD&facets=all
$ search --interpret "8 vCPU under 100 euros a month"
$ search Riverton --supporting
$ repair --dry-run
$ peers
$ list --reader PARTICIPANT
$ search four
$ search --reader PARTICIPANT four --facets=all
$ get https://offers.example/four
$ search vcpu:stated currency:USD --limit 3
$ search conforms:no
$ node list
$ source list
$ applications
$ audit
$ notify list
"""
# The places of a command's answer that depend on the moment, or on the index, which is rebuilt.
VOLATILE = {
    "clock": "time",
    "get": r"feed\.age_ms",
    "participants": "age_ms",
    "search": "next",
    "status": "now|started",
}
# Answers that were corrected on purpose. A price list's size abroad no longer states a transfer of
# personal data, because its site counts.
CORRECTED = {"import": "changed|unchanged"}


def run(program, line):
    """Exit status, media type and output of a command, as `ask` gives them."""
    done = subprocess.run([program, *shlex.split(line)[1:], "--json"], stdout=subprocess.PIPE,
                          stderr=subprocess.DEVNULL, check=False)
    assert done.returncode != 2, f"{program} does not understand {line}"
    return done.returncode, "application/json", [json.loads(it) for it in done.stdout.splitlines()]


def ask(address, line):
    """Status, media type and body of an answer; JSON as what it is."""
    method, path, body = re.fullmatch(r"(?:([A-Z]+) )?(\S+)(?: (.*))?", line).groups()
    headers = {"Content-Type": "application/json", "Accept": "*/*"}
    if path == "/v1/account/row":  # its body is CSV, here with "|" between the lines
        headers["Content-Type"], body = "text/csv", body.replace("|", "\n")
    if path.startswith("/v1/account/"):
        variable = "GOVERNOR_TOKEN" if path.startswith("/v1/account/review") else "ADMIN_TOKEN"
        headers["Authorization"] = f"Bearer {os.environ[variable]}"
    request = urllib.request.Request(
        address + path,
        data=body.encode() if body else None,
        method=method or "GET",
        headers=headers,
    )
    try:
        answer = urllib.request.urlopen(request)
    except urllib.error.HTTPError as refused:
        answer = refused
    with answer:
        kind, text = answer.headers.get_content_type(), answer.read()
    body = json.loads(text) if kind.endswith("json") else text.decode("latin-1")
    return answer.status, kind, body


def ids(address):
    """What stands for the words in capitals."""
    def get(path):
        return ask(address, path)[2]

    def key_hash(key):
        return get(f"/v1/entries?list=1&key={key}")["entries"][0]["key_hash"]

    dataset = get("/api/3/action/package_search?q=beds")["result"]["results"][0]
    tenant = next(it for it in get("/v1/participants")["participants"] if it["name"] == "Tenant")
    return {
        "PARTICIPANT": get("/v1/status")["operator"],
        "ENTRY": key_hash(KEY),
        "RECORD": get("/v1/charter")["hash"],
        "EVENT": get("/credentials-events")[0]["id"],
        "CONTEXT": CONTEXT,
        "NONE": NONE,
        "KEY": KEY,
        "ORGANISATION": dataset["organization"]["id"],
        "RESOURCE": dataset["resources"][0]["id"],
        "RULES": get("/v1/rules")["hash"],
        "LABELLED": key_hash("https://solo.example/a"),
        "TENANT": tenant["participant"],
        "HEAD": tenant["head"],
        "MACHINE": key_hash("https://solo.example/machines/e8"),
    }


def places(value, place=""):
    """Each place of an answer, as ".hits[].name", with what stands there."""
    yield place, value
    parts = (value.items() if isinstance(value, dict)
             else enumerate(value) if isinstance(value, list) else ())
    for name, part in parts:
        yield from places(part, f"{place}[]" if isinstance(value, list) else f"{place}.{name}")


def missing(then, now):
    """Each field that was there and is gone, or is something else now."""
    def kind(value):
        return "number" if type(value) in (int, float) else type(value).__name__

    there = {}
    for place, value in places(now):
        there.setdefault(place, set()).add(kind(value))
    for place, value in places(then):
        if place not in there:
            yield f"{place} went missing"
        elif value is not None and kind(value) not in there[place]:
            yield f"{place} was {json.dumps(value)[:60]} and is {' or '.join(there[place])}"


def differences(then, now, place=""):
    """Each place that has another value now. Objects may have new members."""
    if isinstance(then, dict) and isinstance(now, dict):
        for name, part in then.items():
            yield from differences(part, now.get(name), f"{place}.{name}")
    elif isinstance(then, list) and isinstance(now, list) and len(then) == len(now):
        if place.endswith(".values"):  # equal counts of a facet come in the index's order
            then, now = (sorted(values, key=lambda it: (-it["count"], it["value"]))
                         for values in (then, now))
        for part, other in zip(then, now):
            yield from differences(part, other, f"{place}[]")
    elif then != now:
        yield place, f"{place} was {json.dumps(then)[:200]} and is {json.dumps(now)[:200]}"


def changed_values(line, then, now):
    may_differ = (VOLATILE | CORRECTED).get(line.split()[1], "")
    return [f"{line}: {text}" for place, text in differences(then, now)
            if not re.fullmatch(rf"\[]\.({may_differ})", place)]


def metrics(text):
    """The names of a page of metrics."""
    return {line.split("{")[0].split(" ")[0]: 0
            for line in text.splitlines() if not line.startswith("#")}


def main():
    program, address, command, path = sys.argv[1:]
    runs_commands = address == "commands"
    if runs_commands:
        known = {"PARTICIPANT": run(program, "$ status")[2][0]["operator"]}
    else:
        known = ids(address)
    lines = [re.sub("|".join(known), lambda word: known[word[0]], line)
             for line in ASKED.split("\n") if line and line.startswith("$") == runs_commands]
    answers = {line: run(program, line) if runs_commands else ask(address, line) for line in lines}
    if command == "keep":
        with open(path, "w", encoding="utf-8") as file:
            json.dump(answers, file)
        return 0
    with open(path, encoding="utf-8") as file:
        before = json.load(file)
    faults = []
    for line, (status, kind, body) in before.items():
        if line not in answers:
            faults.append(f"{line}: asked then, and not now")
            continue
        now = answers[line]
        if (status, kind) != now[:2]:
            faults.append(f"{line}: {status} {kind} went, it is {now[0]} {now[1]}")
        elif line == "/metrics":
            faults += [f"{line}: {one}" for one in missing(metrics(body), metrics(now[2]))]
        elif kind.endswith("json") and "openapi" not in line:
            faults += [f"{line}: {one}" for one in dict.fromkeys(missing(body, now[2]))]
            faults += changed_values(line, body, now[2]) if runs_commands else []
    print("\n".join(faults) or f"{len(before)} answers of the release, all of it is there")
    return 1 if faults else 0


sys.exit(main())
