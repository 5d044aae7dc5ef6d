#!/bin/bash
# Types the commands of tutorial.md, with this test's own ports. Each "# " line below a command
# must match a line of its output; "..." matches anything.
# shellcheck source=tests/e2e/lib.sh
. "$(dirname "$0")/../lib.sh"
tutorial=$(cd "$(dirname "$0")/../../../docs" && pwd)/start/tutorial.md
cd "$SCRATCH" || exit
mkdir bin
ln -s "$FEDCAT" bin/fedcat
PATH=$SCRATCH/bin:$PATH
declare -A http_port=([nimbus]=$(new_port) [alpha]=$(new_port))
sed "s/:7400/:$(new_port)/g; s/:7401/:$(new_port)/g; s/:7480/:${http_port[nimbus]}/g" \
    "$tutorial" >tutorial.md

typed='' expected=() count=0

run_and_compare() {
    local line
    eval "$typed" >"$SCRATCH/output.log" 2>&1 </dev/null || return 1
    for line in "${expected[@]}"; do
        grep -qx -- "$(sed 's/[][\.*^$]/\\&/g; s/\\\.\\\.\\\./.*/g' <<<"$line")" \
            "$SCRATCH/output.log" || return 1
    done
}

enter() {
    [ -n "$typed" ] || return 0
    echo "$typed" >"$SCRATCH/command.log"
    if [[ $typed =~ ^fedcat\ run\ --home\ ([a-z]+) ]]; then
        local node=${BASH_REMATCH[1]}
        sed -i "s|^http:.*|&\n  listen: '127.0.0.1:${http_port[$node]}'|" "$node/fedcat.yaml"
        eval "$typed"
        # shellcheck disable=SC2034,SC2004 # lib.sh declares PID, and stops these nodes
        PID[$node]=$!
        eventually 60 fedcat peers --home "$node"
    elif [[ $typed =~ ^fedcat\ (participants|search|history) ]]; then
        eventually 60 run_and_compare # the change comes from the other node
    else
        run_and_compare || fail "does not work as the tutorial shows: $typed"
    fi
    count=$((count + 1))
    typed='' expected=()
}

while IFS= read -r line; do
    case $line in
    "    # "*) expected+=("${line#    \# }") ;;
    "    fedcat "* | "    curl "*)
        enter
        typed=${line#    }
        ;;
    "    "*) typed+=${typed:+$'\n'}${line#    } ;;
    *) enter ;;
    esac
done <tutorial.md
[ $count -ge 15 ] || fail "only $count commands of the tutorial were typed"
