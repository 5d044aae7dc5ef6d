#!/bin/bash
# Two federations that follow each other: one's event stream is the other's source.
. "$(dirname "$0")/../lib.sh"

found here
site=$(sed -n 's/.*answers at //p' "$SCRATCH/here.log" | tail -n 1)
write() { # LAST TITLE: datasets up to that number
    echo '@prefix dcat: <http://www.w3.org/ns/dcat#> . @prefix dct: <http://purl.org/dc/terms/> .'
    for i in $(seq "$1"); do
        echo "<https://data.example/$i> a dcat:Dataset ; dct:title \"$2 $i\" ; dct:description \"x\" ;
            dcat:distribution [ a dcat:Distribution ; dcat:accessURL <https://data.example/$i.csv> ] ."
    done
}
write 120 Table >"$SCRATCH/all.ttl"
fc here import "$SCRATCH/all.ttl" >/dev/null

all=$SCRATCH
SCRATCH=$all/abroad # another federation, with governors of its own
mkdir "$SCRATCH"
found there
entries() { # NODE'S SCRATCH, NODE
    "$FEDCAT" list --home "$1" --json | grep -o '"key":"[^"]*"' | sort
}
told() { # NUMBER [PATTERN]: of activities, in the last part and those before
    local count=0 part volume pattern=${2:-'activitystreams#published> "'}
    for volume in $(curl -fsS "$site/ldes/feed.trig" | grep -o "http[^>]*volumes/[0-9]*.trig" | sort -u); do
        for part in $(curl -fsS "$volume" | grep -o "http[^>]*parts/[0-9]*.trig" | sort -u); do
            count=$((count + $(curl -fsS "$part" | grep -c "$pattern")))
        done
    done
    [ "$count" = "$1" ]
}
eventually 60 told 120
fc there source add "$site/ldes" --name here --any-address >/dev/null 2>&1
same() {
    diff <(entries "$all/here") <(entries "$SCRATCH/there")
}
eventually 60 same
[ "$(entries "$SCRATCH/there" | wc -l)" = 120 ] || fail "$(entries "$SCRATCH/there" | wc -l) entries"
fc there erase >/dev/null
[ -d "$SCRATCH/there/sources/here/pages" ] || fail "erasure deleted the pages of a quiet source"

# what changes and goes there does so here
write 117 Table | sed 's/Table 7"/Another"/' >"$all/fewer.ttl"
"$FEDCAT" import --force=replaces "$all/fewer.ttl" --home "$all/here" >/dev/null
eventually 60 told 3 '\sa <[^>]*activitystreams#Delete>'
eventually 60 told 1 '\sa <[^>]*activitystreams#Update>'
told 120 || fail "the stream has other activities"
fc there source run here >"$all/out" 2>&1 || fail "$(cat "$all/out")"
grep -q '0 new, 1 changed, 116 unchanged, 3 deleted' "$all/out" || fail "$(cat "$all/out")"
same || fail "other entries"
fc there erase >/dev/null
[ ! -e "$SCRATCH/there/sources/here/pages" ] || fail "erasure left pages with deleted entries"
SCRATCH=$all
