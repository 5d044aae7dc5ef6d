#!/bin/bash
# No command sends an entry's control characters to a terminal; files and pipes keep them.
. "$(dirname "$0")/../lib.sh"

on_terminal() {
    env -u NO_COLOR python3 -c 'import pty, sys; pty.spawn(sys.argv[1:])' \
        "$FEDCAT" "$@" --home "$SCRATCH/solo" </dev/null >out
}
is_safe() { # COMMAND...
    on_terminal "$@"
    grep -q 'Łódź' out || fail "$*: $(cat -v out)"
    if LC_ALL=C grep -aqP '\e\]|\e\[31mX|\a|\x7f|\rX|\xc2\x9b|\xe2\x80\xae|[\xf8-\xff]' out; then
        fail "$*: $(cat -v out)"
    fi
}

found solo
mkdir "$SCRATCH/files"
cd "$SCRATCH/files" || exit
odd='Łódź \u001B]0;X\u0007 \u001B[31mX \u007F \u009B2J \u202Eend'
echo "<urn:odd> a <http://www.w3.org/ns/dcat#Dataset> ; <http://purl.org/dc/terms/title> '$odd' ;
    <http://purl.org/dc/terms/description> '$(printf 'ź%.0s' {1..9000})' ." >odd.ttl
fc solo import odd.ttl >/dev/null

for format in csv ndjson dcat-turtle dcat-jsonld; do
    is_safe export --format $format
    [ "$(grep -o 'ź' out | wc -l)" -ge 9001 ] || fail "$format: a character was cut in two"
done
is_safe export --format csv --out /dev/tty
is_safe get urn:odd
is_safe get urn:odd --json
is_safe convert odd.ttl --to ntriples
is_safe search Łódź --json
is_safe search Łódź
grep -qF $'\e[1m' out || fail "the program's own colours are gone"

fc solo export --quiet --format csv | cat >all.csv
grep -qF $'\e]0;X\a' all.csv || fail "a pipe lost the text"
fc solo import all.csv | grep '0 changed, 1 unchanged' >/dev/null
sed 's/urn:odd/urn:other/' all.csv >other.csv
is_safe import --dry-run other.csv
