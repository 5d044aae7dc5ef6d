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
# A node sees only checkpoints that are newer than its own, so the clone signs them more often.
set_option shop checkpoint_seconds 3600
start shop
start clone
eventually 120 signing_is shop cloned
eventually 60 has_condition shop node_cloned
fc shop status >out
said "another machine signs with this node's keys"

stop clone
fc shop clock --confirm >out
said "^signing  *runs"
reaches shop old
