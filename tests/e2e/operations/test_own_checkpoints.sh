#!/bin/bash
# A node signs checkpoints while its clock is a little ahead, and then loses them in a restore. When
# a peer returns one, it is dated after the node's start, but the node must not report a clone.
. "$(dirname "$0")/../lib.sh"
. "$(dirname "$0")/../machines.sh"

found hub shop
set_option hub checkpoint_seconds 0
set_clock shop 0

# lose_checkpoints SECONDS: leaves shop stopped, with a right clock and without its checkpoints
lose_checkpoints() {
    set_clock shop "$1"
    set_option shop checkpoint_seconds 1
    start shop
    eventually 60 signing_is shop open
    sleep 3
    reaches shop hub
    holds hub checkpoint 1
    stop shop
    set_clock shop 0
    set_option shop checkpoint_seconds 0
    fc shop restore backup --force >out 2>&1
}

sees_no_clone() {
    eventually 60 holds shop checkpoint 1
    eventually 60 status_has shop '.signing == "open" or .signing == "cloned"'
    sleep 3 # the node looks at its checkpoints once a second
    signing_is shop open
    lacks_condition shop node_cloned
    stop shop
}

set_option shop checkpoint_seconds 0
start shop
reaches hub shop
fc shop backup backup >out 2>&1
stop shop

# A node that was not restored still notices a clone that signed while it waited for its peer.
stop hub
cp -a shop clone
sed -i -E "s|(tcp://127.0.0.1):[0-9]+|\1:*|; /^  listen:/d" clone/fedcat.yaml
set_option clone checkpoint_seconds 1
start shop
kill -STOP "${PID[shop]}"
start hub
start clone
eventually 60 holds hub checkpoint 1
stop clone
kill -CONT "${PID[shop]}"
eventually 60 signing_is shop cloned
stop shop

# The checkpoint's date passes while the node waits for its peer.
lose_checkpoints 8
stop hub
start shop
sleep 9
start hub
sees_no_clone

# The checkpoint's date is still ahead when it arrives.
lose_checkpoints 120
start shop
sees_no_clone
