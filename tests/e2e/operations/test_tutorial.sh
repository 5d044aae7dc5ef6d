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
cp "$MANUAL/start/tutorial.md" .
! grep -E '\b(7400|7480)\b' tutorial.md || fail "the tutorial uses a default port"
for port in 7500 7501 7580 7581; do
    sed -i "s/\b$port\b/$(new_port)/g" tutorial.md
done

# answers_questions COMMAND ANSWER...: runs it on a terminal, where it asks one question for each
# answer. The tutorial's tables must list them.
answers_questions() {
    local asked question
    answering "$(printf '%s\n' "${@:2}")" bash -c "$1" >asked.log || fail "$1: $(cat asked.log)"
    mapfile -t asked < <(grep -oP '[A-Z][a-z ?]+(?=(, as [^:]*: no more\)| \[[^]]*\]): )' asked.log)
    [ ${#asked[@]} = $(($# - 1)) ] || fail "$1 asks other questions: $(cat asked.log)"
    for question in "${asked[@]}"; do
        grep -qF "| $question |" "$SCRATCH/tutorial.md" ||
            fail "the tutorial omits the question: $question"
    done
}

count=0
enter() { # COMMAND EXPECTED...
    if [[ $1 =~ ^fedcat\ setup ]]; then
        answers_questions "$1" '' '' no
    elif [[ $1 =~ ^fedcat\ join ]]; then
        answers_questions "$1" yes no
    elif [[ $1 =~ ^fedcat\ run\ --home\ ([a-z]+) ]]; then
        local node=${BASH_REMATCH[1]}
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
