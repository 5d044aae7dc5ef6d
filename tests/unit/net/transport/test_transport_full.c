/* A peer whose machine takes nothing more: a process that stands still, with its sockets open. */
#include <setjmp.h>
#include <signal.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cmocka.h>

#include "tests/support/link_node.h"

struct scene {
    struct link_node near, far; /* far: in the other process */
    int pipe[2], told[2];       /* from far, and to it */
    pid_t child;
    fc_link link;
};

static void start(struct link_node *node, const char *bind)
{
    link_node_start_with(node, bind,
                         (struct fc_transport_config){.handshake_ms = 2000, .queue_max = 16});
}

/* Counts messages until one says that it is the last. */
static void run_far(struct scene *scene, bool dials)
{
    struct link_node *far = &scene->far;
    char address[64];
    uint32_t count = 0;
    start(far, dials ? nullptr : "tcp://127.0.0.1:*");
    if (dials) {
        if (read(scene->told[0], address, sizeof address) != sizeof address)
            _exit(5);
        link_node_dial(far, &scene->near.key, address);
        struct fc_event *up = link_node_await(far, nullptr, FC_EVENT_LINK_UP);
        if (!up)
            _exit(2);
        link_node_say(far, up->link, "hello");
    } else if (write(scene->pipe[1], link_node_address(far), 64) != 64) {
        _exit(3);
    }
    for (;;) {
        struct fc_event *event = link_node_await(far, nullptr, FC_EVENT_MESSAGE);
        if (!event)
            continue;
        for (uint32_t i = 0; i < far->seen_count; i++) {
            count += far->seen[i].kind == FC_EVENT_MESSAGE;
            if (fc_span_eq(far->seen[i].bytes, fc_span_str("last")))
                _exit(write(scene->pipe[1], &count, sizeof count) == sizeof count ? 0 : 4);
        }
        link_node_forget(far);
    }
}

static void begin(struct scene *scene, bool far_dials)
{
    char address[64];
    struct link_node *near = &scene->near;
    link_node_name(near, 1);
    link_node_name(&scene->far, 2);
    link_node_admit(near, &scene->far);
    link_node_admit(&scene->far, near);
    assert_int_equal(pipe(scene->pipe), 0);
    assert_int_equal(pipe(scene->told), 0);
    scene->child = fork(); /* while there are no other threads, whose locks it would inherit */
    if (scene->child == 0)
        run_far(scene, far_dials);
    assert_true(scene->child > 0);
    start(near, far_dials ? "tcp://127.0.0.1:*" : nullptr);
    if (far_dials) {
        memcpy(address, link_node_address(near), sizeof address);
        assert_int_equal(write(scene->told[1], address, sizeof address), sizeof address);
    } else {
        assert_int_equal(read(scene->pipe[0], address, sizeof address), sizeof address);
        link_node_dial(near, &scene->far.key, address);
    }
    struct fc_event *up =
        link_node_await(near, nullptr, far_dials ? FC_EVENT_MESSAGE : FC_EVENT_LINK_UP);
    assert_non_null(up);
    scene->link = up->link;
    link_node_forget(near);
}

static void end(struct scene *scene, uint32_t sent)
{
    uint32_t arrived;
    int status;
    link_node_say(&scene->near, scene->link, "last");
    while (waitpid(scene->child, &status, WNOHANG) == 0)
        link_node_idle(&scene->near, nullptr, 20);
    assert_int_equal(status, 0);
    assert_int_equal(read(scene->pipe[0], &arrived, sizeof arrived), sizeof arrived);
    assert_int_equal(arrived, sent + 1);
    close(scene->pipe[0]);
    close(scene->pipe[1]);
    close(scene->told[0]);
    close(scene->told[1]);
    link_node_stop(&scene->near);
}

/* Sends until told to wait; how many were taken. */
static uint32_t fill(struct scene *scene, struct fc_span bytes, uint32_t at_most)
{
    uint32_t taken = 0;
    enum fc_err err = FC_OK;
    while (taken < at_most && err == FC_OK) {
        err = fc_transport_send(scene->near.transport, scene->link, bytes);
        taken += err == FC_OK;
    }
    if (taken < at_most)
        assert_int_equal(err, FC_E_AGAIN);
    return taken;
}

static uint32_t stand_still(struct scene *scene, size_t len, uint32_t bound)
{
    uint8_t *bytes = calloc(1, len);
    struct link_node *near = &scene->near;
    assert_non_null(bytes);
    kill(scene->child, SIGSTOP);
    uint32_t taken = fill(scene, fc_span(bytes, len), bound + 1);
    for (int i = 0; i < 40; i++) { /* the kernel takes some more */
        link_node_idle(near, nullptr, 10);
        if (link_node_find(near, FC_EVENT_WRITABLE)) {
            link_node_forget(near);
            taken += fill(scene, fc_span(bytes, len), bound + 1);
        }
    }
    assert_in_range(taken, 2, bound);
    kill(scene->child, SIGCONT);
    assert_non_null(link_node_await(near, nullptr, FC_EVENT_WRITABLE));
    assert_int_equal(near->seen_count, 1);
    link_node_forget(near);
    free(bytes);
    return taken;
}

static void a_full_link_says_so_and_recovers(void **state)
{
    (void)state;
    for (int far_dials = 0; far_dials < 2; far_dials++) {
        struct scene scene = {};
        begin(&scene, far_dials);
        /* Large ones: 8 MiB wait here, the rest in the kernel. */
        uint32_t sent = stand_still(&scene, 1024 * 1024, 8 + 16);
        /* Small ones: 16 wait here, and 16 MiB at most in the kernel. */
        sent += stand_still(&scene, 64 * 1024, 16 + 16 * 16);
        end(&scene, sent);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_full_link_says_so_and_recovers),
    };
    return fc_crypto_init() == FC_OK ? cmocka_run_group_tests(tests, nullptr, nullptr) : 1;
}
