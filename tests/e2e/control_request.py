"""Prints a request for a node's control socket in hexadecimal: control_request.py VERB ARGUMENTS

VERB is a number of node/control/rpc/service.h, and ARGUMENTS is a packed array in hexadecimal. The
request names the release of the program in FEDCAT.
"""
import os
import subprocess
import sys


def main(verb: int, arguments: bytes) -> None:
    release = subprocess.check_output([os.environ["FEDCAT"], "--version"]).split()[1]
    request = (bytes([0x93, 0xA0 + len(release)]) + release
               + bytes([verb, 0xC4, len(arguments)]) + arguments)
    print((len(request).to_bytes(4, "big") + request).hex())


if __name__ == "__main__":
    main(int(sys.argv[1]), bytes.fromhex(sys.argv[2]))
