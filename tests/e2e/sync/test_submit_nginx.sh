#!/bin/bash
# 20,000 sizes pass nginx at its default settings over 512 kbit/s, although the line is cut five
# times and the hub restarts once. Buyers find the old prices until they find all the new ones.
# shellcheck disable=SC2154 # nodeless.sh sets these variables
. "$(dirname "$0")/../lib.sh"
. "$(dirname "$0")/../nodeless.sh"
require nginx
PATH=$PATH:/usr/sbin

found_hub hub
join_provider shop
nginx_port=$(new_port) line_port=$(new_port)
mkdir nginx
chmod go+x . # nginx may work as another user
{
    echo "daemon off; pid $SCRATCH/nginx/pid; error_log $SCRATCH/nginx.log; events {} http {"
    for kind in client_body proxy fastcgi uwsgi scgi; do
        echo "${kind}_temp_path $SCRATCH/nginx/$kind;"
    done
    echo "access_log off; server { listen 127.0.0.1:$nginx_port; location / { proxy_pass $hub_url; } } }"
} >nginx.conf
nginx -c "$SCRATCH/nginx.conf" 2>>nginx.log &
# shellcheck disable=SC2034 # lib.sh ends these processes
PID["nginx"]=$!
eventually 60 curl -fs "http://127.0.0.1:$nginx_port/healthz"
start_line "$line_port" "$nginx_port"
echo 64000 >line/rate

import_sizes() { # PRICE
    awk -v price="$1" 'BEGIN {
        print "ID,Service,Title,vCPU,RAM (GB),Price,Data stored in"
        print "compute,,Compute,,,,DE"
        for (i = 0; i < 20000; i++)
            printf "m%d,compute,Size %d,%d,%d,%d EUR/month,\n", i, i, 1 + i % 64, 2 + i % 256, price
    }' >sizes.csv
    fc shop import --quiet sizes.csv >said 2>&1 || fail "$(cat said)"
}
send() { fc shop submit --to "http://127.0.0.1:$line_port" >said 2>&1; }
has_sent() { [ "$(<line/sent)" -ge "$1" ]; }
count_offers() { # appends the number of hits whenever the hub answers
    while sleep 0.3; do hits 'vcpu:>=1' >>counts || true; done
}

import_sizes 10
send || fail "$(cat said)"
uncut=$(<line/sent)
eventually 120 finds 20000 "$(costing 10)"

import_sizes 11
for sixth in 1 2 3 4 5; do echo $((uncut + uncut * sixth / 6)); done >line/cuts
calls=$(<line/calls)
count_offers &
# shellcheck disable=SC2034 # lib.sh ends these processes
PID["counting"]=$!
send &
sending=$!
eventually 120 has_sent $((uncut + uncut * 7 / 12))
stop hub
sleep 1 # nginx answers 502 meanwhile
start hub
finds 20000 "$(costing 10)" || fail "some prices have changed before the upload was complete"
wait $sending || fail "$(cat said)"
eventually 120 finds 20000 "$(costing 11)"

with_cuts=$(($(<line/sent) - uncut))
echo "bytes sent: $uncut without cuts, $with_cuts with them"
[ $(($(<line/calls) - calls)) -ge 6 ] || fail "the line was not cut"
[ $((with_cuts * 5)) -le $((uncut * 6)) ] || fail "more than a fifth was sent twice"
[ "$(sort -u counts)" = 20000 ] || fail "the search has found $(sort -u counts | xargs) offers"
