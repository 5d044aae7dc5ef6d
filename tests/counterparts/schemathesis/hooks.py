"""Gives Schemathesis's requests a token and ids that exist, and lists the responses.

Generated ids name nothing, so alone they would test only 404. Each operation therefore gets real
ones in three of four requests, and some get one prepared valid request first.
Runs in the test's scratch folder.
"""

import collections
import functools
import hashlib
import itertools
import json
import os
import re
from pathlib import Path
from urllib.parse import quote

import requests
import schemathesis

URL = os.environ["NODE_URL"]
TOKEN = os.environ["TOKEN"]
AUTHORIZATION = {"Authorization": f"Bearer {TOKEN}"} if TOKEN else {}
DATASET = "https://canal-civique.example/data/qualite-air"
# These change or delete an entry, so they get entries of their own.
WRITERS = {"replace", "delete", "setStatus", "xfscUpdate", "xfscRevoke", "xfscDelete"}
WRITERS |= {"xfscDeleteById", "xfscRevokeVersion"}
NEED_KEY = {"proveKey", "entryByKey", "entryFiles"}
PROPOSALS = {"proposeFreeze", "proposeUnfreeze", "proposeRemoval", "proposeIdentities"}
PROPOSALS |= {"proposeTakedown", "proposeLift"}

schemathesis.serializer.alias("text/csv", "text/plain")
for media_type in ("application/vnd.fedcat.record", "application/vnd.fedcat.delta"):
    schemathesis.serializer.alias(media_type, "application/octet-stream")

sent = collections.Counter()
serial = itertools.count()


def get(path, **query):
    response = requests.get(URL + path, params=query, headers=AUTHORIZATION, timeout=120)
    response.raise_for_status()
    return response


def post(path, body):
    """The node's response as JSON; empty if the caller has no right to this."""
    response = requests.post(URL + path, json=body, headers=AUTHORIZATION, timeout=120)
    return response.json() if response.ok else {}


def key_hash(key):
    return get("/v1/entries", list=1, key=key).json()["entries"][0]["key_hash"]


@functools.cache
def known():
    """Ids of what the node holds before the run."""
    hub = get("/v1/status").json()["operator"]
    changes = get("/v1/changes", limit=1000).json()["changes"]
    head = [c for c in changes if c["type"] == "head" and c["participant"] != hub][-1]
    volume = re.search(r"/ldes/volumes/(\d+\.trig)", get("/ldes/feed.trig").text)[1]
    part = re.search(r"/ldes/parts/(\d+\.trig)", get(f"/ldes/volumes/{volume}").text)[1]
    return {
        "hub": hub,
        "peer": head["participant"],
        "head": head["record"],
        "charter": get("/v1/charter").json()["hash"],
        "dataset": key_hash(DATASET),
        "event": get("/credentials-events", size=1).json()[0]["id"],
        "volume": volume,
        "part": part,
    }


def new_offer():
    key = f"https://offers.example/{next(serial)}"
    return {"id": key, "type": "gx:ServiceOffering", "gx:name": "Backup"}


def real_path(operation, path):
    """Path parameters that exist."""
    ids = known()
    values = {"participant": ids["hub"], "key": ids["dataset"], "entry": ids["dataset"]}
    values |= {"id": DATASET, "asset": DATASET, "hash": ids["charter"], "version": 1}
    values |= {"name": "city", "group": "partners", "action": "package_search", "rest": "request"}
    by_prefix = {
        "/v1/rules/": {"name": "shapes.jsonld"},
        "/xfsc/schemas/": {"id": "shapes.jsonld"},
        "/xfsc/participants/": {"id": "https://hub.example"},
        "/dsp/": {"id": "https://canal-civique.example/credentials/guichet"},
        "/ldes/volumes/": {"name": ids["volume"]},
        "/ldes/parts/": {"name": ids["part"]},
        "/credentials-events/": {"id": ids["event"]},
        "/v2/credentials-events/": {"id": ids["event"]},
        "/v1/account/review/participants/": {"participant": ids["peer"]},
    }
    for prefix, more in by_prefix.items():
        if path.startswith(prefix):
            values |= more
    if operation == "proposeTakedown":
        values["entry"] = key_hash("https://offers.example/peer")
    if operation in ("replaceToken", "removeColleague") and TOKEN:
        colleagues = f"/v1/account/participants/{ids['hub']}/colleagues"
        added = post(colleagues, {"name": f"Colleague {next(serial)}", "publisher": True})
        values["user"] = added["colleague"]["user"] if added else "0" * 64
    if operation in WRITERS and TOKEN:
        offer = new_offer()
        post(f"/v1/participants/{ids['hub']}/entries", offer)
        values |= {"key": key_hash(offer["id"]), "id": offer["id"], "asset": offer["id"]}
        if operation in ("xfscRevoke", "xfscDelete"):
            values["asset"] = hashlib.sha256(json.dumps(offer).encode()).hexdigest()
    return values


def pending_certificate():
    """The hash of an application that waits for the governors, if the caller may see one."""
    response = requests.get(f"{URL}/v1/account/review", headers=AUTHORIZATION, timeout=120)
    items = response.json()["review"]["items"] if response.ok else []
    records = [item["record"] for item in items if item["record"]["type"] == "certificate"]
    return records[-1]["hash"] if records else "0" * 64


def valid_request(operation):
    """Attributes of a case that no schema can describe, such as a signed record or a passphrase."""
    files = {"submitRecord": "rule.fcr", "apply": "late.app", "proposeCharter": "draft.fcr"}
    passphrase = Path("passphrase").read_text()
    if operation in files:
        return {"body": Path(files[operation]).read_bytes()}
    if operation in PROPOSALS:
        more = {"domain": "peer.example"} if operation == "proposeIdentities" else {}
        return {"query": {"key": "alice", **more}, "body": f"{passphrase}A reason"}
    if operation in ("signDecision", "declineDecision"):
        body = passphrase.strip() if operation == "signDecision" else f"{passphrase}A reason"
        path = {"hash": pending_certificate()}
        return {"path_parameters": path, "query": {"key": "alice"}, "body": body}
    if operation in ("publish", "publishToGroup", "xfscAdd"):
        return {"media_type": "application/json", "body": new_offer()}
    if operation == "xfscValidate":
        return {"body": {"assetIds": [DATASET], "validateAgainstAllSchemas": True}}
    if operation == "signIn":
        return {"headers": {"Origin": URL, "Fedcat-CSRF": "none"}, "body": {"token": TOKEN}}
    if operation == "receipt":
        path = {"participant": known()["peer"]}
        return {"path_parameters": path, "query": {"head": known()["head"]}}
    if operation in NEED_KEY:
        return {"query": {"key": DATASET}}
    if operation == "changesStream":
        return {"headers": {**AUTHORIZATION, "Accept": "text/event-stream"}}
    if operation in ("searchAtom", "searchJsonFeed"):
        return {"query": {"q": "data"}}
    return None


@schemathesis.hook
def before_load_schema(context, raw_schema):
    """In OpenAPI 3.1 a stream's schema is that of the whole body, a string. Schemathesis applies
    it to each event instead, so this gives it the schema of an event."""
    data = {
        "type": "string",
        "contentMediaType": "application/json",
        "contentSchema": {"$ref": "#/components/schemas/Change"},
    }
    content = raw_schema["paths"]["/v1/changes/stream"]["get"]["responses"]["200"]["content"]
    content["text/event-stream"]["schema"] = {"type": "object", "properties": {"data": data}}


@schemathesis.hook
def before_call(context, case, kwargs):
    operation = case.operation.definition.raw["operationId"]
    turn = sent[operation]
    sent[operation] += 1
    case.headers.update(AUTHORIZATION)
    if turn % 4 != 3 and case.path_parameters:
        values = real_path(operation, case.path)
        for name in case.path_parameters.keys() & values.keys():
            case.path_parameters[name] = quote(str(values[name]), safe="")
    if turn == 0 and (valid := valid_request(operation)):
        for name, value in {"query": {}, "headers": dict(AUTHORIZATION), **valid}.items():
            setattr(case, name, value)
    elif turn % 4 != 3 and operation in NEED_KEY:
        case.query["key"] = DATASET
    if operation == "changesStream" and turn % 4 != 3:
        case.headers["Accept"] = "text/event-stream"
    # A long poll would hold the run for up to a minute.
    if operation == "changes" and str((case.query or {}).get("wait")) in map(str, range(2, 61)):
        case.query["wait"] = 1


@schemathesis.hook
def after_call(context, case, response):
    with Path("responses").open("a") as file:
        print(case.operation.definition.raw["operationId"], response.status_code, file=file)
