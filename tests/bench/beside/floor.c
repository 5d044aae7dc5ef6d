/* The least that lies between a publish and a peer that shows it, with no store at all.
 *
 *   fedcat-floor FOLDER COUNT
 *
 * One process takes an offer from a socket, hashes and signs it, syncs it, since nothing signed may
 * leave before, and sends it over ZeroMQ with CURVE. Another verifies it, syncs it, and says so.
 * Printed are the median and the 99th percentile of COUNT offers in ms, at the pace of fedcat-pair.
 */
#include <fcntl.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <unistd.h>
#include <zmq.h>

#include <sodium.h>

#include "tests/bench/bench.h"

enum { WARM = 5, COUNT_MAX = 1000, PAUSE_US = 20000, OFFER_BYTES = 2084, BLOCK_BYTES = 4096 };

struct signed_offer {
    uint8_t offer[OFFER_BYTES], signature[crypto_sign_BYTES];
};

struct setup {
    const char *folder;
    uint8_t sign_public[crypto_sign_PUBLICKEYBYTES], sign_secret[crypto_sign_SECRETKEYBYTES];
    uint8_t link_public[crypto_box_PUBLICKEYBYTES], link_secret[crypto_box_SECRETKEYBYTES];
    char endpoint[64];
};

static void must(bool done, const char *what)
{
    if (!done)
        bench_die("%s failed", what);
}

/* One that has its block on the disk already: a sync then has least to do. */
static int open_file(const struct setup *setup, const char *name)
{
    static const uint8_t zeros[BLOCK_BYTES];
    int folder = open(setup->folder, O_RDONLY | O_CLOEXEC);
    int fd = openat(folder, name, O_RDWR | O_CREAT | O_CLOEXEC, 0600);
    must(fd >= 0 && write(fd, zeros, sizeof zeros) == sizeof zeros && fsync(fd) == 0, name);
    close(folder);
    return fd;
}

static void keep(int fd, const struct signed_offer *one)
{
    must(pwrite(fd, one, sizeof *one, 0) == sizeof *one && fdatasync(fd) == 0, "a sync");
}

static void set_key(void *socket, int option, const uint8_t key[crypto_box_PUBLICKEYBYTES])
{
    must(zmq_setsockopt(socket, option, key, crypto_box_PUBLICKEYBYTES) == 0, "CURVE");
}

static void be_source(struct setup *setup, int client)
{
    struct signed_offer one;
    uint8_t hash[crypto_generichash_BYTES];
    int fd = open_file(setup, "source");
    void *link = zmq_socket(zmq_ctx_new(), ZMQ_DEALER);
    set_key(link, ZMQ_CURVE_SERVERKEY, setup->link_public);
    set_key(link, ZMQ_CURVE_PUBLICKEY, setup->link_public);
    set_key(link, ZMQ_CURVE_SECRETKEY, setup->link_secret);
    must(zmq_connect(link, setup->endpoint) == 0, "the dial");
    while (read(client, one.offer, sizeof one.offer) == sizeof one.offer) {
        crypto_generichash(hash, sizeof hash, one.offer, sizeof one.offer, nullptr, 0);
        crypto_sign_detached(one.signature, nullptr, hash, sizeof hash, setup->sign_secret);
        keep(fd, &one);
        must(zmq_send(link, &one, sizeof one, 0) == sizeof one, "sending");
    }
}

static void be_replica(struct setup *setup, int client)
{
    const int yes = 1;
    struct signed_offer one;
    uint8_t hash[crypto_generichash_BYTES];
    size_t len = sizeof setup->endpoint;
    int fd = open_file(setup, "replica");
    void *link = zmq_socket(zmq_ctx_new(), ZMQ_DEALER);
    must(zmq_setsockopt(link, ZMQ_CURVE_SERVER, &yes, sizeof yes) == 0, "CURVE");
    set_key(link, ZMQ_CURVE_SECRETKEY, setup->link_secret);
    must(zmq_bind(link, "tcp://127.0.0.1:*") == 0 &&
             zmq_getsockopt(link, ZMQ_LAST_ENDPOINT, setup->endpoint, &len) == 0 &&
             write(client, setup->endpoint, len) > 0,
         "listening");
    while (zmq_recv(link, &one, sizeof one, 0) == sizeof one) {
        crypto_generichash(hash, sizeof hash, one.offer, sizeof one.offer, nullptr, 0);
        must(crypto_sign_verify_detached(one.signature, hash, sizeof hash, setup->sign_public) == 0,
             "a signature");
        keep(fd, &one);
        must(write(client, "", 1) == 1, "the answer");
    }
}

/* Returns the socket to it. It ends with this process. */
static int start(void (*be)(struct setup *setup, int client), struct setup *setup)
{
    const struct timeval patience = {.tv_sec = 60};
    int ends[2];
    must(socketpair(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0, ends) == 0, "socketpair");
    pid_t child = fork();
    must(child >= 0, "fork");
    if (child == 0) {
        prctl(PR_SET_PDEATHSIG, SIGKILL);
        be(setup, ends[1]);
        _exit(0);
    }
    close(ends[1]);
    must(setsockopt(ends[0], SOL_SOCKET, SO_RCVTIMEO, &patience, sizeof patience) == 0, "waiting");
    return ends[0];
}

int main(int argc, char **argv)
{
    static double times[WARM + COUNT_MAX];
    uint8_t offer[OFFER_BYTES], shown;
    unsigned long count = argc == 3 ? strtoul(argv[2], nullptr, 10) : 0;
    if (count == 0 || count > COUNT_MAX) {
        (void)fputs("usage: fedcat-floor FOLDER COUNT\n", stderr);
        return 2;
    }
    struct setup setup = {.folder = argv[1]};
    must(sodium_init() >= 0, "libsodium");
    crypto_sign_keypair(setup.sign_public, setup.sign_secret);
    crypto_box_keypair(setup.link_public, setup.link_secret);
    int replica = start(be_replica, &setup);
    must(read(replica, setup.endpoint, sizeof setup.endpoint) > 0, "the replica");
    int source = start(be_source, &setup);
    for (unsigned long i = 0; i < WARM + count; i++) {
        randombytes_buf(offer, sizeof offer);
        double begun = bench_now_s();
        must(write(source, offer, sizeof offer) == sizeof offer && read(replica, &shown, 1) == 1,
             "a publish");
        times[i] = (bench_now_s() - begun) * 1e3;
        usleep(PAUSE_US);
    }
    qsort(times + WARM, count, sizeof *times, bench_compare_doubles);
    printf("%f %f\n", times[WARM + count / 2], times[WARM + count * 99 / 100]);
    return 0;
}
