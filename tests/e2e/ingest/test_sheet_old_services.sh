#!/bin/bash
# Sheets from before the columns for services keep their meaning.
. "$(dirname "$0")/../lib.sh"
# shellcheck source=tests/e2e/upgrading.sh
. "$(dirname "$0")/../upgrading.sh"

accepted=("$ANY_EDIT")
imports() { # SUMMARY FILE [OPTION...]
    fc solo import "${accepted[@]}" "${@:2}" >out 2>err || fail "$2: $(cat out err)"
    grep -q -- "$1" out || fail "$2: $(cat out err), not $1"
}

store() {
    [ -z "${RELEASED:-}" ] || local accepted=() # it has no review
    found solo
    cat >services.csv <<'END'
ID,Type,Title,Description,Category,Location,Status,Price (EUR/month),Currency,Email
urn:x:store,Service,Store,x,Energy,Lisbon,withdrawn,12.50,EUR,sales@cloud.example
END
    # The last date would contradict the one that settles the first.
    cat >datasets.csv <<'END'
ID,Title,Description,Service category,Terms,Price (unit),Modified,Published,Valid until
urn:x:maps,Maps,x,Transport,see the website,3,01/02/2026,01/13/2026,13/01/2026
END
    imports '1 new' services.csv
    imports '1 new' datasets.csv
    jq -n '{"@context": {"@vocab": "https://schema.org/"}, "@id": "urn:x:form", "@type": "Service",
        name: "Queues", termsOfService: {"@id": "https://cloud.example/terms"}, hasCertification: "HDS",
        offers: [{name: "Pro", price: "9", priceCurrency: "EUR", unitText: "month"},
                 {price: "5", priceCurrency: "EUR"}]}' >form.json
    fc solo publish form.json >out 2>err
    fc solo export --out old.csv >out 2>err
    if head -n 1 old.csv | grep -q 'Data stored in'; then # release 0.4 has no such columns
        cat >typed.csv <<'END'
ID;Type;Title;Sitz;Hauptsitz;Speicherort;Mutterkonzern;Zertifikate;Preis
urn:x:typed;Service;Typed;DE;DE;"Leipzig (DE), Lyon (FR); Italy";Orbit Corp. (USA) über Orbit BV (NL);"C5; (geplant)";5 €/Monat netto
END
        imports '1 new' typed.csv
        fc solo export --language de --out typed-export.csv >out 2>err
    fi
}

upgrade_after store
start solo
imports '3 unchanged' old.csv
fc solo export --out new.csv >out 2>err
imports ' 0 new, 0 changed' new.csv
# "Price" has the first plan in an export of release 0.4, and the one without a name in later ones.
# An edit changes the plan that is shown, and the unedited export does not undo it.
shown=$(grep urn:x:form old.csv | grep -oP ',\K[59](?=,EUR,)')
sed "/urn:x:form/ {s/Queues/Fast queues/; s/,$shown,EUR,/,7,EUR,/}" old.csv >edited.csv
imports '1 changed, 2 unchanged' edited.csv
imports '0 changed, 2 unchanged.* 1 skipped' old.csv
fc solo get urn:x:form --about --json | jq -e --arg shown "$shown" '
    ([.description.prices[].components[].amount] | sort) == (["5", "7", "9"] - [$shown])' >out
fc solo get urn:x:form --about --json | jq -e '.description |
    (.terms | length) == 1 and (.certifications | length) == 1 and (.prices | length) == 2' >out

# The provider's own sheets change nothing, except that they add the unit in a price's heading, which
# release 0.4 did not read.
for file in services.csv datasets.csv; do
    [ -e typed.csv ] || imports '1 changed' $file
    imports '1 unchanged' $file
done
fc solo get urn:x:maps --about --json | jq -e '.description |
    .modified == "2026-01-02" and .price.amount == "3" and (.themes | length) == 1' >out
fc solo search --json 'key:urn:x:store monthly:12..13EUR' | jq -e '.total == 1' >out

# What release 0.5 misread stays in its export, and is corrected by the provider's own sheet.
if [ -e typed.csv ]; then
    imports ' 0 new, 0 changed' typed-export.csv
    imports ' 0 new' typed.csv
    for wanted in '1 hosting-only:EU' '0 jurisdiction-only:EU' '0 certified:c5' '1 price:<6EUR/month'; do
        fc solo search --json "${wanted#* }" | jq -e ".total == ${wanted% *}" >out || fail "not $wanted"
    done
fi

# A current export from which the newer columns were deleted is not taken for one of release 0.4.
edits_unnamed_plan() { # NAME TYPE PRICE_OF_NAMED_PLAN [OPTION of import...]
    jq --arg id "urn:x:$1" --arg type "$2" --arg price "$3" \
        '{"@context", "@id": $id, "@type": $type, name, description: "x", offers} |
         .offers[0].price = $price' form.json >plans.json
    fc solo publish plans.json >out 2>err
    fc solo export --out plans.csv >out 2>err
    python3 - "urn:x:$1" >narrow.csv <<'END'
import csv, sys
rows = csv.DictReader(open("plans.csv", encoding="utf-8-sig"))
row = next(it for it in rows if it["ID"] == sys.argv[1])
assert row["Price"] == "5", row
kept = ["ID", "Title", "Price", "Currency", rows.fieldnames[-1]]
csv.writer(sys.stdout).writerows([kept, [(row | {"Price": "7"})[it] for it in kept]])
END
    imports '1 changed' narrow.csv "${@:4}"
    imports '1 unchanged' narrow.csv
    fc solo get "urn:x:$1" --about --json |
        jq -c '[.description.prices[] | [.name != null, .components[].amount]] | sort' >out
    [ "$(cat out)" = "[[false,\"7\"],[true,\"$3\"]]" ] || fail "$1: the plans are $(cat out)"
}
edits_unnamed_plan service Service 9
edits_unnamed_plan forced Service 9 --force
edits_unnamed_plan was-equal Service 5
edits_unnamed_plan becomes-equal Service 7
edits_unnamed_plan dataset Dataset 9

# "Status" is no heading for a service's status, for it may ask for secrecy.
sed 's/withdrawn/internal/' services.csv >secret.csv
expect 3 fc solo import secret.csv >out 2>err
grep -q 'not public' err || fail "$(cat err)"
