#!/bin/bash
# Whatever the order in which entries, labels and issuers arrive, the answers are the same.
# shellcheck source=tests/e2e/lib.sh
. "$(dirname "$0")/../lib.sh"
# shellcheck source=tests/e2e/labels.sh
. "$(dirname "$0")/../labels.sh"

found shop
stop shop
py 'print(json.dumps(house.jwk))' >house.jwk
# shellcheck disable=SC2154 # labels.sh sets it
PYTHONDONTWRITEBYTECODE=1 python3 "$e2e/arrival_order.py" "${SEEDS:-8}"
