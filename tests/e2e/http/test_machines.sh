#!/bin/bash
# Machines are found by size and distance, from a sheet and from Gaia-X's flavours, in every
# interface.
# shellcheck disable=SC2154 # labels.sh sets e2e
. "$(dirname "$0")/../lib.sh"
# shellcheck source=tests/e2e/labels.sh
. "$(dirname "$0")/../labels.sh"
found solo
fc solo import "$e2e/machines.csv" --base https://m.example/ >out 2>&1 || fail "$(cat out)"
! grep -q 'not imported\|not understood' out || fail "$(cat out)"
flavour() { # VCPU MEMORY UNIT
    echo "{'gx:cpu': {'gx:vCPUs': $1}, 'gx:memory': {'gx:memory': {'gx:memorySize': {'qudt:quantityValue': $2,
        'qudt:applicableUnit': 'https://qudt.org/vocab/unit/$3'}}}}"
}
centre() { # TOWN MEMBERS
    echo "{'type': 'gx:Datacenter', 'gx:location': {'gx:countryCode': 'DE', 'vcard:locality': '$1'}, $2}"
}
green() { echo "'gx:energyMix': {'gx:renewableEnergy': $1, ${2:-}}"; }
pue() { echo "'gx:energyUsageEfficiency': {'gx:powerUsageEffectiveness': $1}"; }
machine() { echo "shop.make('$1', 'gx:VirtualMachineServiceOffering', {'schema:name': '$1', $2})"; }
put solo "$(machine single "'gx:instantiationReq': $(flavour 12 98304 MebiBYTE)"),
    $(machine several "'gx:instantiationReq': [$(flavour 64 2 GigaBYTE), $(flavour 2 300 GigaBYTE)],
        'schema:offers': {'schema:priceCurrency': 'EUR', 'schema:price': 3, 'schema:unitText': 'month'}"),
    $(machine strange "'gx:instantiationReq': $(flavour 1 999 KiloGM)"),
    $(machine mixed "'gx:hostedOn': [$(centre Aachen "$(green 100), $(pue 1.1)"), $(centre München "$(green 60), $(pue 1.4)")]"),
    $(machine silent "'gx:hostedOn': [$(centre Aachen "$(green 100)"), $(centre Bonn "")]"),
    $(machine planned "'gx:hostedOn': $(centre Riverton "$(green 100 "'gx:attainmentDate': '2040-01-01'"),
        'schema:geo': {'schema:latitude': 51.3, 'schema:longitude': 12.4}")")"

becomes "e16 e8 eg l8 lg single" hits solo "vcpu:>=8 ram:>=32GB"
while IFS='=' read -r query wanted; do
    is "$wanted" hits solo "${query//≥/>=}"
done <<'END'
vcpu:≥8 ram:≥32GB hosting-only:EU=e16 e8 eg l8 lg
gpu-memory:≥80GB near:Leipzig+300km monthly:<2000EUR=eg
ram:<1=l12
disk:1..2TB=e16 eg
gpu:h100,a100 gpus:>1=lg
arch:aarch64=e16
vcpu:64=several
vcpu:64 ram:>100=
vcpu:64 price:paid=
ram:>299=several
ram:>1,5=
renewable:stated=mixed
renewable:>60=
pue:1.4=mixed
pue:<1.4=
hosting:Leipzig=e16 e2
hosting:Munich=mixed
near:Leipzig=e16 e2 planned
near:Leipzig 110km=e16 e2 e8 eg planned
near:48.85/2.35+10km=l12 l8
near:Nowhereton=
END
fc solo search near:Nowhereton >out 2>&1 || true
grep -q 'town "Nowhereton" is unknown' out || fail "$(cat out)"

url=$(site_of solo)
api() { curl -s "$url/v1/search?$1" | jq -cr "$2"; }
names='[.hits[] | .name.text + (if .more then "+\(.more)" else "" end)] | join(" ")'
is "L8 E8 E16 LG2 EG1" api "vcpu_min=8&ram_min=32&hosting-only=EU&sort=monthly" "$names"
is "L8+1 E8+2" api "vcpu_min=8&ram_min=32&hosting-only=EU&sort=monthly&collapse=auto" "$names"
is "L8 E8 E16 LG2 EG1" api "vcpu_min=8&ram_min=32&hosting-only=EU" "$names"
is "EG1 LG2 E16 E8 L8" api "vcpu_min=8&ram_min=32&hosting-only=EU&sort=-monthly&collapse=auto" "$names"
is "EG1 E16 E8 E2" api "variant-of=https://m.example/elbe&sort=-ram&collapse=auto" "$names"
is '[101,"Dresden",32]' api "near=Leipzig&near_km=150&vcpu=8" '.hits[0] | [.distance_km, .sites[0].town, .attributes.ram]'
is '{"arm64":1,"x86-64":6}' api "facets=arch" '.facets.arch.values | map({(.value): .count}) | add'
group=$(api "vcpu_min=8&hosting=FR&collapse=auto&rows=true" '.hits[0].group')
is "L12 L8 LG2" api "vcpu_min=8&collapse=auto&sort=monthly&$group" "$names"

curl -s "$url/search?gpu-memory_min=80&near=Leipzig&near_km=300" >page
for text in '<table class="machines">' '1 × NVIDIA H100' Falkenstein '€1,900' 'name="near" value="Leipzig"'; do
    grep -qF "$text" page || fail "the page lacks $text"
done
curl -s "$url/search?near=Leipzg" | grep -q 'town is not known' || fail "an unknown town has no note"
fc solo get --about https://m.example/e8 | grep -q 'Elbe Compute' || fail "the service is not named"
fc solo get --about https://shop.example/several | grep -q 'vCPU: 2 · RAM: 300' || fail "no flavours"

# An export imports again unchanged. A value that is not understood stays text.
fc solo export --format csv --out back.csv >out 2>&1 || fail "$(cat out)"
fc solo import back.csv --base https://m.example/ >out 2>&1 || fail "$(cat out)"
grep -q '15 unchanged' out || fail "$(cat out)"
printf 'ID;Name;Type;vCPU;RAM (geplant);Availability\nvague;Vague;service;bis 8;64;99,9 %%\n' >vague.csv
fc solo import --force=unread vague.csv --base https://m.example/ >out 2>&1 || fail "$(cat out)"
[ "$(grep -c 'is not understood as' out)" -ge 2 ] || fail "$(cat out)"
is '{"availability":99.9}' describe solo https://m.example/vague .attributes

# Numbers follow the sheet's convention. A dry run judges a size together with its service.
sheet() { printf 'ID;Name;Type;Variant of;Data stored in;Disk (GB);GPU model;Price\n%s\n' "$1" >more.csv; }
sheet 'big;Big;service;elbe;DE;1.920;A100 80GB;9,50 EUR/month
far;Far;service;elbe;FI;200 GB SSD;;'
fc solo import more.csv --base https://m.example/ --dry-run >out 2>&1 || fail "$(cat out)"
for text in 'big: passes disk:1920 gpu-memory:80 .*jurisdiction-only:EU .*monthly:9.50EUR' \
    'far: passes disk:200 ' "far: it adds a site's country"; do
    grep -q "$text" out || fail "no $text: $(cat out)"
done
! grep -q 'big: it adds' out || fail "$(cat out)"
sheet 'big;Big;service;elbe;DE;1.920;;9 EUR/month'
! fc solo import more.csv --base https://m.example/ >out 2>&1 || fail "1.920 was guessed"
grep -q 'is ambiguous' out || fail "$(cat out)"
