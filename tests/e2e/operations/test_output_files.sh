#!/bin/bash
# No command loses a file that it is told to write. It replaces only its own unchanged output, keeps
# a copy of anything else, and can be repeated without leaving more copies.
. "$(dirname "$0")/../lib.sh"

cd "$SCRATCH" || exit
exec </dev/null
found hub
offer docs one
offer next two
printf '%s\n' ID,Type,Title,Price 'm,Service,Machine M,70 EUR/month' >offers.csv
printf '%s\n' name,country,url Hosted,FR,https://hosted.example >hosted.csv
key=https://offers.example/one
fc hub publish docs --quiet >/dev/null
fc hub import offers.csv --quiet >/dev/null
fc hub prove "$key" -o proof.json >/dev/null 2>&1
fc hub records -o held.fcr >/dev/null 2>&1

writes() { fc hub "$@" >said 2>&1 || fail "fedcat $*: $(cat said)"; }
copies() { find "$1" -name '*.bak' | wc -l; }
is_kept() { # FILE ORIGINAL: the last command has named a copy of FILE that equals ORIGINAL
    local copy
    copy=$(sed -n 's/.*: kept as //p' said)
    [[ $copy = *"$1".*.bak ]] || fail "no copy of $1 is named in: $(cat said)"
    cmp "$copy" "$2" || fail "$1 was lost"
    [ "$(stat -c %a "$copy")" = "$(stat -c %a "$2")" ] || fail "$copy has other permissions"
}
echo 'Example Bank,90 EUR/month,our cost is 40.50' >own
chmod 640 own

# Each row is a file name, and the command that writes it.
while read -r name command; do
    eval "words=($command)"
    rm -rf out
    mkdir out
    cp -p own "out/$name"
    # shellcheck disable=SC2154 # eval sets it
    writes "${words[@]}" "out/$name"
    is_kept "out/$name" own
    writes "${words[@]}" "out/$name"
    [ "$(copies out)" = 1 ] || [[ $name = draft.fcr ]] || fail "$command keeps its own output"
    count=$(copies out)
    echo 'a remark' >>"out/$name"
    cp -p "out/$name" edited
    writes "${words[@]}" "out/$name"
    is_kept "out/$name" edited
    [ "$(copies out)" = $((count + 1)) ] || fail "$command replaced an earlier copy"
done <<END
all.ndjson     export --out
offers.csv     export --out
offers.xlsx    export --out
all.ttl        export --format dcat-turtle --out
all.jsonld     export --format dcat-jsonld --out
one.json       get $key --out
proof.json     prove $key --out
one.json       check-proof proof.json --content
bootstrap.json bootstrap --out
register.csv   register list --out
delta          prepare --participant 'Operator of hub' next --out
records.fcr    records --out
mine.fcr       apply --name Other --country FR --url https://other.example --out
draft.fcr      host hosted.csv --out
draft.fcr      admit hub.app --key ./alice.key --out
draft.fcr      takedown 'Operator of hub' $key --reason order --out
draft.fcr      revoke 'Operator of hub' --freeze --reason unpaid --out
draft.fcr      rules private on --out
draft.fcr      charter rotate --name Next --out
draft.fcr      federation new --name Other --governor Alice,FR,alice.key --out
END

# A nightly export leaves one file, although the catalogue changes. An empty file needs no copy.
rm -r out
mkdir out
: >out/dump
for text in first second third; do
    offer docs one "$text"
    fc hub publish docs --quiet >/dev/null
    writes export --out out/dump
    grep -q "$text" out/dump || fail "the export is old"
    writes export --dir out/files
done
[ "$(copies out)" = 0 ] || fail "copies pile up: $(find out)"
document=$(grep -rl third out/files)
cp -p own "$document"
writes export --dir out/files
is_kept "$document" own
# Publishing the folder does not revive what has been revoked since.
fc hub set-status revoked "$key" >/dev/null
writes export --dir out/files
[[ -e $document.revoked && ! -e $document ]] || fail "a revoked entry looks active: $(find out/files)"
fc hub delete "$key" >/dev/null
writes publish out/files
expect 4 fc hub get "$key" 2>/dev/null
fc hub publish docs --quiet >/dev/null
cp -p own out/restricted
writes export --restricted --out out/restricted
is_kept out/restricted own

# Another command's output is kept, and so is a copy that was edited in its turn.
cp -p proof.json earlier
writes export --out proof.json
is_kept proof.json earlier
cp -p own out/sheet.csv
writes export --out out/sheet.csv
copy=$(echo out/sheet.csv.*.bak)
echo 'a remark' >>"$copy"
cp -p own out/sheet.csv
writes export --out out/sheet.csv
is_kept out/sheet.csv own
grep -q 'a remark' "$copy" || fail "an edited copy was replaced"

# A link stays a link, even if it leads nowhere yet.
cp -p own out/target
ln -s target out/link
ln -s new out/dangling
writes export --out out/link
is_kept target own
writes export --out out/dangling
[[ -L out/link && -L out/dangling ]] || fail "a link was replaced"
cmp out/target out/new

# Open files are written to, wherever they lead.
fc hub export --quiet --out /dev/stdout | cmp - out/new
fc hub export --quiet --out >(cat >out/piped)
eventually 30 cmp -s out/piped out/new
cp own out/log
fc hub export --quiet --out /dev/stdout >>out/log
cat own out/new | cmp - out/log

# A command that fails leaves the file as it was.
rm -r out
mkdir out
cp -p own out/dump
expect 4 fc hub export --participant nobody --out out/dump 2>/dev/null
[ "$(ls -A out)" = dump ] || fail "a failed export left $(ls -A out)"
(ulimit -f 1 && trap '' XFSZ && expect 1 fc hub export --out out/dump 2>/dev/null)
cmp out/dump own

# Files that are meant to be filled in, and keys, are only ever created.
cp -p own out/sheet.csv
expect 2 fc hub import --template out/sheet.csv 2>/dev/null
! fc hub key new governor --out out/sheet.csv >/dev/null 2>&1 || fail "a key replaced a file"
cmp out/sheet.csv own

# The same holds on a file system without extended attributes, if one can be mounted.
mkdir plain
if mount -t ramfs ramfs plain 2>/dev/null; then
    at_end() { umount "$SCRATCH/plain"; }
    for text in fourth fifth; do
        offer docs one "$text"
        fc hub publish docs --quiet >/dev/null
        writes export --out plain/dump
    done
    [ "$(copies plain)" = 0 ] || fail "copies pile up without extended attributes"
    cp -p own plain/dump
    writes export --out plain/dump
    is_kept plain/dump own
fi
