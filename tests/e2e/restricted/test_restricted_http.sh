#!/bin/bash
# Restricted offers over HTTP: two readers of different groups and an anonymous client take turns
# with the same requests, and each gets its own answer.
# shellcheck source=tests/e2e/lib.sh
. "$(dirname "$0")/../lib.sh"

service() { # NAME [WORD]: an offer that is a dataset of the Dataspace Protocol, on one line
    jq -cn --arg id "https://offers.example/$1" --arg name "$1" --arg word "${2:-plain}" '{
        "@context": ["https://www.w3.org/ns/credentials/v2", "https://w3id.org/gaia-x/2511#"],
        id: $id, type: ["VerifiableCredential"], issuer: "did:web:x.example",
        credentialSubject: {id: ($id + "#s"), type: "gx:ServiceOffering",
            "gx:name": ("Offer " + $name), "gx:description": ("compute " + $word),
            "gx:keyword": ["compute", $word], "gx:endpoint": {"gx:endpointURL": ($id + "/api")},
            "odrl:hasPolicy": {"@type": "odrl:Offer", "@id": ("https://policies.example/" + $word),
                "odrl:permission": [{"odrl:action": {"@id": "odrl:use"}}]}}}'
}
services() { for n in 1 2 3; do service "$1$n" "${2:-}"; done; }

found hub other
stop hub
sed -i 's/^http:.*/&\n  sign_in: {offers: true}/' "$SCRATCH/hub/fedcat.yaml"
start hub
start other
for node in hub other; do fc $node group new own >/dev/null; done
services open | fc hub publish --ndjson - >/dev/null
services a zebrafish | fc hub publish --for own --ndjson - >/dev/null
service a4 single | fc hub publish --for own - >/dev/null
fc hub set-status deprecated https://offers.example/a2 >/dev/null
services b quokka | fc other publish --for own --ndjson - >/dev/null
fc other reading-key export "$SCRATCH/lent.key" >/dev/null
fc hub reading-key import "$SCRATCH/lent.key" >/dev/null
eventually 60 same_digest hub other

base=$(sed -n 's/.*answers at //p' "$SCRATCH/hub.log" | tail -n 1)
declare -A token=(
    [a]=$(fc hub token new a --role reader --participant "Operator of hub")
    [b]=$(fc hub token new b --role reader --participant "Operator of other")
    [publisher]=$(fc hub token new publisher --participant "Operator of hub")
    [connector]=eyJhbGciOiJub25lIn0.e30.c2ln
)
ask() { # WHO PATH [OPTION...]: the body; the headers go to $SCRATCH/headers
    local credentials=()
    [ "$1" = nobody ] || credentials=(-H "Authorization: Bearer ${token[$1]}")
    curl -s --compressed -D "$SCRATCH/headers" "${credentials[@]}" "$base${2#"$base"}" "${@:3}"
}
header() { sed -n "s/^$1: *//Ip" "$SCRATCH/headers" | tr -d '\r'; }
status() { head -n 1 "$SCRATCH/headers" | cut -d ' ' -f 2; }
is() { [ "$1" = "$2" ] || fail "expected '$2', got '$1'"; }
names() { sed 's|.*/||' | sort | xargs; }
is_private() {
    is "$(header Cache-Control)|$(header ETag)|$(header Content-Encoding)" "private, no-store||"
    header Vary | grep -q 'Authorization, Cookie' || fail "Vary is $(header Vary)"
}
found_by() { ask "$1" '/v1/search?q=compute&facets=all' | jq -r '.hits[].key' | names; }
finds() { [ "$(found_by "$1")" = "$2" ]; }

public="open1 open2 open3"
declare -A sees=([a]="a1 a2 a3 a4 $public" [b]="b1 b2 b3 $public" [nobody]=$public
    [publisher]=$public [connector]=$public)
eventually 60 finds a "${sees[a]}"
eventually 60 finds b "${sees[b]}"

# A command's CSV file has restricted offers only for a reader, as the download has.
in_csv() { grep -o '^Offer [a-z0-9]*' | cut -d ' ' -f 2 | names; }
is "$(fc hub search --csv compute | in_csv)" "$public"
is "$(fc hub search --csv compute --reader "Operator of other" | in_csv)" "${sees[b]}"
is "$(ask b '/search.csv?q=compute' | in_csv)" "${sees[b]}"

catalogue() { # WHO QUERY [PATH]: one page's ids
    ask "$1" "${3:-/dsp/2025-1/catalog/request}" -H 'Content-Type: application/json' -d '{
        "@context": ["https://w3id.org/dspace/2025/1/context.jsonld"],
        "@type": "CatalogRequestMessage", "filter": '"$2}" | jq -r '.dataset[]?["@id"]'
}
by_links() {
    local next=
    while catalogue "$1" '{"limit": 2}' "$next"; do
        next=$(header Link | sed -n 's/^<\([^>]*\)>; rel="next".*/\1/p')
        [ -n "$next" ] || break
    done
}
by_offsets() { for at in 0 3 6; do catalogue "$1" "{\"limit\": 3, \"offset\": $at}"; done; }
keyword() { echo '{"filterExpression": [{"operandLeft": "keyword", "operator": "=", "operandRight": "'"$1"'"}]}'; }

# A response is cached from its second request on.
for who in nobody nobody a b nobody a a b publisher connector nobody; do
    is "$(found_by $who)" "${sees[$who]}"
    case $who in a | b) is_private ;; *) header Vary | grep -q Authorization || fail "no Vary" ;; esac
done
for who in nobody a b connector; do
    is "$(by_links $who | names)" "${sees[$who]}"
    is "$(by_offsets $who | names)" "${sees[$who]}"
    is "$(catalogue $who "$(keyword compute)" | names)" "${sees[$who]}"
    case $who in a | b) is_private ;; esac
    is "$(ask $who /search?q=compute | grep -o '>Offer [a-z]*[0-9]<' | tr -d '<>' | cut -d ' ' -f 2 | names)" "${sees[$who]}"
done
is "$(catalogue a "$(keyword zebrafish)" | names)" "a1 a2 a3"
is "$(catalogue b "$(keyword zebrafish)")" ""

# Facets and spelling corrections draw on the caller's offers only.
is "$(ask a '/v1/search?facets=restricted' | jq -c '[.facets.restricted.values[] | [.value, .count]]')" '[["yes",4],["no",3]]'
is "$(ask a '/v1/search?q=zebrafsh' | jq .total)" 3
for who in b nobody; do
    ask $who '/v1/search?q=zebrafsh&facets=all' >"$SCRATCH/out"
    expect 1 grep -q zebrafish "$SCRATCH/out"
done

# One offer, by each route.
key=https://offers.example/a2
ask a /v1/search -d '{"q": "zebrafish a2"}' | jq ".hits[] | select(.key == \"$key\")" >"$SCRATCH/hit"
is "$(jq -c '[.restricted, .status]' "$SCRATCH/hit")" '[true,"deprecated"]'
participant=$(jq -r .participant "$SCRATCH/hit") hash=$(jq -r .key_hash "$SCRATCH/hit")
entry=/v1/participants/$participant/entries/$hash
is "$(ask a "$entry")" "$(service a2 zebrafish)"
is "$(header Fedcat-Restricted)" true
ask a "$entry/meta" >"$SCRATCH/meta"
is "$(jq -r '"\(.key) \(.status) \(.restricted) \(.media_type | test("jose"))"' "$SCRATCH/meta")" "$key deprecated true false"
ask a "/entry/$participant/$hash" >"$SCRATCH/page"
grep -q 'zebrafish' "$SCRATCH/page" && grep -q '>Restricted<' "$SCRATCH/page" || fail "the page lacks the offer"
is "$(sed '/<body>/,$d' "$SCRATCH/page" | grep -c 'zebrafish\|Offer a2\|ld+json\|og:title' || true)" 0

response() { ask "$@"; grep -iv '^date:\|^fedcat-sync:' "$SCRATCH/headers"; }
for path in "$entry" "$entry/meta" "$entry/proof" "/entry/$participant/$hash" "/v1/entries?key=$key" \
    "/v1/entries?key=$key&list=1" "/v1/files?key=$key" "/v1/files?key=$key&participant=$participant" \
    "/dsp/2025-1/catalog/datasets/$key"; do
    unknown=${path/$hash/$(printf '%064d' 0)}
    unknown=${unknown/$key/https://offers.example/zz}
    ask a "$path" >"$SCRATCH/out"
    is "$path $(status)" "$path 200"
    is_private
    expect 1 cmp -s "$SCRATCH/out" <(ask a "$unknown")
    for who in nobody b publisher; do is "$(response $who "$path")" "$(response $who "$unknown")"; done
done

# The encrypted entry stays available to all, and the offer's proof is about it.
stored=$(jq -r .encrypted.href "$SCRATCH/meta")
for who in a nobody; do ask $who "$stored" | jq -e .ciphertext >/dev/null; done
cmp <(ask a "$entry/proof") <(ask nobody "$stored/proof")
is "$(ask a "$stored/meta" | jq -r .decrypted.key)" "$key"
is "$(ask b "$stored/meta" | jq .decrypted)" null
ask a "/entry/$participant/${stored##*/}" >/dev/null
is "$(status) $(header Location)" "303 /entry/$participant/$hash"

# A policy's id is an offer's id only if no other dataset has it.
policy() { ask a "/dsp/2025-1/catalog/datasets/https://offers.example/$1" | jq -r '.hasPolicy[0]["@id"]'; }
is "$(policy a4)" https://policies.example/single
[ "$(policy a1)" != "$(policy a3)" ] || fail "two offers have one id"

# A reader who also publishes needs the ETag of a public entry.
ask a "$(ask a '/v1/entries?key=https://offers.example/open1&list=1' | jq -r '.entries[0].href')" >/dev/null
[ -n "$(header ETag)" ] || fail "a public entry has no ETag"

# The download has the provider's own offers, on more than one page, and is for its editors only.
fc hub group new shared "Operator of other" >/dev/null
printf '{"id": "urn:bulk:%d", "type": "Thing"}\n' {1..300} | fc hub publish -q --for shared -n - >/dev/null
token[editor]=$(fc hub token new editor --participant "Operator of hub" --read)
token[member]=$(fc hub token new member --participant "Operator of other" --read)
download=/v1/account/participants/$participant/restricted
ask editor "$download" >"$SCRATCH/download"
is "$(status)|$(header Cache-Control)|$(header Content-Encoding)" "200|private, no-store|"
is "$(jq -r .key "$SCRATCH/download" | sort -u | wc -l)" 304
fc hub export -q --restricted | cmp - "$SCRATCH/download"
ask editor "$download" --head >/dev/null
is "$(status)|$(header Transfer-Encoding)" "200|"
for refusal in nobody:401 publisher:404 a:403 b:403 member:403; do
    ask "${refusal%:*}" "$download" | jq -e '.code and (.key | not)' >/dev/null
    is "${refusal%:*}:$(status)" "$refusal"
done
eventually 60 same_digest hub other
is "$(fc other export -q --restricted | jq -r .key | names)" "b1 b2 b3"
refused 5 'reading key' fc other export --restricted --as "Operator of hub"

# Access ends with the next request.
fc hub token revoke a >/dev/null
is "$(found_by a)" "$public"
is "$(found_by b)" "${sees[b]}"
lent=$(basename "$SCRATCH"/other/keys/reading-*.key .key)
fc hub reading-key delete "${lent##*-}" --force >/dev/null
is "$(found_by b)" "$public"
