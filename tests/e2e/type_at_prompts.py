"""Runs a command on a terminal, and types ANSWER at each prompt that ends with "PIN: ".

    type_at_prompts.py ANSWER COMMAND..."""
import os
import pty
import sys
import termios
import time

answer, *command = sys.argv[1:]
pid, terminal = pty.fork()
if pid == 0:
    os.execvp(command[0], command)
shown = b""
while True:
    try:
        more = os.read(terminal, 4096)
    except OSError:
        break
    sys.stdout.buffer.write(more)
    shown += more
    if shown.endswith(b"PIN: "):
        # What is typed before the program turns the echo off is discarded.
        while termios.tcgetattr(terminal)[3] & termios.ECHO:
            time.sleep(0.01)
        os.write(terminal, answer.encode() + b"\n")
sys.exit(os.waitstatus_to_exitcode(os.waitpid(pid, 0)[1]))
