"""Prints how many bytes a command exchanges with its node: exchanged_bytes.py HOME COMMAND..."""
import os
import socket
import subprocess
import sys
from pathlib import Path
from unittest import mock

sys.dont_write_bytecode = True
sys.path.insert(0, str(Path(__file__).parents[1]))
import cut_off  # noqa: E402


def main(home, command):
    path, node_path, sizes = f"{home}/fedcat.sock", f"{home}/node.sock", []
    read_frame = cut_off.read_frame

    def count_frame(source):
        sizes.append(len(frame := read_frame(source)))
        return frame

    os.rename(path, node_path)
    with socket.socket(socket.AF_UNIX) as listener, \
            mock.patch.object(cut_off, "read_frame", count_frame):
        listener.bind(path)
        listener.listen()
        with subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=sys.stderr) as process:
            cut_off.relay(listener, node_path, process, sys.maxsize)
    os.rename(node_path, path)
    print(sum(sizes))
    return process.returncode


if __name__ == "__main__":
    sys.exit(main(sys.argv[1], sys.argv[2:]))
