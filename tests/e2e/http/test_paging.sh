#!/bin/bash
# Every route that pages with "after" accepts "cursor" too.
. "$(dirname "$0")/../lib.sh"

found solo
url=$(sed -n 's/.*answers at //p' "$SCRATCH/solo.log" | tail -n 1)
for n in 1 2 3; do offer "$SCRATCH/docs" "o$n"; done
cat >"$SCRATCH/docs/trees.json" <<'END'
{"@context": "https://schema.org/", "@id": "urn:trees", "@type": "Dataset", "name": "Trees",
 "distribution": [{"contentUrl": "https://files.example/a.csv"},
                  {"contentUrl": "https://files.example/b.csv"}]}
END
fc solo publish "$SCRATCH/docs" >/dev/null

# get PATH [OPTION...]: prints the body of a successful response, and saves its headers
get() { curl -fsS -D "$SCRATCH/head" "${@:2}" "$url$1" || fail "$1 failed"; }
note() { sed -n 's/^fedcat-note: //Ip' "$SCRATCH/head" | tr -d '\r'; }
status() { curl -s -o /dev/null -w '%{http_code}' "$url$1"; }
equal() { [ "$1" = "$2" ] || fail "${3:-}: \"$1\" instead of \"$2\""; }
overridden='ignored parameters: cursor ("after" takes precedence)'

# follows PATH POSITION FILTER...: FILTER is a command that prints the items of a response
follows() {
    local path=$1 position=$2 first second
    shift 2
    first=$(get "$path" | "$@")
    second=$(get "$path&after=$position" | "$@")
    [ "$first" != "$second" ] || fail "$path has no second page"
    equal "$(get "$path&cursor=$position" | "$@")" "$second" "$path"
    equal "$(note)" "" "$path"
    equal "$(get "$path&cursor=x&after=$position" | "$@")" "$second" "$path with both"
    equal "$(note)" "$overridden" "$path"
    get "$path&cursor=$position&after=$position" >/dev/null
    equal "$(note)" "" "$path with one value twice"
    equal "$(status "$path&cursor=x")" "$(status "$path&after=x")" "$path with a wrong cursor"
}
count() { grep -c "$1" || true; }

operator=$(get /v1/status | jq -r .operator)
last=$(printf 'f%.0s' {1..64})
entries="/v1/participants/$operator/entries?limit=1"
files="/v1/files?key=urn:trees&limit=1"
cursor=$(get "/v1/changes?limit=1" | jq -r .cursor)
follows "$entries" "$(get "$entries" | jq -r .next)" jq -c '[.entries[].key]'
follows "$files" "$(get "$files" | jq -r .files_next)" jq -c .files
follows "/v1/participants?limit=1" "$last" jq '.participants | length'
follows "/v1/nodes?limit=1" "$last" jq '.nodes | length'
follows "/v1/changes?limit=1" "$cursor" jq -r .cursor
follows "/participants?lang=en" "$last" count "/participants/$operator"
follows "/participants/$operator?lang=en" "$last" count /entry/

link() { get "$1" | grep -o "/ldes/$2/[^>#]*" | sed -n 1p; }
has_part() { part=$(link "$(link /ldes/feed.trig volumes)" parts) && get "$part" | grep urn:trees; }
logged() { (has_part); }
eventually 60 logged
has_part >/dev/null
follows "$part?" 9000000000000000000 count urn:trees

# A position that is malformed or from another log is refused, and never restarts the list.
stale=0000000000000000.1
equal "$(status "/v1/changes?after=x&cursor=$cursor")" 400
equal "$(status "/v1/participants?cursor=x")" 400
for name in after cursor; do
    equal "$(status "/v1/changes?$name=$stale")" 410
done
equal "$(get "/v1/changes?cursor=now" | jq '.changes | length')" 0 "cursor=now"
get "/v1/changes?after=now&cursor=x&wait=1" >/dev/null
equal "$(note)" "$overridden" "a long poll"

# stream QUERY [OPTION...]: the first two lines of the event stream
stream() {
    curl -sN -m 2 -D "$SCRATCH/head" -H "Accept: text/event-stream" "${@:2}" \
        "$url/v1/changes/stream?$1" >"$SCRATCH/events" || true
    head -n 2 "$SCRATCH/events"
}
second=$(get "/v1/changes?limit=2" | jq -r .cursor)
stream "cursor=$cursor" | grep -x "id: $second" >/dev/null || fail "a stream ignores its cursor"
stream "cursor=now" -H "Last-Event-ID: $cursor" | grep -x "id: $second" >/dev/null ||
    fail "Last-Event-ID does not override the cursor"
stream "cursor=$stale" | grep -x "event: reset" >/dev/null || fail "no reset for a stale cursor"
stream "cursor=x" >/dev/null
grep -q "^HTTP/1.1 400" "$SCRATCH/head" || fail "a stream accepts a wrong cursor"

# A route that is added later has to be described with both names too.
equal "$(get /v1/openapi.json | jq -c '[.paths[][] | select([.parameters[]?.name] |
    index("after") and (index("cursor") | not)) | .operationId]')" "[]" "without a cursor"
