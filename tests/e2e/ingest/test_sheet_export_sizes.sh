#!/bin/bash
# In an exported sheet, sizes follow their service. The export counts those that the audience splits off.
. "$(dirname "$0")/../lib.sh"
. "$(dirname "$0")/../standing.sh"
a=https://alpha.example

ids() { tr -d '"' | sed -n "s|^$a/\([^,]*\),.*|\1|p" | xargs; }
export_sheet() { quietly export --participant "Alpha SARL" --out export.csv; }
download() { # TOKEN
    curl -sf -H "Authorization: Bearer $1" -D headers "$NODE/v1/account/participants/$id/sheet?format=csv"
}
omitted() { tr -d '\r' <headers | sed -n 's/^Fedcat-Omitted-//ip' | sort | xargs; }
publish() { cat >document.json && quietly publish document.json --as alpha.example "$@"; }
credential() { # NAME MEMBERS: its subject is NAME-subject
    jq -n --arg id "$a/$1" '{"@context": ["https://www.w3.org/ns/credentials/v2", {"@vocab": "https://schema.org/"}],
        id: $id, type: "VerifiableCredential", issuer: "did:web:alpha.example",
        credentialSubject: ({id: "\($id)-subject", type: "Service", name: "Signed"} + '"$2"')}'
}
size_of() { echo "{\"https://schema.org/isVariantOf\": {id: \"$a/$1\"}}"; }

import_offers <<END
ID,Type,Title,Variant of,vCPU
$a/z-small,Service,Small,$a/compute,2
$a/a-large,Service,Large,$a/compute,8
$a/compute,Service,Compute,,
$a/b-gpu,Service,GPU,$a/render,8
$a/data,Dataset,Data,,
$a/render,Service,Render,,
END
credential signed '{}' | publish
credential c-signed "$(size_of signed-subject)" | publish
order="compute a-large z-small data render b-gpu signed c-signed"
export_sheet
[ "$(ids <export.csv)" = "$order" ] || fail "the export has: $(ids <export.csv)"
! grep -q omits out || fail "$(cat out)"
quietly import export.csv --as alpha.example
said '0 changed'

quietly reading-key new --as alpha.example
credential secret-1 "$(size_of compute)" | publish --for members
credential secret-2 "$(size_of signed)" | publish --for members
credential e-open "$(size_of hidden)" | publish
credential hidden '{}' | publish --for members
credential hidden-size "$(size_of hidden)" | publish --for members
credential unrelated '{}' | publish --for members
export_sheet
said 'omits 2 restricted sizes of its services'
said 'omits 1 restricted service whose sizes it has'

id=$(fc hub participants --json | jq -r 'select(.name == "Alpha SARL").participant')
stop hub
sed -i 's/^http:.*/&\n  sign_in: {offers: true, read: true}/' hub/fedcat.yaml
start hub
with_right=$(fc hub token new anna --participant "Alpha SARL" --read 2>/dev/null)
without=$(fc hub token new bruno --participant "Alpha SARL" 2>/dev/null)
download "$with_right" >download.csv
[ "$(ids <download.csv)" = "${order/data/data e-open}" ] || fail "the download has: $(ids <download.csv)"
[ "$(omitted)" = "Services: 1 Sizes: 2" ] || fail "the download omits: $(omitted)"
download "$without" >download.csv
[ -z "$(omitted)" ] || fail "a user without the right to read learns: $(omitted)"
