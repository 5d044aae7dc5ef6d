#!/bin/bash
# Hosted participants' keys are named after their URLs, which may differ only at the end. After an
# interrupted `recover`, each participant still gets its own key under its own name.
. "$(dirname "$0")/../lib.sh"
. "$(dirname "$0")/../recovery.sh"
cd "$SCRATCH" || exit

found host
portal=organisations.of-the-regional-data-portal.example
printf '%s\n' name,country,url "North,NL,https://$portal/north" \
    "South,NL,https://$portal/south-and-islands" >hosted.csv
fc host host hosted.csv --out hosted.fcr
fc host admit hosted.fcr --key alice.key --key bruno.key --out hosted.cert --submit
north=$portal-north
south=$(basename host/keys/feed-$portal-s*.key .key)
south=${south#feed-}
[ ${#south} = 64 ]

recover() { fc host recover "$1" --recovery "host/keys/recovery-$2.key"; }
# interrupt PARTICIPANT KEY INCARNATION: stops a recovery once its certificate is stored, with a
# folder in the place to which the old key would move
interrupt() {
    mkdir "host/keys/feed-$2.key.retired-$3"
    expect 1 recover "$1" "$2"
    rmdir "host/keys/feed-$2.key.retired-$3"
    compgen -G 'host/keys/*-next-*.key'
}

interrupt North "$north" 1
recover South "$south"
put host south --as "$south"
recover North "$north"
put host north --as "$north"

# The name survives even if the old key is gone.
interrupt South "$south" 2
rm "host/keys/feed-$south.key"{,.count?}
recover South "$south"
put host south-again --as "$south"

[ -z "$(find host/keys -name '*-next-*')" ]
all_ok host
