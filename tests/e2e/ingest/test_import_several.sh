#!/bin/bash
# Several catalogues in one feed: an import deletes only its own entries, and names them.
. "$(dirname "$0")/../lib.sh"

catalogue() { # FILE ENTRY...: each is a key, and optionally a space and statements
    local file=$1 entry key more
    shift
    echo '@prefix dcat: <http://www.w3.org/ns/dcat#> . @prefix dct: <http://purl.org/dc/terms/> .' >"$file"
    for entry in "$@"; do
        read -r key more <<<"$entry"
        [ "$key" = '[]' ] || key="<$key>"
        echo "$key a dcat:Dataset ; dct:title 'Title' ; $more ." >>"$file"
    done
}
deletes() { # KEYS ARGUMENT...
    fc solo import --json "${@:2}" >out 2>err || fail "import ${*:2}: $(cat out err)"
    [ "$(jq -r '.deleted_keys | sort | join(" ")' out)" = "$1" ] || fail "import ${*:2}: $(cat out)"
}
entries() { fc solo export --quiet | jq -r .key | sort; }
clear_feed() { fc solo list --json | jq -r .key | xargs -r "$FEDCAT" delete --home "$SCRATCH/solo" >/dev/null; }
coexist() { # [OPTION...]: a.ttl and b.ttl
    fc solo import "$@" a.ttl >/dev/null 2>&1
    fc solo import "$@" b.ttl >/dev/null 2>&1
    entries >before
    fc solo import "$@" a.ttl >/dev/null 2>&1
    entries | diff before - || fail "a.ttl deleted entries of $(cat b.ttl)"
    deletes '' "$@" b.ttl
}
grows_and_shrinks() { # FIRST SECOND: the second entry comes by itself, and goes
    catalogue one.ttl "$1"
    catalogue two.ttl "$1" "$2"
    deletes '' one.ttl
    deletes '' two.ttl
    deletes "${2%% *}" one.ttl
    clear_feed
}

found solo
mkdir "$SCRATCH/files"
cd "$SCRATCH/files" || exit
a=https://a.example b=https://b.example

# different hosts
catalogue a.ttl $a/d/{1..3}
catalogue b.ttl $b/d/{1..5}
coexist
catalogue b.ttl $b/d/{1..25}
coexist
catalogue a.ttl $a/d/{1,2}
fc solo import --dry-run a.ttl >out 2>err
grep -qx "would delete $a/d/3" err
[ "$(grep -c "^kept $b/" err)" = 20 ]
grep -q '^kept 5 more' err
deletes $a/d/3 a.ttl
jq -e '.deleted == 1 and .gone == 26 and (.kept_keys | length) == 25' out >/dev/null
catalogue new.ttl $a/d/9
refused 3 'lacks 2 of its 2 earlier entries' fc solo import --quiet new.ttl
fc solo import --max-delete 25 --quiet a.ttl | grep ' 0 deleted' >/dev/null
clear_feed

# one host, shared hosts, and a dataset in common
catalogue a.ttl $a/maps/{1,2}
catalogue b.ttl $a/tables/{1,2}
coexist
clear_feed
catalogue a.ttl $a/d/{1,2}' dct:publisher <urn:org:a>'
catalogue b.ttl $a/d/{3,4}' dct:publisher <urn:org:b>'
coexist
clear_feed
catalogue a.ttl https://doi.org/10.5281/{1,2} urn:uuid:{1,2}
catalogue b.ttl https://doi.org/10.5281/{3,4} urn:uuid:{3,4}
coexist
catalogue a.ttl https://doi.org/10.5281/1 urn:uuid:1
deletes 'https://doi.org/10.5281/2 urn:uuid:2' a.ttl
clear_feed
catalogue a.ttl $a/d/{1..4}
catalogue b.ttl $b/d/{1..4} "$a/d/1 dct:description 'Theirs'"
coexist
clear_feed
catalogue a.ttl '[] dct:publisher <urn:org:a>'
catalogue b.ttl '[] dct:publisher <urn:org:b>'
coexist
[ "$(entries | wc -l)" = 2 ] || fail "a dataset without an IRI replaced that of another publisher"
clear_feed

catalogue a.ttl $a/d/{1..20} 'urn:uuid:1 dct:publisher <urn:org:a>'
catalogue b.ttl $b/d/{1..3} 'https://doi.org/10.1/1 dct:publisher <urn:org:a>'
coexist
clear_feed
catalogue a.ttl urn:uuid:{1,2}' dct:publisher <urn:org:a>'
catalogue b.ttl urn:uuid:{3,4}' dct:publisher <urn:org:a>'
coexist
clear_feed
catalogue a.ttl $a/a.ttl'#'{1,2}
catalogue b.ttl $a/b.ttl'#'{1,2}
coexist
clear_feed

# what was removed from its catalogue is still deleted
catalogue a.ttl $a/d/1 $a/api $b/d/1
deletes '' a.ttl
catalogue a.ttl $a/d/1
deletes "$a/api $b/d/1" --max-delete 2 a.ttl
clear_feed
grows_and_shrinks $a/d/1/ $a/d/2/
grows_and_shrinks 'urn:uuid:1 dct:publisher <urn:org:a>' 'urn:uuid:2 dct:publisher <urn:org:a>'
grows_and_shrinks "urn:uuid:1 dcat:landingPage <$a/d/1>" "urn:uuid:2 dcat:landingPage <$a/d/2>"

# a spreadsheet edits both catalogues in one version
catalogue a.ttl $a/d/{1,2}
catalogue b.ttl $b/d/{1,2}
coexist
printf '%s\n' ID,Title,Description "$a/d/1,Title,x" "$b/d/1,Title,x" "$a/d/7,Row,x" >edit.csv
fc solo import edit.csv >/dev/null
deletes '' a.ttl
sed -i '$d' edit.csv
deletes $a/d/7 --max-delete 1 edit.csv
clear_feed

# the parts of another catalogue's large dataset
catalogue b.ttl $b/d/1
awk -v b=$b 'BEGIN { for (i = 0; i < 3000; i++) printf "<%s/d/1> dcat:distribution <%s/f/%d> . <%s/f/%d> dct:title \"%0400d\" .\n", b, b, i, b, i, i }' >>b.ttl
coexist
grep -q fedcat-part before || fail "no parts"
clear_feed
[ -z "$(entries)" ] || fail "left over: $(entries)"

# a source in the same folder
port=$(new_port)
python3 -m http.server --bind 127.0.0.1 "$port" >/dev/null 2>&1 &
# shellcheck disable=SC2034 # lib.sh ends it
PID["files"]=$!
catalogue source.ttl $a/d/{8,9}
eventually 60 curl -fsS "http://127.0.0.1:$port/source.ttl"
stop solo
deletes '' a.ttl
fc solo source add "http://127.0.0.1:$port/source.ttl" --any-address --name town >/dev/null 2>&1
expect 3 fc solo source run town >out 2>&1 # it reports the imported entries on its host
grep -q '2 new' out
deletes '' a.ttl
deletes "$a/d/8 $a/d/9" --prefix $a/ --dry-run a.ttl

# a group
fc solo reading-key new >/dev/null 2>&1
fc solo group new partners >/dev/null 2>&1
catalogue a.ttl $a/r/1 urn:uuid:1
catalogue b.ttl $b/r/{1,2}
coexist --for partners
catalogue a.ttl $a/r/1
deletes urn:uuid:1 --for partners a.ttl
catalogue a.ttl '[] dct:description "first"'
deletes '' --for partners a.ttl
catalogue a.ttl '[] dct:description "second"'
refused 3 'the input has restricted offers' fc solo import --quiet a.ttl
