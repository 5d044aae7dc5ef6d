#!/bin/bash
# Oversized requests get an answer, and anonymous clients cannot keep others from waiting for changes.
. "$(dirname "$0")/../lib.sh"

found solo
openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -days 2 -subj /CN=node \
    -addext subjectAltName=IP:127.0.0.1 -keyout "$SCRATCH/tls.key" -out "$SCRATCH/tls.pem" 2>/dev/null
ulimit -Sn 2048

check() { # TEST...
    SCRATCH=$SCRATCH NODE_URL=$(sed -n 's/.*answers at //p' "$SCRATCH/solo.log" | tail -n 1) \
        python3 -B "$(dirname "$0")/../access/strangers.py" "$@"
}
check
stop solo
sed -i "s|^http:.*|&\n  tls_certificate: $SCRATCH/tls.pem\n  tls_key: $SCRATCH/tls.key|" \
    "$SCRATCH/solo/fedcat.yaml"
start solo
check Heads.test_a_head_that_just_fills_the_pool
