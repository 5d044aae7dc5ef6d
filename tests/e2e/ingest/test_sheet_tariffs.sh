#!/bin/bash
# A spreadsheet states every condition of a price. It and its export import again unchanged.
. "$(dirname "$0")/../lib.sh"
cd "$SCRATCH" || exit
found solo

imports() { # SUMMARY FILE OPTION...
    fc solo import "$ANY_EDIT" "${@:2}" >out 2>err || fail "$(cat out err)"
    grep -q -- "$1" out || fail "$(cat out err), not $1"
}
# costs FILE: each offer's monthly cost and term are what its column "Version" says
costs() {
    fc solo search --json --limit 100 kind:service |
        jq -r '.hits[] | "\(.key),\(.monthly // {} | "\(if .amount then .amount + 0 else "none" end) \(.min_term_months // "")")"' >figures
    python3 - "$1" <<'END' || fail "wrong figures"
import csv, sys
found = {key: figure.strip() for key, figure in csv.reader(open("figures"))}
wrong = [(row["ID"], found[row["ID"]]) for row in csv.DictReader(open(sys.argv[1]))
         if found[row["ID"]] != row["Version"]]
sys.exit(str(wrong) if wrong else 0)
END
}
reads() { # FILE OPTION...
    local rows=$(($(wc -l <"$1") - 1))
    imports "$rows new" "$@"
    costs "$1"
    imports "$rows unchanged" "$@"
}
shows() { fc solo get --about "urn:x:$1" >about && grep -qF -- "$2" about || fail "no $2 in $(cat about)"; }

cat >cells.csv <<'END'
ID,Type,Title,Version,Price,Currency,Price unit,Set-up fee,Minimum term,Other plans
urn:x:sum,Service,t,47 1,40 EUR/month + IPv4: 2 EUR/month + 60 EUR once,,,,,
urn:x:columns,Service,t,23 36,18,EUR,month,60,36,
urn:x:flexible,Service,t,40 1,18,EUR,month,,3 years,Flex: 40 EUR/month
urn:x:tiers,Service,t,20 1,0 EUR/GB-month (up to 50 GB) + 0.02 EUR/GB-month (over 50 GB),,,,none,
urn:x:opening,Service,t,40 1,1 €/Monat (erste 3 Monate) + 40 €/Monat (nach 3 Monaten),,,,,
urn:x:range,Service,t,499 1,0 – 499,EUR,month,,,
urn:x:words,Service,t,20 1,von 10 bis 20 €/Monat,,,,,
urn:x:starting,Service,t,none,ab 0 €/Monat,,,,,
urn:x:places,Service,t,29 1,,,,,,"Finland: 29 EUR/month; 12 EUR/month (in Falkenstein (DE), FR)"
urn:x:dates,Service,t,30 1,3 EUR/month (until 2021-03-31),,,,,30 EUR/month (from 1 April 2021)
urn:x:unnamed,Service,t,7.3 0,"9,50 €/Monat",,,,,"0,01 €/Stunde"
urn:x:months,Service,t,20 12,240 EUR/12 months,,,,,
urn:x:blocks,Service,t,20 1,2 EUR per 100 GB per month,,,,,
urn:x:extras,Service,t,30 1,30 EUR/month + VAT + 5 EUR/month (discount) + Backup: 3 EUR/month (optional),,,,,
urn:x:term,Service,t,9.99 12,"9,99 €/Monat (12 Monate Laufzeit, inkl. MwSt.)",,,,,
urn:x:trial,Service,t,20 1,0 EUR/month (first 30 days),,,,,Pro: 20 EUR/month + Traffic: 1 EUR/TB (over 20 TB)
END
reads cells.csv --strict
shows extras '€30 per month excl. VAT; optional: €3 per month (Backup); discount: €5 per month'
shows places 'Falkenstein (DE)'
fc solo search --json price:free | jq -e '.total == 0' >/dev/null || fail "an offer is free"

cat >columns.csv <<'END'
ID,Type,Title,Version,Stundenpreis,Price per month (EUR),"Price (EUR/month, minimum term 12 months)",Currency
urn:x:three,Service,t,12 1,0.02,12,9,EUR
urn:x:equal,Service,t,12 1,-,12,12,EUR
urn:x:reserved,Service,t,9 12,,,9,EUR
END
reads columns.csv --strict
shows equal 'minimum term 12 months'

cat >unclear.csv <<'END'
ID,Type,Title,Version,Price,Minimum term,Other plans
urn:x:remark,Service,t,none,10 EUR/month (planned),,
urn:x:rebate,Service,t,50 1,50 EUR/month,,Rabatt: 5 EUR/month
urn:x:long,Service,t,none,10 EUR/month,a long time,
urn:x:bare,Service,t,none,1 EUR/month (3 months),,
urn:x:loose,Service,t,none,10 EUR 12 months,,
urn:x:abroad,Service,t,none,5 EUR/month,,7 EUR/month (in fi-hel1)
urn:x:cents,Service,t,none,5 EUR/month (in DE),,Finnland: 4 Cent/Stunde
urn:x:town,Service,t,7 1,5 EUR/month,,Jakarta (ID): 6 EUR/month; Helsinki: 7 EUR/month
urn:x:gross,Service,t,2.96 1,"0,004 €/Std. netto",,2.96 EUR/month incl. VAT
urn:x:unitless,Service,t,none,0 EUR (first 1 month),,
END
reads unclear.csv

for export in en.csv de.csv fr.xlsx; do
    fc solo export --language "${export%.*}" --out "$export" >out 2>&1 || fail "$(cat out)"
    imports '29 unchanged' "$export" --strict
done
# The export's text alone gives the same figures.
python3 - <<'END'
import csv
rows = list(csv.DictReader(open("en.csv", encoding="utf-8-sig")))
with open("copies.csv", "w", newline="") as out:
    writer = csv.DictWriter(out, [name for name in rows[0] if name != "Export token"],
                            extrasaction="ignore")
    writer.writeheader()
    writer.writerows({**row, "ID": row["ID"] + "-copy"} for row in rows)
END
reads copies.csv

# An edit replaces the plan, and leaves nothing of the old one.
sed -e 's/47 1,40 EUR[^,]*/45 1,45 EUR\/month/; s/23 36,18,EUR,month,60,36/18 1,18,EUR,month,,/' \
    cells.csv >edited.csv
imports '2 changed' edited.csv
costs edited.csv
sed 's/12 1,0.02,12,9/14.6 0,0.02,,9/' columns.csv >edited.csv
imports '1 changed' edited.csv --strict
costs edited.csv
sed 's/0 – 499/0 – 400/; s/499 1/400 1/' de.csv >edited.csv
imports '1 changed' edited.csv
shows range '€400'

refuses() { # PRICE MESSAGE
    printf 'ID,Type,Title,Price\nurn:x:wrong,Service,t,"%s"\n' "$1" >wrong.csv
    ! fc solo import wrong.csv >out 2>&1 || fail "$1 was imported"
    grep -q "column D (Price).*$2" out || fail "$(cat out)"
}
refuses '40 EUR/month - 5 EUR/month' 'ends below its start'
refuses '40 EUR/month + 5 CHF once' 'needs one currency'
refuses '40 EUR/month + 5 EUR' 'without a unit'
refuses '5 EUR/month + 5 EUR/month' 'two equal charges'
refuses '5 EUR/month (discount)' 'nothing that is due'
refuses '5 EUR/month (from 2030-01-01, until 2029-01-01)' 'ends before it starts'
