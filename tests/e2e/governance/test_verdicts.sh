#!/bin/bash
# Verdicts under the federation's rules: on three unlike nodes, in searches, reports and pages, and
# through what happens to a store.
. "$(dirname "$0")/../lib.sh"
here=$(cd "$(dirname "$0")/.." && pwd)
cd "$SCRATCH" || exit

o=https://data.example

dataset() { # NAME MEMBERS
    printf '{"@context":{"dct":"http://purl.org/dc/terms/"},"@id":"%s",%s,%s}\n' "$o/$1" \
        '"@type":"http://www.w3.org/ns/dcat#Dataset"' "$2"
}
put() { dataset "$2" "$3" | "${PROGRAM[$1]:-$FEDCAT}" publish --quiet --ndjson - --home "$1" "${@:4}" >/dev/null; }
rules() { # PROPERTY...: a dataset must have each
    {
        echo '@prefix sh: <http://www.w3.org/ns/shacl#> . @prefix dct: <http://purl.org/dc/terms/> .'
        echo '<urn:shape> a sh:NodeShape ; sh:targetClass <http://www.w3.org/ns/dcat#Dataset>'
        printf '; sh:property [ sh:path dct:%s ; sh:minCount 1 ]\n' "$@"
        echo .
    } >shapes.ttl
    fc one rules add shapes.ttl --key alice.key --key bruno.key --submit --quiet \
        --out "rules-$#.fcr" >/dev/null
}
url() { sed -n 's/.*answers at //p' "$1.log" | tail -n 1; }
api() { curl -fsS "$(url "$1")$2" | ordered_jq -rc "$3"; }
verdicts() {
    api "$1" '/v1/search?limit=200' \
        '[.hits[] | "\(.key | sub(".*/"; "")):\(.conforms)"] | sort | join(" ")'
}
has() { [ "$(verdicts "$1")" = "$2" ]; }
is() { [ "$1" = "$2" ] || fail "\"$1\" instead of \"$2\""; }
says() { # WORDS COMMAND...
    "${@:2}" >out 2>&1 || fail "${*:2}: $(cat out)"
    grep -q -- "$1" out || fail "no \"$1\": ${*:2} said $(cat out)"
}

found one two three
good='"dct:title":"Rain","dct:description":"Daily"'
put one good "$good"
put one untitled '"dct:description":"Daily"'
put one bare '"dct:identifier":"1"'
put one bare2 '"dct:identifier":"2"'
put one nodesc '"dct:title":"Wind"'
put one nodesc2 '"dct:title":"Snow"'
echo '{"id":"'$o'/service","type":"ServiceOffering","name":"Storage"}' >service.json
echo '{"@context":"https://firm.example/terms","@id":"'$o'/private",
    "@type":"http://www.w3.org/ns/dcat#Dataset","name":"Sun","about":"Daily"}' >private.json
fc one publish service.json private.json --quiet >/dev/null 2>&1

# Without rules there are no verdicts, and a search says so.
is "$(api one '/v1/search?conforms=yes&facets=all' '[.total, .pending_verdicts, .facets.conforms]')" \
    '[0,null,null]'
is "$(api one /v1/search '[.hits[] | has("conforms")] | any')" false
says 'no validation rules' fc one search conforms:no
says 'no validation rules' fc one violations

# One node has the entries before the rules. Two gets both at once, and its operator has a context
# under which an entry would conform. Three has the rules first, and its clock is ahead.
rules title description
mkdir -p contexts/firm.example
echo '{"@context":{"name":"http://purl.org/dc/terms/title",
    "about":"http://purl.org/dc/terms/description"}}' >contexts/firm.example/terms
printf '\ncontexts: %s\n' "$SCRATCH/contexts" >>two/fedcat.yaml
fc three submit rules-2.fcr --quiet >/dev/null
if [ -n "${SKEW:-}" ]; then
    echo $((30 * 86400)) >skew
    printf '#!/bin/bash\nSKEW_FILE=%q LD_PRELOAD=%q exec %q "$@"\n' "$SCRATCH/skew" "$SKEW" "$FEDCAT" >ahead
    chmod +x ahead
    PROGRAM["three"]=$SCRATCH/ahead
fi
start two
start three
all='bare2:no bare:no good:yes nodesc2:no nodesc:no private:unchecked service:no_rule untitled:no'
for node in one two three; do eventually 60 has $node "$all"; done
is "$(api two '/v1/search?q=name:Sun' .total)" 1
id=$(fc one status --json | jq -r .operator)
counted='[.entries, (.violations[] | [.count, .violation])] | del(.. | .focus?)'
for node in two three; do
    is "$(api $node "/v1/participants/$id/violations" "$counted")" \
        "$(api one "/v1/participants/$id/violations" "$counted")"
done
stop three

# Searching, counting and explaining.
is "$(api one '/v1/search?q=conforms:true' '[.total, .pending_verdicts]')" '[1,0]'
is "$(api one '/v1/search?q=daily+-conforms:false,unchecked' '[.hits[].key]')" "[\"$o/good\"]"
is "$(api one '/v1/search?conforms=no&facets=conforms' \
    '[.total, (.facets.conforms.values[] | .value, .count)]')" '[5,"no",5,"no_rule",1,"unchecked",1,"yes",1]'
is "$(curl -s -o /dev/null -w '%{http_code}' "$(url one)/v1/search?conforms=perhaps")" 400
says 'does not conform' fc one search conforms:no
is "$(fc one search conforms:yes --json | jq -c '[.hits[].conforms, .pending_verdicts]')" '["yes",0]'
says '1 entry conforms, 5 do not' fc one status
is "$(api one /v1/status .validation.entries)" '{"yes":1,"no":5,"no_rule":1,"unchecked":1,"pending":0}'
says '^fedcat_verdict_entries{conforms="no"} 5$' curl -fsS "$(url one)/metrics"
says 'dct:title is missing' fc one get $o/untitled --about
is "$(fc one get $o/bare --json | jq -c '[.conforms, .validation.violations]')" '["no",2]'
entry=$(api one "/v1/entries?list=1&key=$o/untitled" '.entries[0].href')
is "$(api one "$entry/meta" .conforms)" no
is "$(api one "$entry/verdict" '[.conforms, .results[].property]')" '["no","dct:title"]'
is "$(fc one violations --json | jq -c '[.violations[] | .count, .violation.property, (.examples | length)]')" \
    '[4,"dct:description",3,3,"dct:title",3]'
says 'fix: Add dct:description' fc two violations "Operator of one"
says 'and 1 more' fc one violations --limit 1
page="$(url one)/entry/$id/${entry##*/}"
says 'Nie spełnia reguł.*' curl -fsS "$page?lang=pl"
says 'Zbiór danych › Tytuł.*Brakuje wartości. Dodaj wartość.' curl -fsS "$page?lang=pl"
says 'Entries affected: 4' curl -fsS "$(url one)/participants/$id"
says 'name="conforms" value="no" checked' curl -fsS "$(url one)/search?conforms=no"

# A correction, a deletion and a takedown show at once.
etag=$(curl -fsSI "$page" | sed -n 's/^etag: *//ip' | tr -d '\r')
put one untitled "$good"
is "$(curl -s -o /dev/null -w '%{http_code}' -H "If-None-Match: $etag" "$page")" 200
fc one delete $o/bare2 $o/nodesc2 $o/service $o/private --quiet >/dev/null
fc one takedown "$id" $o/bare --local --reason test --quiet >/dev/null
eventually 60 has one 'bare:unchecked good:yes nodesc:no untitled:yes'
is "$(fc one violations --json | jq -c '[.violations[] | .count, .examples[].key]')" "[1,\"$o/nodesc\"]"
fc one backup backup >/dev/null 2>&1

# New rules, with a crash before they are applied.
rules title
kill_hard one
start one
eventually 60 has one 'bare:unchecked good:yes nodesc:yes untitled:yes'
eventually 60 has two 'bare:no good:yes nodesc:yes untitled:yes'
stop two

# A source's report has only its own entries.
put one bare3 '"dct:identifier":"3"'
mkdir portal
seq 1 3 >portal/sets
python3 "$here/serve_portal.py" portal &
# shellcheck disable=SC2034 # lib.sh ends it
PID["portal"]=$!
eventually 30 test -s portal/port
rules title description creator
fc one source add "http://127.0.0.1:$(cat portal/port)/" --name town --any-address >/dev/null 2>&1
source_is_judged() {
    [ "$(api one /v1/sources/town/violations '[.entries.no, (.violations[] | .count, .violation.property)]')" \
        = '[3,3,"dct:creator"]' ]
}
eventually 60 source_is_judged
says 'example: https://stadt.example/set/' fc one violations --source town
says 'Entries affected: 3' curl -fsS "$(url one)/sources/town"
refused 4 'no such source' fc one violations --source none

# A rebuilt index, an erasure, and a store that was written without a node.
all='1:no 2:no 3:no bare3:no bare:unchecked good:no nodesc:no untitled:no'
fc one reindex >/dev/null 2>&1
eventually 60 has one "$all"
fc one erase >/dev/null 2>&1
has one "$all" || fail "erasure changed verdicts: $(verdicts one)"
fc one verify >/dev/null
stop one
put one good "$good"',"dct:creator":"Town"' --force=unconfirmed
says 'the node checks the others when it starts' fc one status
is "$(fc one search conforms:yes --json 2>/dev/null | jq -c '[.hits[].key, .pending_verdicts]')" "[\"$o/good\",0]"
fc one verify >/dev/null

# A backup brings back its own rules and verdicts, and the node judges what it then catches up on.
fc one restore --force backup >/dev/null 2>&1
fc one verify >/dev/null
start one
breaks_old_rules() { [ "$(fc one search conforms:no --json | jq -r '.hits[].key')" = "$o/nodesc" ]; }
eventually 30 breaks_old_rules
start two
eventually 60 has one 'bare:unchecked good:yes nodesc:yes untitled:yes'
