#!/bin/bash
# Forgotten and repeated options publish nothing, and the messages name the cause.
. "$(dirname "$0")/lib.sh"

found one
refused 5 'import its key$' fc one list --reader "Operator of one"
offer "$SCRATCH/docs" secret
fc one publish -q --for members "$SCRATCH/docs" >/dev/null

# New offers fill several deltas before the restricted one is read.
padding=$(printf '%0500000d' 0)
for i in {1..60}; do
    printf '{"id": "https://offers.example/new%d", "type": "Thing", "padding": "%s"}\n' "$i" "$padding"
done >"$SCRATCH/new.ndjson"
expect 5 fc one publish -q "$SCRATCH/new.ndjson" - <"$SCRATCH/docs/secret.json" >/dev/null 2>&1
[[ $(fc one list) != *offers.example* ]] || fail "new offers became public"
refused 5 'secret.json.* nothing was published' fc one publish "$SCRATCH/docs"
offer "$SCRATCH/open" open
fc one publish -q "$SCRATCH/open" | grep ' 1 published' >/dev/null

twice() { # OPTION COMMAND...
    expect 2 fc one "${@:2}" "$1" members "$1" other 2>"$SCRATCH/err"
    grep -q -- "$1 can be given only once" "$SCRATCH/err" || fail "$*: $(cat "$SCRATCH/err")"
}
twice --for publish "$SCRATCH/docs"
twice --reader search offer
twice --participant token new anna --role reader

fc one export --out "$SCRATCH/offers.csv" 2>&1 | grep 'restricted offers were left out' >/dev/null
key=$(fc one reading-key list --json | jq -r .key)
names_key() { fc one status | grep "with key ${key:0:16}"; }
fc one list --reader "Operator of one" >/dev/null
eventually 60 names_key
