#!/bin/bash
# A charter dispute must not let a group gain a reader whom a pin may expel: reading cannot be undone.
. "$(dirname "$0")/../lib.sh"

cd "$SCRATCH" || exit
for name in old new rival; do fc solo key new governor -o $name.key >/dev/null; done
cp old.key stolen.key
fc solo setup --federation Test --name Solo --country FR --url https://solo.example \
    --address none --governor-name Old --key old.key >/dev/null
host() { # NAME GOVERNOR
    printf 'name,country,url\n%s,FR,https://%s.example\n' "$1" "$1" >hosted.csv
    fc solo host hosted.csv -o "$1.fcr" >/dev/null
    fc solo admit "$1.fcr" --key "$2.key" --submit -o "$1.cert" >/dev/null
    fc solo reading-key new --as "$1.example" >/dev/null
}
restrict() { # NAME
    echo "{\"id\": \"urn:$1\", \"name\": \"$1\"}" | fc solo publish - --for members >/dev/null
}
reads() { # READER NAME: its exit status
    fc solo get --reader "$1" "urn:$2" >/dev/null 2>&1
}
draft() { # GOVERNOR KEY
    fc solo charter rotate --add "$1,FR,$1.key" --drop Old --key "$2.key" --key "$1.key" \
        --allow-rival -o "$1.charter" >/dev/null
}

host loyal old
host expelled old
draft new old
draft rival stolen
fc solo submit new.charter >/dev/null
fc solo revoke expelled --freeze --reason test --key new.key --submit -o revocation.fcr >/dev/null
restrict before
expect 4 reads expelled before

# The rival takes the revocation out of force, and lets the old governor admit again.
fc solo submit rival.charter --allow-rival >/dev/null
fc solo status --json | jq -e .disputed >/dev/null
host backdated stolen
restrict during
for name in before during; do
    reads loyal $name
    expect 4 reads expelled $name
    expect 4 reads backdated $name
done

# Those whom the pinned charter keeps read again.
fc solo charter pin "$(fc solo show rival.charter --json | jq -r '.[] | select(.type == "charter").hash')"
fc solo group refresh >/dev/null
reads expelled during
