# shellcheck shell=bash
# For tests of slow and unreliable lines. Source it after lib.sh.
line_tools=$(dirname "$(realpath "${BASH_SOURCE[0]}")")

# start_line PORT TO_PORT: runs line.py, whose files are in $SCRATCH/line
start_line() {
    python3 "$line_tools/line.py" "$1" "$2" "$SCRATCH/line" 2>>"$SCRATCH/line.log" &
    # shellcheck disable=SC2034 # lib.sh ends these processes
    PID["line"]=$!
    eventually 60 test -e "$SCRATCH/line/calls"
}

# readings NAME COUNT BYTES: prints datasets that hardly compress, so their size on a line is known
readings() {
    python3 - "$@" <<'END'
import base64, json, random, sys
name, count, size = sys.argv[1], int(sys.argv[2]), int(sys.argv[3])
random.seed(name)
for i in range(count):
    print(json.dumps({
        "@context": {"dct": "http://purl.org/dc/terms/", "dcat": "http://www.w3.org/ns/dcat#"},
        "@id": f"https://readings.example/{name}/{i}", "@type": "dcat:Dataset",
        "dct:title": f"Readings {i}",
        "urn:example:sample": base64.b64encode(random.randbytes(size * 3 // 4)).decode()}))
END
}
