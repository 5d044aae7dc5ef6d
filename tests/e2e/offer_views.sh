# shellcheck shell=bash
# What each interface of the node "solo" shows of one offer. Source it after lib.sh, and set `url`.
# Each view takes the offer's ID in the sheet.
# shellcheck disable=SC2154 # the test sets url
base=https://cloud.example

import_sheet() { # [OPTION...]: reads CSV
    cat >"$SCRATCH/sheet.csv"
    fc solo import "$SCRATCH/sheet.csv" --base "$base/" "$@" >"$SCRATCH/out" 2>&1 ||
        fail "$(cat "$SCRATCH/out")"
}

ask() { curl -sf -H 'Accept-Language: en-GB' "$url$1" "${@:2}"; }
main_of() { ask "$1" | sed -n '/<main/,/<\/main/p'; }
hit() { ask "/v1/search?q=key:$base/$1&rows=true" | jq -c '.hits[0]'; }
call_tool() { # NAME ARGUMENTS
    ask /mcp -H 'Content-Type: application/json' -d '{"jsonrpc": "2.0", "id": 1, "method": "tools/call",
        "params": {"name": "'"$1"'", "arguments": '"$2"'}}' | jq -r '.result.content[0].text'
}

table() { main_of "/search?q=key:$base/$1"; } # for what is no machine, its card
card() { hit "$1" | jq -r '.rows[] | .card[]?, .card_items[]?.text'; }
page() { main_of "$(hit "$1" | jq -r .page)" | sed '/aria-labelledby="others"/,/<\/section>/d'; }
rows() { ask "$(hit "$1" | jq -r .href)/meta?rows=true" | jq -c .rows; }
listed() { fc solo search "key:$base/$1"; }
about() { fc solo get --about "$base/$1"; }
atom() { ask "/v1/search.atom?q=key:$base/$1"; }
json_feed() { ask "/v1/search.json-feed?q=key:$base/$1"; }
mcp_hit() { call_tool search "{\"query\": \"key:$base/$1\"}"; }
mcp_entry() { call_tool get_entry "{\"key\": \"$base/$1\"}"; }

shows() { # VIEW ID TEXT...
    local shown text
    shown=$("$1" "$2")
    for text in "${@:3}"; do
        grep -qF -- "$text" <<<"$shown" || fail "$1 $2 lacks \"$text\": $shown"
    done
}
lacks() { # VIEW ID TEXT...
    local shown text
    shown=$("$1" "$2")
    [ -n "$shown" ] || fail "$1 $2 is empty"
    for text in "${@:3}"; do
        ! grep -qF -- "$text" <<<"$shown" || fail "$1 $2 has \"$text\": $shown"
    done
}
