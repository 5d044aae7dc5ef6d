#!/bin/bash
# A connector's saved catalogue gives the same keys, providers and endpoints as harvesting it.
here=$(cd "$(dirname "$0")/.." && pwd)
. "$here/lib.sh"
works=https://connector.works.example/dsp

equal() { [ "$1" = "$2" ] || fail "line ${BASH_LINENO[0]}: \"$1\" instead of \"$2\""; }
keys() { fc "$1" list --json | jq -r .key | sort; }
offers() { # NODE: a line for each entry, with its key, provider and endpoints
    local key
    for key in $(keys "$1"); do
        echo "$key $(fc "$1" get --about "$key" | sed -n 's/^provider\(_name\)\?  *//p' | sort -u)" \
            "$(fc "$1" get --json "$key" | jq -r '[.description.files[].url // empty] | unique | join(" ")')"
    done
}
clear_feed() { keys solo | xargs -r "$FEDCAT" delete --home "$SCRATCH/solo" >/dev/null; }
imports() { # WANTED ARGUMENT...
    fc solo import "${@:2}" >out 2>&1 || fail "import ${*:2}: $(cat out)"
    [ "$(offers solo)" = "$1" ] || fail "import ${*:2} gave: $(offers solo), not: $1"
    clear_feed
}

found solo
cd "$SCRATCH" || exit

# The same response, harvested and saved.
for mode in new old; do
    mkdir $mode
    echo $mode >$mode/mode
    printf '%s\n' wear urn:x:noise >$mode/assets
    python3 "$here/serve_connector.py" $mode &
    # shellcheck disable=SC2034,SC2004 # lib.sh ends them
    PID[$mode]=$!
    eventually 60 test -s $mode/port
    connector=http://127.0.0.1:$(cat $mode/port)/api/v1/dsp
    request=$connector/2025-1/catalog/request type=CatalogRequestMessage
    [ $mode = new ] || request=$connector/catalog/request type=dspace:$type
    curl -fsS -d "{\"@type\": \"$type\"}" "$request" >$mode.json
    stop solo
    fc solo source add "$connector" --name $mode --any-address >/dev/null 2>&1
    fc solo source run $mode >/dev/null 2>&1
    harvested=$(offers solo)
    [ "$(grep -c " did:web:provider.example $connector" <<<"$harvested")" = 2 ] || fail "harvested: $harvested"
    fc solo source remove $mode >/dev/null 2>&1
    start solo
    clear_feed
    imports "$harvested" $mode.json
done

# Each version's words, with a service that is given by reference, and a nested catalogue.
cat >2025.json <<END
{"@context": ["https://w3id.org/dspace/2025/1/context.jsonld"],
 "@id": "urn:uuid:1", "@type": "Catalog", "participantId": "did:web:works.example",
 "service": [{"@id": "urn:uuid:2", "@type": "DataService", "endpointURL": "$works"}],
 "dataset": [{"@id": "wear", "@type": "Dataset",
   "distribution": [{"@type": "Distribution", "accessService": "urn:uuid:2"}]}],
 "catalog": [{"@id": "urn:uuid:3", "@type": "Catalog", "participantId": "did:web:lab.example",
   "service": [{"@id": "urn:uuid:4", "@type": "DataService", "endpointURL": "https://lab.example"}],
   "dataset": [{"@id": "wear", "@type": "Dataset",
     "distribution": [{"@type": "Distribution", "accessService": "urn:uuid:4"}]}]}]}
END
both="$works#wear did:web:works.example $works
https://lab.example#wear did:web:lab.example https://lab.example"
imports "$both" 2025.json
sed s/did:web:lab.example/BPNL02/ 2025.json >named.json
imports "${both/did:web:lab.example/BPNL02}" named.json
tar czf pages.tar.gz 2025.json
imports "$both" pages.tar.gz
imports "$both" --format jsonld - <2025.json

prefixed() { # CONTEXT PARTICIPANT-PROPERTY ENDPOINT-PROPERTY
    cat <<END
{"@context": $1, "@id": "1", "@type": "dcat:Catalog", "$2": "BPNL01",
 "dcat:service": {"@id": "2", "@type": "dcat:DataService", "$3": "$works"},
 "dcat:dataset": {"@id": "wear", "@type": "dcat:Dataset", "dct:title": "Gearbox wear",
   "dcat:distribution": {"@type": "dcat:Distribution", "dcat:accessService": "2"}}}
END
}
dcat='"dcat": "http://www.w3.org/ns/dcat#", "dct": "http://purl.org/dc/terms/"'
edc=https://w3id.org/edc/v0.0.1/ns/
prefixed '"https://w3id.org/dspace/2024/1/context.json"' dspace:participantId dcat:endpointURL >2024.json
prefixed "{$dcat, \"dspace\": \"https://w3id.org/dspace/v0.8/\"}" dspace:participantId dcat:endpointUrl >0.8.json
prefixed "{$dcat, \"edc\": \"$edc\"}" edc:participantId dct:endpointUrl >edc.json
prefixed "{$dcat, \"@vocab\": \"$edc\"}" participantId dct:endpointUrl >vocab.json
for file in 2024.json 0.8.json edc.json vocab.json; do
    imports "$works#wear BPNL01 $works" $file
done

# A base gives the keys of earlier releases.
imports "https://works.example/dsp/wear BPNL01 $works" 0.8.json --base https://works.example/dsp/
imports "https://lab.example#wear did:web:lab.example https://lab.example
https://works.example/wear did:web:works.example $works" 2025.json --base https://works.example/

# Without a service of the catalogue, the dataset's own names the connector.
jq '."dcat:dataset"."dcat:distribution"."dcat:accessService" = ."dcat:service" | del(."dcat:service")' \
    0.8.json >inline.json
imports "$works#wear BPNL01 $works" inline.json

# Without any, and without its class, the dataset is still imported.
jq 'del(."dcat:service", ."dcat:dataset"."@type")' 0.8.json >nowhere.json
fc solo import nowhere.json >/dev/null 2>&1
equal "$(offers solo | cut -d' ' -f2)" BPNL01
clear_feed

# The file is a whole catalogue, so what it no longer lists is deleted.
jq '.dataset += [.dataset[0] | ."@id" = "noise"]' 2025.json >more.json
fc solo import more.json >/dev/null 2>&1
imports "$both" 2025.json

# A key that only a missing context defines is not dropped.
jq '."@context" = [."@context", "https://x.example/c"] | ."@context" |= flatten | .dataset[0].terms = "x"' \
    2025.json >lost.json
refused 2 'is unknown, so "terms" would be lost' fc solo import lost.json

# A broken file is refused with its line. Converting keeps the file's own statements.
head -n 3 2025.json >cut.json
refused 2 'cut.json:[0-9]' "$FEDCAT" import --home solo cut.json
sed 's/"Gearbox wear"/tru/' 0.8.json >typo.json
refused 2 'typo.json:3' "$FEDCAT" import --home solo typo.json
"$FEDCAT" convert pages.tar.gz --base $works >converted 2>/dev/null
grep -q urn:uuid:1 converted || fail "the catalogue's node is lost"
