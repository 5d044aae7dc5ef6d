#!/bin/bash
# A provider's own sheet of machines: its headings, sites, keys and prices, and deleting a service.
. "$(dirname "$0")/../lib.sh"

imports() { # SUMMARY OPTION... < SHEET
    fc solo import "${@:2}" - >out 2>err || fail "status $?: $(cat out err)"
    grep -q -- "$1" out || fail "$(cat out err), not $1"
}
holds() { expect 3 fc solo import "$@" - >out 2>err; } # OPTION... < SHEET
says() { grep -q -- "$1" err || fail "no \"$1\" in: $(cat err)"; }
omits() { ! grep -q -- "$1" err || fail "\"$1\" in: $(cat err)"; }
hits() { fc solo search --json --limit 100 "$1" | jq -r "[.hits[] | select(.partial | not) | $2] | sort | join(\",\")"; }
finds() { [ "$(hits "$1" .name.text)" = "$2" ] || fail "$1 finds \"$(hits "$1" .name.text)\", not \"$2\": $(cat err)"; }
rows() { printf '%s\n' "$@"; }

found solo
cd "$SCRATCH" || exit

# Providers' headings.
rows 'Plan,vCores,MEMORY_GB,Storage,Monthly €,Hourly (EUR)' 'Ant,101,8,80 GB SSD,9,0.02' | imports '1 new' --strict
finds 'vcpu:101 ram:8 disk:80 monthly:9EUR' Ant
rows 'Paket;CPU;RamMB;Speicherplatz in TB;€/Monat netto;Laufzeit' 'Biene;102;2048;1,5;9,50;12' | imports '1 new' --strict
finds 'vcpu:102 ram:2 disk:1500' Biene
fc solo export --out all.csv
grep -q 'Biene.*9.5 EUR/month excl. VAT (minimum term 12 months)' all.csv || fail "$(cat all.csv)"
rows 'Plan,CPU,Name,vCPUs' 'basic,Xeon,Cicada,103' | imports '1 new'
finds vcpu:103 Cicada
rows 'Title,Description,Storage,Monthly,Location' 'Harvest,Of wheat,Silo,yes,US' | imports '1 new' --dry-run
says '(Storage): warning: unknown heading'
says '(Monthly): warning: unknown heading'
rows 'Title,Description,vCPU,Download URL' 'Tests,Of speed,,https://a.example/t.csv' 'Dragonfly,Fast,104,' | imports '2 new'
finds kind:dataset Tests
rows Plan,vCPU 'Shared CPUs' Gnat,2 Hornet,4 Total,6 | imports '2 new' --dry-run --strict
says 'row 2: .*only a title'
says 'row 5: .*totals'

# --column.
rows 'Größe;vCPU;Netto;Arbeitspeicher' 'Netto;105;7;4' >own.csv
imports '1 new' --dry-run --column Größe=Titel <own.csv
says "--column 'Netto=Pr"
says "--column 'Arbeitspeicher=HEADING'\|--column 'Arbeitspeicher=RAM"
imports '1 new' --column Größe=Titel --column 'netto=Price (EUR/month)' --column Brutto=Price <own.csv
says "--column 'Brutto=Price' renames nothing"
finds 'vcpu:105 monthly:7EUR' Netto
rows 'Title,vCPU,Memmory' 'Earwig,2,4' | imports '1 new' --dry-run
says "--column 'Memmory=RAM (GB)'"
expect 2 fc solo import --column Netto own.csv

# A price without a unit, and its remedy.
for price in '12 €' 12 '12 € (minimum term 1 year)'; do
    rows 'ID,Title,vCPU,Price' "f,Firefly,106,$price" | holds --dry-run
    says 'row 2, column D (Price): held, because the price has no unit'
done
rows 'ID,Title,vCPU,Price' 'f,Firefly,106,12' | imports '1 new' --force=unread
fc solo export --out all.csv
imports ' 0 changed' --strict <all.csv
rows 'ID,Title,vCPU,Price' 'f,Firefly,106,12' | imports '1 changed' --strict --column 'Price=Price (EUR/month)'
finds 'vcpu:106 monthly:12EUR' Firefly

# The parts of a price in any order.
rows 'ID,Price' 'f,9 EUR/month excl. VAT (minimum term 12 months)' | imports '1 changed'
omits max-delete
for price in '9 EUR/month (minimum term 12 months) excl. VAT' 'net, 9 EUR/month, minimum term 12 months' \
    '12 Monate Laufzeit, 9 €/Monat netto' '(minimum term 12 months) 9 EUR/month + VAT' \
    '9 EUR/month minimum term 12 months, excl. VAT' '9 EUR/month excl. VAT minimum term 12 months' \
    '9 EUR/month minimum term 12 months excl. VAT' '12 months minimum term 9 EUR/month net'; do
    rows 'ID,Price' "f,\"$price\"" | imports '1 unchanged' --strict
done
for price in '9 EUR/month, 5 EUR/month' '9 EUR/month (minimum term 12 months) or more' '9 EUR/month net, gross' \
    '9 monthly minimum term 12 months'; do
    rows 'ID,Price' "f,\"$price\"" | holds --dry-run
    says 'kept as text'
done

# A location never fails to count against a size.
sizes() { # HEADING CELL [SITE]
    rows "ID,Title,Variant of,vCPU,Data stored in,Registered office,Headquarters,$1" \
        "compute,Compute,,,Lyon (FR),FR,FR," "home,Home,compute,107,,,,FR" "away,Away,compute,107,${3:-},,,\"$2\""
}
for heading in Location Region Site Datacenter Standort Country Place Land; do
    for cell in US 'Ashburn (United States)' 'FR, US' us-east-1 London; do
        sizes $heading "$cell" | imports '0 failed' --force=loses
        finds 'vcpu:107 hosting-only:EU' Home
    done
    sizes $heading US FR | imports '0 failed' --force=loses
    says "row 4, column H ($heading): warning: .*Data stored in"
    finds 'vcpu:107 hosting-only:EU' Home
done
for cell in EU Europe it-fr2 '?' 'FR; Ashburn'; do
    sizes Location "$cell" | imports '0 failed' --force=loses
    finds 'vcpu:107 hosting-only:EU' Home
done
sizes Location Helsinki | imports '0 failed' --strict
says '(Location): this column fills "Data stored in"'
finds 'vcpu:107 hosting-only:FI' Away
sizes 'Regions served' US | imports '0 failed' --strict
finds 'vcpu:107 hosting-only:FR' Away,Home
fc solo export --out all.csv
imports ' 0 changed' --strict <all.csv
# The service may be in another sheet, and may change while the size's row does not.
rows 'ID,Variant of,vCPU,Country' 'away,compute,107,FR' >size.csv
imports '0 failed' --strict <size.csv
rows 'ID,Data stored in,Registered office,Headquarters' 'compute,DE,DE,DE' | imports '1 changed'
imports '1 changed' --force=loses <size.csv
finds 'vcpu:107 hosting-only:DE' Home

# Without IDs, each site has its offer, which keeps its key.
sky='InstanceType,AcceleratorName,AcceleratorCount,vCPUs,MemoryGiB,Price (USD/hour),Region'
rows "$sky" 'g1,L4,1,108,32.0,0.4,it-fr2' | imports '1 new'
first=$(hits 'vcpu:108 gpu:l4 gpus:1 ram:32' .key)
rows "$sky" 'g1,L4,1,108,32.0,0.5,ch-lug1' 'g1,L4,1,108,32.0,0.4,it-fr2' 'g1,L4,1,108,32.0,0.6,Germany' >sky.csv
imports '2 new, 0 changed, 1 unchanged' <sky.csv
[ "$(hits 'vcpu:108 monthly:<300USD' .key)" = "$first" ] || fail "the first site lost its key"
finds 'vcpu:108 hosting-only:EU' g1
{ head -1 sky.csv && tail -n +2 sky.csv | tac; } | imports '0 new, 0 changed, 3 unchanged'
rows "$sky" 'g1,L4,1,108,32.0,0.6,DE' | imports '0 new, 0 changed, 1 unchanged'
rows "$sky" 'g1,L4,1,108,32.0,0.7,FI' | imports '1 new, 0 changed'

# Deleting a service that has sizes.
base=https://cloud.example/
own=(--prefix "$base")
head='ID,Title,Variant of,vCPU,Data stored in'
rows "$head" 'vm,VM,,,FR' 's,S,vm,1,' 'm,M,vm,2,' 'l,L,vm,4,' | imports '4 new' "${own[@]}"
rows "$head" 'vm,VM,,,FR' 's,S,vm,1,' 'm,M,vm,2,' | imports '3 unchanged' "${own[@]}"
says 'add --max-delete 1'
rows "$head" 's,S,vm,1,' 'm,M,vm,2,' 'l,L,vm,4,' >sizes.csv
imports '3 unchanged' "${own[@]}" <sizes.csv
says 'kept 1 entry'
holds "${own[@]}" --max-delete 1 --dry-run <sizes.csv
says '3 sizes would be left without this service'
expect 3 fc solo delete "${base}vm" "${base}s" >out 2>err
says '2 sizes would be left'
fc solo delete "${base}vm" "${base}s" "${base}m" "${base}l" >out 2>err
omits 'would be left'

# A restricted size counts too, but is not named.
fc solo reading-key new >out
fc solo reading-key export reading.key >out
fc solo group new partners >out
rows "$head" 'vm,VM,,,FR' 's,S,vm,1,' | imports '2 new' "${own[@]}"
rows "$head" 's,S,vm,1,' | imports '1 changed' "${own[@]}" --for partners
expect 3 fc solo delete "${base}vm" >out 2>err
says '1 size would be left'

# A hosted participant's sizes are in its own feed.
rows name,country,url Guest,FR,https://guest.example >hosted.csv
fc solo host hosted.csv --out hosted.fcr >out
fc solo admit hosted.fcr --key ./alice.key --key ./bruno.key --submit --out decision.fcr >out
rows "$head" 'vm,VM,,,FR' 'm,M,vm,2,' 'l,L,vm,4,' | imports '3 new' "${own[@]}" --as Guest
expect 3 fc solo delete "${base}vm" --as Guest >out 2>err
says '2 sizes would be left'
