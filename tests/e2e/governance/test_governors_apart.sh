#!/bin/bash
# Governors who share no node: what one has signed reaches the next over HTTP, whether they have a node
# of their own or none, and copies with other signatures are put together.
. "$(dirname "$0")/../lib.sh"

page_of() { sed -n 's/.*answers at //p' "$SCRATCH/$1.log" | tail -n 1; }
admitted() { fc one participants | grep -q "$1"; }
waits() { fc "$1" review --json | jq -r '.items | map("\(.what) \(.signatures)") | join(", ")'; }
shown_id() { fc "$1" review </dev/null 2>/dev/null | awk '$1 == 1 && $2 != "to" { print $2 }'; }
drained() { [ -z "$(waits "$1")$(fc "$1" applications)" ]; }

found one two
start two
eventually 60 same_digest one two
id=$(fc one status --json | field federation)
apply() { # NAME: applies at node one
    fc "$1" join "$(page_of one)" --federation "$id" --name "$1 SARL" --country FR \
        --url "https://$1.example" --listen "tcp://127.0.0.1:*" --quiet >/dev/null
}

# Alice at her node, Bruno at his
apply Dora
dora=$(shown_id one)
[ "$dora" = "$(fc one applications | cut -c 1-8)" ] || fail "review shows the application as $dora"
fc one review --yes --key "$SCRATCH/alice.key" --send "$(page_of two)/" >"$SCRATCH/out" 2>"$SCRATCH/err"
grep -q "1 sent to .*its governors can continue with fedcat review" "$SCRATCH/err"
[ "$(waits two)" = "signature 1" ] || fail "at the other node waits: $(waits two)"
fc two applications | grep -q "certificate of Dora SARL"
for node in one two; do
    [ "$(shown_id $node)" = "$dora" ] || fail "$dora has become $(shown_id $node) on node $node"
done
fc two review </dev/null 2>/dev/null | grep "signed by 1 of 2: Alice$" >/dev/null
fc two review --json | jq -e --arg id "$dora" \
    '.items[0] | .signers == ["Alice"] and .id == .record.hash and .stable_id[:8] == $id' >/dev/null
fc two review --only "$dora" --key "$SCRATCH/bruno.key" >"$SCRATCH/out" 2>&1 || fail "$(cat "$SCRATCH/out")"
grep -q "1 complete and submitted" "$SCRATCH/out" || fail "$(cat "$SCRATCH/out")"
drained two || fail "what is complete still waits: $(waits two)"
eventually 60 admitted "Dora SARL"
eventually 60 drained one

# Carla has no node: a file comes to her, and what she completes goes to any member's
apply Emil
fc one review --yes --key "$SCRATCH/alice.key" >/dev/null
"$FEDCAT" review "$SCRATCH/one/to-sign.fcr" --records "$SCRATCH/charter.fcr" --yes --key "$SCRATCH/carla.key" \
    --out "$SCRATCH/signed.fcr" --send "$(page_of two)" --home "$SCRATCH/none" 2>&1 >/dev/null |
    grep "1 complete and submitted to" >/dev/null
eventually 60 admitted "Emil SARL"

# two who sign on their own: the copies are put together, and what is complete needs nobody more
apply Finn
fc one applications save "$(fc one applications | cut -c 1-12)" -o "$SCRATCH/finn.app"
fc one admit "$SCRATCH/finn.app" -o "$SCRATCH/finn.cert" --quiet >/dev/null 2>&1
send() { curl -s -o "$SCRATCH/said" -w '%{http_code}' --data-binary "@$1" "$(page_of two)/v1/applications"; }
[ "$(send "$SCRATCH/finn.cert")" = 422 ] || fail "a record that nobody signed is kept"
for name in alice carla; do
    cp "$SCRATCH/finn.cert" "$SCRATCH/$name.cert"
    fc one cosign "$SCRATCH/$name.cert" --key "$SCRATCH/$name.key" --quiet >/dev/null
    [ "$(send "$SCRATCH/$name.cert")" = 202 ] || fail "refused: $(cat "$SCRATCH/said")"
    [ $name = carla ] || { send "$SCRATCH/alice.cert" && jq -e .known "$SCRATCH/said"; } >/dev/null
done
eventually 60 admitted "Finn SARL"
eventually 60 drained two
[ "$(send "$SCRATCH/alice.cert")" = 400 ] || fail "what is held already is taken: $(cat "$SCRATCH/said")"
[ -z "$(fc two applications)" ] || fail "what is held already is kept again"
