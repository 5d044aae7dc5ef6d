# shellcheck shell=bash disable=SC2154 # labels.sh sets e2e
# Offers whose standing changes after they are published. Source it after awkward_offers.sh.
# standing_offers.py lists them.

has_strangers() { [ "$(hits hub "name:depot kind:other" | wc -w)" = 3 ]; }

# Call it after publish_awkward_offers.
publish_standing_offers() {
    local yard=https://yard.example as=(--as yard.example)
    python3 -B "$e2e/standing_offers.py" .
    host_member "Old Yard" $yard
    host_member "Yard Inspectors" https://inspectors.example
    decide hub rules issuer add "Yard Inspectors" --scheme iso-27001
    must fc hub import yard.csv "${as[@]}"
    must fc hub register import yard-valid.csv --as inspectors.example
    becomes "kept older renamed resold" hits hub "name:depot attested:iso-27001 -vcpu:stated"

    must fc hub register import yard-withdrawn.csv --as inspectors.example
    must fc hub import --force=loses yard-resold.csv "${as[@]}"
    must fc hub set-status deprecated $yard/older "${as[@]}"
    must fc hub set-status ended $yard/stopped $yard/closed "${as[@]}"
    must fc hub set-status revoked $yard/faulty $yard/cancelled "${as[@]}"
    decide hub takedown "Old Yard" $yard/banned --reason "court order"
    must fc hub apply --keys yard.example --name Borealis --country DE --url $yard \
        --node-key none --out renaming.fcr
    decide hub admit renaming.fcr
    must fc hub register import yard-strangers.csv --as inspectors.example
    becomes orphan hits hub "name:orphan -hosting:FR"
    eventually 60 has_strangers
}
