#!/bin/bash
# Every site and party of an offer counts, wherever it is stated. The provider and the buyer are told
# what was not understood.
# shellcheck disable=SC2154 # cloud_offers.sh sets $cloud
. "$(dirname "$0")/../lib.sh"
# shellcheck source=tests/e2e/cloud_offers.sh
. "$(dirname "$0")/../cloud_offers.sh"
python3 "$(dirname "$0")/../unread_offers.py" >"$SCRATCH/offers.ndjson"
cd "$SCRATCH" || exit
said() { grep -qF -- "$1" out || fail "no \"$1\" in: $(cat out)"; }

found solo
url=$(sed -n 's/.*answers at //p' solo.log | tail -n 1)
fc solo publish offers.ndjson >out 2>&1 || fail "$(cat out)"
said "$cloud/backup-FR: passes hosting-only:EU jurisdiction-only:EU"
said "$cloud/leftover: not understood: \"US\" in failover/location/countryCode"
said "$cloud/dependency-US: its filters depend on the entries that it links"

is_settled() { fc solo search --json kind:service | jq -e '(.pending_offers // 0) == 0'; }
eventually 60 is_settled
finds solo <<'END'
name:backup hosting-only:EU => backup-FR
hosting:US => backup-US
kind:service name:region hosting-only:EU => region-FI
kind:service hosting:CH,GB => region-CH region-GB
name:dependency hosting-only:EU => dependency-FR dependency-US
name:dependency jurisdiction-only:EU => dependency-FR
name:company jurisdiction-only:EU =>
kind:service jurisdiction:US => backup-US base-US dependency-US company-linked company-restated
name:territory hosting-only:EU => territory-AX territory-RE territory-MQ territory-276
name:territory jurisdiction-only:EU => territory-AX territory-RE territory-MQ territory-276
name:leftover hosting-only:EU =>
name:leftover hosting-only:DE,US jurisdiction-only:DE,US => leftover
END

hit=$(curl -s "$url/v1/search?q=key:$cloud/leftover" | jq -c '.hits[0]')
curl -s "$url$(jq -r .href <<<"$hit")/meta" | ordered_jq -c '.description | .not_understood[0], .passes' >out
said '{"fact":"hosting","path":"failover/location/countryCode","text":"US"}'
said '["hosting-only:DE,US","jurisdiction-only:DE,US","lifecycle:current"]'
curl -s "$url$(jq -r .page <<<"$hit")" >out
said 'These statements count against the offer in the filters.'
fc solo get --about "$cloud/leftover" >out
said failover/location/countryCode
said 'hosting-only:DE,US'
