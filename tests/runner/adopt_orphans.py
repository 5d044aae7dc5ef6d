"""Runs a command as the parent of the orphans that it leaves: adopt_orphans.py COMMAND...

Chromium ends before the processes that render its pages, so nobody would wait for them, and most of
a browser test's processor time would not be counted. The test's shell waits for them instead.
"""

import ctypes
import os
import signal
import sys

PR_SET_CHILD_SUBREAPER = 36  # from <linux/prctl.h>; the setting survives exec

if __name__ == "__main__":
    ctypes.CDLL(None).prctl(PR_SET_CHILD_SUBREAPER, 1, 0, 0, 0)
    signal.signal(signal.SIGPIPE, signal.SIG_DFL)  # Python ignores it, and so would the test
    os.execvp(sys.argv[1], sys.argv[1:])
