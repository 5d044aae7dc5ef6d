#!/bin/bash
# Libraries that few commands need are loaded at their first use. A node loads them when it starts.
. "$(dirname "$0")/../lib.sh"
cd "$SCRATCH" || exit
lazy=(libarchive libcurl libczmq libgnutls libicui18n libicuuc libmicrohttpd libsystemd libuchardet libzmq)

# The program needs no file beside it.
cp "$FEDCAT" fedcat
FEDCAT=$SCRATCH/fedcat
found one
offer docs first

loads_none() { # COMMAND...
    local library
    LD_DEBUG=files "$@" >/dev/null 2>loaded
    grep -q 'file=libsodium' loaded || fail "the dynamic loader lists no libraries"
    for library in "${lazy[@]}"; do
        ! grep -q "file=$library" loaded || fail "$* loads $library"
    done
}
loads_none "$FEDCAT" --version
loads_none fc one publish docs
loads_none fc one status
loads_none fc one search compute
for library in "${lazy[@]}"; do
    grep -q "/$library" "/proc/${PID[one]}/maps" || fail "the node has not loaded $library"
done

# A library that cannot be loaded is named, by the commands that need it and by a node at its start.
soname=$(grep -aom1 'libarchive\.so\.[0-9]*' "$FEDCAT" | head -n 1)
mkdir broken
echo 'not a library' >"broken/$soname"
echo '<urn:beds> a <http://www.w3.org/ns/dcat#Dataset> ; <http://purl.org/dc/terms/title> "Beds" .' >beds.ttl
tar -cf beds.tar beds.ttl
without_archive() { LD_LIBRARY_PATH=$SCRATCH/broken "$@"; }
problem="cannot load the library $soname (.*); install or upgrade its package"
without_archive fc one get https://offers.example/first >/dev/null
refused 127 "$problem" without_archive fc one import beds.tar
fc one import beds.tar >/dev/null
stop one
refused 127 "$problem" without_archive timeout 60 "$FEDCAT" run --home one
