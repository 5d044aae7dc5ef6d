#!/bin/bash
# After a lift, no interface gives the block's reason as current.
. "$(dirname "$0")/../lib.sh"
cd "$SCRATCH" || exit

o=https://offers.example
accusation="suspected fraud"
both=(--key ./alice.key --key ./bruno.key)
takedown() { fc hub takedown "Operator of hub" "$@" "${both[@]}" --submit --quiet -o signed.fcr >/dev/null; }
is() { jq -e "$1" out >/dev/null || fail "not $1: $(head -c 2000 out)"; }
said() { grep -qF -- "$1" out || fail "no \"$1\" in: $(head -c 2000 out)"; }
cleared() { ! grep -qi "$accusation\|taken down\|Document withheld" out || fail "still accused: $(head -c 2000 out)"; }
ask() { curl -sG "$url$1" "${@:2}" >out; }
entry_path() { curl -s "$url/v1/participants/$hub/entries?limit=1000" | jq -r --arg key "$1" '.entries[] | select(.key == $key) | .href'; }
mcp() { # TOOL ARGUMENTS
    curl -s "$url/mcp" -H 'Content-Type: application/json' \
        -d '{"jsonrpc":"2.0","id":1,"method":"tools/call","params":{"name":"'"$1"'","arguments":'"$2"'}}' |
        jq .result.structuredContent >out
}
hit_warns() { curl -sG "$url/v1/search" --data-urlencode "q=key:$1" | jq -e --arg warning "$2" '.hits[0].warnings == [$warning]'; }
tells_of_lift() { # KEY: the request for the document, and get
    ask /v1/entries --data-urlencode "key=$1"
    said "have lifted their block"
    cleared
    fc hub get "$1" --json >out
    is '.lifted and .content == "refused"'
    cleared
}

found hub
url=$(sed -n 's/.*answers at //p' hub.log | tail -n 1)
url=${url%/}
hub=$(fc hub status --json | field operator)
for name in plain renewed twice local; do offer docs $name; done
fc hub publish docs --quiet
plain=$(entry_path $o/plain)

takedown $o/plain --reason "$accusation"
ask "$plain/meta"
is ".withheld.reason == \"$accusation\" and .warnings == [\"refused\"] and (has(\"lifted\") | not)"
eventually 30 hit_warns $o/plain refused
takedown $o/plain --lift

ask "$plain/meta"
cleared
is '.lifted and .content == "refused" and .withheld == null and .warnings == ["lifted"]'
mcp get_entry "{\"key\": \"$o/plain\"}"
cleared
is '.lifted and .warnings == ["lifted"]'
tells_of_lift $o/plain
eventually 30 hit_warns $o/plain lifted
ask "/v1/participants/$hub/entries"
is "[.entries[] | select(.lifted) | .key] == [\"$o/plain\"]"
ask "/entry/$hub/${plain##*/}"
said "Block lifted"
cleared
fc hub search "key:$o/plain" >out
said "active, block lifted"
cleared
fc hub list --prefix $o/plain >out
said "block lifted"
fc hub list --prefix $o/plain --json >out
is .lifted
# The link leads to the lift, and not to the block.
record=$(curl -sI "$url$plain" | grep -o '/v1/records/[0-9a-f]*')
ask "$record" -H 'Accept: application/json'
said lift
cleared

# The takedown of a version that was published during the block belongs to the block if it says so.
takedown $o/renewed --reason "$accusation"
offer docs renewed "second text"
fc hub publish docs/renewed.json >/dev/null 2>&1
takedown $o/renewed --this-version --reason "$accusation [under block 1]"
takedown $o/renewed --lift
tells_of_lift $o/renewed

# So do those of a dataset's parts.
{
    echo "@prefix dcat: <http://www.w3.org/ns/dcat#>. @prefix dct: <http://purl.org/dc/terms/>."
    echo "<$o/tiles> a dcat:Dataset; dct:title \"Tiles\"."
    padding=$(printf 'tile %.0s' {1..200})
    for i in {1..1200}; do
        echo "<$o/tiles> dcat:distribution [ dct:description \"$padding\"; dcat:downloadURL <$o/$i> ]."
    done
} >tiles.ttl
fc hub import --quiet tiles.ttl >/dev/null 2>&1
part=$(fc hub get $o/tiles | grep -o 'https://[^"]*fedcat-part-[01]*' | sed -n 1p)
takedown $o/tiles --reason "$accusation"
refused 4 "$accusation" fc hub get "$part"
takedown $o/tiles --lift
tells_of_lift $o/tiles
tells_of_lift "$part"

# A restricted offer is blocked by its label.
fc hub group new partners >/dev/null 2>&1
offer secret plan
fc hub publish secret --for partners --quiet
ask "/v1/participants/$hub/entries?limit=1000"
label=$(jq -r '.entries[].key | select(startswith("urn:fedcat:restricted:"))' out)
takedown "$label" --reason "$accusation"
takedown "$label" --lift
tells_of_lift "$label"
ask "$(entry_path "$label")/meta"
is .lifted
cleared

# The log keeps the reason, but only in decisions that are superseded.
ended="map(.decision | select(.reason == \"$accusation\")) | any(.kind == \"takedown\") and all(.status == \"superseded\")"
ask "/v1/changes?limit=1000"
is ".changes | $ended"
fc hub log --json >out
is "$ended"

# A lift ends neither a takedown of one version, nor one by this node.
takedown $o/twice --reason "$accusation"
takedown $o/twice --this-version --reason "court order"
takedown $o/twice --lift
ask "$(entry_path $o/twice)/meta"
is '.withheld.reason == "court order" and .warnings == ["refused"] and (has("lifted") | not)'
takedown $o/local --reason "$accusation"
fc hub takedown "Operator of hub" $o/local --local --reason "our lawyer" --quiet
takedown $o/local --lift
refused 4 "taken down by this node: our lawyer$" fc hub get $o/local
fc hub blocks --json >out
is "all(.key != \"$o/twice\" and .key != \"$o/local\")"

# A new block counts again, and a new document ends the mark.
takedown $o/renewed --reason "new evidence"
refused 4 "governors: new evidence$" fc hub get $o/renewed
fc hub publish docs/plain.json --quiet
ask "$plain/meta"
is '.content == "present" and (has("lifted") | not)'
