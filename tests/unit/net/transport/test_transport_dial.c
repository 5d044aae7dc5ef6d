/* Dials by name, with a resolver that the test makes. */
#include <arpa/inet.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include <cmocka.h>

#include "tests/support/link_node.h"

/* "node" has the addresses that are set here; "hangs" and whatever begins so is answered when the
 * pipe's other end is closed; others have none. */
static struct {
    const char *list[4];
    int answer_fd;
} names;

static size_t find(void *ctx, const char *host, struct fc_address *list, size_t max)
{
    size_t count = 0;
    char byte;
    (void)ctx;
    if (strncmp(host, "hangs", 5) == 0)
        return read(names.answer_fd, &byte, 1) > 0;
    while (strcmp(host, "node") == 0 && count < 4 && count < max && names.list[count]) {
        list[count].ipv6 = strchr(names.list[count], ':') != nullptr;
        snprintf(list[count].text, sizeof list[count].text, "%s", names.list[count]);
        count++;
    }
    return count;
}

static struct fc_transport_config by_name(uint32_t handshake_ms)
{
    return (struct fc_transport_config){.handshake_ms = handshake_ms, .lookup = {nullptr, find}};
}

static void start(struct link_pair *pair, uint32_t handshake_ms)
{
    link_node_name(&pair->a, 1);
    link_node_name(&pair->b, 2);
    link_node_admit(&pair->a, &pair->b);
    link_node_admit(&pair->b, &pair->a);
    link_node_start(&pair->a, "tcp://127.0.0.1:*");
    link_node_start_with(&pair->b, nullptr, by_name(handshake_ms));
}

static const char *port_of(const struct link_node *node)
{
    return strrchr(link_node_address(node), ':') + 1;
}

static void dial(struct link_pair *pair, const char *host)
{
    char endpoint[64];
    snprintf(endpoint, sizeof endpoint, "tcp://%s:%s", host, port_of(&pair->a));
    link_node_dial(&pair->b, &pair->a.key, endpoint);
}

/* Takes connections at the port of `node` and another address, and says nothing. */
static int listen_silently(const char *address, const struct link_node *node)
{
    struct sockaddr_in at = {.sin_family = AF_INET};
    int fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    at.sin_port = htons((uint16_t)strtoul(port_of(node), nullptr, 10));
    assert_int_equal(inet_pton(AF_INET, address, &at.sin_addr), 1);
    assert_int_equal(bind(fd, (const struct sockaddr *)&at, sizeof at), 0);
    assert_int_equal(listen(fd, 0), 0);
    return fd;
}

/* A second connection finds the queue full, and no answer to its first packet: as behind a wall. */
static int fill_queue(int listener)
{
    struct sockaddr_in at;
    socklen_t len = sizeof at;
    int fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    assert_int_equal(getsockname(listener, (struct sockaddr *)&at, &len), 0);
    assert_int_equal(connect(fd, (const struct sockaddr *)&at, len), 0);
    return fd;
}

static void all_addresses_are_tried(void **state)
{
    struct link_pair pair;
    (void)state;
    start(&pair, 4000); /* each address has a quarter of that to connect */
    int walled = listen_silently("127.0.0.2", &pair.a), filled = fill_queue(walled);
    int silent = listen_silently("127.0.0.3", &pair.a);
    names.list[0] = "::1"; /* where nobody listens */
    names.list[1] = "127.0.0.2";
    names.list[2] = "127.0.0.3";
    names.list[3] = "127.0.0.1";
    dial(&pair, "node");
    struct fc_event *up = link_node_await(&pair.b, &pair.a, FC_EVENT_LINK_UP);
    assert_non_null(up);
    assert_int_equal(pair.b.seen_count, 1);
    link_node_say(&pair.b, up->link, "hello");
    assert_non_null(link_node_await(&pair.a, &pair.b, FC_EVENT_MESSAGE));
    /* Where none answers, the dial fails, once. */
    names.list[3] = nullptr;
    link_node_stop(&pair.b);
    link_node_start_with(&pair.b, nullptr, by_name(400));
    dial(&pair, "node");
    assert_non_null(link_node_await(&pair.b, &pair.a, FC_EVENT_DIAL_FAILED));
    link_node_idle(&pair.b, &pair.a, 100);
    assert_int_equal(pair.b.seen_count, 1);
    close(filled);
    close(walled);
    close(silent);
    link_pair_stop(&pair);
}

static void a_name_without_addresses_fails(void **state)
{
    struct link_pair pair;
    (void)state;
    start(&pair, 1000);
    dial(&pair, "nobody");
    struct fc_event *failed = link_node_await(&pair.b, nullptr, FC_EVENT_DIAL_FAILED);
    assert_non_null(failed);
    assert_true(fc_key_eq(&failed->key, &pair.a.key));
    link_pair_stop(&pair);
}

/* One that does not resolve costs its own link alone: others come up, and stopping waits for
 * nobody. */
static void a_name_that_hangs_holds_up_nobody(void **state)
{
    struct link_pair pair;
    int answer[2];
    char host[16];
    (void)state;
    assert_int_equal(pipe(answer), 0);
    names.answer_fd = answer[0];
    names.list[0] = "127.0.0.1";
    names.list[1] = nullptr;
    start(&pair, 5000);
    for (int i = 0; i < 8; i++) {
        snprintf(host, sizeof host, "hangs%d", i);
        dial(&pair, host);
    }
    dial(&pair, "node");
    assert_non_null(link_node_await(&pair.b, &pair.a, FC_EVENT_LINK_UP));
    assert_int_equal(link_node_count_of(&pair.b, FC_EVENT_DIAL_FAILED), 0);
    uint64_t end_ms = link_now_ms() + LINK_NODE_WAIT_MS;
    while (link_node_count_of(&pair.b, FC_EVENT_DIAL_FAILED) < 8 && link_now_ms() < end_ms)
        link_node_idle(&pair.b, &pair.a, 100);
    assert_int_equal(link_node_count_of(&pair.b, FC_EVENT_DIAL_FAILED), 8);
    assert_int_equal(link_node_count_of(&pair.b, FC_EVENT_LINK_DOWN), 0);
    link_pair_stop(&pair);
    close(answer[1]);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(all_addresses_are_tried),
        cmocka_unit_test(a_name_without_addresses_fails),
        cmocka_unit_test(a_name_that_hangs_holds_up_nobody),
    };
    return fc_crypto_init() == FC_OK ? cmocka_run_group_tests(tests, nullptr, nullptr) : 1;
}
