#!/bin/bash
# A node crashes and its journal is damaged. Every command says so, verify --repair goes back to the
# last good commit, the node signs nothing until a peer has sent what was lost, and then goes on.
. "$(dirname "$0")/../lib.sh"
store=$SCRATCH/one/store

put() { # NODE NAME
    offer "$SCRATCH/docs/$2" "$2"
    fc "$1" publish "$SCRATCH/docs/$2" --quiet "${@:3}" >/dev/null
}
has() { fc "$1" get "https://offers.example/$2"; }
epoch() {
    curl -sf "$(sed -n 's/.*answers at //p' "$SCRATCH/one.log" | tail -n 1)/v1/changes" |
        jq -er '.cursor | split(".")[0]'
}
names_journal() {
    refused 1 "one/store/journal: .*fedcat repair" fc one "$@"
}
repair() {
    fc one verify --repair >"$SCRATCH/repaired"
    grep -q '^store/journal was damaged' "$SCRATCH/repaired" || fail "$(cat "$SCRATCH/repaired")"
    fc one verify >/dev/null || fail "the store is still damaged"
}
flip_in_every_block() {
    python3 - "$store/journal" <<'END'
import pathlib, sys
path = pathlib.Path(sys.argv[1])
journal = bytearray(path.read_bytes())
for at in range(100, len(journal), 4096):
    journal[at] ^= 1
path.write_bytes(journal)
END
}

found one two
start two
put one early
eventually 60 has two early
old_epoch=$(epoch)
kill -STOP "${PID[one]}"
cp "$store/data.mdb" "$SCRATCH/early.mdb"
kill -CONT "${PID[one]}"
for name in late1 late2 late3; do put one $name; done
put two theirs
eventually 60 has one theirs
put one last
eventually 60 has two last
kill_hard one
stop two
cp -a "$store" "$SCRATCH/crashed"

# If the data file is complete, nothing is lost with the journal.
for damage in flip_in_every_block "truncate -s 0 $store/journal" "rm $store/journal"; do
    $damage
    names_journal verify
    repair
    has one last >/dev/null || fail "an entry was lost after: $damage"
    rm -r "$store"
    cp -a "$SCRATCH/crashed" "$store"
done

# The data file lacks the last commits, as after a power cut, and the journal cannot supply them.
cp "$SCRATCH/early.mdb" "$store/data.mdb"
python3 - "$store/journal" <<'END'
import pathlib, sys
path = pathlib.Path(sys.argv[1])
journal = bytearray(path.read_bytes())
starts = [at for at in range(0, len(journal), 4096) if journal[at + 8:at + 12] == bytes(4)]
for at in sorted(starts, key=lambda at: journal[at:at + 8])[:-1]:  # all records but the latest
    journal[at + 200] ^= 1
path.write_bytes(journal)
END
for command in status list digest run reindex; do names_journal $command; done
names_journal search compute
names_journal join "$SCRATCH/bootstrap.json"
names_journal backup "$SCRATCH/backup"
repair
grep -q 'lost .*[0-9] later commits' "$SCRATCH/repaired" || fail "no loss: $(cat "$SCRATCH/repaired")"
grep -q 'own feed is at version 1.[0-9], but its key has signed 1.[0-9]' "$SCRATCH/repaired" ||
    fail "no word of its own feed: $(cat "$SCRATCH/repaired")"
has one early >/dev/null || fail "an entry from before the journal is gone"
! has one late1 2>/dev/null || fail "nothing was rolled back"

counters=$(cat "$SCRATCH"/one/keys/*.count? | sha256sum)
expect 5 put one too-early --force=unconfirmed 2>/dev/null
[ "$(cat "$SCRATCH"/one/keys/*.count? | sha256sum)" = "$counters" ] || fail "something was signed"

start one
eventually 60 grep -q 'cannot sign for .*its key has signed.*fedcat repair' "$SCRATCH/one.log"
start two
[ "$(epoch)" != "$old_epoch" ] || fail "the epoch is the old one"
for name in late1 late2 late3 last theirs; do eventually 60 has one $name; done
put one again
eventually 60 has two again
eventually 60 same_digest one two
for node in one two; do
    fc $node status --json | jq -e '.contested == 0' >/dev/null || fail "$node sees a contested feed"
    fc $node verify >/dev/null || fail "$node is damaged"
done
