#!/bin/bash
# Every interface words a copy's claims as the copier's, and an offer's page cites the sources of
# its law.
# shellcheck disable=SC2154 # labels.sh sets e2e
. "$(dirname "$0")/../lib.sh"
# shellcheck source=tests/e2e/labels.sh
. "$(dirname "$0")/../labels.sh"
# shellcheck source=tests/e2e/offer_views.sh
. "$e2e/offer_views.sh"
found solo
eventually 60 fc solo reading-key new
url=$(site_of solo)
import_sheet <<'END'
ID,Type,Title,Provider,Variant of,Registered office,Headquarters,Certifications,Documentation,Modified,vCPU,Price,Web page
alder,Service,Alder <3 Compute,Alder GmbH,,DE,DE,BSI C5,https://alder.example/imprint,2024-03-05,,,https://alder.example/shop
heron,Service,Heron,,alder,,,,,,8,48 EUR/month
egret,Service,Egret,Alder GmbH,alder,AT,,,https://alder.example/vienna,2024-06-07,4,24 EUR/month
birch,Service,Birch,Birch AB,,SE,SE,,,,2,9 EUR/month
mine,Service,Mine,Operator of solo,,FR,FR,BSI C5,https://solo.example/manual,2024-01-02,2,5 EUR/month
END
becomes "egret heron" hits solo "vcpu:>=4 certified:c5"

copier='Stated by Operator of solo, not by the provider'
for view in table card page rows listed about atom json_feed mcp_hit mcp_entry; do
    for name in alder heron birch; do
        shows $view $name "$copier"
        lacks $view $name 'Stated by the provider' 'Provider states' "provider's own"
    done
    lacks $view mine 'not by the provider'
done
shows table heron "Claimed: BSI C5" # beside the mark that names the copier
for view in card listed; do
    shows $view heron "$copier: BSI C5"
    shows $view mine 'Stated by the provider: BSI C5'
done
shows page heron "$copier. The catalogue has not checked this." "$copier. Source: "
lacks page heron '<3'

# sources NAME: what the row on law cites.
sources() { rows "$1" | jq -r '.[] | select(.name == "jurisdiction") | [.sources[]?.text] | join("|")'; }
service='https://alder.example/imprint|Updated: 5 March 2024'
is 'https://alder.example/imprint|Updated: 5 March 2024' sources alder
is "$service" sources heron
is "$service|https://alder.example/vienna|Updated: 7 June 2024" sources egret
is '' sources birch
web_pages() { rows "$1" | jq -r '.[] | select(.name == "homepage") | [.items[].text] | join("|")'; }
is https://alder.example/shop web_pages alder
is '' sources mine
shows page heron 'href="https://alder.example/imprint"' '>alder.example/imprint</a> · Updated: 5 March 2024'
shows about heron 'according to  https://alder.example/imprint' 'Updated: March 5, 2024'

# A restricted size cites a public service. Only its readers learn what a restricted service cites.
import_sheet --for members <<'END'
ID,Type,Title,Provider,Variant of,Registered office,Headquarters,Documentation,Modified,vCPU
stork,Service,Stork,,alder,,,,,32
cedar,Service,Cedar,Cedar SA,,FR,FR,https://cedar.example/secret,2023-04-01,
crane,Service,Crane,,cedar,,,,,32
END
import_sheet --public <<'END'
ID,Type,Title,Provider,Variant of,Registered office,Headquarters,vCPU
ibis,Service,Ibis,Cedar SA,cedar,FR,FR,32
END
reader=(--reader "Operator of solo")
becomes "crane ibis stork" hits solo "vcpu:32 jurisdiction-only:EU OR key:$base/ibis" "${reader[@]}"
about_as_reader() { fc solo get --about "$base/$1" "${reader[@]}"; }
shows about_as_reader stork 'according to  https://alder' 'March 5, 2024'
shows about_as_reader crane 'according to  https://' 'April 1, 2023'
for view in page rows about mcp_entry; do lacks $view ibis secret 2023; done

# A size cites nothing of a service that is gone.
fc solo delete --force=orphans "$base/alder" >out 2>&1 || fail "$(cat out)"
becomes '' sources heron
lacks page heron imprint '5 March'
