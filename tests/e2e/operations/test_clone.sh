#!/bin/bash
# A running node's machine is cloned. The node notices, and stops signing by itself.
. "$(dirname "$0")/../lib.sh"
. "$(dirname "$0")/../machines.sh"

found old shop
set_option shop checkpoint_seconds 2
start shop
reaches shop old
# Its own checkpoints from before a restart are no sign of a clone.
eventually 60 holds shop checkpoint 1
restart shop
eventually 60 signing_is shop open
sleep 3
lacks_condition shop node_cloned

stop shop
cp -a shop clone
sed -i -E "s|(tcp://127.0.0.1):[0-9]+|\1:*|; /^  listen:/d" clone/fedcat.yaml
start shop
start clone
noticed_by=''
is_noticed() {
    for noticed_by in shop clone; do
        if signing_is "$noticed_by" cloned; then return 0; fi
    done
    return 1
}
eventually 120 is_noticed
eventually 60 has_condition "$noticed_by" node_cloned
fc "$noticed_by" status >out
said "another machine signs with this node's keys"

if [ "$noticed_by" = shop ]; then stop clone; else stop shop; fi
fc "$noticed_by" clock --confirm >out
said "^signing  *runs"
reaches "$noticed_by" old
