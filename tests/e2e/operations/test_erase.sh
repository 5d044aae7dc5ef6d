#!/bin/bash
# Deleted and taken-down text leaves every file of a home, on command and on schedule, while the nodes
# run.
. "$(dirname "$0")/../lib.sh"
here=$(cd "$(dirname "$0")/.." && pwd)

traces() { # DIRECTORY WORD
    python3 "$here/find_word.py" "$SCRATCH/$1" "$2" | xargs
}
has_trace() { # DIRECTORY WORD PATTERN: a file whose name matches has the word
    traces "$1" "$2" | grep -q "$3" || fail "the test left no $2 in $1/$3"
}
is_clean() { # DIRECTORY WORD
    [ -z "$(traces "$1" "$2")" ]
}
clean() { # DIRECTORY WORD
    is_clean "$@" || fail "$2 is still in $1: $(traces "$@")"
}
publish() { # NODE NAME TEXT
    offer "$SCRATCH/docs" "$2" "$3"
    fc "$1" publish "$SCRATCH/docs/$2.json" >/dev/null 2>>"$SCRATCH/publish.log"
}
holds() { # NODE NAME
    fc "$1" get "https://offers.example/$2" >/dev/null 2>&1
}
lacks() {
    ! holds "$@"
}
erasure_has() { # NODE PATTERN
    fc "$1" status --json | grep -o '"erasure":{[^}]*}' | grep -q "$2"
}
metric_is() { # NODE NAME VALUE
    local site
    site=$(sed -n 's/.*answers at //p' "$SCRATCH/$1.log" | tail -n 1)
    curl -fsS "$site/metrics" | grep -x "$2 $3" >/dev/null
}

found one two
start two
erasure_has one '"last_pass":null.*"overdue":false' || fail "a new node's status"
publish one kept Keepmann
publish one deleted Erasemann

# a retired counter, a set-aside store, and a current counter whose last delta is taken down
fc one recover "Operator of one" --recovery operator >/dev/null 2>&1
publish one withheld Courtmann
eventually 60 holds two withheld
fc two backup "$SCRATCH/backup" 2>/dev/null
stop two
fc two restore "$SCRATCH/backup" --force >"$SCRATCH/out" 2>&1
grep -q 'move it out' "$SCRATCH/out" || fail "no warning: $(cat "$SCRATCH/out")"
start two
fc one takedown "Operator of one" https://offers.example/withheld --reason "court order" \
    --key "$SCRATCH/alice.key" --key "$SCRATCH/bruno.key" --out "$SCRATCH/down.fcr" >/dev/null 2>&1
fc one submit "$SCRATCH/down.fcr" >/dev/null 2>&1
fc one delete https://offers.example/deleted >/dev/null
eventually 60 lacks two deleted
eventually 60 lacks two withheld

# what harvests, applicants and crashes leave
source=$SCRATCH/two/sources/portal
mkdir -p "$source/pages" "$SCRATCH"/two/{applications,forwarding/drafts,store.restore}
echo '{"harvests":[{"entries":7,"failed":[{"entry":"x","error":"Erasemann"}]}]}' >"$source/report.json"
expired=$SCRATCH/two/applications/$(printf '%064d' 1).fcr
for file in "$source"/{pages/1,pages/2.aB3dEf,report.json.aB3dEf} "$expired"{,.aB3dEf} \
    "$SCRATCH"/two/{store.restore/data.mdb,to-sign.fcr.aB3dEf,"forwarding/drafts/${expired##*/}.aB3dEf"}; do
    echo Erasemann >"$file"
    touch -d '31 days ago' "$file"
done
touch -d '31 days ago' "$SCRATCH/two/to-sign.fcr.backup"

# a backup has no removed text, although the store still does
has_trace two Erasemann '\<store/'
fc two backup "$SCRATCH/fresh" 2>/dev/null
clean fresh Erasemann
clean fresh Courtmann
has_trace fresh Keepmann data.mdb

has_trace one Erasemann 'retired-1.count'
has_trace one Courtmann 'operator.key.count'
has_trace two Erasemann 'store\.[0-9]'
fc two erase --scheduled >/dev/null
has_trace two Erasemann 'store\.[0-9]' # the schedule gives the operator time to move it
for node in one two; do
    fc $node erase --json | grep -q '"complete":true' || fail "$node: incomplete"
    clean $node Erasemann
    clean $node Courtmann
    holds $node kept || fail "$node lost an entry"
    erasure_has $node '"last_pass":"2.*"overdue":false' || fail "$node: no pass in the status"
done
grep -q '"entries":7,"failed":\[\],"details_erased":true' "$source/report.json" || fail "the report"
[ -e "$SCRATCH/two/to-sign.fcr.backup" ] || fail "the operator's copy was deleted"

# the key goes on after kill -9, and a stopped node can be erased
publish one last Lastmann
fc one erase >/dev/null
kill_hard one
publish one after Aftermann
fc one delete https://offers.example/after >/dev/null
fc one erase >/dev/null
clean one Aftermann

# a rewritten store can be read, and a rewritten backup restored
mkdir "$SCRATCH/rewritten"
cp -a "$SCRATCH/one/keys" "$SCRATCH/rewritten"
fc rewritten restore "$SCRATCH/fresh" >/dev/null 2>&1 || fail "the backup was refused"
rm -f "$SCRATCH/rewritten/restored"
for node in one rewritten; do
    fc $node search Keepmann | grep Keepmann >/dev/null || fail "$node: the index lost a word"
    fc $node verify >/dev/null || fail "$node: the rewritten store does not verify"
    fc $node get https://offers.example/kept | cmp - "$SCRATCH/docs/kept.json"
done

# a counter keeps a version that the store lacks, and so does a set-aside store
fc one backup "$SCRATCH/older" 2>/dev/null
publish one newest Newmann
fc one restore "$SCRATCH/older" --force >/dev/null 2>&1
expect 3 fc one erase >/dev/null 2>"$SCRATCH/err"
grep -q 'count0: holds the last signed version' "$SCRATCH/err" || fail "$(cat "$SCRATCH/err")"
grep -q 'may be the only copy' "$SCRATCH/err" || fail "$(cat "$SCRATCH/err")"
rm -f "$SCRATCH/one/restored"
publish one next Nextmann
holds one newest || fail "the counter lost its delta"

# an erased version is never signed again
fc one backup "$SCRATCH/old" 2>/dev/null
publish one only Onlymann
fc one erase >/dev/null
cp -a "$SCRATCH/one" "$SCRATCH/copy"
fc copy restore "$SCRATCH/old" --force >/dev/null 2>&1
rm -f "$SCRATCH/copy/restored"
expect 5 fc copy publish --force=unconfirmed "$SCRATCH/docs/after.json" >/dev/null 2>&1

# offline signing keeps only the last file's documents
mkdir "$SCRATCH/offline"
mv "$SCRATCH"/one/keys/feed-operator.key{,.count0,.count1} "$SCRATCH/offline"
sign_offline() { # ARGUMENTS OF PREPARE...
    fc one prepare -p "Operator of one" "$@" --out "$SCRATCH/prepared" --quiet
    fc nowhere sign "$SCRATCH/prepared" --key "$SCRATCH/offline/feed-operator.key" \
        --out "$SCRATCH/signed" --quiet
    fc one submit "$SCRATCH/signed" >/dev/null 2>&1
}
offer "$SCRATCH/docs" far Farmann
sign_offline "$SCRATCH/docs/far.json"
has_trace offline Farmann count
sign_offline --delete https://offers.example/far
clean offline Farmann
mv "$SCRATCH"/offline/* "$SCRATCH/one/keys"

# the schedule: overdue while a pass fails, and complete once the cause is gone
echo 'erase_within: 2s' >>"$SCRATCH/one/fedcat.yaml"
cp -a "$SCRATCH/old" "$SCRATCH/one/my-backup"
start one
eventually 60 erasure_has one '"overdue":true,"problem":"my-backup: '
metric_is one fedcat_erasure_overdue 1 || fail "the metric does not say overdue"
rm -r "$SCRATCH/one/my-backup"
eventually 60 fc one delete https://offers.example/only
eventually 60 is_clean one Onlymann
eventually 60 erasure_has one '"problem":null'
eventually 60 same_digest one two
fc one verify >/dev/null
