#!/bin/bash
# Every shipped mapping recognises its samples, and gives their sizes and prices. The mappings run on
# the jq that is on the PATH.
. "$(dirname "$0")/../lib.sh"
e2e=$(cd "$(dirname "$0")/.." && pwd)
# shellcheck source=tests/e2e/manual.sh
. "$e2e/manual.sh"
cd "$SCRATCH" || exit
found hub
stop hub
sed -i 's/^  rate_per_second:.*/  rate_per_second: 100000/' hub/fedcat.yaml
start hub
site=$(sed -n 's/.*answers at //p' hub.log | tail -n 1)
count=0

is_indexed() { fc hub search --json --limit 1 "$1" | jq -e '.total > 0 and .pending_offers == 0'; }

check() { # MAPPING FILE FILTER
    local base=urn:sample:$((++count)):
    fc hub import --json --force=duplicate --base $base "$2" >report 2>err || fail "$2: $(cat report err)"
    jq -e '.failed == [] and all(.warnings[]?; tostring | test("assumed|more pages"))' report >/dev/null ||
        fail "$2: $(cat report)"
    eventually 60 is_indexed "variant-of:${base}service"
    python3 "$e2e/check_price_list.py" "$1" "$2" "$site" "variant-of:${base}service $3"
    fc hub import --base $base "$2" 2>/dev/null | grep -q ' 0 new, 0 changed' || fail "$2 has changed"
}

for mapping in $(fc hub source maps | cut -d' ' -f1); do
    [ -e "$e2e/price-lists/$mapping-current.json" ] || fail "$mapping has no sample in today's shape"
    for file in "$e2e/price-lists/$mapping"*.json; do
        [ "$mapping" = fedramp ] || check "$mapping" "$file" ""
    done
    # Whoever states a company's law must say where it is from, and as of when.
    if [ "$mapping" != fedramp ] && [ "$mapping" != openstack ]; then
        fc hub import --dry-run --force=duplicate --base urn:law: "$e2e/price-lists/$mapping.json" >report 2>&1
        grep -q 'registered office: .*; headquarters: .*; sources: https://.*; dated 20' report ||
            fail "$mapping lacks its provider's law, a source or a date"
    fi
done
[ $count -ge 22 ] || fail "only $count samples"

# Every town in a table of sites is known.
for mapping in $(fc hub source maps | cut -d' ' -f1); do fc hub source maps "$mapping"; done |
    grep -v '"Parent companies"' | grep -o ': "[A-Z][^"]* ([A-Z][A-Z])"' | sort -u |
    awk 'BEGIN { print "Title,Type,Data stored in" } { print "Site " NR ",Service," substr($0, 3) }' >sites.csv
fc hub import --dry-run --strict sites.csv >report 2>&1 || fail "$(grep warning report)"
[ "$(wc -l <sites.csv)" -gt 50 ] || fail "the tables of sites were not found"

# The manual's example works as shown.
for block in json:prices.json jq:nimbus.jq; do
    sed -n "/^\`\`\`${block%:*}\$/,/^\`\`\`\$/p" "$MANUAL/publish/mappings.md" | sed '1d; $d' >"${block#*:}"
done
fedcat() { fc hub "$@"; }
run_command() { works_as_shown "$@" || fail "$1: $(cat output.log)"; }
manual_lines publish/mappings.md 'fedcat import' | sed 's/^/    /' | each_command run_command
eventually 60 is_indexed "near:Lyon monthly:8.76EUR ram:4"
[ "$(wc -w <"$MANUAL/publish/mappings.md")" -lt 600 ] || fail "mappings.md has 600 words or more"

have_data price-lists || exit 0
for file in "$DATA"/price-lists/*/*.json; do
    mapping=$(basename "$(dirname "$file")")
    [ "$mapping" = fedramp ] || check "$mapping" "$file" category:virtual-machine,bare-metal
done
[ $count -ge 36 ] || fail "only $count samples"

# On the recorded market, a buyer who asks for European law gets European providers at European sites.
is() { [ "$("${@:2}")" = "$1" ] || fail "${*:2} gives \"$("${@:2}")\", not \"$1\""; }
sovereign='vcpu:>=8 ram:>=32GB hosting-only:EU jurisdiction-only:EU'
providers() { fc hub search --json --limit 1 --facets=provider "$1" | jq -r '[.facets.provider.values[].value] | sort | join(", ")'; }
is "Hetzner Online GmbH, STACKIT, Scaleway, UpCloud" providers "$sovereign -provider:OVHcloud"
is "" providers "$sovereign hosting:US,GB,SG,CH"
is "" providers "provider:aws -jurisdiction:US"
is "Amazon Web Services" providers "provider:aws"
