# What the end-to-end tests share: a scratch directory, a federation, nodes on loopback.
# A test sources this file; FEDCAT is the program. Everything it started ends with it.
set -euo pipefail
: "${FEDCAT:?the program to test}"
SCRATCH=$(mktemp -d "${TMPDIR:-/tmp}/fedcat-e2e.XXXXXX")
declare -A PID=()
declare -A PROGRAM=() # of a node that runs another one than FEDCAT
declare -A LEGAL=()   # the name of a node's operator; without one "Operator of NODE"
export XDG_RUNTIME_DIR="$SCRATCH"
unset FEDCAT_HOME FEDCAT_PASSPHRASE_FILE NOTIFY_SOCKET

# what a test has to undo itself, once nothing runs any more
at_end() {
    :
}

finish() {
    local status=$? command=$BASH_COMMAND
    # Otherwise a command whose output is redirected would end the test without a word.
    [[ $status = 0 || $command = exit* ]] ||
        echo "FAILED with status $status: $command (lines, innermost first: ${failed_lines:-?})" >&7
    if [ -e "$SCRATCH/.rejected-by-gojq" ]; then
        echo "FAILED: gojq rejected: $(sort --unique "$SCRATCH/.rejected-by-gojq")" >&7
        status=1
    fi
    for name in "${!PID[@]}"; do
        kill -TERM "${PID[$name]}" 2>/dev/null || true
        kill -CONT "${PID[$name]}" 2>/dev/null || true # in case the test has paused it
    done
    wait 2>/dev/null || true
    if [ $status -ne 0 ] && [ $status -ne 77 ]; then
        echo "--- failed with $status; last lines of the nodes' logs" >&2
        tail -n 15 "$SCRATCH"/*.log "$SCRATCH"/*/*.log >&2 2>/dev/null || true
    fi
    at_end
    rm -rf "$SCRATCH"
    exit $status
}
trap finish EXIT
set -o errtrace
trap 'failed_lines="$LINENO ${BASH_LINENO[*]}"; failed_lines=${failed_lines% 0}' ERR

exec 7>&2 # where a failure is told, also from within a redirection
fail() {
    echo "FAILED: $*" >&7
    exit 1
}

# shellcheck source=tests/support/data.sh
. "$(dirname "${BASH_SOURCE[0]}")/../support/data.sh"

# require PROGRAM...: what the test needs beyond the [script] section of node/debian-packages, which
# has a section for each of these programs. tests/run installs them.
require() {
    local program
    for program in "$@"; do
        command -v "$program" >/dev/null ||
            fail "$program is not installed: run this test with tests/run"
    done
}

# jq runs gojq, which starts in a tenth of the time but sorts the keys of objects. Use ordered_jq
# where their order matters. An option or a filter that gojq rejects fails the test at its end,
# because a check could pass with the empty output.
jq_program=gojq
jq() {
    local jq_status=0
    command "$jq_program" "$@" || jq_status=$?
    [[ $jq_program$jq_status != gojq[23] ]] || echo "$*" >>"$SCRATCH/.rejected-by-gojq"
    return $jq_status
}
ordered_jq() { command jq "$@"; }

# as_typed TEXT: runs commands from the manual in this shell, with the jq that its readers have
as_typed() {
    local jq_program=jq
    eval "$1"
}

# RELEASED is the program of the latest release, in the tests that tests/release registers. The
# node "old" runs it.
if [ -n "${RELEASED:-}" ]; then
    [ -x "$RELEASED" ] || skip "there is no $RELEASED; tests/release/build makes it"
    PROGRAM["old"]=$RELEASED
fi

# fc NODE COMMAND...: a command on that node's home
fc() {
    local node=$1
    shift
    local command=("${PROGRAM[$node]:-$FEDCAT}" "$@" --home "$SCRATCH/$node")
    if [ "$1 ${2:-}" = "source run" ]; then after_own_harvest "${command[@]}"; else "${command[@]}"; fi
}

# after_own_harvest COMMAND...: a running node starts harvests by itself, and `source run` is refused
# with status 6 while one of them has the source. This waits for its turn.
after_own_harvest() {
    local status errors
    wait_until 60 runs_unless_harvesting "$@" || true
    [ -z "$errors" ] || printf '%s\n' "$errors" >&2
    return "$status"
}
runs_unless_harvesting() { # COMMAND...: sets the caller's `status` and `errors`
    local output
    status=0
    { errors=$("$@" 2>&1 >&"$output") || status=$?; } {output}>&1
    exec {output}>&-
    [[ $status != 6 || $errors != *"another process"* ]]
}

# expect STATUS COMMAND...: the command ends with that status
expect() {
    local wanted=$1 got=0
    shift
    "$@" || got=$?
    [ "$got" = "$wanted" ] || fail "status $got instead of $wanted: $*"
}

# refused STATUS WORDS COMMAND...: it ends with that status and says why in one line with those
# words; its output is in $SCRATCH/out
refused() {
    local status=$1 words=$2
    shift 2
    expect "$status" "$@" >"$SCRATCH/out" 2>"$SCRATCH/err"
    [ "$(wc -l <"$SCRATCH/err")" = 1 ] || fail "not one line: $* said $(cat "$SCRATCH/err")"
    grep -q -- "$words" "$SCRATCH/err" || fail "no word of \"$words\": $(cat "$SCRATCH/err")"
}

# For tests of how input is read, whose edits the review would hold.
# shellcheck disable=SC2034 # the tests use it
ANY_EDIT=--force=price,loses,unread,duplicate,replaces

# answering ANSWER COMMAND...: runs it on a terminal, and types the answer
answering() {
    python3 -c 'import os, pty, sys; sys.exit(os.waitstatus_to_exitcode(pty.spawn(sys.argv[1:])))' \
        "${@:2}" <<<"$1"
}

# wait_until SECONDS COMMAND...: repeats the command until it succeeds, and returns 1 if the time runs
# out. The pauses grow, so that waiting leaves the processors to the nodes. A sanitized program gets
# five times as long, because it is that much slower on a busy machine.
wait_until() {
    local wait_deadline=$((SECONDS + $1)) wait_pauses=(0.05 0.1 0.15 0.2 0.3 0.4)
    [ -z "${FEDCAT_SANITIZED:-}" ] || wait_deadline=$((SECONDS + 5 * $1))
    shift
    until "$@"; do
        [ $SECONDS -lt $wait_deadline ] || return 1
        sleep "${wait_pauses[0]:-0.5}"
        wait_pauses=("${wait_pauses[@]:1}")
    done
}

# eventually SECONDS COMMAND...: waits until it succeeds, and hides its output. The time only ends a
# test that fails.
eventually() {
    wait_until "$@" >/dev/null 2>&1 || fail "did not come true in time: ${*:2}"
}

# field NAME: a text or number of the one JSON object on standard input
field() {
    sed -n "s/.*\"$1\":\"\{0,1\}\([^\",}]*\).*/\1/p" | head -n 1
}

digest() {
    fc "$1" digest --json | field digest
}

same_digest() {
    local first
    first=$(digest "$1")
    shift
    for node in "$@"; do
        [ "$(digest "$node")" = "$first" ] || return 1
    done
}

# Each test locks a block of ports below those that the kernel hands out, so that nobody takes a
# node's port while it restarts.
PORTS_PER_TEST=50
mkdir -p "/tmp/fedcat-test-ports.$UID"
until
    first_port=$((10000 + SRANDOM % 180 * PORTS_PER_TEST))
    exec {port_lock}>>"/tmp/fedcat-test-ports.$UID/$first_port"
    flock --nonblock "$port_lock"
do
    exec {port_lock}>&-
done
last_port_file=$SCRATCH/.port
echo $first_port >"$last_port_file"

# new_port: prints a free port of this test's block
new_port() {
    local port
    port=$(<"$last_port_file")
    while port=$((port + 1)) && (: <"/dev/tcp/127.0.0.1/$port") 2>/dev/null; do :; done
    [ $port -le $((first_port + PORTS_PER_TEST)) ] || fail "a test has $PORTS_PER_TEST ports"
    echo $port | tee "$last_port_file"
}

# start NODE: runs it, on ports that stay its own unless its configuration names others
start() {
    local node=$1 config=$SCRATCH/$1/fedcat.yaml
    while grep -q 'tcp://127.0.0.1:\*' "$config"; do
        sed -i "0,/127.0.0.1:\*/s//127.0.0.1:$(new_port)/" "$config"
    done
    grep -q '^  listen:' "$config" || sed -i "s|^http:.*|&\n  listen: '127.0.0.1:$(new_port)'|" "$config"
    "${PROGRAM[$node]:-$FEDCAT}" run --home "$SCRATCH/$node" 2>>"$SCRATCH/$node.log" &
    PID[$node]=$!
    eventually 60 fc "$node" peers
}

stop() {
    kill -TERM "${PID[$1]}"
    wait "${PID[$1]}" || fail "node $1 did not stop cleanly"
    unset "PID[$1]"
}

kill_hard() {
    kill -KILL "${PID[$1]}"
    wait "${PID[$1]}" 2>/dev/null || true
    unset "PID[$1]"
}

# found NODE...: a charter of three governors, signed by all; nodes of one operator each, admitted
found() {
    local name
    exec 8>&2 2>>"$SCRATCH/found.log"
    for name in alice:FR bruno:IT carla:DE; do
        "$FEDCAT" key new governor --out "$SCRATCH/${name%%:*}.key" >/dev/null
    done
    "$FEDCAT" federation new --name "${FEDERATION:-Test Federation}" --heartbeat 1h \
        --governor "Alice,FR,$SCRATCH/alice.key" --governor "Bruno,IT,$SCRATCH/bruno.key" \
        --governor "Carla,DE,$SCRATCH/carla.key" --key "$SCRATCH/alice.key" \
        --out "$SCRATCH/charter.fcr" --home "$SCRATCH" >/dev/null
    for name in bruno carla; do
        "$FEDCAT" charter sign "$SCRATCH/charter.fcr" --key "$SCRATCH/$name.key" \
            --home "$SCRATCH" >/dev/null
    done
    local bootstrap="$SCRATCH/charter.fcr"
    for name in "$@"; do
        fc "$name" init --listen "tcp://127.0.0.1:*" >/dev/null
        fc "$name" join "$bootstrap" >/dev/null
        admit "$name"
        if [ "$bootstrap" = "$SCRATCH/charter.fcr" ]; then
            first=$name
            start "$name"
            eventually 30 has_endpoint "$name"
            bootstrap="$SCRATCH/bootstrap.json"
            fc "$name" bootstrap --out "$bootstrap"
        else
            fc "$first" submit "$SCRATCH/$name.cert" >/dev/null
        fi
    done
    exec 2>&8
}

has_endpoint() {
    fc "$1" bootstrap | grep -q '"endpoint"'
}

# admit NODE: its operator applies, two governors sign, the node takes the certificate in
admit() {
    local node=$1
    fc "$node" apply --name "${LEGAL[$node]:-Operator of $node}" --country DE --url "https://$node.example" \
        --federation "$SCRATCH/charter.fcr" --out "$SCRATCH/$node.app" >/dev/null
    "$FEDCAT" admit "$SCRATCH/$node.app" --records "$SCRATCH/charter.fcr" \
        --key "$SCRATCH/alice.key" --key "$SCRATCH/bruno.key" --out "$SCRATCH/$node.cert" \
        --home "$SCRATCH" >/dev/null
    fc "$node" submit "$SCRATCH/$node.cert" >/dev/null
}

# offer DIRECTORY NAME [TEXT]: a document
offer() {
    mkdir -p "$1"
    cat >"$1/$2.json" <<END
{"@context": ["https://www.w3.org/ns/credentials/v2"],
 "id": "https://offers.example/$2", "type": ["VerifiableCredential"],
 "issuer": "did:web:offers.example",
 "credentialSubject": {"id": "https://offers.example/$2#subject", "type": "gx:ServiceOffering",
  "gx:name": "Offer $2", "gx:description": "${3:-compute in a nearby region}"}}
END
}
