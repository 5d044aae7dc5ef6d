#!/bin/bash
# A query for a level finds only that level, whether a register attests it or an offer claims it.
# shellcheck disable=SC2154 # labels.sh sets the governors
. "$(dirname "$0")/../lib.sh"
# shellcheck source=tests/e2e/labels.sh
. "$(dirname "$0")/../labels.sh"
schemes=("fedramp|FedRAMP Low|FedRAMP High" "acn|ACN QC1|ACN QC4" "c5|C5 Type 1|C5 Type 2"
    "eu-cloud-coc|EU Cloud CoC Level 1|EU Cloud CoC Level 3"
    "secnumcloud|SecNumCloud 3.1|SecNumCloud 4")

found office old
start old
echo holder,scheme,status,offers,number >register.csv
for row in "${schemes[@]}"; do
    IFS='|' read -r family low _ <<<"$row"
    offer offers "$family"
    echo "Operator of old,$low,valid,https://offers.example/$family,$family" >>register.csv
done
fc old publish --quiet offers >out 2>&1 || fail "$(cat out)"
eventually 60 same_digest office old
decide office rules issuer add "Operator of office" --scheme fedramp,acn,c5,eu-cloud-coc,secnumcloud
fc office register import register.csv >out 2>&1 || fail "$(cat out)"

for row in "${schemes[@]}"; do
    IFS='|' read -r family low high <<<"$row"
    becomes "$family" hits office "attested:\"$low\""
    becomes "$family" hits old "attested:$family"
    is "" hits office "attested:\"$high\" OR certified:\"$high\""
done
fc office register import register.csv >out 2>&1
grep -q '5 unchanged' out || fail "a row has lost its level: $(cat out)"

# An unlisted edition or level is explained, and a governor cannot grant it by mistake.
fc office search 'certified:"SecNumCloud 4"' >out 2>&1 || true
grep -q 'listed edition or level' out || fail "$(cat out)"
refused 2 'unknown scheme' fc office rules issuer add "Operator of old" --scheme "FedRAMP Level 4" \
    "${governors[@]}" --out decision.fcr

put old '{"id": "https://offers.example/claim", "type": "ServiceOffering",
    "hasCertification": ["BSI C5:2020 Type 2", "SEAL-3", "ISO 27001 ✗"]}'
becomes claim hits office 'certified:c5:type-2 certified:c5:2020 certified:seal:level-3'
is "" hits office 'certified:seal:level-4 OR certified:iso-27001 OR certified:"ISO 27001"'
