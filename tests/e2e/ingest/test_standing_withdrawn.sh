#!/bin/bash
# A certificate that its issuer has withdrawn fails `certified:`, and stays marked whichever provider
# the offer or its size names afterwards.
. "$(dirname "$0")/../lib.sh"
. "$(dirname "$0")/../standing.sh"

offers() { # PUBLISHER_OF_SERVICE PUBLISHER_OF_SIZE
    import_offers <<END
ID,Type,Title,Publisher,Variant of,vCPU,Certifications
https://alpha.example/compute,Service,Compute,$1,,,"ISO 27001; C5"
https://alpha.example/large,Service,Large,$2,https://alpha.example/compute,8,
https://nimbus.example/copy,Service,Copy,Nimbus Inc,,,ISO 27001
END
}
is_marked() {
    fc hub get "https://alpha.example/$1" --json |
        jq -e '[.. | .withdrawn_by? | strings] == ["Audit Office"]'
}
counts() {
    search kind:service facets=certified |
        jq -e --argjson count "$1" '.. | objects | select(.value == "iso-27001").count == $count'
}

# The row names the offer, or only its provider. Neither concerns the copy.
for named in compute ""; do
    offers "" ""
    register valid "$named"
    finds certified:iso-27001 "compute copy large"
    register withdrawn "$named"
    for publishers in "," "Other Brand," ",Other Brand"; do
        offers "${publishers%,*}" "${publishers#*,}"
        finds certified:iso-27001 copy
        finds certified:c5 "compute large"
        finds "kind:service -certified:iso-27001" "compute large"
        eventually 30 is_marked compute
        eventually 30 is_marked large
        eventually 30 counts 1
    done
done
register valid
finds certified:iso-27001 "compute copy large"
