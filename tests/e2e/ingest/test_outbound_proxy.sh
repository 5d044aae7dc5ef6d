#!/bin/bash
# Harvesting through a real proxy, with the guard against private addresses still in force.
. "$(dirname "$0")/../lib.sh"
require tinyproxy
unset {http,https,all,no}_proxy {HTTP,HTTPS,ALL,NO}_PROXY
export RES_OPTIONS=attempts:0 # no name server is asked: only the proxy's parent knows portal.test

port=$(new_port)
proxy_port=$(new_port)
proxy=http://me:secret@127.0.0.1:$proxy_port
python3 "$(dirname "$0")/../serve_awkward.py" "$port" "$SCRATCH" 2>"$SCRATCH/site.log" &
PID["site"]=$!
printf '%s\n' "Port $proxy_port" 'Listen 127.0.0.1' 'BasicAuth me secret' 'ViaProxyName "gate"' \
    "Upstream http 127.0.0.1:$port" >"$SCRATCH/tinyproxy.conf"
tinyproxy -d -c "$SCRATCH/tinyproxy.conf" >"$SCRATCH/proxy.log" 2>&1 &
# shellcheck disable=SC2034 # lib.sh ends these processes
PID["proxy"]=$!
eventually 60 curl -fs --proxy "$proxy" http://portal.test/catalog.ttl
found solo
stop solo
check() { fc solo source check "$@"; }

http_proxy=$proxy check http://portal.test/ | grep '1 entry' >/dev/null || fail "not read through the proxy"
grep -q 'GET http://portal.test[:80]*/de/ .*gate' "$SCRATCH/requests" || fail "the redirect went directly"
https_proxy=$proxy refused 1 'proxy did not connect.*403' check https://portal.test/
http_proxy=${proxy/me:secret@/} refused 1 'proxy requires' check http://portal.test/
http_proxy="http://me:secret@127.0.0.1:port" refused 1 'cannot connect to the outbound proxy' \
    check http://portal.test/
! grep -q secret "$SCRATCH/err" || fail "the proxy's password was shown"

# This machine is refused under each of its names, behind a redirect, and without the proxy.
: >"$SCRATCH/requests"
for host in 127.0.0.1 127.0.0.1. 2130706433 localhost '[::ffff:127.0.0.1]'; do
    http_proxy=$proxy refused 5 'private network' check "http://$host:$port/catalog.ttl"
done
http_proxy=$proxy refused 5 'redirected to.*private network' check http://portal.test/inward.ttl
http_proxy=$proxy no_proxy=127.0.0.0/8 refused 5 'private network' \
    check "http://127.0.0.1:$port/catalog.ttl"
! grep -q catalog.ttl "$SCRATCH/requests" || fail "requested: $(cat "$SCRATCH/requests")"
http_proxy=$proxy no_proxy=127.0.0.0/8 check "http://127.0.0.1:$port/catalog.ttl" -a >/dev/null
! grep -q 'catalog.ttl.*gate' "$SCRATCH/requests" || fail "no_proxy was ignored"

# The service and the commands take the proxy from the configuration.
echo "outbound_proxy: '$proxy'" >>"$SCRATCH/solo/fedcat.yaml"
fc solo source add http://portal.test/ --quiet >/dev/null
start solo
harvested() { fc solo source list --json | grep -q '"result":"good"'; }
eventually 60 harvested
