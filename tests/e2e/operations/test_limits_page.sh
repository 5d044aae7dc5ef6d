#!/bin/bash
# docs/reference/limits.md has the values of the code, and every limit in the code is listed.
exec python3 "$(dirname "$0")/../../limits/page.py"
