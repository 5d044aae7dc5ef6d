#!/bin/bash
# The catalogue as an event stream: a client of others replicates it, follows it and learns of what
# changes and goes; pages that are finished stay as they are.
. "$(dirname "$0")/../lib.sh"
require node
. "$(dirname "$0")/../../clients/interop/lib.sh"
here=$(cd "$(dirname "$0")/../.." && pwd)
"$here/tools/install_modules" "$here/clients/ldes" || fail "ldes-client cannot be installed"

found solo
site=$(url solo)
write() { # NUMBER TITLE: a dataset for each number up to that one
    python3 - "$1" "$2" <<'END_PYTHON'
import sys
print("@prefix dcat: <http://www.w3.org/ns/dcat#> . @prefix dct: <http://purl.org/dc/terms/> .")
for i in range(int(sys.argv[1])):
    print(f"""<https://data.example/{i}> a dcat:Dataset ; dct:title "{sys.argv[2]} {i}"@en ;
        dct:description "A table."@en ; dcat:distribution [ a dcat:Distribution ;
        dcat:accessURL <https://data.example/{i}.csv> ] .""")
END_PYTHON
}

members() { # ADDRESS: as the client finds them
    node "$here/clients/ldes/follow.mjs" "$1" 2>"$SCRATCH/client.log" >"$SCRATCH/members" ||
        fail "ldes-client: $(tail -n 5 "$SCRATCH/client.log")"
}
pages() { # FROM LEVEL: addresses, by time
    curl -fsS "$1" | grep -o "$site/ldes/$2/[0-9]*\.trig" | sort -u
}
told() { # NUMBER of activities that the stream has
    local count=0 part
    for part in $(pages "$(pages "$site/ldes/feed.trig" volumes)" parts); do
        count=$((count + $(curl -fsS "$part" | grep -c 'activitystreams#published> "')))
    done
    [ "$count" = "$1" ]
}
# No page shows the credential, but it changes an ETag when it is logged. So it goes first.
offer "$SCRATCH/in" credential # of no class that such feeds have
fc solo publish "$SCRATCH/in" >/dev/null
eventually 60 pages "$site/ldes/feed.trig" volumes
write 250 Table >"$SCRATCH/all.ttl"
fc solo import "$SCRATCH/all.ttl" >/dev/null
eventually 60 told 250
members "$site/ldes"
[ "$(wc -l <"$SCRATCH/members")" = 250 ] || fail "members come twice"
jq -se 'all(.says >= 4)' "$SCRATCH/members" >/dev/null || fail "a member without its entry"
jq -r .member "$SCRATCH/members" | sort >"$SCRATCH/trig"
members "$site/ldes/feed.jsonld"
jq -r .member "$SCRATCH/members" | sort | cmp - "$SCRATCH/trig" || fail "JSON-LD has other members"

# pages: those that are finished are so for good, and each page holds to the published shape
head_of() {
    curl -fsS -D - -o /dev/null "$@" | tr '[:upper:]' '[:lower:]' | tr -d '\r'
}
volume=$(pages "$site/ldes/feed.trig" volumes)
mapfile -t parts < <(pages "$volume" parts)
[ ${#parts[@]} -ge 2 ] || fail "${#parts[@]} parts for 250 entries"
grep -q '^cache-control:.*immutable' <(head_of "${parts[0]}") || fail "a finished part may change"
grep -q '^cache-control:.*no-cache' <(head_of "${parts[-1]}") || fail "the last part is kept"
tag=$(head_of "${parts[-1]}" | sed -n 's/^etag: //p')
grep -q '^http/1.1 304' <(head_of "${parts[-1]}" -H "If-None-Match: $tag") || fail "no 304 for $tag"
if have_data dcat-ap-feed/shape.ttl dcat-ap-3.0.1/shapes.ttl; then
    "$here/tools/install_modules" "$here/clients/rdf"
    for i in "${!parts[@]}"; do
        curl -fsS "${parts[$i]}" >"$SCRATCH/part-$i.trig"
        curl -fsS "${parts[$i]%trig}jsonld" >"$SCRATCH/part-$i.jsonld"
    done
    node "$here/clients/rdf/check.mjs" shapes "$DATA/dcat-ap-feed/shape.ttl,$DATA/dcat-ap-3.0.1/shapes.ttl" \
        "$SCRATCH"/part-*.trig "$SCRATCH"/part-*.jsonld
fi
expect 22 curl -fsS "$site/ldes/parts/12345678901234.trig" 2>/dev/null
expect 22 curl -fsS "$site/ldes/parts/first.trig" 2>/dev/null

# one who follows learns of a change and of a deletion, and of nothing else
node "$here/clients/ldes/follow.mjs" "$site/ldes" follow >"$SCRATCH/followed" 2>"$SCRATCH/client.log" &
PID["client"]=$!
# On a busy machine the client's polls overlap, and it emits a member twice.
followed_once() { awk '!seen[$0]++' "$SCRATCH/followed"; }
followed() { # NUMBER
    [ "$(followed_once | wc -l)" -ge "$1" ]
}
eventually 60 followed 250
write 249 Table >"$SCRATCH/fewer.ttl"
sed -i 's/"Table 7"/"Table 7, revised"/' "$SCRATCH/fewer.ttl"
fc solo import "$SCRATCH/fewer.ttl" >/dev/null
eventually 60 followed 252
followed_once | tail -n +251 | jq -r '.kind + " " + .object' | sort >"$SCRATCH/news"
diff "$SCRATCH/news" - <<END_NEWS || fail "other news"
Delete https://data.example/249
Update https://data.example/7
END_NEWS
kill "${PID["client"]}"
wait "${PID["client"]}" || true
unset 'PID[client]'

# who comes anew meets each entry once, at its last state; also after a restart
stop solo
start solo
site=$(url solo)
eventually 60 told 250
members "$site/ldes"
[ "$(jq -r .kind "$SCRATCH/members" | sort | uniq -c | tr -s ' \n' ' ')" = " 248 Create 1 Delete 1 Update " ] ||
    fail "$(jq -r .kind "$SCRATCH/members" | sort | uniq -c)"

# large documents spread a part over several pages, and end a page of OAI-PMH early
since=$(date -u +%FT%TZ)
for n in 1 2 3 4 5; do
    printf '{"@id":"urn:large:%d","@type":"dcat:Dataset","dct:title":"Large","urn:text":"%s"}\n' \
        "$n" "$(seq 50000 | tr '\n' ' ')"
done | fc solo publish --quiet --ndjson - &>/dev/null
has_large() { members "$site/ldes" && [ "$(grep -c urn:large "$SCRATCH/members")" = 5 ]; }
eventually 60 has_large
# A start may follow a rollback, so later changes go into a volume that no client has read.
mapfile -t volumes < <(pages "$site/ldes/feed.trig" volumes)
[ ${#volumes[@]} = 2 ] || fail "${#volumes[@]} volumes after one restart"
curl -fsS "$(pages "${volumes[1]}" parts | tail -n 1)" >"$SCRATCH/part"
grep -q '\.trig?after=' "$SCRATCH/part" || fail "the part is one page"
[ "$(curl -fsS "$site/oai?verb=ListRecords&metadataPrefix=oai_dc&from=$since" |
    grep -c '<dc:identifier>urn:large')" = 2 ] || fail "the page of OAI-PMH did not end early"
