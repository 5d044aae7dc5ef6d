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

# A new ID does not shed a withdrawal. It follows the offer's title and the certificate's number.
renamed() { # ID TITLE [DESCRIPTION]
    import_offers --max-delete 10 --prefix https:// --force=duplicate <<END
ID,Type,Title,Description,Certifications
https://alpha.example/$1,Service,$2,${3:-},ISO 27001
https://alpha.example/mail,Service,Mail,,ISO 27001
END
}
row() { # NUMBER STATUS OFFER
    printf 'holder,scheme,status,offers,number\nhttps://alpha.example,ISO 27001,%s,%s,%s\n' \
        "$2" "https://alpha.example/$3" "$1" >register.csv
    quietly register import register.csv --as audit.example
}
quietly delete --as audit.example "$(fc hub register list --as audit.example --json | jq -r '.rows[0].key')"
renamed first "Vault Plus"
row IS-700412 valid first
finds certified:iso-27001 "first mail"
row IS-700412 withdrawn first
finds certified:iso-27001 mail

renamed second "VAULT plus"
finds kind:service "mail second"
finds certified:iso-27001 mail
eventually 30 is_marked second
renamed third Strongroom "Certificate no. IS-700412."
finds kind:service "mail third"
finds certified:iso-27001 mail
renamed fourth Strongroom "Certificate no. IS-7004129."
finds certified:iso-27001 "fourth mail"

# A valid row about the new ID goes before the withdrawal.
renamed fifth "Vault Plus"
finds kind:service "fifth mail"
finds certified:iso-27001 mail
row IS-800100 valid fifth
finds certified:iso-27001 "fifth mail"
