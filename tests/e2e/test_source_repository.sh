#!/bin/bash
# Repositories that speak OAI-PMH as sources: their best form, pieces, changes, deletions and errors.
here=$(cd "$(dirname "$0")" && pwd)
. "$here/lib.sh"

repository() { # NAME MODE: its address is in $address
    mkdir -p "$SCRATCH/$1"
    echo "$2" >"$SCRATCH/$1/mode"
    python3 "$here/serve_repository.py" "$SCRATCH/$1" &
    # shellcheck disable=SC2034 # lib.sh ends them
    PID[$1]=$!
    eventually 30 test -s "$SCRATCH/$1/port"
    address=http://127.0.0.1:$(cat "$SCRATCH/$1/port")
}
says() { # WORDS COMMAND...: its output has them
    local words=$1
    shift
    "$@" >"$SCRATCH/out" 2>&1 || true
    grep -q -- "$words" "$SCRATCH/out" || fail "no \"$words\": $* said $(cat "$SCRATCH/out")"
}
is() { # NAME RESULT: of its last harvest
    fc solo source list --json | grep "\"name\":\"$1\"" | grep -q "\"result\":\"$2\""
}

found solo

# from a portal's front page; DCAT before Dublin Core; as many pieces as there are
repository data ''
for i in $(seq 25); do echo "set-$i 2024-05-01 Data & more $i"; done >"$SCRATCH/data/records"
says '25 entries, 6 pages' "$FEDCAT" source check "$address" --any-address
fc solo source add "$address/oai" --name data --any-address >/dev/null 2>&1
eventually 60 is data good
fc solo get https://repo.example/set/set-7 | grep -q 'Data & more 7' || fail "not as it is there"

# then only what changed since the day before, deletions among it
today=$(date -u +%F)
sed -i "s/^set-3 .*/set-3 $today renewed/; s/^set-4 .*/set-4 $today -/; \$a set-26 $today new" "$SCRATCH/data/records"
: >"$SCRATCH/data/asked"
says '1 new, 1 changed, 23 unchanged, 1 deleted' fc solo source run data
grep 'ListRecords' "$SCRATCH/data/asked" | grep -v 'from=' && fail "all of it was asked for again"
says '0 new, 0 changed, 25 unchanged, 0 deleted' fc solo source run data

# errors are said in its own words, and a list that it has forgotten is begun anew
echo refuses >"$SCRATCH/data/mode"
refused 2 'the repository reports cannotDisseminateFormat: not today' fc solo source run data
echo expired >"$SCRATCH/data/mode"
refused 1 'badResumptionToken: it has expired; the next harvest restarts from the beginning' fc solo source run data --anew
echo >"$SCRATCH/data/mode"
says '0 new, 0 changed, 25 unchanged, 0 deleted' fc solo source run data

# one that has Dublin Core alone and tells of no deletions: what it lists no longer is gone
repository old forgets
for i in $(seq 12); do echo "oai:repo.example:$i 2024-05-01 Thesis $i"; done >"$SCRATCH/old/records"
fc solo source add "$address/oai?verb=Identify" --name old --any-address >/dev/null 2>&1
eventually 60 is old good
fc solo get oai:repo.example:7 >"$SCRATCH/record"
for words in 'Thesis 7' 'Ada & Co' landingPage 'dcat:Dataset'; do
    grep -q "$words" "$SCRATCH/record" || fail "no $words: $(cat "$SCRATCH/record")"
done
sed -i 5d "$SCRATCH/old/records"
says '0 new, 0 changed, 11 unchanged, 1 deleted' fc solo source run old
