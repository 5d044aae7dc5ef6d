#!/bin/bash
# Work that others wait for is bounded: the deltas of a bulk publish, and pages of long lists.
. "$(dirname "$0")/../lib.sh"

found solo
site=$(sed -n 's/.*answers at //p' "$SCRATCH/solo.log" | tail -n 1)
datasets() { # FIRST LAST: every thousandth has a policy, and every other one the phrase "air quality"
    seq "$1" "$2" | awk '{
        printf "{\"@context\":[\"http://www.w3.org/ns/odrl.jsonld\"],\"@id\":\"urn:set:%d\",", $1
        if ($1 % 1000 == 0) printf "\"hasPolicy\":{\"permission\":{\"action\":\"use\"}},"
        printf "\"dct:description\":\"%s\",", $1 % 2 ? "Air quality" : "Quality of air"
        print "\"@type\":\"dcat:Dataset\",\"dcat:distribution\":{\"dcat:accessURL\":\"https://x.example/f\"}}"
    }'
}
version() { fc solo participants --json | jq -r '[.. | .version? // empty][0]' | sed 's/.*\.//'; }

# Publishes while two others do, and prints the number of its deltas. The input is larger than a
# pipe, so the command has begun when they publish.
beside_others() { # FIRST LAST
    local before
    before=$(version)
    {
        datasets "$1" $(($2 - 2))
        datasets $(($2 - 1)) $(($2 - 1)) | fc solo publish - &>/dev/null
        datasets "$2" "$2" | fc solo publish - &>/dev/null
    } | fc solo publish --quiet --ndjson - &>/dev/null
    echo $(($(version) - before - 2))
}
[ "$(beside_others 1 3000)" = 1 ] || fail "what fits into one delta was split"
[ "$(beside_others 3001 12000)" -gt 2 ] || fail "a bulk publish made no room for others"

# Runs curl until all its requests succeed. On a busy machine, a scan can reach the node's limit of
# 20 s and get 503. Any other error fails the test, and so does an earlier 503.
retry_scans() { # ARGUMENT...
    for _ in {1..10}; do
        curl --no-progress-meter -w '%{http_code} %{time_total}\n' "$@" >"$SCRATCH/codes" ||
            fail "no response"
        grep -qv '^200 ' "$SCRATCH/codes" || return 0
        awk '$1 != 200 && !($1 == 503 && $2 > 19) { exit 1 }' "$SCRATCH/codes" || break
    done
    fail "status and seconds of each request: $(xargs <"$SCRATCH/codes")"
}
scan() { retry_scans -o "$SCRATCH/body" "$@" && cat "$SCRATCH/body"; }

# Dataspace Protocol: short pages with links, but never for a client that counts by offset
ask() { # URL FILTER: the ids; the headers are left in a file
    scan -D "$SCRATCH/headers" -H 'Content-Type: application/json' "$1" -d '{"@context":
        ["https://w3id.org/dspace/2025/1/context.jsonld"],"@type":"CatalogRequestMessage",
        "filter":['"$2"']}' | jq -r '.dataset[]?."@id"'
}
catalog=$site/dsp/2025-1/catalog/request
# Without a filter, the index says which offers have no policy, and they are not read.
every_id='{"filterExpression":[{"operandLeft":"id","operator":"like","operandRight":"u%"}]}'
next=$catalog
pages=0
while [ -n "$next" ]; do
    ask "$next" "$every_id" >>"$SCRATCH/linked"
    next=$(sed -n 's/^Link: <\([^>]*\)>; rel="next".*/\1/p' "$SCRATCH/headers")
    pages=$((pages + 1))
done
[ "$pages" -gt 2 ] || fail "the whole catalogue was read for $pages pages"
seq -f urn:set:%g 1000 1000 12000 | sort | cmp - <(sort "$SCRATCH/linked") || fail "by links"
for offset in 0 5 10; do ask "$catalog" "{\"offset\":$offset,\"limit\":5}"; done |
    cmp - "$SCRATCH/linked" || fail "by offset"
ask "$catalog" '{"offset":9}' | cmp - <(tail -n 3 "$SCRATCH/linked") || fail "a jump"

# More jumps at once than the background queue holds: they wait for their turn
retry_scans -Z --parallel-immediate --parallel-max 48 -o "$SCRATCH/jump#1" \
    -H 'Content-Type: application/json' "$catalog?n=[1-48]" -d '{"@context":
    ["https://w3id.org/dspace/2025/1/context.jsonld"],"@type":"CatalogRequestMessage","filter":
    [{"offset":600,"filterExpression":[{"operandLeft":"id","operator":"like","operandRight":"u%"}]}]}'
[ "$(grep -c '^200 ' "$SCRATCH/codes")" = 48 ] || fail "a full queue: $(xargs <"$SCRATCH/codes")"

# XFSC: pages from the index are those that stepping through the list gives
assets() { curl -fsS "$site/xfsc/assets?$1" | jq -r '.totalCount, .items[].meta.id'; }
assets 'offset=9000&limit=3' >"$SCRATCH/jumped"
assets 'offset=4000&limit=1' >/dev/null # the node remembers where this page ends
{ echo 12000 && assets 'offset=8990&limit=13' | tail -n 3; } | cmp - "$SCRATCH/jumped" || fail "XFSC"
assets 'offset=9000&limit=3&uploadTimerange=2020-01-01T00:00:00Z/2999-01-01T00:00:00Z' |
    cmp - "$SCRATCH/jumped" || fail "XFSC by time"

# CKAN: a long list is that of its pages
names() { curl -fsS "$site/api/3/action/package_list?$1" | jq -r '.result[]'; }
for offset in {0..11}000; do names "limit=1000&offset=$offset"; done >"$SCRATCH/names"
names '' | cmp - "$SCRATCH/names" || fail "the whole package_list"
names 'limit=1500&offset=70' | cmp - <(sed -n 71,1570p "$SCRATCH/names") || fail "a long page"

# CKAN: pages far into a ranked list, and phrases whose words are too common to check in one slice
search() { # FILTER PARAMETER...
    local parameter encoded=()
    for parameter in "${@:2}"; do encoded+=(--data-urlencode "$parameter"); done
    scan -G "$site/api/3/action/package_search" "${encoded[@]}" | jq -r ".result | $1"
}
pages() { # PARAMETER...: the id and text of all results, sorted
    for offset in {0..11}000; do
        search '.results[] | .id + " " + .notes' "$@" fl=id,notes rows=1000 "start=$offset"
    done | sort
}
for order in 'score desc' 'title_string asc'; do
    pages q=air "sort=$order" | cut -d ' ' -f 1 | cmp - "$SCRATCH/names" || fail "by $order"
done
pages q=air | grep 'Air quality$' >"$SCRATCH/phrase"
last=$(tail -n 10 "$SCRATCH/phrase" | cut -d ' ' -f 1 | xargs)
for query in 'q="air quality"' 'q=air -"quality of"' 'q="clean air" OR "air quality"' \
    'fq=notes:"air quality"' 'fq=-notes:"quality of"' 'fq=-(air -notes:"air quality")'; do
    got=$(search '.count, .facets.organization[], .results[].id' "$query" 'sort=id asc' \
        start=5990 rows=20 facet.field=organization | xargs)
    [ "$got" = "6000 6000 $last" ] || fail "the count, facet and last page of $query: $got"
done
pages 'q="air quality"' | cmp - "$SCRATCH/phrase" || fail "a phrase's pages by score"
[ "$(search .count 'q="air quality" OR "of air"')" = 12000 ] || fail "either of two phrases"
[ "$(search .count 'q="air quality" -"quality air"')" = 6000 ] || fail "a negation without matches"

# XFSC by issuer: a participant's whole feed, or the issuer that documents name now
credential() { # NUMBER ISSUER
    echo '{"@context":["https://www.w3.org/2018/credentials/v1"],"type":"VerifiableCredential",
        "id":"urn:vc:'"$1"'","issuer":"'"$2"'","credentialSubject":{"id":"urn:of:'"$1"'"}}' |
        fc solo publish - &>/dev/null
}
own=$(curl -fsS "$site/xfsc/assets?limit=1" | jq -r '.items[0].meta.issuer')
assets "offset=9000&limit=3&issuers=$own" | cmp - "$SCRATCH/jumped" || fail "XFSC by participant"
for n in 1 2 3; do credential $n did:web:a.example; done
[ "$(assets issuers=did:web:a.example | sort | xargs)" = "3 urn:of:1 urn:of:2 urn:of:3" ]
credential 2 did:web:b.example
[ "$(assets issuers=did:web:a.example | sort | xargs)" = "2 urn:of:1 urn:of:3" ]
[ "$(assets 'issuers=did:web:a.example,did:web:b.example&offset=2' | wc -l)" = 2 ]
[ "$(assets "issuers=did:web:a.example,$own&limit=1" | sed -n 1p)" = 12003 ]

# Events of a rare type are those in the list of all events
for n in 1 2 3; do
    echo '{"@id":"urn:api:'$n'","@type":"dcat:DataService"}' | fc solo publish - &>/dev/null
    echo '{"@context":"https://www.w3.org/ns/did/v1","id":"did:web:'$n'.example"}' |
        fc solo publish - &>/dev/null
    echo '{"@id":"urn:note:'$n'"}' | fc solo publish - &>/dev/null
done
events() { curl -fsS "$site/v2/credentials-events?$1"; }
for type in eu.fedcat.{data-service,did,document} eu.gaia-x.credential; do
    events 'page=120&size=100' | jq -r ".[] | select(.type == \"$type\").id" >"$SCRATCH/events"
    [ "$(wc -l <"$SCRATCH/events")" = 3 ] || fail "$type: not published"
    events "type=$type" | jq -r '.[].id' | cmp - "$SCRATCH/events" || fail "$type"
    events "type=$type&size=1&page=1&lastReceivedID=$(head -n 1 "$SCRATCH/events")" |
        jq -r '.[].id' | cmp - <(tail -n 1 "$SCRATCH/events") || fail "$type, continued"
done
[ "$(events type=unknown | jq length)" = 0 ]

# Far pages of events are those that reading on gives, also when a content is withheld
ids() { events "$1" | jq -r '.[].id'; }
fc solo takedown "Operator of solo" "$(events size=1 | jq -r '.[0].subject')" --local --quiet >/dev/null
last=
for _ in {1..9}; do
    ids "size=100&lastReceivedID=$last" >>"$SCRATCH/read"
    last=$(tail -n 1 "$SCRATCH/read")
done
for type in '' eu.fedcat.dataset; do
    ids "type=$type&size=100&page=8" | cmp - <(tail -n 100 "$SCRATCH/read") || fail "far $type"
    ids "type=$type&size=10&page=70&lastReceivedID=$(sed -n 33p "$SCRATCH/read")" |
        cmp - <(sed -n 734,743p "$SCRATCH/read") || fail "far $type, continued"
    [ -z "$(ids "type=$type&size=100&page=130")" ] || fail "$type: events after the last"
done
[ "$(ids type=eu.fedcat.document | wc -l)" = 3 ] || fail "a withheld entry is a document"

# A DCAT page that would take long ends early, with a link to the rest
for n in {1..30}; do
    printf '{"@id":"urn:long:%d","@type":"dcat:Dataset","dct:title":"Lengthy","dct:description":"%s"}\n' \
        "$n" "$(seq 5000 | xargs)"
done | fc solo publish --quiet --ndjson - &>/dev/null
topics() { curl -fsS -D "$SCRATCH/headers" "$1" | grep -c primaryTopic; }
first=$(topics "$site/dcat/catalog.ttl?q=lengthy&limit=1000")
[ "$first" -lt 30 ] || fail "the DCAT page did not end early"
next=$(sed -n 's/^Link: <\([^>]*\)>; rel="next".*/\1/p' "$SCRATCH/headers")
[ $((first + $(topics "$next"))) = 30 ] || fail "the DCAT page after a short one"

# Budgets count the size of documents
text=$(seq 80000 | tr "\n" " ")
for n in {1..20}; do
    printf '{"@id":"urn:huge:%d","@type":"dcat:Dataset","dct:title":"Huge","urn:text":"%s"}\n' "$n" "$text"
done | fc solo publish --quiet --ndjson - &>/dev/null
curl -fsS "$site/xfsc/assets?ids=$(printf 'urn:huge:1,%.0s' {1..100})&hashes=$(curl -fsS \
    "$site/xfsc/assets?ids=urn:huge:1" | jq -r '.items[0].meta.assetHash')" |
    jq -e '.totalCount < 100 and (.warnings[0] | test("too large"))' >/dev/null || fail "XFSC by id"
