#!/bin/bash
# On a full disk, commands count what was stored and what failed, with and without a running node.
. "$(dirname "$0")/../lib.sh"
e2e=$(cd "$(dirname "$0")/.." && pwd)
cd "$SCRATCH" || exit

mkdir solo site
mount -t tmpfs -o size=20m,mode=0700 tmpfs solo 2>/dev/null ||
    skip "only root can mount a small file system to fill"
at_end() { umount "$SCRATCH/solo"; }
python3 "$e2e/serve_documents.py" site &
# shellcheck disable=SC2034 # lib.sh ends it
PID["site"]=$!

# Each input has 50 entries, whose texts do not compress and so fit into no free page.
python3 - <<'END'
import json, random
random.seed(1)
def noise(): return random.randbytes(4000).hex()
def catalogue(host):
    return "".join(f'<https://{host}/{i}> a <http://www.w3.org/ns/dcat#Dataset>; '
                   f'<http://purl.org/dc/terms/title> "Set {i}"; '
                   f'<http://purl.org/dc/terms/description> "{noise()}".\n' for i in range(50))
files = {
    "sheet.csv": "ID,Type,Title,Description\n"
                 + "".join(f"s{i},Service,Row {i},{noise()}\n" for i in range(50)),
    "catalogue.ttl": catalogue("file.example"),
    "portal.ttl": catalogue("portal.example"),
    "lines.ndjson": "".join(json.dumps({"id": f"https://lines.example/{i}", "text": noise()}) + "\n"
                            for i in range(50)),
    "list.json": json.dumps({"data": [
        {"id": f"g6-{i}", "label": f"Size {i} {noise()[:150]}", "class": "standard", "vcpus": 1,
         "memory": 1024, "disk": 25600, "gpus": 0, "transfer": 1000, "network_out": 1000,
         "price": {"hourly": 0.01, "monthly": 5}, "region_prices": [], "successor": None}
        for i in range(50)], "page": 1, "pages": 1, "results": 50}),
}
for name, text in files.items():
    with open(name, "w") as file:
        file.write(text)
END

found solo
eventually 30 test -s site/port
offer docs first
fc solo publish docs --quiet >/dev/null
fill() { cat /dev/zero >>solo/ballast 2>/dev/null || true; }
entries() { fc solo list --json | jq -s 'flatten | length'; }

stores_nothing() { # COMMAND...
    local failed
    expect 1 fc solo "$@" >out 2>err
    grep -q 'no space left' err || fail "$*: $(cat err)"
    failed=$(sed -nE 's/.*: 0 (new, 0 changed|published), 0 unchanged.* ([0-9]+) failed.*/\2/p' out)
    [ "${failed:-0}" -ge 50 ] || fail "$*: $(cat out)"
    ! grep -q version out || fail "$* names a version: $(cat out)"
    [ "$(grep -c 'no space left' err)" -lt 5 ] || fail "$* repeats the reason: $(cat err)"
    expect 1 fc solo "$@" --json >out 2>err
    jq -es --argjson failed "$failed" '.[0] | (.new // .published) == 0 and .version == null
        and (.failed | length) == $failed and (.failed[0].error | test("no space left"))' out \
        >/dev/null || fail "$* --json: $(head -c 600 out)"
}
every_command_stores_nothing() {
    stores_nothing import sheet.csv
    stores_nothing import catalogue.ttl
    stores_nothing import list.json
    stores_nothing publish lines.ndjson
}

before=$(entries)
fill
every_command_stores_nothing
rm solo/ballast
stop solo
fill
every_command_stores_nothing
rm solo/ballast
[ "$(entries)" = "$before" ] || fail "something was stored"

# The source's own files are on another disk, so that the harvest gets as far as the store.
mkdir sources
ln -s "$SCRATCH/sources" solo/sources
echo '<https://portal.example/0> a <http://www.w3.org/ns/dcat#Dataset>.' >site/portal.ttl
fc solo source add "http://127.0.0.1:$(cat site/port)/portal.ttl" --name portal --any-address \
    --quiet >/dev/null
mv portal.ttl site
before=$(entries)
fill
expect 1 fc solo source run portal --anew 2>err
fc solo source list --json >out
fc solo source report portal --json >>out
jq -es '[.. | objects | select(has("new"))] | length > 0 and all(.new + .changed == 0)' out \
    >/dev/null || fail "the harvest counts what it did not store: $(cat out err)"
rm solo/ballast
[ "$(entries)" = "$before" ] || fail "something was stored"

# Deletions count likewise, also with a key that the node does not hold.
fc solo publish lines.ndjson --quiet >/dev/null
mkdir outside
mv solo/keys/feed-operator.key* outside
fill
expect 1 fc solo delete --key outside/feed-operator.key https://lines.example/{0..49} >out 2>err
grep -q ': 0 deleted, 0 not found$' out || fail "delete: $(cat out err)"
rm solo/ballast

# Nothing remembers the failed entries as stored.
fc solo import sheet.csv --key outside/feed-operator.key 2>err | grep -q ': 50 new' ||
    fail "the sheet was not imported later: $(cat err)"
