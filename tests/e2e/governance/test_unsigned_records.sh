#!/bin/bash
# A stranger cannot store text on a node, as a carry list or as signatures on others' records.
# shellcheck disable=SC2154 # governance.sh sets the keys and hashes
. "$(dirname "$0")/../lib.sh"
. "$(dirname "$0")/../governance.sh"

text="a stranger chose this text."
is_clean() {
    rm -f all.fcr
    fc "$1" records -o all.fcr >/dev/null 2>&1
    ! grep -qa "$text" all.fcr && answers 404 "$1" "/v1/records/$list"
}

found hub shop old
start shop
start old
reaches hub shop old
federation=$(fc hub status --json | jq -r .federation)
by_hand carry federation="$federation" version=2 hashes="$(printf "%05d$text" {1..100})" >list.fcr
list=$(hash_in list.fcr)
by_hand takedown "${first_governors[@]}" federation="$federation" charter="$federation" \
    participant="$(member hub shop .participant)" --padding "$text" >padded.fcr
grep -qa "$text" padded.fcr
post hub list.fcr
post old list.fcr
post old padded.fcr
reaches old hub shop
for node in hub shop old; do
    eventually 60 holds $node takedown 1
    is_clean $node || fail "$node serves a stranger's text"
    ! grep -qra "$text" $node || fail "$node stores a stranger's text"
    eventually 60 answers 200 $node /readyz
done

# A real rotation is not disturbed.
for seed in 1 2 3 4 5; do
    by_hand carry federation="$federation" version=2 hashes="$(printf "%032d" $seed)" >more.fcr
    post hub more.fcr
done
retire_governors shop old
reaches shop hub old

# A client may post a list before its charter.
fc hub charter rotate --name Renamed "${later_governors[@]}" -o third.fcr >/dev/null 2>&1
by_hand carry --like third.fcr >first.fcr
by_hand charter --like third.fcr "${later_governors[@]}" >second.fcr
post hub first.fcr
post hub second.fcr
eventually 60 follows shop "$(hash_in second.fcr)"
