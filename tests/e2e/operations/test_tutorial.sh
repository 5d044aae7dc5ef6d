#!/bin/bash
# Types the commands of tutorial.md, with this test's own ports.
# shellcheck source=tests/e2e/lib.sh
. "$(dirname "$0")/../lib.sh"
# shellcheck source=tests/e2e/manual.sh
. "$(dirname "$0")/../manual.sh"
cd "$SCRATCH" || exit
mkdir bin
ln -s "$FEDCAT" bin/fedcat
PATH=$SCRATCH/bin:$PATH
declare -A http_port=([nimbus]=$(new_port) [alpha]=$(new_port))
sed "s/:7400/:$(new_port)/g; s/:7401/:$(new_port)/g; s/:7480/:${http_port[nimbus]}/g" \
    "$MANUAL/start/tutorial.md" >tutorial.md

count=0
enter() { # COMMAND EXPECTED...
    if [[ $1 =~ ^fedcat\ run\ --home\ ([a-z]+) ]]; then
        local node=${BASH_REMATCH[1]}
        sed -i "s|^http:.*|&\n  listen: '127.0.0.1:${http_port[$node]}'|" "$node/fedcat.yaml"
        as_typed "$1"
        # shellcheck disable=SC2034,SC2004 # lib.sh declares PID, and stops these nodes
        PID[$node]=$!
        eventually 60 fedcat peers --home "$node"
    elif [[ $1 =~ ^fedcat\ (participants|search|history) ]]; then
        eventually 60 works_as_shown "$@" # the change comes from the other node
    else
        works_as_shown "$@" || fail "does not work as the tutorial shows: $1"
    fi
    count=$((count + 1))
}

each_command enter <tutorial.md
[ $count -ge 15 ] || fail "only $count commands of the tutorial were typed"
