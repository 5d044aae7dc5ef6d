#!/bin/bash
# A changed configuration and a renewed certificate are taken in by a node that runs on: nobody who asks
# meanwhile is turned away. A configuration with a fault changes nothing.
. "$(dirname "$0")/../lib.sh"

found solo
config=$SCRATCH/solo/fedcat.yaml
certificate() { # NAME: node.pem and node.key are that one from now on
    openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -days 2 -subj "/CN=$1" \
        -addext subjectAltName=IP:127.0.0.1 -keyout "$SCRATCH/node.key" -out "$SCRATCH/node.pem" 2>/dev/null
}
serves() { # NAME: the certificate that clients see
    curl --silent --insecure --verbose "$url/healthz" >"$SCRATCH/said" 2>&1
    grep -q "subject: CN=$1" "$SCRATCH/said"
}
reload() { # WORDS: what the log says of it
    : >"$SCRATCH/solo.log"
    kill -HUP "${PID[solo]}"
    eventually 60 grep -q -- "$1" "$SCRATCH/solo.log"
}

stop solo
certificate first
port=$(new_port)
sed -i "/^  listen:/d; s|^http:.*|&\n  listen: '127.0.0.1:$port'\n  tls_certificate: '$SCRATCH/node.pem'\n  tls_key: '$SCRATCH/node.key'|" "$config"
fc solo run --check || fail "it is not in order"
start solo
url=https://127.0.0.1:$port
eventually 60 serves first

# someone asks all the time, each time anew
ask() {
    while [ ! -e "$SCRATCH/enough" ]; do
        curl --silent --fail --insecure --max-time 20 "$url/v1/status" >/dev/null || echo "status $?"
    done
}
ask >"$SCRATCH/turned-away" &
asking=$!
for name in second third; do
    certificate $name
    reload "configuration reloaded, answers at $url"
    eventually 60 serves $name
done
touch "$SCRATCH/enough"
wait $asking
[ ! -s "$SCRATCH/turned-away" ] || fail "clients were turned away: $(sort "$SCRATCH/turned-away" | uniq -c)"

# a fault is told, and all stays as it was
cp "$config" "$SCRATCH/good"
sed -i 's/^http:.*/&\n  threads: many/' "$config"
refused 2 'threads' fc solo run --check
reload 'fedcat.yaml: line .*threads.* keeping the previous configuration'
serves third || fail "it does not answer any more"
cp "$SCRATCH/good" "$config"
openssl genpkey -algorithm ed25519 -out "$SCRATCH/node.key" 2>/dev/null # of another certificate
reload 'must be a certificate and its private key'
serves third || fail "it does not answer any more"

# the log, and what needs a start
sed -i 's/^  format: text/  format: json/' "$config"
certificate fourth
reload '"text": *"configuration reloaded'
sed -i "s|^listen:.*|&\n    - 'tcp://127.0.0.1:*'|" "$config"
reload 'listen and peers_max take effect after a restart'
stop solo
