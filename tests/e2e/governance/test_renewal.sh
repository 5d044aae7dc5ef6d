#!/bin/bash
# Renewal with the recovery key stored elsewhere never creates a second participant, governors are
# warned of duplicates, and placeholders for "no address" stay out of certificates.
. "$(dirname "$0")/../lib.sh"
cd "$SCRATCH" || exit

both=(--key alice.key --key bruno.key)
sign() { fc one review "${both[@]}" "$@"; }
members() { fc one participants --json | jq -s length; }
id_of() { fc one participants --json | jq -r --arg name "$1" 'select(.name == $name) | .participant'; }
has_no_recovery_key() { ! ls "$1"/keys/recovery-* 2>/dev/null || fail "$1 has a new recovery key"; }

found one
page=$(sed -n 's/.*answers at //p' one.log | tail -n 1)
federation=$(fc one status --json | field federation)
join() { fc "$1" join "$page" --federation "$federation" --quiet "${@:2}" </dev/null; }
acme=(--name "Müller & Söhne S.A.R.L." --country FR --url https://mueller.example)

# -- addresses
for address in 0.0.0.0 '[::]:7400' '[:::]' '*' none:7400 tcp://NONE:7400 yes 7400 1.2.3.256 a..b -a.example; do
    refused 2 "invalid address" join a "${acme[@]}" --address="$address"
done
for address in none No - off ' n/a '; do
    rm -rf a
    join a "${acme[@]}" --address="$address" | grep "keys  feed" >/dev/null
    ! grep -aq tcp:// a/application.fcr || fail "--address $address became an endpoint"
done
fc one applications drop --all >/dev/null 2>&1
expect 2 fc b init --announce tcp://none:7400 2>/dev/null
expect 2 fc one node add "$federation" --endpoint tcp://0.0.0.0:7400 2>/dev/null

# -- renewal: before admission, as a member, and after the feed key was replaced
mv a/keys/recovery-operator.key safe.key
join a "${acme[@]}" >/dev/null
sign --yes >/dev/null
start a
eventually 60 same_digest one a
eventually 60 fc a node
who=$(id_of "${acme[1]}")
renews() { # OPTION...
    [ "$(join a --json "$@" | jq -r .participant)" = "$who" ] || fail "another participant: $*"
    has_no_recovery_key a
}
renews "${acme[@]}"
cp a/application.fcr first-key.fcr
fc one records --out unaware.fcr
fc a recover "$who" --recovery ./safe.key >/dev/null 2>&1
knows_recovery() { fc one participants --json | jq -se 'any(.incarnation == 2)'; }
eventually 60 knows_recovery
renews
# Only governors who are unaware of the recovery are warned, since their certificate has no effect.
fc a apply "${acme[@]}" --participant "$who" --recovery ./safe.key --out second-key.fcr >out
"$FEDCAT" admit second-key.fcr --records unaware.fcr "${both[@]}" --out void.fcr --home . >out 2>err
grep -q "feed key that is not known here" err || fail "no warning: $(cat err)"
for application in first-key second-key; do
    fc one admit $application.fcr "${both[@]}" --out $application.cert >out 2>err
    ! grep "not known here" err || fail "a needless warning about $application"
done
[ "$(fc a init --json | jq -r .participant)" = "$who" ] || fail "init names another participant"
has_no_recovery_key a
refused 4 "--recovery FILE" join a --name "Müller SE"
refused 4 "--recovery FILE" fc a apply "${acme[@]}"
"$FEDCAT" key new recovery -o wrong.key >/dev/null
refused 5 "second participant" join a --recovery ./wrong.key
renews --name "Müller & Söhne SARL" --recovery ./safe.key
fc one admit a/application.fcr "${both[@]}" --submit >/dev/null 2>&1
[ "$(id_of "Müller & Söhne SARL")" = "$who" ] || fail "the renewal did not reach the same participant"
fc one applications drop --all >/dev/null 2>&1

# -- a second node has keys of its own, which must not apply
fc second init >/dev/null 2>&1
fc second join bootstrap.json >/dev/null 2>&1
fc one node add "$(fc second init --json | jq -r .node_key)" 2>/dev/null
fc one records -o records.fcr >/dev/null
fc second submit records.fcr >/dev/null 2>&1
refused 5 "renew on the node that has the feed key" join second --name X --country DE --url https://x.example
refused 5 "second participant" fc second apply --name X --country DE --url https://x.example

# -- hosted participants
printf 'name,country,url\nAlpha,FR,https://alpha.example\n' >hosted.csv
fc one host hosted.csv >/dev/null
mv one/keys/recovery-alpha.example.key .
expect 2 fc one host hosted.csv 2>err
grep -q "recovery-alpha.example.key is missing" err
sign applications.fcr --yes >/dev/null
fc one host hosted.csv | grep -q "0 applying, 1 already admitted"
[ ! -e one/keys/recovery-alpha.example.key ] || fail "host replaced a recovery key"

# -- duplicates
applicant() { # HOME NAME URL
    fc "$1" init >/dev/null 2>&1
    fc "$1" apply --name "$2" --country FR --url "$3" --federation charter.fcr -o "$1.app" >/dev/null
}
applicant name "MUELLER and  Sohne s.a.r.l." https://other.example
applicant url Other "HTTP://www.Alpha.example:80/"
applicant did Another did:web:mueller.example
applicant twin1 "Twin AG" https://twin1.example
applicant twin2 "twin A.G." https://twin2.example
applicant honest "Müller Logistik" https://alpha.example/logistik
before=$(members)
# A mistyped answer at the prompt chooses nothing.
printf '%s\n' "1 x" none | python3 -c 'import pty, sys; pty.spawn(sys.argv[1:])' \
    "$FEDCAT" review honest.app "${both[@]}" --home one >out
[ "$(grep -c "Sign which" out)" = 2 ] || fail "$(cat out)"
[ "$(members)" = "$before" ] || fail 'the answer "none" signed an application'
expect 3 sign name.app url.app did.app twin1.app twin2.app honest.app --yes --json >out 2>err
[ "$(jq -c '[.items[] | [.signed, (.duplicates[] | split(" \"")[0])]]' out)" = \
    '[[false,"same name as the member"],[false,"same URL as the member"],[false,"same URL as the member"],[false,"same name as the applicant"],[false,"same name as the applicant"],[true]]' ] ||
    fail "$(cat out)"
[ "$(members)" = $((before + 1)) ] || fail "--yes admitted a duplicate"
sign url.app --only "$(jq -r '.items[1].id' out)" | grep "WARNING: possible duplicate" >/dev/null
[ "$(members)" = $((before + 2)) ] || fail "--only did not sign"
expect 5 fc one admit name.app "${both[@]}" --out name.cert --submit </dev/null >/dev/null 2>err
grep -q "may be a duplicate: same name" err
[[ ! -e name.cert && $(members) = $((before + 2)) ]] || fail "admit has signed a duplicate in a script"

# -- the records file, for a governor without a node
fc desk records "$page" --federation "$federation" -o fetched.fcr --json | jq -e ".participants == $(members)" >/dev/null
refused 5 "not those of the federation" fc desk records "$page" --federation "$who" -o other.fcr
refused 4 "no node found.*--home)$" fc desk takedown Other urn:entry --reason Spam
refused 4 "no node found.*--home)$" fc desk rules private on
refused 4 "no node found.*with --records$" fc desk revoke Other --remove
fc desk revoke Other --remove --records fetched.fcr --key alice.key -o removal.fcr >/dev/null 2>err
! grep -q "out of date" err || fail "$(cat err)"
fc desk review removal.fcr --records records.fcr -o signed.fcr >/dev/null 2>err
grep -q "records.fcr is out of date" err
fc one rules private on --key alice.key -o private.fcr >/dev/null
fc desk cosign private.fcr --records fetched.fcr --key carla.key >/dev/null 2>err
! grep -q "out of date" err || fail "$(cat err)"
touch -d '20 days ago' fetched.fcr
fc desk cosign removal.fcr --records fetched.fcr --key carla.key >/dev/null 2>err
grep -q "fetched.fcr is .* old" err
fc one submit removal.fcr >/dev/null
refused 5 "decisions that this node lacks" fc second records -o fetched.fcr
