#!/bin/bash
# An argument that was meant as an option stops a command before it signs anything.
. "$(dirname "$0")/../lib.sh"

found one
cd "$SCRATCH" || exit
offer . kept
offer . secret
fc one group new acme >/dev/null
fc one publish -q kept.json >/dev/null
before=$(digest one)

mistyped() {
    refused 2 'looks like a mistyped option' fc one "$@"
}
# En dash, em dash, minus sign and non-breaking hyphen.
for dash in '' $'\xe2\x80\x93' $'\xe2\x80\x94' $'\xe2\x88\x92' $'\xe2\x80\x91'; do
    mistyped publish secret.json "${dash}for" acme
    mistyped publish "${dash}for=acme" secret.json
done
for word in For fro 'for acme' ' --for' $'other.json\xc2\xa0--for' public restricted Private \
    audience=acme as dry-run dry_run strict key=keys/feed.key; do
    mistyped publish secret.json "$word"
done
grep -q -- '--for GROUP' "$SCRATCH/err" || fail "no remedy: $(cat "$SCRATCH/err")"
refused 2 'mistyped option' "$FEDCAT" publish --home "$SCRATCH/one" -- secret.json --for acme
expect 2 fc one publish secret.json -for acme 2>/dev/null

printf 'Title,Description\nCables,Routes\n' >offers.csv
mistyped import offers.csv for acme
mistyped prepare --participant "Operator of one" --out offers.prepared secret.json for acme
[ ! -e offers.prepared ] || fail "a delta was prepared"
mistyped delete https://offers.example/kept as acme
mistyped set-status revoked https://offers.example/kept $'\xe2\x80\x93dry-run'
mistyped submit one.cert dry-run
mistyped review one.cert dry-run
[ "$(digest one)" = "$before" ] || fail "something was signed"

# A file that is merely missing does not stop the others, and a file may have any name.
expect 3 fc one publish missing.json secret.json for.json public/ 'Prices - 2026.json' foo >/dev/null 2>&1
fc one get https://offers.example/secret >/dev/null
expect 3 fc one delete https://offers.example/secret urn:missing >/dev/null 2>&1
mv secret.json for
fc one publish -q for >/dev/null
fc one get https://offers.example/secret >/dev/null
