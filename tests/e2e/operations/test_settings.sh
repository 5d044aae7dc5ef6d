#!/bin/bash
# Settings mean what they say: `run --check` refuses what would not work, a start only warns of what
# earlier releases allowed, relative paths start at the home, and new TLS files need no reload.
# shellcheck disable=SC2016 # $a is a command of sed
. "$(dirname "$0")/../lib.sh"
cd "$SCRATCH" || exit
FEDCAT=$(realpath "$(command -v "$FEDCAT")")

port=$(new_port)
founder=(--federation Example --name Solo --country DE --url https://solo.example --address "127.0.0.1:$(new_port)")
refused 2 'invalid port or address' fc solo setup "${founder[@]}" --http 70000 </dev/null
fc solo setup "${founder[@]}" --http "$port" </dev/null >/dev/null 2>&1
grep -qx "  listen: '127.0.0.1:$port'" solo/fedcat.yaml || fail "--http is not in the file"
cp solo/fedcat.yaml good.yaml
configure() { sed "$1" good.yaml >solo/fedcat.yaml; }
under_http() { printf '%s' "s|^http:|http:\n  $1|"; }
tls=$(under_http 'tls_certificate: tls.pem\n  tls_key: tls.key')
issue() { # FOLDER NAME
    openssl req -x509 -newkey ed25519 -nodes -days 90 -subj "/CN=$2" -keyout "$1/tls.key" -out "$1/tls.pem" 2>/dev/null
}
check_in() { (cd "$1" && fc solo run --check); }
rejects() { # EDIT WORDS
    configure "$1"
    ! check_in / 2>out || fail "the check accepts $1"
    grep -q -- "$2" out || fail "no \"$2\" for $1: $(cat out)"
}

mkdir other solo/roots solo/contexts
issue solo first
issue other other
cp solo/tls.pem solo/roots
echo '{"@type": "Offer", "permission": [{"action": "use"}]}' >solo/policy.json
for edit in "$tls" "$(under_http 'dsp_default_policy: policy.json')" '$a credential_roots: roots' '$a contexts: contexts' \
    '$a outbound_proxy: proxy.example:3128\nno_proxy: ".example.org, 10.0.0.0/8,[::1]:80"'; do
    configure "$edit"
    check_in / 2>out || fail "$edit is refused: $(cat out)"
    [ "$(wc -l <out)" = 1 ] || fail "$edit is warned of: $(cat out)"
done

# A relative path never means the working directory.
configure "$(under_http 'tls_certificate: other/tls.pem\n  tls_key: other/tls.key')"
! check_in . 2>out || fail "a file in the working directory is used"
grep -q "solo/other/tls.pem" out || fail "the path is not named: $(cat out)"

rejects "$(under_http "tls_certificate: tls.pem\n  tls_key: $SCRATCH/other/tls.key")" 'is not the key of'
rejects "$(under_http 'tls_certificate: policy.json\n  tls_key: tls.key')" 'has no certificate'
rejects 's/^operator: .*/operator: solo/' 'operator: there is no keys/feed-solo.key'
rejects '$a http.threads: 3' 'write threads indented under http:'
rejects '$a colour: red\n  webhook: "https://chat.example/s3cret"' 'not YAML'
! grep -q s3cret out || fail "the webhook's URL is shown"
rejects '$a contexts: nowhere' 'contexts: .*No such file'
rejects '$a contexts: policy.json' 'contexts: .*Not a directory'
rejects '$a outbound_proxy: "htp://proxy.example"' 'outbound_proxy is not'
rejects '$a outbound_proxy: "http://user:s3cret@proxy example"' 'outbound_proxy is not'
! grep -q s3cret out || fail "the proxy's password is shown"
rejects '$a no_proxy: "a.example;b.example"' 'no_proxy: "a.example;b.example"'
rejects '$a sparql: {update: "http://127.0.0.1:1/", token_file: none}' 'sparql.token_file: cannot use none'
rejects '$a notify: {listen: "ipc://nowhere/socket"}' 'notify.listen: cannot create'
rejects "$(under_http 'sign_in: {read: true, oidc: {issuer: "https://id.example", client_id: a, client_secret_file: none}}')" \
    'client_secret_file: '
rejects "s|^  listen: .*|  listen: '192.0.2.1:$port'|" 'http.listen: 192.0.2.1'
rejects "s|tcp://\*:[0-9]*|tcp://127.0.0.1:$port|" 'http.listen: .*already in use'

# A port from the environment that is in use, and a setting that cannot take effect.
busy=$(new_port)
python3 -m http.server --bind 127.0.0.1 --directory solo/contexts "$busy" >/dev/null 2>&1 &
PID["other"]=$!
eventually 60 curl -sf "http://127.0.0.1:$busy/"
configure '/^  listen:/d'
FEDCAT_HTTP_LISTEN=127.0.0.1:$busy refused 2 "FEDCAT_HTTP_LISTEN: 127.0.0.1:$busy" fc solo run --check
echo 'contexts: nowhere' >>solo/fedcat.yaml
FEDCAT_HTTP_LISTEN=127.0.0.1:$busy "$FEDCAT" run --home solo 2>solo.log &
PID["solo"]=$!
eventually 60 fc solo peers
grep -q "warning FEDCAT_HTTP_LISTEN: 127.0.0.1:$busy is in use" solo.log || fail "the port is replaced silently"
condition() { fc solo status --json | jq -se --arg name "$1" "[.[0].conditions[] | select(.name == \$name).count] | add // 0 == $2"; }
condition setting_unusable 2 >/dev/null || fail "$(fc solo status)"
stop solo

# A renewed certificate is served, without taking in a fedcat.yaml that is being edited.
configure "$tls"
(cd / && exec "$FEDCAT" run --home "$SCRATCH/solo" 2>"$SCRATCH/solo.log") &
PID["solo"]=$!
serves() { openssl s_client -connect "127.0.0.1:$port" </dev/null 2>/dev/null | grep "subject=CN *= *$1" >/dev/null; }
eventually 60 serves first
check_in / 2>out || fail "the running node's own ports are refused: $(cat out)"
rejects "s|^  listen: .*|  listen: '127.0.0.1:$busy'|" 'http.listen: .*already in use'
rejects "s|^  listen: .*|  listen: '$(sed -n 's|.*tcp://\*\(:[0-9]*\).*|0.0.0.0\1|p' good.yaml)'|" 'http.listen: .*already in use'
configure "$tls"
echo 'half a line' >>solo/fedcat.yaml
cp other/tls.pem solo
eventually 30 condition tls_files_unusable 1
serves first || fail "a certificate without its key replaced the old one"
cp other/tls.key solo
eventually 30 serves other
{ condition tls_files_unusable 0 && condition config_reload_failed 0; } >/dev/null || fail "$(fc solo status)"
configure "$tls"
kill -HUP "${PID[solo]}"
eventually 30 grep -q 'configuration reloaded' solo.log
serves other || fail "a reload after the renewal lost the certificate"
stop solo
