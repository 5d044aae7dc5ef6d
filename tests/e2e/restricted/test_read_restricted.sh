#!/bin/bash
# search, get and list with --reader, with and without a running node; status, erasure and backups
# of a private view.
. "$(dirname "$0")/../lib.sh"
here=$(cd "$(dirname "$0")/.." && pwd)
reader=(--reader "Operator of one")
secret=https://offers.example/secret

traces() { # DIRECTORY WORD
    python3 "$here/find_word.py" "$SCRATCH/$1" "$2" | xargs
}
publish() { # NAME TEXT OPTION...
    offer "$SCRATCH/docs" "$1" "$2"
    fc one publish "${@:3}" "$SCRATCH/docs/$1.json" >/dev/null 2>>"$SCRATCH/publish.log"
}
prints() { # PATTERN COMMAND...
    fc one "${@:2}" >"$SCRATCH/out"
    grep -q -- "$1" "$SCRATCH/out" || fail "${*:2} lacks $1: $(cat "$SCRATCH/out")"
}
view_holds() { # ENTRIES
    fc one status --json | grep "\"private_views\":\[{[^}]*\"entries\":$1," >/dev/null
}
check_reading() {
    prints '^1 of 3 entries' search Zebramann "${reader[@]}"
    prints 'active, restricted' search Zebramann "${reader[@]}"
    prints '"restricted":true' search Zebramann --json "${reader[@]}"
    prints '^0 of 1 entries' search Zebramann
    prints "restricted .*$secret" list --long "${reader[@]}"
    prints "offers.example/open" list "${reader[@]}"
    prints '"restricted":true' get "$secret" --json "${reader[@]}"
    prints '^restricted' get "$secret" --about "${reader[@]}"
    prints Openmann get https://offers.example/open "${reader[@]}"
    fc one get "$secret" "${reader[@]}" | cmp - "$SCRATCH/docs/secret.json"
    ! fc one get "$secret" 2>/dev/null || fail "get without --reader"
    [[ $(fc one list) != *"$secret"* ]] || fail "list without --reader"
    prints 'Operator of one reads 2 entries' status
}

found one
publish open Openmann
! fc one list "${reader[@]}" >/dev/null 2>"$SCRATCH/err" || fail "a reader without a key"
grep -q 'no usable reading key' "$SCRATCH/err" || fail "$(cat "$SCRATCH/err")"
fc one reading-key new >/dev/null 2>&1
publish secret Zebramann --for members
publish second Erasemann --for members
eventually 60 view_holds 2
check_reading
fc one get "$secret" "${reader[@]}" --out "$SCRATCH/copy.json"
[ "$(stat -c %a "$SCRATCH/copy.json")" = 600 ] || fail "others can read the copy"
fc one backup "$SCRATCH/backup" >/dev/null 2>&1
[ -z "$(traces backup Zebramann)" ] || fail "opened text in a backup"

kill_hard one
fc one reindex >/dev/null 2>&1
check_reading
start one
fc one reindex >/dev/null 2>&1
prints '^1 of 3 entries' search Zebramann "${reader[@]}"

[[ $(traces one Erasemann) = *views/* ]] || fail "the view has no text to erase"
fc one delete https://offers.example/second >/dev/null
fc one erase >/dev/null
[ -z "$(traces one Erasemann)" ] || fail "a running node left $(traces one Erasemann)"
stop one
fc one delete "$secret" >/dev/null
fc one erase >/dev/null
[ -z "$(traces one Zebramann)" ] || fail "a stopped node left $(traces one Zebramann)"

start one
eventually 60 view_holds 0
rm "$SCRATCH"/one/keys/reading-*.key
eventually 60 rmdir "$SCRATCH/one/views"
stop one
! grep -i 'zebramann\|erasemann' "$SCRATCH/one.log" || fail "opened text in the log"
