#!/bin/bash
# A member mirrors a public register.
# shellcheck disable=SC2154 # labels.sh sets e2e
. "$(dirname "$0")/../lib.sh"
# shellcheck source=tests/e2e/labels.sh
. "$(dirname "$0")/../labels.sh"
# shellcheck source=tests/e2e/machines.sh
. "$e2e/machines.sh"
mkdir site
cp "$e2e/price-lists/fedramp.json" original.json
cp original.json site/products.json
python3 "$e2e/serve_documents.py" site &
# shellcheck disable=SC2034 # lib.sh ends it
PID[site]=$!
eventually 30 test -s site/port
site=http://127.0.0.1:$(cat site/port)

said() { grep -q -- "$1" out || fail "line ${BASH_LINENO[0]}: no \"$1\" in: $(cat out)"; }
harvest() { # STATUS FILTER [OPTION...]
    local status=0
    jq "$2" original.json >site/products.json
    fc keeper source run fedramp "${@:3}" >out 2>&1 || status=$?
    [ $status = "$1" ] || fail "line ${BASH_LINENO[0]}: status $status instead of $1: $(cat out)"
}
join() { # NAME URL TITLE...: a member that the buyer's node hosts, and its offers
    local title
    printf 'name,country,url\n"%s",US,%s\n' "$1" "$2" >hosted.csv
    fc buyer host hosted.csv --out hosted.fcr >/dev/null 2>&1
    decide buyer admit hosted.fcr
    rm hosted.fcr
    for title in "${@:3}"; do
        jq -nc --arg url "$2" --arg title "$title" '{"@context": "https://schema.org/", "@type": "Service",
            "@id": "\($url)/\($title | ascii_downcase | gsub("[^a-z0-9]+"; "-"))", name: $title}'
    done >offers.ndjson
    fc buyer publish offers.ndjson --as "$1" >out 2>&1 || fail "$(cat out)"
}
without() { echo "del(.products[] | select(.id == \"$1\")) | .metadata.total_products = ${2:-5}"; }

# shellcheck disable=SC2034 # lib.sh reads it
LEGAL=([keeper]="Cloud Observatory")
set_clock buyer 0
found relay keeper buyer
start keeper
start buyer
eventually 60 same_digest buyer keeper
join "Nimbus Corporation" https://nimbus.example "NIMBUS govcloud" "Nimbus Public" "Nimbus Edge" "Reseller on Nimbus"

# Rows count only once the governors name the mirror, for exactly this URL.
fc keeper source add --any-address --name fedramp "$site/products.json" >out 2>&1 || fail "$(cat out)"
harvest 0 .
said "not named Cloud Observatory as a mirror"
said "skipped 1 record: not authorized"
said "skipped 1 record: no member is called Stranger"
decide buyer rules mirror add "Cloud Observatory" --name Other --url "$site/other.json" --scheme fedramp
eventually 60 same_digest buyer keeper
is "" hits buyer provider-attested:fedramp
decide buyer rules mirror add "Cloud Observatory" --name FedRAMP --url "$site/products.json" --scheme fedramp --max-age 3d
decide buyer rules mirror remove "Cloud Observatory" --url "$site/other.json"
becomes nimbus-public hits buyer attested:fedramp
decide buyer rules identity set "Nimbus Corporation" --number uei:abcdef123456
becomes nimbus-govcloud hits buyer attested:fedramp:high
is nimbus-public hits buyer attested:fedramp:moderate
is "" hits buyer attested-strict:fedramp
is "nimbus-edge nimbus-govcloud nimbus-public reseller-on-nimbus" hits buyer provider-attested:fedramp:high
key=https://nimbus.example/nimbus-govcloud
is "FedRAMP, Cloud Observatory, $site/products.json, matched_by_name" describe buyer $key \
    '.attestations[0] | [.issuer_name, .mirror.participant_name, .mirror.url, .caveats[]] | join(", ")'
fc buyer get --about $key >out
said "FedRAMP · copied by Cloud Observatory"
eventually 60 same_digest buyer relay
becomes nimbus-govcloud hits relay attested:fedramp:high

# A row waits for its holder.
join "Latecomer" https://late.example "Late Mail"
becomes late-mail hits buyer attested:fedramp:li-saas

# A row ends when it is absent from a list that is complete and has no errors, and can return.
harvest 3 "$(without FR001 6)"
said "announces 6 records but has 5"
harvest 3 "$(without FR001) | del(.products[3].cso)"
said "no row was ended"
harvest 3 "$(without FR001)" --max-delete 0
said "too many to end"
eventually 60 same_digest buyer keeper
is nimbus-govcloud hits buyer attested:fedramp:high
harvest 0 '.products[0].public_status = "No Status Found"'
said "no longer has them: 1"
becomes "" hits buyer attested:fedramp:high
is absent describe buyer $key '.attestations[] | select(.kind == "register").problem'
harvest 0 .
becomes nimbus-govcloud hits buyer attested:fedramp:high
expect 2 fc keeper import original.json 2>out
said "it is a register"

# A copy that is too old counts no longer, with no write.
stop buyer
set_clock buyer $((2 * 86400))
is nimbus-govcloud hits buyer attested:fedramp:high
set_clock buyer $((4 * 86400))
is "" hits buyer provider-attested:fedramp
is "expired true" describe buyer $key '.attestations[0] | "\(.state) \(.mirror.stale)"'
set_clock buyer 0
start buyer

# The manual's mapping for a spreadsheet works as shown.
for block in csv:site/qualified.csv jq:qualified.jq; do
    sed -n "/^\`\`\`${block%:*}\$/,/^\`\`\`\$/p" "$e2e/../../docs/publish/mirrors.md" | sed '1d; $d' >"${block#*:}"
done
decide buyer rules mirror add "Cloud Observatory" --name Agency --url "$site/qualified.csv" --scheme secnumcloud
join "Alpha SARL" https://alpha.example "Alpha Store"
fc keeper source add --any-address --name qualified --map qualified.jq "$site/qualified.csv" >out 2>&1 || fail "$(cat out)"
fc keeper source run qualified >out 2>&1 || fail "$(cat out)"
becomes alpha-store hits buyer attested:secnumcloud
sed -i 's/Valid until/Valid untill/' qualified.jq
expect 2 fc keeper register import site/qualified.csv --map qualified.jq 2>out
said "Valid untill"

# The real register.
have_data price-lists || exit 0
# With its own date, the recording would be too old to attest anything.
jq 'del(.metadata.export_timestamp)' "$DATA/price-lists/fedramp/products.json" >original.json
join "Amazon Web Services, Inc." https://aws.amazon.com "AWS GovCloud" "AWS US East/West"
join "Microsoft Corporation" https://www.microsoft.com "Azure Commercial Cloud" "Azure Stack"
decide buyer rules identity set "Microsoft Corporation" --domain microsoft.com
harvest 0 . --max-delete 100%
said "skipped 44 records: not authorized (FedRAMP In Process)"
becomes "aws-govcloud azure-commercial-cloud" hits buyer attested:fedramp:high
is aws-us-east-west hits buyer attested:fedramp:moderate
harvest 0 "$(without F1603047866 398)"
becomes azure-commercial-cloud hits buyer attested:fedramp:high
