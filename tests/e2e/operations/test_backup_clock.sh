#!/bin/bash
# `backup --keep` deletes the backups that were made first, whatever the clock said.
. "$(dirname "$0")/../lib.sh"
cd "$SCRATCH" || exit

fc hub setup --federation Example --name Hub --country FR --url https://hub.example \
    --listen "tcp://127.0.0.1:$(new_port)" </dev/null >/dev/null 2>&1
# next KEEP LABEL DAYS [FILTER]: a backup that says it was made so many days from now
next() {
    local path
    path=$(fc hub backup --keep "$1" series --json --quiet | jq -r .directory)
    jq -c ".label = \"$2\" | .time_ms += $3 * 86400000 | ${4:-.}" "$path/node.json" >edited
    cp edited "$path/node.json"
}
kept() {
    local labels
    labels=$(jq -r .label series/*/node.json | sort | xargs)
    [ "$labels" = "$1" ] || fail "kept $labels instead of $1"
}

# The clock falls behind, so that the newer of two backups seems to be from the future.
next 2 a -1
next 2 b 1
next 2 c 0
kept "b c"
# It has been behind, and then ahead.
next 3 d -400
next 3 e 400
next 3 f 0
kept "d e f"
next 2 g 0
kept "f g"

# Release 0.5 wrote no serial numbers. Either b or c may be its newest backup.
rm -r series
next 9 a -2 'del(.serial)'
next 9 b -1 'del(.serial)'
next 9 c 1 'del(.serial)'
next 2 d 0
kept "b c d"
next 2 e 0
kept "d e"
