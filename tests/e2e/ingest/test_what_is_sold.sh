#!/bin/bash
# What a sheet can say about a machine besides its size: spot prices, sold-out sizes, a missing disk,
# parts and spellings of a GPU, traffic, system, disk type and CPU maker.
. "$(dirname "$0")/../lib.sh"
# shellcheck source=tests/e2e/standing.sh
. "$(dirname "$0")/../standing.sh"

is() { [ "$("${@:2}")" = "$1" ] || fail "${*:2} gives \"$("${@:2}")\", not \"$1\""; }
hit() { search "name:$1" | jq -c ".hits[0] | $2"; } # ID FILTER
first() { ids_of "$1" | xargs; }

import_offers --strict <<'CSV'
ID,Type,Title,vCPU,Disk (GB),Service status,Price,Other plans
both,Service,both,2,40,,0.10 EUR/hour,0.01 EUR/hour (interruptible)
spot,Service,spot,2,40,,0.02 EUR/hour excl. VAT (unterbrechbar),
named,Service,named,2,40,,0.20 EUR/hour,Spot: 0.03 EUR/hour
gone,Service,gone,2,40,sold out,1 EUR/month,
weg,Service,weg,2,40,Ausverkauft,2 EUR/month,
bare,Service,bare,2,0,,10 EUR/month,
CSV
finds "price:interruptible" "both named spot"
finds "monthly:<1000EUR lifecycle:current" "bare both named"
finds "price:<0.05EUR/hour" "both named spot"
finds "lifecycle:unavailable" "gone weg"
is "bare both named spot gone weg" first "vcpu:2 sort:monthly"
is '[73,"0.1",null]' hit both '[.monthly.amount + 0, .facts.price, .facts.interruptible]'
is '[null,true]' hit spot '[.monthly, .facts.interruptible]'
is '["no disk included"]' hit bare .monthly.excludes
is '[]' hit both .monthly.excludes
quietly search name:spot
said "interruptible"

# An export in any language says the same.
for language in en "fi"; do
    quietly export --participant "Alpha SARL" --format csv --language $language --out "$language.csv"
    quietly import --strict "$language.csv" --as alpha.example
    said "0 new, 0 changed, 6 unchanged"
done
grep -q ",sold out," en.csv || fail "the export lacks the status: $(cat en.csv)"
grep -q "0.01 EUR/hour (interruptible)" en.csv || fail "the export lacks the spot price: $(cat en.csv)"

import_offers --strict <<'CSV'
ID,Type,Title,Number of GPUs,GPU model
a,Service,A,1,NVIDIA GeForce RTX 4090
b,Service,B,1,RTX4090
c,Service,C,1,NVIDIA RTX A6000
d,Service,D,1,RTXA6000
e,Service,E,8,8xH100SXM
f,Service,F,0.05,A6000
g,Service,G,1,L40S
h,Service,H,1,RTX PRO 6000
CSV
finds "gpu:rtx-4090" "a b"
finds "gpu:rtx4090" "a b"
finds "gpu:4090" "a b"
finds "gpu:a6000" "c d f"
finds 'gpu:"RTX A6000"' "c d f"
finds "gpu:h100" "e"
finds "gpu:l4 OR gpu:l40 OR gpu:rtx6000 OR gpu:409" ""
finds "gpu:a6000 gpus:>=1" "c d"
finds "gpus:0.01..0.1" "f"

import_offers --force=unread <<'CSV'
ID,Type,Title,Included traffic (GB),Betriebssystem,Disk type,CPU maker
p,Service,P,20 TB/month,Debian 13,NVMe SSD,AMD EPYC 9654
q,Service,Q,500,Windows Server 2025,HDD,Intel
r,Service,R,8000 Gb,Linux planned,tape,Ampere Altra
CSV
said '"8000 Gb" is not understood as traffic'
finds "traffic:>=1tb" "p"
finds "traffic:stated" "p q"
finds "os:linux" "p"
finds "os:windows disk-type:hdd cpu-maker:intel" "q"
finds "disk-type:ssd,nvme cpu-maker:amd" "p"
finds "cpu-maker:ampere" "r"
said 'write one of nvme, ssd, hdd'
quietly search --json os:linux traffic:1..50TB
is 1 jq .total out

import_offers --strict <<'CSV'
ID,Type,Title,vCPU,Disk,Number of GPUs,GPU model,CPU maker
u,Service,U,48 Kerne,keine,none,none,Intel® Xeon®
v,Service,V,48,2x 512 GB,1/4,RTX™ 5090,
w,Service,W,48,,,2× H200,
CSV
finds "vcpu:48 disk:0 gpus:0 -gpu:stated cpu-maker:intel" "u"
finds "disk:1024 gpus:0.25 gpu:5090" "v"
finds "gpus:2 gpu:h200" "w"
