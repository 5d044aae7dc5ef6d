#!/bin/bash
# A connector that accepts each token once is harvested with a token service or a token command.
here=$(cd "$(dirname "$0")/.." && pwd)
. "$here/lib.sh"

mock=$SCRATCH/mock
mkdir "$mock"
mode() {
    echo "$*" >"$mock/mode"
    : >"$mock/asked"
}
mode
python3 "$here/serve_dcp.py" "$mock" &
# shellcheck disable=SC2034 # lib.sh ends it
PID[mock]=$!
eventually 30 test -s "$mock/port"
host=http://127.0.0.1:$(cat "$mock/port")

says() { # WORDS COMMAND...: its output has them, and no secret
    local words=$1
    shift
    "$@" >"$SCRATCH/said" 2>&1 || true
    grep -q -- "$words" "$SCRATCH/said" || fail "no \"$words\": $* said $(cat "$SCRATCH/said")"
    ! grep -E 's3cr3t|t0ken' "$SCRATCH/said" || fail "$* shows a secret"
}
check() {
    "$FEDCAT" source check "$host/dsp" --any-address "$@"
}
asked() { # COUNT PATTERN
    [ "$(grep -c -- "$2" "$mock/asked")" = "$1" ] || fail "not $1 of $2: $(cat "$mock/asked")"
}
entries() {
    fc solo list --json | { grep -o '"key"' || true; } | wc -l
}

cd "$SCRATCH" || exit
printf '\xef\xbb\xbf%s\r\n' 's3cr3t +&=%:word' >secret
echo s3cr3t-but-wrong >wrong
client=(--token-url "$host/token" --client-id did:web:consumer.example --client-secret-file secret)
audience=(--audience did:web:provider.example)
dcp=("${client[@]}" "${audience[@]}" --bearer-access-scope 'vc.type:Membership:read other:read')
cat >'get token' <<END
#!/bin/sh
printf '%s\n' "\$@" >"$SCRATCH/arguments"
curl -sf "$host/token" -d grant_type=client_credentials -d client_id=did:web:consumer.example \\
    --data-urlencode 'client_secret=s3cr3t +&=%:word' -d audience=did:web:provider.example \\
    -d bearer_access_scope=read | jq -r .access_token
END
chmod +x 'get token'

# one token is not enough
./'get token' >token
says 'rejected the token.*--token-url' check --token-file token

# every request has a token of its own: discovery, pages and retries
mode busy
says '120 entries, 4 pages' check "${dcp[@]}"
asked 1 '^503'
asked 0 '^40[01]'
mode offset oauth
says '120 entries, 4 pages' check "${client[@]}" "${audience[@]}" --scope catalogue
asked 0 '^40[01]'

# the endpoint of one version leads to its connector, but a mistyped one does not
mode
says '120 entries' "$FEDCAT" source check "$host/dsp/2025-1/" --any-address "${dcp[@]}"
says 'no catalogue was found' "$FEDCAT" source check "$host/dsp/2052-1" --any-address

# errors name the cause
says 'invalid_client.*--client-secret-file' check "${dcp[@]}" --client-secret-file wrong
says 'invalid_request.*--audience' check "${client[@]}"
says 'rejected the token: check --audience' check "${dcp[@]}" --audience did:web:other.example
says 'client secret file .*/absent' check "${dcp[@]}" --client-secret-file absent
mode # without a DCP scope the secret is tried in a header once, then in the form
says 'rejected the token' check "${client[@]}" "${audience[@]}"
asked 1 '^400 POST /token'
mode expired
says 'rejected the token' check "${dcp[@]}"
mode
says 'redirects are not followed' check "${dcp[@]}" --token-url "$host/moved"
asked 0 /token
says 'token command cannot be started' check --token-command ./absent
says 'did not return a token on a single line' check --token-command 'printf "t0ken\nX: y"'
says 'requires --client-id' check --token-url "$host/token"
says 'require --token-url' check "${audience[@]}"
says 'mutually exclusive' check "${dcp[@]}" --token-command true

# a password in the URL has no token file to renew
found solo
stop solo
says 'rejected the user name and password' \
    fc solo source add "http://me:s3cr3t@${host#http://}/dsp" --any-address --no-public
says 'rejected the user name and password' \
    fc solo source check "http://me:s3cr3t@${host#http://}/dsp" --any-address

# with --no-public, what needs a token is not published
fc solo source add "$host/dsp" --name edc --any-address "${dcp[@]}" --no-public >/dev/null 2>&1
says 'held back 120 entries' fc solo source run edc
# shellcheck disable=SC2016 # no shell may expand it
command='"./get token" $HOME;s3cr3t "a b"'
fc solo source add edc --token-command "$command" >/dev/null 2>&1
says 'held back 120 entries' fc solo source run edc
# shellcheck disable=SC2016
[ "$(cat arguments)" = $'$HOME;s3cr3t\na b' ] || fail "its arguments were $(cat arguments)"
[ "$(entries)" = 0 ] || fail "private offers were published"

# a backup has no command, and its source waits
fc solo backup "$SCRATCH/backup" >/dev/null 2>&1
jq -e '.paused and .token == null' backup/sources/edc/source.json >/dev/null || fail "it would run"

# the running node harvests it; a token that fails before a guessed page deletes nothing
fc solo source add edc "${dcp[@]}" --public >/dev/null 2>&1
start solo
published() {
    [ "$(entries)" = 120 ]
}
eventually 60 published
eventually 60 fc solo source run edc
for _ in 1 2; do
    mode offset brief
    says 'token service refused' fc solo source run edc --max-delete 100%
done
published || fail "$(entries) entries are left"

fc solo backup "$SCRATCH/backup2" >/dev/null 2>&1
jq -e '.token.client_secret_file == $path' --arg path "$(pwd -P)/secret" \
    backup2/sources/edc/source.json >/dev/null || fail "the backup lacks the token service"
node=$(sed -n 's/.*answers at //p' solo.log | tail -n 1)
curl -sf "$node/v1/sources" "$node/v1/sources/edc" "$node/sources/edc" >api
! grep -E 'consumer.example|/token|/secret' api || fail "the API shows the token settings"
! grep -rlE 's3cr3t|t0ken' solo backup backup2 api ./*.log || fail "a secret was written"
