#!/bin/bash
# A federation becomes private, stays so whatever is lost, and becomes public again.
. "$(dirname "$0")/../lib.sh"

cd "$SCRATCH" || exit 1
both=(--key alice.key --key bruno.key --submit --out signed.fcr)

page() { echo "http://$(sed -n "s/^  listen: '\(.*\)'/\1/p" "$1/fedcat.yaml")"; }
answers() { # STATUS NODE [CURL-OPTION...]
    [ "$(curl -s -o /dev/null -w '%{http_code}' "${@:3}" "$(page "$2")/v1/search")" = "$1" ]
}
as() { echo "Authorization: Bearer $(<"$1.token")"; }
said() { grep -q -- "$1" out || fail "no \"$1\" in: $(cat out)"; }
announces() { fc hub nodes --json | jq -se --arg setting "$1" 'any(.private == $setting)' >/dev/null; }
ended() { ! kill -0 "$1" 2>/dev/null; }
put() { offer docs "$1" && fc hub publish "docs/$1.json" >/dev/null 2>&1; }
listen() { # FILE [CURL-OPTION...]: opens an event stream, and sets $stream
    curl -sN -i -H 'Accept: text/event-stream' "${@:2}" "$(page hub)/v1/changes" >"$1" &
    stream=$!
    eventually 60 grep -q '^data:' "$1"
}

found hub shop old
start shop
start old
put first
eventually 60 same_digest hub shop old
eventually 60 answers 200 shop
fc shop backup before >/dev/null 2>&1
fc hub token new anna --role reader >anna.token 2>/dev/null
fc hub token new shop --participant "Operator of shop" --read >shop.token 2>/dev/null
fc hub token new stranger --role applicant >stranger.token 2>/dev/null

fc hub nodes >out 2>&1
said "privacy rule is off"

# The rule closes every node, and the streams that are open.
listen anonymous.events
fc hub rules private on --key alice.key --out on.fcr >/dev/null 2>&1 || [ -s on.fcr ]
fc hub review on.fcr --key bruno.key >out 2>&1 </dev/null || true
said "makes\? the federation private"
answers 200 hub
fc hub cosign on.fcr --key bruno.key --submit >/dev/null 2>&1
answers 401 hub
eventually 60 ended "$stream"
eventually 60 answers 401 shop
eventually 60 answers 401 old
answers 403 hub -H "$(as stranger)"
answers 200 hub -H "$(as shop)"
answers 200 hub -H "$(as anna)"
fc hub status >out
said "^privacy .*governors' rule"
fc hub nodes >out 2>&1
said "privacy rule is on"
fc hub log >out
said "rule (private on)"

# A stream sends nothing after its token was revoked.
fc hub token new brief --role reader >brief.token 2>/dev/null
listen brief.events -H "$(as brief)"
fc hub token revoke brief
put second
eventually 60 ended "$stream"
if grep -q offers.example/second brief.events; then fail "a revoked token read on"; fi

# Joining needs no token; reading the records does.
id=$(fc hub status --json | jq -r .federation)
fc new init >/dev/null 2>&1
fc new join "$(page hub)" --federation "$id" --name New --country FR --url https://new.example \
    >out 2>&1 || fail "$(cat out)"
expect 5 fc new records "$(page hub)" --out all.fcr >out 2>&1
said "token-file"
fc new records "$(page hub)" --out all.fcr --token-file anna.token >/dev/null 2>&1
follow=(fc shop follow "$(page hub)" --once --token-file anna.token)
expect 2 "${follow[@]}" 2>/dev/null
"${follow[@]}" --public >out
said " 2 published"

# An operator's override is announced.
stop shop
sed -i 's/^http:.*/&\n  private: false/' shop/fedcat.yaml
start shop
answers 200 shop
eventually 60 grep -q "overrides the governors' rule" shop.log
fc shop status --json | jq -e .privacy.overridden >/dev/null
eventually 60 announces false
fc hub rules private on --key alice.key --out again.fcr >out 2>&1 || true
said "Operator of shop .*overrides"
eventually 60 same_digest hub shop old

# Cut off from its peers, a node stays private with an older backup, and with no store at all.
stop shop
stop old
stop hub
sed -i '/^  private:/d' shop/fedcat.yaml
fc shop restore before --force --caught-up >/dev/null 2>&1
start shop
answers 401 shop
stop shop
rm -r shop/store shop/privacy.json
fc shop join bootstrap.json >/dev/null 2>&1
fc shop submit shop.cert >/dev/null 2>&1
start shop
answers 503 shop
start hub
answers 401 hub
eventually 60 answers 401 shop

# An "on" that lapses in a rotation still holds, also for a node that has forgotten it.
fc hub rules private off "${both[@]}" >/dev/null 2>&1
answers 200 hub
eventually 60 answers 200 shop
fc hub records --out public.fcr >/dev/null 2>&1
fc hub rules private on "${both[@]}" >/dev/null 2>&1
fc desk charter rotate --records public.fcr --name Renamed --key alice.key --key bruno.key \
    --allow-lapse --out next.fcr >/dev/null 2>&1
fc hub submit next.fcr >/dev/null 2>&1
fc hub status --json | jq -e '.charter_version == 2 and .lapsed == 1' >/dev/null
stop hub
rm hub/privacy.json
start hub
answers 401 hub

# A revoked member's tokens read no more.
fc hub revoke "Operator of shop" --remove "${both[@]}" >/dev/null 2>&1
answers 403 hub -H "$(as shop)"
fc hub rules private off "${both[@]}" >/dev/null 2>&1
answers 200 hub
