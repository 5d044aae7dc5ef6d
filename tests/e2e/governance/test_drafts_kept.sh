#!/bin/bash
# No command overwrites a draft. The new one takes the file's name, and the earlier one is kept.
# shellcheck disable=SC2154 # governance.sh sets the keys
. "$(dirname "$0")/../lib.sh"
. "$(dirname "$0")/../governance.sh"

backups() { find . -name '*.bak' | wc -l; }
# keeps FILE COMMAND...: the command writes FILE again, and says where the earlier draft is now
keeps() {
    cp "$1" earlier.copy
    "${@:2}" >out 2>&1 || fail "$* said: $(cat out)"
    ! cmp -s "$1" earlier.copy || fail "$* did not write its draft to $1"
    kept=$(sed -n 's/.* had an earlier draft.*: kept as //p' out)
    cmp -s "$kept" earlier.copy || fail "$* lost the earlier draft: $(cat out)"
}
keeps_nothing() {
    local before
    before=$(backups)
    "$@" >out 2>&1 || fail "$* said: $(cat out)"
    [ "$(backups)" = "$before" ] || fail "$* made a needless backup: $(cat out)"
}
hosted() { printf 'name,country,url\n%s,FR,https://%s.example\n' "$1" "${1,,}" >hosted.csv; }

exec </dev/null
found hub two three
offer docs one
offer docs two
fc hub publish docs --quiet >/dev/null

# The two proposals are for different sections, so both can be signed as they are.
fc hub rules issuer add "Operator of two" --scheme iso-27001 >/dev/null 2>&1
keeps rule.fcr fc hub rules identity set "Operator of three" --domain three.example
keeps_nothing fc hub rules identity set "Operator of three" --domain three.example
fc hub review "$kept" rule.fcr --yes "${first_governors[@]}" >out 2>&1
fc hub rules issuer list | grep -q "Operator of two" || fail "the first proposal was lost"
keeps_nothing fc hub rules private on # the earlier draft is in force by now

fc hub revoke "Operator of two" --freeze --reason unpaid >/dev/null 2>&1
keeps revocation.fcr fc hub revoke "Operator of three" --remove --reason left
fc hub takedown "Operator of hub" https://offers.example/one --reason order >/dev/null 2>&1
keeps takedown.fcr fc hub takedown "Operator of hub" https://offers.example/two --reason order

hosted Alpha
fc hub host hosted.csv >/dev/null 2>&1
hosted Beta
keeps applications.fcr fc hub host hosted.csv
fc hub admit "$kept" --key ./alice.key >/dev/null 2>&1
keeps certificate.fcr fc hub admit applications.fcr --key ./alice.key

fc hub charter rotate --name Second >/dev/null 2>&1
keeps charter-next.fcr fc hub charter rotate --name Third
keeps_nothing fc hub charter refresh charter-next.fcr

governor=(--governor "Alice,FR,alice.key" --out founding.fcr)
fc hub federation new --name First "${governor[@]}" >/dev/null 2>&1
keeps founding.fcr fc hub federation new --name Second "${governor[@]}"
