"""The property of test_arrival_order.sh: python3 arrival_order.py SEEDS, in its scratch folder.

Each seed copies the stopped node "shop", and brings it to the same catalogue by another way: in
random order and groups, through other versions and deletions, and with or without searches between.
"""
import json
import os
import pathlib
import random
import shutil
import subprocess
import sys

import labels

SHOP, HOUSE = labels.Provider("shop"), labels.Signer("did:web:house.example")
LIST = "https://house.example/list"
QUERIES = ["kind:service", "attested:gaia-x", "certified:gaia-x-l2", "hosting-only:FI",
           "jurisdiction-only:AT", "country:AT", "hosting:US", "Riverton", "Elsewhere"]
TRUST = ["rules", "issuer", "add", HOUSE.did, "--name", "House", "--scheme", "gaia-x-l2", "--keys",
         "house.jwk", "--key", "./alice.key", "--key", "./bruno.key", "--submit", "--out"]


def label(name, by=HOUSE, **more):
    return by.label(f"https://house.example/{name}", [SHOP.offer(name), *SHOP.linked()], **more)


CATALOGUE = [
    *SHOP.linked(), *map(SHOP.offer, ["valid", "revoked", "forged", "level", "plain"]),
    SHOP.offer("edited", "Another title"),
    SHOP.offer("unresolved", more={"gx:hostedOn": SHOP.link("gone")}),
    label("valid", status=(LIST, 1)), label("revoked", status=(LIST, 2)), label("edited"),
    label("forged", labels.Signer(HOUSE.did, "forged")), label("level", level="L3"),
    HOUSE.status_list(LIST, [2], validFrom="2026-03-01T00:00:00Z")]
DETOURS = [
    SHOP.place("site", "US", "Elsewhere"), SHOP.place("address", "CH"), SHOP.place("gone", "US"),
    SHOP.offer("edited"), SHOP.offer("valid", "Elsewhere"), label("forged"), label("plain"),
    HOUSE.status_list(LIST, [1], validFrom="2026-02-01T00:00:00Z")]


def key_of(document):
    return labels.payload_of(document)["id"]


def fedcat(home, *words, text=None):
    done = subprocess.run([os.environ["FEDCAT"], *words, "--home", home], input=text, text=True,
                          capture_output=True, check=False, timeout=120)
    if done.returncode not in (0, 4):
        sys.exit(f"{home}: {words}: {done.stdout}{done.stderr}")
    return done.stdout


def answers(home):
    """All of them but what depends on the time of arrival."""
    found = {}
    for query in QUERIES:
        answer = json.loads(fedcat(home, "search", "--json", "--exact", "--facets=all", query))
        hits = {hit["key"]: [hit["provider"], hit["country"], hit.get("attestations")]
                for hit in answer["hits"]}
        found[query] = {"hits": hits, "pending": answer["pending_offers"], "facets": {
            name: sorted((it["value"], it["count"]) for it in facet["values"])
            for name, facet in answer["facets"].items()}}
    fedcat(home, "verify")
    return found


def steps(rng):
    """Lists of documents to publish, keys to delete, and None for the governors' decision."""
    timed = [(rng.random(), None), *((rng.random(), it) for it in CATALOGUE)]
    final = {key_of(it): at for at, it in timed[1:]}
    for detour in rng.sample(DETOURS, 5):
        end = final.get(key_of(detour), rng.random())
        timed.append((end * rng.random(), detour))
        if key_of(detour) not in final:
            timed.append((end, ("delete", key_of(detour))))
    for document in rng.sample(CATALOGUE, 3):
        end = final[key_of(document)]
        timed += [(end / 3, document), (end / 2, ("delete", key_of(document)))]
    group = {}
    for _, step in sorted(timed, key=lambda it: it[0]):
        is_document = isinstance(step, (dict, str))
        if group and (not is_document or key_of(step) in group or rng.random() < 0.4):
            yield list(group.values())
            group = {}
        if is_document:
            group[key_of(step)] = step
        else:
            yield step
    if group:
        yield list(group.values())


def play(home, plan, rng):
    shutil.copytree("shop", home)
    for step in plan:
        if step is None:
            fedcat(home, *TRUST, f"{home}.fcr")
        elif isinstance(step, tuple):
            fedcat(home, *step)
        else:
            pathlib.Path(f"{home}.ndjson").write_text(labels.lines(step))
            fedcat(home, "publish", f"{home}.ndjson")
        if rng.random() < 0.7:  # it does the pending work
            fedcat(home, "search", "--limit", "0")
    return answers(home)


def main():
    expected = play("at-once", [None, CATALOGUE], random.Random(0))
    if list(expected["attested:gaia-x"]["hits"]) != [SHOP.base + "valid"]:
        sys.exit(f"attested: {expected['attested:gaia-x']}")
    for seed in range(int(sys.argv[1])):
        rng = random.Random(seed)
        found = play(f"seed{seed}", list(steps(rng)), rng)
        for query in QUERIES:
            if found[query] != expected[query]:
                sys.exit(f"seed {seed}, {query}:\n{found[query]}\ninstead of\n{expected[query]}")


if __name__ == "__main__":
    main()
