#!/bin/bash
# The commands and options in the manual exist, and it teaches review as the one way to sign.
# shellcheck source=tests/e2e/lib.sh
. "$(dirname "$0")/../lib.sh"
python3 "$(dirname "$0")/manual_commands.py"
