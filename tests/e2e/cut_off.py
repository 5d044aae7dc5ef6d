"""Cuts a command off at each of its requests in turn: cut_off.py HOME COMMAND...

It takes the place of the running node's control socket and relays to the node. In place of a
response it hangs up and leaves its socket behind, as a killed node does. Each such run prints one
line: the exit status, and its output with "|" between its lines.
"""
import contextlib
import os
import select
import socket
import subprocess
import sys


def read_frame(source: socket.socket) -> bytes:
    head = source.recv(4, socket.MSG_WAITALL)
    return head and head + source.recv(int.from_bytes(head, "big"), socket.MSG_WAITALL)


def relay(listener: socket.socket, node_path: str, process: subprocess.Popen, frames: int) -> bool:
    """Passes on so many of the node's responses. False: the command needed no more."""
    other: dict[socket.socket, socket.socket] = {}
    nodes = set()
    with contextlib.ExitStack() as stack:
        while process.poll() is None:  # not every build of Python has pidfd_open to wait with
            readable = select.select([listener, *other], [], [], 0.02)[0]
            if not readable:
                continue
            ready = readable[0]
            if ready is listener:
                client = stack.enter_context(listener.accept()[0])
                node = stack.enter_context(socket.socket(socket.AF_UNIX))
                node.connect(node_path)
                other.update({client: node, node: client})
                nodes.add(node)
            elif not (frame := read_frame(ready)):
                del other[other.pop(ready)]
            elif ready in nodes and (frames := frames - 1) < 0:
                listener.close()
                return True
            else:
                other[ready].sendall(frame)
    return False


def main(home: str, command: list[str]) -> None:
    path, node_path = f"{home}/fedcat.sock", f"{home}/node.sock"
    os.rename(path, node_path)
    cut, frames = True, 0
    while cut:
        with socket.socket(socket.AF_UNIX) as listener:
            listener.bind(path)
            listener.listen()
            with subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                                  stderr=subprocess.STDOUT, text=True) as process:
                cut = relay(listener, node_path, process, frames)
                output = process.communicate()[0]
        if cut:
            print(process.returncode, output.strip().replace("\n", " | "))
        os.unlink(path)
        frames += 1
    os.rename(node_path, path)


if __name__ == "__main__":
    main(sys.argv[1], sys.argv[2:])
