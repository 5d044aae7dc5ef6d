#!/bin/bash
# Every interface says that a machine has no disk, and shows a part of a GPU.
# shellcheck disable=SC2154 # labels.sh sets e2e
. "$(dirname "$0")/../lib.sh"
# shellcheck source=tests/e2e/labels.sh
. "$(dirname "$0")/../labels.sh"
# shellcheck source=tests/e2e/offer_views.sh
. "$e2e/offer_views.sh"
found solo
url=$(site_of solo)
# shellcheck disable=SC2119 # it needs no options
import_sheet <<'END'
ID,Type,Title,vCPU,Disk (GB),Number of GPUs,GPU model,Price
bare,Service,Bare,2,0,,,0.02 EUR/hour
whole,Service,Whole,2,80,,,0.03 EUR/hour
silent,Service,Silent,2,,,,0.03 EUR/hour
slice,Service,Slice,2,80,0.05,A16,0.04 EUR/hour
half,Service,Half,2,80,0.5,A16,0.20 EUR/hour
END
becomes bare hits solo disk:0

for view in table card page rows listed about mcp_hit mcp_entry; do
    shows $view bare 'no disk included'
    lacks $view whole 'no disk'
    lacks $view silent 'no disk'
    shows $view slice 0.05
done
for view in table card listed; do
    [ "$($view bare | grep -o 'no disk included' | wc -l)" = 1 ] || fail "$view repeats itself: $($view bare)"
done
shows table slice '0.05 × NVIDIA A16'
shows table half '0.5 × NVIDIA A16'
