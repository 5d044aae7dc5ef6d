#!/bin/bash
# /dcat as a portal's harvester uses it: in RDF/XML, narrowed by time and by words, and page by page
# while entries change.
. "$(dirname "$0")/../lib.sh"

found solo
site=$(sed -n 's/.*answers at //p' "$SCRATCH/solo.log" | tail -n 1)

dataset() { # NAME TITLE
    printf '{"@context":{"dcat":"http://www.w3.org/ns/dcat#","dct":"http://purl.org/dc/terms/"},"@id":"https://data.example/%s","@type":"dcat:Dataset","dct:title":"%s","dcat:distribution":{"@type":"dcat:Distribution","dcat:accessURL":{"@id":"https://files.example/%s"}}}\n' "$1" "$2" "$1"
}
publish() {
    cat >"$SCRATCH/in.ndjson"
    fc solo publish --quiet --ndjson "$SCRATCH/in.ndjson" >/dev/null
}
# page URL: prints its datasets' names, and sets `next`
page() {
    curl -fsS --retry 3 "$1" >"$SCRATCH/page.rdf" # 503 if the changelog is seconds behind
    "$FEDCAT" convert "$SCRATCH/page.rdf" --to ntriples >"$SCRATCH/page.nt" 2>/dev/null
    sed -n 's|.*/primaryTopic> <https://data.example/\(.*\)> \.|\1|p' "$SCRATCH/page.nt"
    next=$(sed -n 's|.*#nextPage> <\(.*\)> \.|\1|p' "$SCRATCH/page.nt")
}
rest() {
    local pages=0
    while [ -n "$next" ]; do
        [ $((pages += 1)) -lt 20 ] || fail "no end to the pages"
        page "$next"
    done
}
selects() { # QUERY NAMES
    next="$site/dcat/catalog.rdf?$1"
    rest >"$SCRATCH/names"
    [ "$(sort "$SCRATCH/names" | xargs)" = "$2" ] || fail "?$1 gives: $(xargs <"$SCRATCH/names")"
}
total() { curl -fsS "$site/dcat/catalog.ttl?$1" | sed -n 's/.*hydra:totalItems "*\([0-9]*\).*/\1/p'; }
now() { date -u +%Y-%m-%dT%H:%M:%S.%3N; }

{ dataset gauges "Water gauges" && dataset roads 'Roads <&> \u000c paths'; } | publish
selects modified_since=1900 "gauges roads" # waits until they are logged
since=$(date -u -d "$(now)Z + 0.002 seconds" +%Y-%m-%dT%H:%M:%S.%3N)
{ dataset wells "Water wells" && dataset bridges Bridges; } | publish
selects "modified_since=${since}Z&limit=1" "bridges wells"
selects "modified_since=$since" "bridges wells"
east=$(TZ=EAST-2 date -d "${since}Z" +%Y-%m-%dT%H:%M:%S.%3N)
selects "modified_since=$east+02:00&limit=1" "bridges wells"
selects "modified_since=$east%2B02:00" "bridges wells"
selects modified_since=2999-01-01 ""
selects "q=water&limit=1" "gauges wells"
selects "q=water+-%22water+wells%22&limit=1" gauges
selects q=zzzzqq ""
selects "q=water&modified_since=${since}Z" wells
selects "q=&modified_since=&page=1&limit=3" "bridges gauges roads wells"
selects "q=*:*" "bridges gauges roads wells"
[ "$(total 'q=water&limit=1') $(total "modified_since=$since")" = "2 2" ] || fail "wrong totals"
[ -z "$(total "modified_since=$since&limit=1")" ] || fail "a total that was not counted"

# Each entry keeps its own blank nodes, and text that XML forbids does not cost the title.
page "$site/dcat/catalog.xml" >/dev/null
[ "$(grep '#accessURL>' "$SCRATCH/page.nt" | cut -d ' ' -f 1 | sort -u | wc -l)" = 4 ]
grep -q 'title> "Roads <&> .* paths"' "$SCRATCH/page.nt" || fail "$(cat "$SCRATCH/page.rdf")"

served() { # ACCEPT PATH MEDIA-TYPE
    local got
    got=$(curl -fsSL -H "Accept: $1" -o /dev/null -w '%{content_type}' "$site$2")
    [ "${got%%;*}" = "$3" ] || fail "$2 for $1 is $got"
}
served '*/*' /dcat/catalog.xml application/rdf+xml
served '*/*' /dcat/catalog.n3 text/n3
served application/rdf+xml /dcat application/rdf+xml
served application/xml /dcat application/rdf+xml
served 'text/turtle;q=0.5, application/rdf+xml' /dcat application/rdf+xml
served 'application/rdf+xml, text/turtle' /dcat text/turtle
served 'text/html, application/xml;q=0.9, */*;q=0.8' /dcat text/turtle
curl -sS -o /dev/null -w '%{redirect_url}' "$site/dcat?q=a+b&modified_since=2020" |
    grep -q 'catalog.ttl?modified_since=2020&q=a%20b$' || fail "the redirect loses a filter"

refused() { # QUERY STATUS WORDS
    [ "$(curl -sS -o "$SCRATCH/body" -w '%{http_code}' "$site/dcat/catalog.rdf?$1")" = "$2" ] &&
        grep -q "$3" "$SCRATCH/body" || fail "?$1: $(head -c 300 "$SCRATCH/body")"
}
refused modified_since=yesterday 400 "ISO 8601"
refused modified_since=2026-02-30 400 "ISO 8601"
refused q=modified:soon 400 "must be a date"
refused q=%ff 400 UTF-8
refused 'q=a&q=b' 400 "only once"
refused fq=tags:water 400 "not supported"
refused "q=water&page=$(printf 'f%.0s' $(seq 128))" 400 "next page"
refused "q=water&page=$(printf '0%.0s' $(seq 24))" 410 "first page"

# After the first page, its entry is deleted, another changes and one is added. Every entry that
# stays is listed.
round=0
for filter in "" q=water modified_since=2000 "q=water&modified_since=2000"; do
    round=$((round + 1))
    for name in gauges wells lakes; do dataset $name "Water $round"; done | publish
    page "$site/dcat/catalog.rdf?limit=1&$filter" >"$SCRATCH/names"
    fc solo delete "https://data.example/$(cat "$SCRATCH/names")" >/dev/null
    changed=$(printf '%s\n' gauges wells | grep -vxFf "$SCRATCH/names" | head -n 1)
    { dataset "$changed" "Water, changed" && dataset "new$round" Water; } | publish
    rest >>"$SCRATCH/names"
    for name in gauges wells lakes ${filter:+new$round}; do
        grep -qx "$name" "$SCRATCH/names" || fail "?$filter: $(xargs <"$SCRATCH/names")"
    done
    [ -n "$filter" ] || [ -z "$(sort "$SCRATCH/names" | uniq -d)" ] || fail "an entry is listed twice"
done

# So many matches that the log sets the order, and a page that ends before it finds one.
for i in $(seq 3100); do dataset "s$i" Sand; done | publish
for i in $(seq 3100); do dataset "c$i" Clay; done | publish
eventually 120 curl -fsS "$site/dcat/catalog.ttl?modified_since=2999"
page "$site/dcat/catalog.rdf?q=clay&modified_since=2000" >"$SCRATCH/names"
[ ! -s "$SCRATCH/names" ] && [ -n "$next" ] || fail "the first page went through the whole log"
next="$next&limit=1000"
rest >"$SCRATCH/names"
[ "$(grep -c '^c' "$SCRATCH/names") $(sort -u "$SCRATCH/names" | wc -l)" = "3100 3100" ]

# The same catalogue is large enough for the shortcuts of XFSC's list, which pages by offset: a jump
# to its end, and a rare status, give what paging from the start gives.
assets() { curl -fsS "$site/xfsc/assets?$1" | grep -o '"key":"[^"]*"'; }
fc solo set-status deprecated https://data.example/s{1..30} >/dev/null
assets "offset=5500&limit=1000" >"$SCRATCH/jumped"
for offset in $(seq 0 1000 6000); do
    assets "statuses=active,deprecated&offset=$offset&limit=1000"
done >"$SCRATCH/all"
rare='/s\([1-9]\|[12][0-9]\|30\)"'
grep -v "$rare" "$SCRATCH/all" | tail -n +5501 | diff - "$SCRATCH/jumped"
assets "statuses=deprecated&offset=10&limit=15" | diff - <(grep "$rare" "$SCRATCH/all" | sed -n 11,25p)
