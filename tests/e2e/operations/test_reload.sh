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

# the log
sed -i 's/^  format: text/  format: json/' "$config"
certificate fourth
reload '"text": *"configuration reloaded'

# The table of keys and the log agree on what needs a restart.
root=$(dirname "$0")/../../..
keys=$(grep -v 'RELOAD\|kind = SECTION' "$root/node/state/config/config_read.c" |
    sed -n '/^static const struct field fields/,/^};/s/.*{"\([a-z_.]*\)",.*/\1/p' | xargs)
waiting() { sed -n 's/.*changes to \(.*\) take effect after a restart.*/\1/p' "$SCRATCH/solo.log" | xargs; }
cp "$config" "$SCRATCH/good"
sed -i "s|^listen:.*|&\n    - 'tcp://127.0.0.1:*'|; s/^peers_max:.*/peers_max: 5/" "$config"
printf '%s\n' "contexts: '$SCRATCH/contexts'" 'dial_only_max: 9' 'erase_within: 1h' >>"$config"
sed -i "s|^  listen:.*|  listen: ''|" "$config" "$SCRATCH/good" # without HTTP, reloads need no pause
for round in first second; do
    reload 'configuration reloaded'
    [ "$(waiting)" = "$keys" ] || fail "the $round reload names \"$(waiting)\", not \"$keys\""
done
cp "$SCRATCH/good" "$config"
reload 'configuration reloaded'
[ -z "$(waiting)" ] || fail "a change that was undone still waits: $(waiting)"
stop solo

# The mock has the default address, so the node falls back to another port until it is told otherwise.
unset {http,https,all,no}_proxy {HTTP,HTTPS,ALL,NO}_PROXY
mock=http://127.0.0.1:$(new_port)
python3 -m http.server --bind 127.0.0.1 --directory "$SCRATCH/contexts" "${mock##*:}" >/dev/null 2>"$SCRATCH/mock.log" &
PID["mock"]=$!
eventually 60 curl --silent "$mock"
sed -i '/^  listen:/d' "$config"
FEDCAT_HTTP_LISTEN=${mock#http://} "$FEDCAT" run --home "$SCRATCH/solo" --log-level info 2>>"$SCRATCH/solo.log" &
PID["solo"]=$!
eventually 60 grep -q 'answers at' "$SCRATCH/solo.log"
port=$(sed -n 's/.*answers at .*:\([0-9]\+\).*/\1/p' "$SCRATCH/solo.log")
sed -i "s|^http:.*|&\n  listen: '${mock#http://}'|" "$config"
reload 'Address already in use; keeping the previous configuration'
sed -i "s|^  listen:.*|  listen: '0.0.0.0:$port'|" "$config"
reload 'http.listen that keep the port need a restart'

# An option overrides only its own setting.
sed -i "s|^  listen:.*|  listen: ''|; s/^  format: json/  format: text/; s/^  level: info/  level: error/" "$config"
reload 'info  *configuration reloaded'
grep -q 'log.level need a restart without --log-level' "$SCRATCH/solo.log" || fail "log.level is not named"

# A proxy applies to the node's next request, and so does an exception. One server plays the proxy
# and the triple store: only a proxy is asked for a whole URL.
printf '%s\n' "outbound_proxy: '$mock'" "sparql: {update: '$mock/first'}" >>"$config"
reload 'configuration reloaded'
eventually 60 grep -q /first "$SCRATCH/mock.log"
! grep -q '"[A-Z]* /first' "$SCRATCH/mock.log" || fail "a request bypassed the new proxy"
sed -i "s|/first'}|/second'}\nno_proxy: 127.0.0.1|" "$config"
reload 'configuration reloaded'
eventually 60 grep -q '"[A-Z]* /second' "$SCRATCH/mock.log"
stop solo
