#!/bin/bash
# A register: importing its sheet as people save it, listing and withdrawing rows, and keeping
# harvests and imports away from them.
. "$(dirname "$0")/../lib.sh"
here=$(cd "$(dirname "$0")/.." && pwd)
row_type=application/vnd.fedcat.register+json
o=https://offers.example

run() { # STATUS COMMAND...: at the authority; all output goes to the file "out"
    local wanted=$1 got=0
    fc hub "${@:2}" >out 2>&1 || got=$?
    [ "$got" = "$wanted" ] || fail "line ${BASH_LINENO[0]}: status $got: ${*:2}: $(cat out)"
}
said() { grep -q -- "$1" out || fail "line ${BASH_LINENO[0]}: no \"$1\" in: $(cat out)"; }
not_said() { ! grep -q -- "$1" out || fail "line ${BASH_LINENO[0]}: \"$1\" in: $(cat out)"; }
equal() { [ "$1" = "$2" ] || fail "line ${BASH_LINENO[0]}: \"$1\" instead of \"$2\""; }
row() { # NUMBER FIELD
    fc hub register list --json | jq -r --arg n "$1" ".rows[] | select(.number == \$n) | .$2"
}
id_of() { fc hub participants --json | jq -r --arg url "https://$1.example" 'select(.url == $url).participant'; }
type_at() { fc "$1" list --json | jq -r --arg key "$2" 'select(.key == $key).media_type'; }
listed_hash() { fc hub get "$key" | jq -r --arg id "$o/$1" '.about.makesOffer[] | select(."@id" == $id).sha256'; }
offer_hash() { fc shop get "$o/$1" | sha256sum | cut -d' ' -f1; }
publish_offer() { # NAME TEXT
    offer docs "$1" "$2"
    fc shop publish "docs/$1.json" >/dev/null 2>&1
    eventually 60 same_digest hub shop
}

# shellcheck disable=SC2034 # lib.sh reads it
LEGAL=([hub]="Cloud Authority" [shop]="Société Nuage" [twin]="Twin Ltd" [other]="TWIN Ltd")
found hub shop twin other
start shop
mkdir "$SCRATCH/files"
cd "$SCRATCH/files" || exit
publish_offer a first
publish_offer b first
hub=$(id_of hub) twin=$(id_of twin)

cat >list.csv <<END
holder,scheme,status,service,offers,valid from,valid until,scope,number,url
Société Nuage,SecNumCloud 3.2,valid,Stockage,"$o/b#subject; $o/a; $o/late",2020-02-01,2099-01-31,=Paris,S1,https://hub.example/1
https://twin.example/,HDS,certified,Backup,,,,,H2,
${twin:0:8},ISO 27001,valid,,,,2021-01-31,,I3,
END
before=$(digest hub)
run 0 register import list.csv --dry-run
said 'dry run: 3 new'
said '^new .*SecNumCloud 3.2  Société Nuage: Stockage'
equal "$(digest hub)" "$before"
run 2 register import list.csv --for members
said 'always public'
run 0 register import list.csv
said '3 new, 0 changed, 0 unchanged, 0 failed'
said 'have not named Cloud Authority as an issuer'
said "row 2, column E (offers): warning: $o/late is not in the public feed"
said 'row 3, column D (service): the row attests only the provider'
key=$(row S1 key)
equal "$(row S1 'offers | join(" ")')" "$o/a $o/b $o/late"
equal "$(row S1 state) $(row I3 state) $(row H2 holder)" "valid expired $twin"
equal "$(listed_hash a) $(listed_hash b) $(listed_hash late)" "$(offer_hash a) $(offer_hash b) null"
eventually 60 same_digest hub shop
equal "$(type_at shop "$key")" $row_type

# The key is a documented hash, which no release may change.
equal "$key" "$(python3 -c 'import hashlib, sys
lines = "".join(line + "\n" for line in sys.argv[1:]).encode()
print("urn:fedcat:register:" + hashlib.blake2b(lines, digest_size=32, person=b"fedcat.row.1").hexdigest()[:32])' \
    "$hub" secnumcloud "$(id_of shop)" number s1)"

# The governors name the authority for some schemes.
jq -n --arg id "$hub" '{version: 1, keys: {},
    issuers: [{name: "Authority", participant: $id, schemes: ["secnumcloud", "iso-27001"]}]}' >issuers.json
run 0 rules set issuers issuers.json --key ../alice.key --key ../bruno.key --submit
before=$(digest hub)
run 0 register import list.csv
not_said 'have not named'
not_said 'to attest SecNumCloud'
said 'row 3, column B (scheme): warning: the governors do not permit Cloud Authority to attest HDS'

# The same list in another order, language and encoding, and as fedcat writes it, changes nothing.
cat >french.txt <<END
Liste des services qualifiés;;;;;;;;;;

Numéro;Titulaire;Référentiel;État;Nom du service;Offres;Date de début;Date de fin;Périmètre;Lien;Auditeur
I3;$twin;ISO/IEC 27001;Valide;;;;31 janvier 2021;;;X
H2;twin.example;hds;Certifié;Backup;-;;;;;X
S1;SOCIETE NUAGE;SecNumCloud v3.2;Qualifié;Stockage;$o/late $o/a $o/b;01/02/2020;31/01/2099;=Paris;https://hub.example/1;X
END
sed 's/$/\r/' french.txt | iconv -f UTF-8 -t WINDOWS-1252 >windows.csv
printf '\xef\xbb\xbf' | cat - french.txt >bom.csv
run 0 register list --out all.csv
grep -q ",'=Paris," all.csv || fail "a formula was written: $(cat all.csv)"
run 0 register list --out all.xlsx
for file in all.csv all.xlsx bom.csv windows.csv; do
    run 0 register import $file
    said '0 new, 0 changed, 3 unchanged, 0 failed$'
    not_said absent
done
said 'the column "Auditeur" is not imported'
equal "$(digest hub)" "$before"

# A workbook with a date cell, and --scheme: only that scheme's rows can be absent.
python3 - <<'END'
import zipfile

def text(value):
    return f'<c t="inlineStr"><is><t>{value}</t></is></c>'

rows = ["".join(map(text, ["Anbieter", "Status", "Nummer", "Gültig bis"])),
        "".join(map(text, ["Société Nuage", "gültig", "C4"])) + "<c><v>73050</v></c>"]
with zipfile.ZipFile("all.xlsx") as old, zipfile.ZipFile("c5.xlsx", "w") as new:
    for name in old.namelist():
        part = old.read(name).decode()
        if name.endswith("sheet1.xml"):
            cells = "".join(f"<row>{row}</row>" for row in rows)
            part = part[:part.index("<sheetData>")] + f"<sheetData>{cells}</sheetData></worksheet>"
        new.writestr(name, part)
END
run 2 register import c5.xlsx
said 'give --scheme'
run 0 register import c5.xlsx --scheme 'BSI C5'
not_said absent
equal "$(row C4 valid_until)" 2099-12-31

# Importing again does not hide an edit, even when it records an offer that has arrived.
first=$(offer_hash a)
publish_offer a second
run 0 register import list.csv
said '0 changed'
said "$o/a was edited after"
publish_offer late first
run 0 register import list.csv
said '1 changed'
equal "$(listed_hash a) $(listed_hash late)" "$first $(offer_hash late)"
sed -i 's/2099-01-31/2098-01-31/; s/SecNumCloud 3.2/SecNumCloud/; s/Stockage/Objets/' list.csv
run 0 register import list.csv
said '0 new, 1 changed'
equal "$(listed_hash a)" "$first"
run 0 register accept "$o/a"
equal "$(listed_hash a)" "$(offer_hash a)"

# Bad rows fail alone. Absent rows are kept, and reported unless they have ended.
cat >bad.csv <<END
holder;scheme;status;service;number
Nobody;HDS;valid;;N1
Twin Ltd;HDS;valid;;N2
Société Nuage;HDS;pending;;N3
Société Nuage;HDS;valid;Mail;
Société Nuage;HDS v2;withdrawn;MAIL;
Cloud Authority;HDS;valid;;OWN
$twin;HDS;;;H2
END
run 3 register import bad.csv
said '1 new, 0 changed, 0 unchanged, 6 failed'
said 'row 2, column A (holder): no participant matches "Nobody": write'
said "row 3, column A (holder): \"Twin Ltd\" is ambiguous.*${twin:0:12}"
said 'row 4, column C (status): "pending" is not a known status'
said 'row 5: row 6 has the same holder'
said 'row 6: row 5 has the same holder'
said 'row 7, column A (holder): warning: the row never counts'
said "row 8: warning: .*$(row H2 key) still counts"
said "Objets is absent from the sheet, but still counts.*fedcat register withdraw $key"
run 3 register import bad.csv --json
equal "$(jq -c '[.unchanged, (.failed | length), .rows[0].change, .absent]' out)" \
    "$(jq -nc '[1, 6, "failed", ($ARGS.positional | sort)]' --args "$key" "$(row C4 key)")"
equal "$(row S1 state)" valid

# Withdrawing, by command and by sheet.
run 4 register withdraw "$o/a"
run 3 register withdraw "$key" "$key" urn:none
said '1 withdrawn, 0 unchanged, 1 failed'
equal "$(row S1 state) $(listed_hash a)" "withdrawn $(offer_hash a)"
run 0 register withdraw "$key" --json
equal "$(jq -c '[.withdrawn, .unchanged, .version]' out)" '[0,1,null]'
run 3 register import bad.csv
not_said "$key"
sed -i 's/certified/suspended/' list.csv
run 3 register import list.csv
said "row 2, .*was withdrawn with fedcat register withdraw.*fedcat delete $key"
equal "$(row S1 state) $(row H2 state)" "withdrawn withdrawn"
run 0 delete "$key"
run 0 register import list.csv
equal "$(row S1 state) $(row H2 state)" "valid withdrawn"
run 0 set-status ended "$key"
run 0 register import list.csv
said "fedcat set-status active $key"
equal "$(row S1 state)" inactive
run 0 set-status active "$key"

# Importing other catalogues deletes no row.
rows=$(fc hub register list)
printf '%s\n' ID,Title https://hub.example/trees,Trees >offers.csv
echo '<https://hub.example/d> a <http://www.w3.org/ns/dcat#Dataset> ;
    <http://purl.org/dc/terms/title> "Benches" .' >catalogue.ttl
for file in offers.csv catalogue.ttl; do
    run 0 import --max-delete 100 $file
    said ' 0 deleted'
done
equal "$(fc hub register list)" "$rows"

# A copy of a row is an ordinary entry, even if its source claims the type.
fc hub get "$key" >row.json
fc twin publish row.json >/dev/null 2>&1
equal "$(type_at twin "$key")" application/ld+json
equal "$(fc twin register list --json | jq -c .rows)" '[]'
jq '."@type" = ["Certification", "Dataset"]' row.json >dataset.jsonld
fc other import dataset.jsonld >/dev/null 2>&1
equal "$(type_at other "$key")" application/ld+json

mkdir -p service/docs
announce() { # FILE...: the events of the service are these documents
    jq -s --arg type $row_type 'to_entries | map({specversion: "1.0", type: "eu.gaia-x.credential",
        source: "/x", id: "e\(.key)", time: "2023-09-19T20:03:03Z", datacontenttype: $type,
        data: .value})' "$@" >service/events.json
}
announce row.json docs/a.json
python3 "$here/serve_events.py" service >port 2>"$SCRATCH/service.log" &
# shellcheck disable=SC2034,SC2154 # lib.sh ends it
PID[service]=$!
eventually 60 test -s port
url=http://127.0.0.1:$(cat port)
fc twin delete "$key" >/dev/null
fc twin follow "$url/credentials-events" --once >out 2>&1 || fail "$(cat out)"
equal "$(type_at twin "$key")" application/ld+json

# A source that had the key before the register neither replaces the row nor deletes it, and
# does not propose other rows for deletion.
stop hub
run 0 delete "$key"
run 0 source add "$url" --name events --any-address
run 0 source run events
not_said 'no source owns them'
equal "$(type_at hub "$key")" application/ld+json
run 0 register import list.csv
said '1 new'
equal "$(type_at hub "$key")" $row_type
jq '.description = "edited"' row.json >edited.json
announce edited.json docs/a.json
run 0 source run events --take-over
equal "$(fc hub register list)" "$rows"
announce docs/a.json
for _ in 1 2 3; do run 0 source run events; done
equal "$(fc hub register list)" "$rows"
