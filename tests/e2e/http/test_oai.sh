#!/bin/bash
# A node as an OAI-PMH repository, read by Debian's oai_pmh, by curl and by another federation.
. "$(dirname "$0")/../lib.sh"
require oai_pmh xmllint
. "$(dirname "$0")/../../clients/interop/lib.sh"

d=https://data.example
large=$d/large
odd="$d/caf%C3%A9?a=1&b=é"
count=120
files=5000
catalogue() {
    echo '@prefix dcat: <http://www.w3.org/ns/dcat#> . @prefix dct: <http://purl.org/dc/terms/> .'
    seq $count | sed "s|.*|<$d/&> a dcat:Dataset ; dct:title \"Table &\"@en ; dct:description \"x\" .|"
    echo "<$odd> a dcat:Dataset ; dct:description \"x\" ;"
    printf '%s\n' 'dct:title "R&D <b ]]> \u0001\u000B\uFFFF \U0001F600 end" .'
    echo "<$large> a dcat:Dataset ; dct:title \"Gauges\" ; dct:description \"x\" ."
    seq $files | sed "s|.*|<$large> dcat:distribution <$large/&> . <$large/&> a dcat:Distribution ; \
dcat:accessURL <$large/&.csv> ; dct:description \"$(printf 'level %.0s' {1..30})\" .|"
}
total=$((count + 4)) # with the two above and two offers

ask() { # ARGUMENTS [CURL OPTION...]: the response is in $SCRATCH/answer
    curl -fsS -g "${@:2}" "$base?$1" >"$SCRATCH/answer"
    xmllint --noout "$SCRATCH/answer" || fail "$1: invalid XML"
}
value() { # ELEMENT [PATH BELOW IT]
    xmllint --xpath "string(//*[local-name()='$1']${2:-})" "$SCRATCH/answer"
}
identifiers() {
    sed -n 's|.*<identifier>\(.*\)</identifier>.*|\1|p' "$SCRATCH/answer"
}
has() { # TEXT
    grep -qF -- "$1" "$SCRATCH/answer" || fail "no $1 in $(head -c 3000 "$SCRATCH/answer")"
}
error_is() { # CODE ARGUMENTS [CURL OPTION...]
    ask "${@:2}"
    [ "$(value error /@code)" = "$1" ] || fail "$2: not $1 but $(head -c 1000 "$SCRATCH/answer")"
}
record() { # KEY FORMAT
    ask "verb=GetRecord&metadataPrefix=$2&identifier=$(jq -rn --arg key "$1" '$key | @uri')"
}
lists() { # NUMBER ARGUMENTS
    ask "verb=ListIdentifiers&metadataPrefix=oai_dc&$2" && [ "$(identifiers | wc -l)" = "$1" ]
}
harvest() { # VERB OPTION...: the client's output is in $SCRATCH/harvest
    oai_pmh -X "$@" "$base" >"$SCRATCH/harvest" 2>"$SCRATCH/client.log" ||
        fail "oai_pmh $*: $(cat "$SCRATCH/client.log")"
}
harvested() { # FIELD
    tr '\f' '\n' <"$SCRATCH/harvest" | sed -n "s/^$1: \(..*\)/\1/p"
}
dated_after() { # TIME: the response is newer
    ask verb=Identify && [[ $(value responseDate) > $1 ]]
}

found hub shop
base=$(url hub)/oai
catalogue >"$SCRATCH/all.ttl"
fc hub import "$SCRATCH/all.ttl" >"$SCRATCH/out" 2>&1 || fail "$(cat "$SCRATCH/out")"
offer "$SCRATCH/own" 100% # its key is not a URI
fc hub publish "$SCRATCH/own" >/dev/null
eventually 60 lists $((total - 1)) ''
ask verb=Identify
has '<deletedRecord>transient<'
has 'has not set http.admin_email'

# An offer that is signed before a harvest and arrives after it is in the next harvest.
start shop
eventually 60 same_digest hub shop
stop hub
offer "$SCRATCH/in" late
fc shop publish "$SCRATCH/in" >/dev/null
signed=$(date -u +%FT%TZ)
stop shop
sed -i 's|^http:.*|&\n  admin_email: data@hub.example|' "$SCRATCH/hub/fedcat.yaml"
start hub
eventually 60 dated_after "$signed"
since=$(value responseDate)
has '<adminEmail>data@hub.example<'
error_is noRecordsMatch "verb=ListRecords&metadataPrefix=oai_dc&from=$since"
start shop
eventually 60 lists 1 "from=$since"
[ "$(identifiers)" = https://offers.example/late ] || fail "not the late offer: $(identifiers)"
stamp=$(value datestamp)
shop=$(value setSpec)
lists 1 "from=$stamp&until=$stamp" || fail "from and until are not inclusive"
lists $((total - 1)) "until=$signed" || fail "until, in seconds"
lists $total "from=0001-01-01&until=${stamp%T*}" || fail "until, in days"

# A client of others follows the pages, in both formats and by set.
for format in oai_dc dcat_ap; do
    harvest ListRecords --metadataPrefix $format
    [ "$(harvested identifier | wc -l) $(harvested identifier | sort -u | wc -l)" = "$total $total" ] ||
        fail "$format: $(harvested identifier | wc -l) records"
    [ "$(grep -o "$large/[0-9]*\.csv" "$SCRATCH/harvest" | sort -u | wc -l)" = $files ] ||
        fail "$format: the dataset in parts is not whole"
    ! grep -q fedcat-part "$SCRATCH/harvest" || fail "$format shows parts"
done
harvest ListIdentifiers --metadataPrefix dcat_ap --set "$shop"
[ "$(harvested identifier)" = https://offers.example/late ] || fail "the shop's set"
harvest ListMetadataFormats --identifier $d/1
grep -q dcat_ap "$SCRATCH/harvest" || fail "formats: $(cat "$SCRATCH/harvest")"
harvest GetRecord --identifier $d/7 --metadataPrefix oai_dc
grep -q '<dc:title xml:lang="en">Table 7<' "$SCRATCH/harvest" || fail "$(cat "$SCRATCH/harvest")"
ask '' --data verb=ListSets
has "<setSpec>$shop</setSpec><setName>Operator of shop<"

# Any text, and any key.
for format in oai_dc dcat_ap; do
    record "$odd" $format
    [ "$(value header '/*[1]')" = "$odd" ] || fail "identifier: $(identifiers)"
    [[ $(value title) = 'R&D <b ]]>'*'😀 end' ]] || fail "$format: $(value title)"
done
lists $total ''
record "$(identifiers | grep '^urn:fedcat:key:')" oai_dc
has '>Offer 100%<'

# Errors.
list='verb=ListRecords&metadataPrefix=oai_dc'
for arguments in '' verb=identify 'verb=Identify&verb=Identify' 'x=1'; do
    error_is badVerb "$arguments"
done
for arguments in 'verb=Identify&x%01%3C=1' verb=ListRecords 'verb=GetRecord&metadataPrefix=oai_dc' \
    'verb=ListSets&set=a' "$list&metadataPrefix=oai_dc" "$list&set=a%20b" "$list&from=" \
    "$list&from=2026-02-30" "$list&from=2026-01-01T10:00:00" "$list&until=2026-01-01T10:00:00.5Z" \
    "$list&from=2026-01-02&until=2026-01-01" "$list&from=2026-01-01&until=2026-01-02T00:00:00Z" \
    "$list&resumptionToken=junk" 'verb=GetRecord&metadataPrefix=oai_dc&identifier=a%22b'; do
    error_is badArgument "$arguments"
    has '<request>'
done
error_is badArgument '' --data 'verb=Identify&%ff=%'
error_is cannotDisseminateFormat 'verb=ListRecords&metadataPrefix=marc21'
error_is idDoesNotExist "verb=GetRecord&metadataPrefix=oai_dc&identifier=$d/none"
error_is idDoesNotExist "verb=ListMetadataFormats&identifier=$d/none"
error_is noRecordsMatch "$list&set=unknown"
error_is noRecordsMatch "$list&until=1969-12-31"
error_is badResumptionToken 'verb=ListSets&resumptionToken=%3Cjunk%01'

# Another federation harvests the node.
mkdir "$SCRATCH/other"
SCRATCH=$SCRATCH/other found portal
portal() { SCRATCH=$SCRATCH/other fc portal "$@"; }
portal_has() { [ "$(portal list --json | wc -l)" = "$1" ]; }
portal source add "$base" --name hub --any-address >/dev/null 2>&1
eventually 60 portal_has $total
[ "$(portal export --format dcat-turtle 2>/dev/null | grep -o "$large/[0-9]*\.csv" | sort -u | wc -l)" = $files ] ||
    fail "the other federation has only a part of the large dataset"

# Between two pages, listed and unlisted entries change and the node restarts.
ask "$list"
identifiers >"$SCRATCH/first"
token=$(value resumptionToken)
[ "$(value resumptionToken /@completeListSize)" = $total ] || fail "completeListSize"
error_is badResumptionToken "verb=ListRecords&resumptionToken=${token%?}"
error_is badResumptionToken "verb=ListIdentifiers&resumptionToken=$token"
error_is badArgument "verb=ListRecords&metadataPrefix=dcat_ap&resumptionToken=$token"
mapfile -t seen < <(grep "^$d/[0-9]*$" "$SCRATCH/first")
lists $total ''
unseen=$(identifiers | grep "^$d/[0-9]*$" | tail -n 1)
eventually 60 dated_after "$stamp"
since=$(value responseDate)
fc hub delete "${seen[0]}" "$unseen" >/dev/null
fc hub takedown "Operator of hub" "${seen[1]}" --local >/dev/null 2>&1
record "${seen[1]}" dcat_ap
has '<header status="deleted">'
! grep -q '<metadata>' "$SCRATCH/answer" || fail "content that was taken down is shown"
stop hub
start hub
eventually 60 lists 3 "from=$since"
harvest ListRecords --metadataPrefix dcat_ap --from "$since"
[ "$(harvested status | xargs)" = "deleted deleted deleted" ] || fail "$(cat "$SCRATCH/harvest")"
cp "$SCRATCH/first" "$SCRATCH/pages"
while [ -n "$token" ]; do
    ask "$list&resumptionToken=$token" # with the first request's arguments, as piveau sends it
    identifiers >>"$SCRATCH/pages"
    token=$(value resumptionToken)
done
[ "$(value resumptionToken /@completeListSize)" = $((total + 2)) ] || fail "the last page's size"
[ "$(sort -u "$SCRATCH/pages" | wc -l)" = $total ] || fail "an entry was skipped"
[ "$(sort "$SCRATCH/pages" | uniq -d)" = "$(printf '%s\n' "${seen[@]:0:2}" | sort)" ] ||
    fail "repeated: $(sort "$SCRATCH/pages" | uniq -d)"
portal source run hub >/dev/null 2>&1 || [ $? = 3 ] # it warns of the key that is not a URI
portal_has $((total - 3)) || fail "the other federation has missed a deletion"

# A node that knows no participant has no sets.
fc empty init --listen 'tcp://127.0.0.1:*' >/dev/null 2>&1
fc empty join "$SCRATCH/charter.fcr" >/dev/null 2>&1
start empty
base=$(url empty)/oai
error_is noSetHierarchy verb=ListSets
