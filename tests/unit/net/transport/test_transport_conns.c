/* The table of accepted connections, over sockets of this process. */
#include <arpa/inet.h>
#include <errno.h>
#include <netinet/in.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>
#include <unistd.h>

#include <cmocka.h>

#include "net/transport/conns.h"

enum { CONNS_MAX = 32 };

struct scene {
    int listener;
    struct sockaddr_in address;
    struct fc_conns conns;
    int near[CONNS_MAX], far[CONNS_MAX]; /* ends of each: accepted here, and the client's */
    uint32_t count;
};

static void begin(struct scene *scene, size_t pending_max)
{
    socklen_t len = sizeof scene->address;
    *scene = (struct scene){.conns = {.pending_max = pending_max}};
    scene->listener = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    scene->address = (struct sockaddr_in){.sin_family = AF_INET};
    scene->address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    assert_int_equal(bind(scene->listener, (struct sockaddr *)&scene->address, len), 0);
    assert_int_equal(listen(scene->listener, CONNS_MAX), 0);
    assert_int_equal(getsockname(scene->listener, (struct sockaddr *)&scene->address, &len), 0);
}

static void end(struct scene *scene)
{
    for (uint32_t i = 0; i < scene->count; i++) {
        close(scene->near[i]);
        close(scene->far[i]);
    }
    close(scene->listener);
    fc_conns_finish(&scene->conns);
}

/* A client at 127.0.0.`host`. Returns its number. */
static uint32_t dial(struct scene *scene, uint8_t host)
{
    struct sockaddr_in from = {.sin_family = AF_INET};
    from.sin_addr.s_addr = htonl(INADDR_LOOPBACK - 1 + host);
    uint32_t at = scene->count++;
    assert_true(at < CONNS_MAX);
    scene->far[at] = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    assert_int_equal(bind(scene->far[at], (struct sockaddr *)&from, sizeof from), 0);
    assert_int_equal(
        connect(scene->far[at], (struct sockaddr *)&scene->address, sizeof scene->address), 0);
    scene->near[at] = accept(scene->listener, nullptr, nullptr);
    assert_true(scene->near[at] >= 0);
    return at;
}

static bool is_ended(const struct scene *scene, uint32_t at)
{
    char byte;
    ssize_t got = recv(scene->far[at], &byte, 1, MSG_DONTWAIT);
    assert_true(got == 0 || errno == EAGAIN);
    return got == 0;
}

/* Replaces the listener with an IPv6 socket at the same address, as ZeroMQ makes one for "*". */
static bool listen_with_ipv6(struct scene *scene)
{
    const int off = 0, listener = socket(AF_INET6, SOCK_STREAM | SOCK_CLOEXEC, 0);
    struct sockaddr_in6 address = {.sin6_family = AF_INET6};
    socklen_t len = sizeof address;
    if (listener < 0)
        return false;
    close(scene->listener);
    scene->listener = listener;
    assert_int_equal(inet_pton(AF_INET6, "::ffff:127.0.0.1", &address.sin6_addr), 1);
    assert_int_equal(setsockopt(listener, IPPROTO_IPV6, IPV6_V6ONLY, &off, sizeof off), 0);
    assert_int_equal(bind(listener, (struct sockaddr *)&address, len), 0);
    assert_int_equal(listen(listener, CONNS_MAX), 0);
    assert_int_equal(getsockname(listener, (struct sockaddr *)&address, &len), 0);
    scene->address.sin_port = address.sin6_port;
    return true;
}

static void flood(bool has_ipv6_listener)
{
    struct scene scene;
    begin(&scene, 8);
    if (has_ipv6_listener && !listen_with_ipv6(&scene)) {
        end(&scene);
        skip();
    }
    for (uint32_t i = 0; i < 4; i++)
        fc_conns_opened(&scene.conns, scene.near[dial(&scene, (uint8_t)(1 + i))], 0);
    for (uint32_t i = 0; i < 20; i++)
        fc_conns_opened(&scene.conns, scene.near[dial(&scene, 9)], 0);
    assert_int_equal(scene.conns.pending, 8);
    assert_int_equal(scene.conns.evicted, 16);
    for (uint32_t i = 0; i < scene.count; i++)
        assert_int_equal(is_ended(&scene, i), i >= 4 && i < 20);
    end(&scene);
}

static void a_flood_throws_itself_out_first(void **state)
{
    (void)state;
    flood(false);
}

static void ipv4_hosts_differ_on_an_ipv6_listener(void **state)
{
    (void)state;
    flood(true);
}

static void who_has_delivered_stays(void **state)
{
    (void)state;
    struct scene scene;
    const uint8_t route[FC_ROUTE_BYTES] = {0, 1, 2, 3, 4};
    begin(&scene, 2);
    int first = scene.near[dial(&scene, 1)];
    fc_conns_opened(&scene.conns, first, 0);
    assert_null(fc_conns_by_route(&scene.conns, route));
    fc_conns_name(&scene.conns, fc_conns_unnamed(&scene.conns, first), route);
    for (uint32_t i = 0; i < 6; i++)
        fc_conns_opened(&scene.conns, scene.near[dial(&scene, 1)], 0);
    assert_false(is_ended(&scene, 0));
    assert_true(is_ended(&scene, 1));
    assert_int_equal(fc_conns_by_route(&scene.conns, route)->fd, first);
    assert_null(fc_conns_unnamed(&scene.conns, first));
    end(&scene);
}

/* An outsider hangs up, and the kernel gives a member the same descriptor, before the table has
 * forgotten the first. */
static void a_descriptor_is_used_again(void **state)
{
    (void)state;
    struct scene scene;
    begin(&scene, 8);
    uint32_t outsider = dial(&scene, 1), member = dial(&scene, 2);
    int fd = scene.near[outsider];
    fc_conns_opened(&scene.conns, fd, 0);
    fc_conns_lost(&scene.conns, fd);
    assert_true(fc_conns_unnamed(&scene.conns, fd)->gone); /* what it delivered is still read */
    assert_int_equal(dup2(scene.near[member], fd), fd);
    fc_conns_opened(&scene.conns, fd, 0);
    assert_false(fc_conns_unnamed(&scene.conns, fd)->gone);
    end(&scene);
}

/* ZeroMQ closes descriptors on its own thread: what is shut by number may be somebody else. */
static void nobody_else_is_shut(void **state)
{
    (void)state;
    struct scene scene;
    begin(&scene, 8);
    uint32_t first = dial(&scene, 1), other = dial(&scene, 1);
    int fd = scene.near[first];
    fc_conns_opened(&scene.conns, fd, 0);
    assert_int_equal(dup2(scene.near[other], fd), fd);
    fc_conns_shut(&scene.conns, fc_conns_unnamed(&scene.conns, fd));
    assert_false(is_ended(&scene, other));
    assert_int_equal(scene.conns.pending, 0);
    end(&scene);
}

struct lost {
    uint32_t links[4], count;
};

static void note_lost(void *ctx, uint32_t link)
{
    struct lost *lost = ctx;
    lost->links[lost->count++] = link;
}

static void links_go_with_their_connections(void **state)
{
    (void)state;
    struct scene scene;
    struct lost lost = {};
    begin(&scene, 8);
    for (uint32_t i = 0; i < 3; i++) {
        int fd = scene.near[dial(&scene, 1)];
        const uint8_t route[FC_ROUTE_BYTES] = {(uint8_t)i};
        fc_conns_opened(&scene.conns, fd, 0);
        struct fc_conn *conn = fc_conns_unnamed(&scene.conns, fd);
        fc_conns_name(&scene.conns, conn, route);
        conn->link = i == 2 ? 0 : 10 + i; /* the third has none */
    }
    fc_conns_lost(&scene.conns, scene.near[1]);
    fc_conns_lost(&scene.conns, scene.near[2]);
    fc_conns_sweep(&scene.conns, &lost, note_lost);
    assert_int_equal(lost.count, 1);
    assert_int_equal(lost.links[0], 11);
    assert_int_equal(scene.conns.count, 1);
    fc_conns_sweep(&scene.conns, &lost, note_lost);
    assert_int_equal(lost.count, 1);
    end(&scene);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_flood_throws_itself_out_first),
        cmocka_unit_test(ipv4_hosts_differ_on_an_ipv6_listener),
        cmocka_unit_test(who_has_delivered_stays),
        cmocka_unit_test(a_descriptor_is_used_again),
        cmocka_unit_test(nobody_else_is_shut),
        cmocka_unit_test(links_go_with_their_connections),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
