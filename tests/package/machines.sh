# shellcheck shell=bash
# Machines of a test's own, for scripts that source this: a Debian with systemd boots in each. They share
# nothing with the machine that runs the test, and leave nothing behind but the root they boot from, which
# is kept for the next time.
declare -A LEADER=() MACHINE=() # of each name: the first process in it, and systemd-nspawn around it
NETWORK="" IN_NETWORK=()         # a process in the test's own network, and how a command gets there
LOGS=$(mktemp -d)
NSPAWN=$(realpath "$(dirname "${BASH_SOURCE[0]}")/../tools/nspawn")

# ends the script with 77: no machine can be had here, for this reason
not_here() {
    echo "$*" >&2
    exit 77
}

machines_end() {
    local name
    # The first process takes all others of its machine with it.
    for name in "${!MACHINE[@]}"; do power_off "$name"; done
    [ -z "$NETWORK" ] || kill "$NETWORK" 2>/dev/null || true
    rm -rf "$LOGS"
}
trap machines_end EXIT
trap 'exit 130' INT TERM

# machines_of DEB: looks whether there can be any, and makes or finds the root they boot from. It has what
# the package needs, so that dpkg alone installs it. A change of either makes another.
machines_of() {
    local tool suite depends include cache old
    [ "$(id -u)" -eq 0 ] || not_here 'a machine of its own needs root'
    for tool in mmdebstrap systemd-nspawn nsenter; do
        command -v "$tool" >/dev/null || not_here "$tool is not installed"
    done
    unshare --mount --pid --fork --net --uts --ipc mount -t tmpfs none /mnt 2>/dev/null ||
        not_here 'the kernel gives this user no namespaces of its own'

    suite=$(. /etc/os-release && echo "${VERSION_CODENAME:-bookworm}")
    depends=$(dpkg-deb --field "$1" Depends)
    include=systemd,systemd-sysv,dbus,curl,sudo,ca-certificates,faketime
    include=$include,$(echo "$depends" | sed 's/ *([^)]*)//g; s/ *|[^,]*//g; s/ //g')
    cache=${XDG_CACHE_HOME:-/var/cache}/fedcat-tests
    ROOT=$cache/machine-$(echo "$suite $include $depends" | sha256sum | cut -c 1-16)
    mkdir -p "$cache"
    exec 8>"$cache/lock"
    flock 8 # who runs beside this waits for one root instead of making a second
    if [ ! -d "$ROOT" ]; then
        rm -rf "$cache/new"
        # shellcheck disable=SC2016 # the hook's own shell fills it in
        mmdebstrap --quiet --variant=minbase --include="$include" \
            --dpkgopt=force-unsafe-io --dpkgopt='path-exclude=/usr/share/doc/*' \
            --dpkgopt='path-exclude=/usr/share/man/*' --dpkgopt='path-exclude=/usr/share/locale/*' \
            --customize-hook='rm -f "$1/etc/hostname" "$1/etc/resolv.conf"' \
            "$suite" "$cache/new" 2>"$cache/log" || {
            tail -n 5 "$cache/log" >&2
            rm -rf "$cache/new"
            not_here "mmdebstrap could not make a Debian $suite"
        }
        mv "$cache/new" "$ROOT"
    fi
    exec 9<"$ROOT"
    flock --shared 9
    for old in "$cache"/machine-*; do # those that nobody boots from
        [ "$old" = "$ROOT" ] || flock --nonblock "$old" rm -rf "$old" || true
    done
    flock --unlock 8
}

# own_network ADDRESS: a network that ends with the test, where the test has that address. Machines join it
# with --network-bridge=lan.
own_network() {
    unshare --net sleep infinity &
    NETWORK=$!
    IN_NETWORK=(nsenter --target "$NETWORK" --net)
    until [ "$(readlink "/proc/$NETWORK/ns/net")" != "$(readlink /proc/self/ns/net)" ]; do sleep 0.01; done
    "${IN_NETWORK[@]}" ip link set lo up
    "${IN_NETWORK[@]}" ip link add lan type bridge
    "${IN_NETWORK[@]}" ip address add "$1" dev lan
    "${IN_NETWORK[@]}" ip link set lan up
}

# boot NAME [OPTION...]: begins to boot one; the options are systemd-nspawn's, for its network and files
boot() {
    local name=$1
    setpriv --pdeathsig KILL "${IN_NETWORK[@]}" "$NSPAWN" --directory="$ROOT" --volatile=overlay \
        --machine="fedcat-$$-$name" --hostname="$name" "${@:2}" --boot \
        </dev/null >"$LOGS/$name" 2>&1 &
    MACHINE[$name]=$!
}

# on NAME COMMAND...: as its root would type it
on() {
    nsenter --target "${LEADER[$1]}" --mount --uts --ipc --net --pid --root --wd \
        env -i PATH=/usr/sbin:/usr/bin:/sbin:/bin HOME=/root LANG=C.UTF-8 "${@:2}"
}

is_up() {
    LEADER[$1]=$(pgrep -P "${MACHINE[$1]}" | head -n 1)
    [ -n "${LEADER[$1]}" ] || return 1
    case $(on "$1" systemctl is-system-running 2>/dev/null) in running | degraded) ;; *) return 1 ;; esac
}

# await_boot NAME...
await_boot() {
    local name until=$((SECONDS + 120))
    for name in "$@"; do
        until is_up "$name"; do
            kill -0 "${MACHINE[$name]}" 2>/dev/null && [ $SECONDS -lt $until ] || {
                tail -n 20 "$LOGS/$name" >&2
                echo "$name does not boot: $(on "$name" systemctl is-system-running 2>&1)" >&2
                on "$name" systemctl list-jobs >&2 || true
                exit 1
            }
            sleep 0.1
        done
    done
}

# power_off NAME: as by its switch
power_off() {
    [ -z "${LEADER[$1]:-}" ] || kill -KILL "${LEADER[$1]}" 2>/dev/null || true
    kill -TERM "${MACHINE[$1]}" 2>/dev/null || true
    wait "${MACHINE[$1]}" 2>/dev/null || true
    unset "MACHINE[$1]" "LEADER[$1]"
}
