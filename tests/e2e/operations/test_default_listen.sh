#!/bin/bash
# A new node accepts peers over IPv4 and IPv6, and starts on a machine without IPv6. It listens on all
# interfaces, so the test has a network of its own.
if [ -z "${OWN_NETWORK:-}" ] && unshare --map-root-user --net ip link set lo up 2>/dev/null; then
    OWN_NETWORK=1 exec unshare --map-root-user --net bash "$0"
fi
. "$(dirname "$0")/../lib.sh"
cd "$SCRATCH" || exit
[ -n "${OWN_NETWORK:-}" ] || skip "cannot create a network namespace"
ip link set lo up
port=$(new_port)
accepts() { (: <"/dev/tcp/$1/$port") 2>/dev/null; }

fc hub setup --federation Example --name Hub --country FR --url https://hub.example \
    --address "node.hub.example:$port" </dev/null >/dev/null 2>&1
fc hub run --check 2>/dev/null
start hub
accepts 127.0.0.1 || fail "peers cannot connect over IPv4"
if ip -6 address show lo | grep -q ::1; then
    accepts ::1 || fail "peers cannot connect over IPv6"
else
    skip_part "this machine has no IPv6"
fi
fc hub backup backup --quiet
fc hub key export safe --quiet >/dev/null
node_key=$(fc hub status --json | field node_key)
stop hub

# A kernel without IPv6 refuses its sockets.
cat >without_ipv6 <<END
#!/usr/bin/env python3
import ctypes, errno, os, socket, sys
ALLOW, ERRNO, EQUALS = 0x7FFF0000, 0x00050000, 4
class Comparison(ctypes.Structure):
    _fields_ = [("argument", ctypes.c_uint), ("operator", ctypes.c_uint),
                ("value", ctypes.c_uint64), ("mask", ctypes.c_uint64)]
seccomp = ctypes.CDLL("libseccomp.so.2")
seccomp.seccomp_init.restype = ctypes.c_void_p
rules = ctypes.c_void_p(seccomp.seccomp_init(ALLOW))
assert seccomp.seccomp_rule_add_array(
    rules, ERRNO | errno.EAFNOSUPPORT, seccomp.seccomp_syscall_resolve_name(b"socket"), 1,
    ctypes.byref(Comparison(0, EQUALS, socket.AF_INET6, 0))) == 0
assert seccomp.seccomp_load(rules) == 0
os.execvp("$FEDCAT", ["fedcat", *sys.argv[1:]])
END
chmod +x without_ipv6
if ./without_ipv6 --version >/dev/null 2>&1; then
    # shellcheck disable=SC2034 # lib.sh reads it
    PROGRAM["hub"]=$SCRATCH/without_ipv6
    fc hub run --check 2>/dev/null || fail "run --check fails without IPv6"
    start hub
    { accepts 127.0.0.1 && ! accepts ::1; } || fail "without IPv6, the node does not take IPv4 alone"
    stop hub
else
    skip_part "cannot filter system calls"
fi

fc new restore backup --recovery safe --caught-up --replaces "$node_key" \
    --address "new.hub.example:$port" >out 2>&1 || fail "$(cat out)"
grep -qF "tcp://*:$port" new/fedcat.yaml || fail "restore: $(grep -A1 '^listen' new/fedcat.yaml)"
