#!/bin/bash
# A node that calls itself ready finds every size by what it inherits.
. "$(dirname "$0")/../lib.sh"
cd "$SCRATCH" || exit
SIZES=3000

found shop newcomer
import_sizes() { # CERTIFICATE
    awk -v sizes=$SIZES -v certificate="$1" 'BEGIN {
        print "ID,Type,Title,Variant of,Certifications,vCPU,Price"
        print "compute,Service,Compute,," certificate ",,"
        for (i = 0; i < sizes; i++)
            printf "m%d,Service,Size %d,compute,,%d,5 EUR/month\n", i, i, 1 + i % 64
    }' >sizes.csv
    fc shop import --quiet sizes.csv >said 2>&1 || fail "$(cat said)"
}
url_of() { echo "http://$(sed -n "s/^  listen: '\(.*\)'/\1/p" "$1/fedcat.yaml")"; }
is_ready() { curl -fs "$(url_of "$1")/readyz" >/dev/null; }
finds_all() { # NODE CERTIFICATE
    [ "$(curl -fs "$(url_of "$1")/v1/search?limit=0&q=certified:$2+vcpu:%3E0" | jq .total)" = $SIZES ]
}
expect_complete_when_ready() { # NODE: does not pause, so as to catch the first moment
    local deadline=$((SECONDS + 300))
    until is_ready "$1" || [ $SECONDS -ge $deadline ]; do :; done
    finds_all "$1" iso-27001 || fail "$1 is ready, but does not find every size"
}

import_sizes 'ISO 27001'
start newcomer
expect_complete_when_ready newcomer

# A later change leaves the node ready while its sizes are assembled again.
import_sizes 'ISO 9001'
stays_ready_until_found() {
    [ "$(curl -s "$(url_of newcomer)/readyz")" != 'assembling offers' ] || fail "it became unready"
    finds_all newcomer iso-9001
}
eventually 120 stays_ready_until_found
