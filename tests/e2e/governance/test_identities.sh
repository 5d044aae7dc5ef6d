#!/bin/bash
# Members' identities decide whose a DID or a register's row is. Labels that cannot count are named.
# shellcheck disable=SC2154 # labels.sh sets the governors' keys
. "$(dirname "$0")/../lib.sh"
# shellcheck source=tests/e2e/labels.sh
. "$(dirname "$0")/../labels.sh"
s=https://shop.example

# The offer NAME, issued under a DID, and its label.
labelled() { # NAME DID [SIGNER]
    put hub "(offer := credential('$s/$1', 'gx:ServiceOffering', '$2', {'schema:name': 'Offer $1'})),
        ${3:-house}.label('https://house.example/$1', [offer])" --as hub.example
}
problem() { attestations hub "key:$s/$1"; }
identities() { decide hub rules identity set "$@"; }
said() { grep -q -- "$1" out || fail "line ${BASH_LINENO[0]}: no \"$1\" in: $(cat out)"; }
import() { fc hub register import "$@" --as Office >out 2>&1; }

found hub
printf '%s\n' name,country,url Office,FR,https://office.example "Nimbus Cloud SAS,FR,https://www.nimbus.example" \
    "Nimbus Labs,FR,https://labs.example" >hosted.csv
fc hub host hosted.csv --out hosted.fcr >/dev/null 2>&1
decide hub admit hosted.fcr
trust_house hub gaia-x

# "www." never matters. A sub-domain needs a recorded domain, and a wallet host a recorded DID.
labelled www did:web:www.hub.example
labelled sub did:web:gaiax.hub.example
labelled wallet did:web:wallet.example:hub
labelled neighbour did:web:wallet.example:other
becomes www hits hub attested:gaia-x
is gaia-x-l2:copy problem sub
identities "Operator of hub" --domain https://WWW.Hub.example/ --did did:web:wallet.example:hub
becomes "sub wallet www" hits hub attested:gaia-x
is "sub wallet www" hits hub "attested:gaia-x origin:own"
fc hub rules identity list >out
said "^ *hub.example$"
warned() { fc hub status 2>&1 | grep 'is now .*did:web:wallet.example:hub'; }
eventually 60 warned
identities Office --domain hub.example
said "counts for neither"
becomes "wallet www" hits hub attested:gaia-x
decide hub rules identity remove Office
becomes "sub wallet www" hits hub attested:gaia-x
for wrong in "--number FR123" "--domain wallet.example/hub" "--domain com" "--did did:web:a#key"; do
    # shellcheck disable=SC2086 # an option and its value
    expect 2 fc hub rules identity set Office $wrong "${governors[@]}" 2>out
    said "invalid --"
done
for number in siren:831001343 siren:83100133 lei:5493001KJTIIGC8Y1R13 uei:NQEWN6C1LSO5; do
    fc hub rules identity set Office --number $number "${governors[@]}" >out 2>&1
    said "$number  WARNING"
done
fc hub rules identity set Office --number siren:831001334,lei:5493001KJTIIGC8Y1R12,uei:NQEWN6C1LSU5 \
    "${governors[@]}" >out 2>&1
expect 1 grep WARNING out

# Nobody labels its own offer under a second DID.
py 'print(json.dumps(Signer("did:web:audit.hub.example").jwk))' >second.jwk
decide hub rules issuer add did:web:audit.hub.example --name Second --scheme gaia-x --keys second.jwk
labelled self did:web:hub.example 'Signer("did:web:audit.hub.example")'
becomes gaia-x-l2:own_offer problem self

# A label of an unknown form is named, and one that depends on too much does not count.
put hub "(offer := credential('$s/engine', 'gx:ServiceOffering', 'did:web:hub.example', {'schema:name': 'E'})),
    house.sign(credential('https://house.example/engine', 'gx:ComplianceCredential', house.did, {'gx:evidence': [
        {'id': offer['id'], 'type': 'gx:ComplianceEvidence', 'gx:integrity': digest(offer)}]}))" --as hub.example
becomes gaia-x-sc:not_understood problem engine
fc hub labels >out || true
said "gx:ComplianceEvidence"
put hub "(offer := credential('$s/heavy', 'gx:ServiceOffering', 'did:web:hub.example', {'schema:name': 'H'})),
    *(house.tagus_label(f'https://house.example/heavy/{n}', [offer, *(
        credential(f'$s/answers/{n}/{k}', 'gx:ServiceOfferingLabelLevel1', '', {}) for k in range(64))])
      for n in range(140))" --as hub.example
heavy() { attestations hub "key:$s/heavy" | tr ' ' '\n' | sort -u; }
becomes gaia-x-sc:too_many_dependencies heavy
is "" hits hub "attested:gaia-x key:$s/heavy"

# A row finds its holder by number, or by website together with the first word of the name.
decide hub rules issuer add Office --scheme iso-27001,hds,c5,secnumcloud,soc-2
identities "Nimbus Cloud SAS" --number "VAT FR 12 345678901,siren:012345678"
put hub '{"@context": "https://schema.org/", "@type": "Service", "@id": "https://nimbus.example/n", "name": "N"}' \
    --as "Nimbus Cloud SAS"
cat >register.csv <<END
Titulaire;Norme;Statut;Numéro;SIRET;Site web
Holding Lumière;ISO 27001;valide;1;1234567800012;
NIMBUS France;HDS;valide;2;;nimbus.example/sante
Databricks;C5;valide;3;;https://nimbus.example
Nimbus Cloud SAS;SecNumCloud;valide;4;999 999 999;https://nimbus.example
Nimbus Cloud SAS;SOC 2;valide;5;;https://cloud.nimbus.example
END
import register.csv || fail "$(cat out)"
said "holder is no member, or is not recognised as one: 3"
said "(siren:999999999, https://nimbus.example) may be the member Nimbus Cloud SAS"
of_nimbus() { attestations hub key:https://nimbus.example/n | tr ' ' '\n' | sort | xargs; }
becomes "hds:current iso-27001:current" of_nimbus
identities "Nimbus Cloud SAS" --number siren:012345678 --domain nimbus.example
becomes "hds:current iso-27001:current soc-2:current" of_nimbus
fc hub register list --as Office --out again.xlsx
import again.xlsx || fail "$(cat out)"
said "0 new, 0 changed, 5 unchanged"

# Only a complete list without errors ends an absent row, which can return.
grep -v HDS register.csv >shorter.csv
cat shorter.csv - >broken.csv <<<"Nobody;C5;valide;6;;"
expect 3 import broken.csv --complete
expect 3 import shorter.csv --complete --max-delete 0
said "too many to end"
is "hds:current iso-27001:current soc-2:current" of_nimbus
import shorter.csv --complete || fail "$(cat out)"
becomes "hds:absent iso-27001:current soc-2:current" of_nimbus
import register.csv --complete || fail "$(cat out)"
becomes "hds:current iso-27001:current soc-2:current" of_nimbus

# A dispute revives no identity: its removal was signed under a charter that is then disputed.
for rival in left right; do
    fc hub charter rotate --name "Rival $rival" --allow-rival "${governors[@]}" --out $rival.fcr >/dev/null 2>&1
done
fc hub submit left.fcr --quiet >/dev/null
decide hub rules identity remove "Nimbus Cloud SAS"
becomes "hds:current secnumcloud:current" of_nimbus
fc hub submit --allow-rival right.fcr --quiet >/dev/null 2>&1
fc hub rules identity list --json | jq -e '.disputed and (.identities | length) == 2' >/dev/null
is hds:current of_nimbus
is "sub wallet www" hits hub attested:gaia-x
