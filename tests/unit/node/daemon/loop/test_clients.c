/* Commands at a node's socket: each has its turn. The test is the daemon. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "node/control/rpc/service.h"
#include "node/daemon/loop/clients.h"
#include "node/os/socket.h"
#include "tests/support/tempdir.h"

enum { REQUESTS = 100 };

struct answers {
    unsigned busy, other;
};

static void answer(void *ctx, struct fc_span request, struct fc_buf *response)
{
    struct answers *answers = ctx;
    assert_int_equal(request.len, 1);
    answers->busy += request.data[0] == 'b';
    answers->other += request.data[0] == 'o';
    fc_buf_append(response, request.data, 1);
}

static int ask(const char *path, const char *request, unsigned times)
{
    struct fc_buf out = {};
    int fd;
    assert_int_equal(fc_socket_connect(path, &fd), FC_OK);
    for (unsigned i = 0; i < times; i++)
        fc_socket_frame(fc_span_str(request), &out);
    assert_int_equal(fc_socket_send_frames(fd, fc_buf_span(&out)), FC_OK);
    fc_buf_finish(&out);
    return fd;
}

static void who_asks_for_much_lets_others_in_between(void **state)
{
    struct answers answers = {};
    char *dir = tempdir_create(), *path = tempdir_path(dir, "socket");
    const struct fc_clients_config config = {.path = path, .ctx = &answers, .answer = answer};
    struct fc_clients *clients;
    (void)state;
    assert_int_equal(fc_clients_create(&config, &clients), FC_OK);
    int busy = ask(path, "b", REQUESTS), other = ask(path, "o", 1);
    fc_clients_accept(clients);
    assert_true(fc_clients_serve(clients)); /* it has all of them, and nothing more will come */
    assert_in_range(answers.busy, 1, FC_CLIENTS_TURN);
    assert_int_equal(answers.other, 1);
    while (fc_clients_serve(clients))
        ;
    assert_int_equal(answers.busy, REQUESTS);
    struct fc_socket_frames in = {.fd = busy};
    for (unsigned i = 0; i < REQUESTS; i++) {
        struct fc_span response;
        assert_int_equal(fc_socket_next(&in, 16, &response), FC_OK);
        assert_true(fc_span_eq(response, fc_span_str("b")));
    }
    fc_buf_finish(&in.in);
    close(busy);
    close(other);
    fc_clients_destroy(clients);
    free(path);
    tempdir_destroy(dir);
}

static enum fc_verb verb_of(struct fc_span request)
{
    enum fc_verb verb;
    struct fc_span arguments;
    assert_int_equal(fc_service_parse(request, &verb, &arguments), FC_OK);
    return verb;
}

static void echo(void *ctx, struct fc_span request, struct fc_buf *response)
{
    (void)ctx;
    assert_int_not_equal(verb_of(request), FC_VERB_COPY);
    fc_buf_append(response, request.data, request.len);
}

/* All are equally long. The last has another verb. */
static struct fc_span numbered_request(uint8_t number, struct fc_buf *out)
{
    fc_buf_clear(out);
    fc_service_request(number < REQUESTS ? FC_VERB_CONTENT : FC_VERB_COPY, fc_span(&number, 1),
                       out);
    return fc_buf_span(out);
}

static bool take(void *ctx, struct fc_span request, int fd)
{
    int *taken = ctx;
    *taken = verb_of(request) == FC_VERB_COPY ? fd : -1;
    return *taken >= 0;
}

/* Up to one of another verb, which is somebody else's to answer. */
static void alike_requests_are_answered_each_in_its_order(void **state)
{
    int taken = -1;
    char *dir = tempdir_create(), *path = tempdir_path(dir, "socket");
    const struct fc_clients_config config = {
        .path = path, .ctx = &taken, .answer = echo, .take = take};
    struct fc_clients *clients;
    struct fc_buf out = {}, request = {};
    (void)state;
    assert_int_equal(fc_clients_create(&config, &clients), FC_OK);
    struct fc_socket_frames in = {.fd = ask(path, "", 0)};
    for (uint8_t i = 0; i <= REQUESTS; i++)
        fc_socket_frame(numbered_request(i, &request), &out);
    assert_int_equal(fc_socket_send_frames(in.fd, fc_buf_span(&out)), FC_OK);
    fc_clients_accept(clients);
    while (fc_clients_serve(clients))
        ;
    for (uint8_t i = 0; i < REQUESTS; i++) {
        struct fc_span response;
        assert_int_equal(fc_socket_next(&in, 64, &response), FC_OK);
        assert_true(fc_span_eq(response, numbered_request(i, &request)));
    }
    assert_int_equal(close(taken), 0);
    fc_buf_finish(&request);
    fc_buf_finish(&out);
    fc_buf_finish(&in.in);
    close(in.fd);
    fc_clients_destroy(clients);
    free(path);
    tempdir_destroy(dir);
}

int main(void)
{
    static const struct CMUnitTest tests[] = {
        cmocka_unit_test(who_asks_for_much_lets_others_in_between),
        cmocka_unit_test(alike_requests_are_answered_each_in_its_order),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
