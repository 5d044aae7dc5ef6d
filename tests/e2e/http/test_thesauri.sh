#!/bin/bash
# SKOS thesauri in fedcat.yaml: loading, reloading, errors, and searches with and without a daemon.
. "$(dirname "$0")/../lib.sh"
home=$SCRATCH/solo
skos=http://www.w3.org/2004/02/skos/core#
xl=http://www.w3.org/2008/05/skos-xl#

publish() { # KEY LANGUAGE NAME
    printf '{"id":"x:%s","type":"ServiceOffering","language":"%s","name":"%s"}' "$@" |
        fc solo publish - >/dev/null
}
keys() {
    jq -r '[.hits[] | select(.partial | not) | .key[2:]] | sort | join(" ")'
}
finds() { # KEYS ARGUMENT...
    local wanted=$1 got
    shift
    got=$({ fc solo search --json "$@" || true; } | keys)
    [ "$got" = "$wanted" ] || fail "search $*: '$got' instead of '$wanted'"
}
finds_over_http() { # KEYS WORD
    local url
    url=$(sed -n 's/.*answers at //p' "$SCRATCH/solo.log" | tail -n 1)
    [ "$(curl -s "$url/v1/search?q=$2" | keys)" = "$1" ] || fail "HTTP search for $2: not '$1'"
}
configure() { # PATHS
    sed -i -e '/^thesauri:/d' "$home/fedcat.yaml"
    echo "thesauri: [$1]" >>"$home/fedcat.yaml"
}
reloads() { # at least this many have ended
    [ "$(grep -cE 'configuration reloaded|keeping the previous conf' "$SCRATCH/solo.log")" -ge "$1" ]
}
reloaded=0
reload() {
    kill -HUP "${PID[solo]}"
    eventually 60 reloads $((++reloaded))
}
language_file() { # LANGUAGE LABEL: as GEMET's, without types and with inherited language and base
    cat <<END
<rdf:RDF xmlns:rdf="http://www.w3.org/1999/02/22-rdf-syntax-ns#" xmlns:skos="$skos" xml:lang="$1"
  xml:base="http://words.example/">
<rdf:Description rdf:about="concept/1"><skos:prefLabel>$2</skos:prefLabel></rdf:Description>
</rdf:RDF>
END
}

found solo
publish nl nl "Kaart van de kwelderrand"
publish fr fr "Carte des bords de schorre"
publish half fr "Les bords du lac"
publish en en "The kwelderrand of the band"
publish newt it "Atlante del tritone"
finds_over_http "" Salzwiesenrand

mkdir "$home/words"
language_file de Salzwiesenrand | iconv -t UTF-16 >"$home/words/de.rdf"
for part in 1,2 '3,$'; do # two gzip members
    language_file nl kwelderrand | sed -n "${part}p" | gzip >>"$home/words/nl.rdf.gz"
done
language_file fr "bord de schorre" >"$home/words/fr.rdf"
echo "not RDF" >"$home/words/README.txt"
echo "<x:newt> <${xl}prefLabel> <x:de>, <x:it> ." >"$SCRATCH/concepts.ttl"
printf '<x:%s> <%sliteralForm> "%s"@%s <x:graph> .\n' de $xl Teichmolch de it $xl tritone it \
    >"$SCRATCH/labels.nq"
configure "words, $SCRATCH/concepts.ttl, $SCRATCH/labels.nq"
reload
grep -q 'thesauri: loaded 2 concepts with 5 labels (de fr nl it) from 5 files' "$SCRATCH/solo.log" ||
    fail "the log does not say what was loaded"
finds_over_http "fr nl" Salzwiesenrand
finds "fr nl" Salzwiesenrandes
finds "fr nl" bords de schorre
finds "fr" Salzwiesenrand --without kwelderrand
finds "" Salzwiesenrand --exact
finds "newt" Teichmolch
fc solo search Teichmolch 2>&1 | grep 'also.*tritone' >/dev/null || fail "the expansion is not reported"

# Unchanged files are not read again, and a broken one leaves the previous thesaurus in use.
reload
[ "$(grep -c 'thesauri: loaded' "$SCRATCH/solo.log")" = 1 ] || fail "unchanged files were read"
printf '<x:a> <x:b> <x:c> .\n<x:a> <x:b> "open' >"$home/words/zz.ttl"
reload
grep -q 'words/zz.ttl: line 2: .*keeping the previous' "$SCRATCH/solo.log" || fail "no error logged"
finds "newt" Teichmolch
stop solo

refused 2 "words/zz.ttl: line 2: " fc solo run
fc solo search tritone 2>"$SCRATCH/err" | grep -q Atlante || fail "a broken file stops searches"
grep -q 'searching without thesauri.*zz.ttl' "$SCRATCH/err" || fail "no warning"
rm "$home/words/zz.ttl"
finds "fr nl" Salzwiesenrand

# Searches without a daemon use a cache, unless it is damaged or a file has changed.
cache=$(stat -c %i "$home/thesauri.cache")
finds "fr nl" Salzwiesenrand
[ "$(stat -c %i "$home/thesauri.cache")" = "$cache" ] || fail "the cache was not used"
LC_ALL=C sed -i s/kwelderrand/kwelderrxnd/ "$home/thesauri.cache"
finds "fr nl" Salzwiesenrand
language_file fr "bord du lac" >"$home/words/fr.rdf"
finds "half nl" Salzwiesenrand

head -c 40 "$home/words/nl.rdf.gz" >"$home/cut.rdf.gz"
printf 'PK\3\4' >"$home/eurovoc.zip"
echo "<x:a> <x:b> <x:c> ." >"$home/other.ttl"
mkdir "$home/empty"
while IFS='|' read -r status path words; do
    configure "'$path'"
    refused "$status" "$words" fc solo run --check
done <<END
4|none.ttl|none.ttl: No such file or directory: correct the path
4|empty|empty: the folder has no RDF files
2|cut.rdf.gz|cut.rdf.gz: damaged or incomplete gzip file
2|eurovoc.zip|eurovoc.zip: a ZIP archive
2|words/README.txt|README.txt: unknown RDF syntax
2|other.ttl|other.ttl: no SKOS labels
2|http://127.0.0.1/gemet.rdf|is not the path of a downloaded file
END

configure words
start solo
finds "half nl" Salzwiesenrand
configure ""
reload
finds_over_http "" Salzwiesenrand
