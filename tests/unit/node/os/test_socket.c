/* The node's Unix socket, from both of its ends. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <unistd.h>

#include "node/os/socket.h"
#include "tests/support/tempdir.h"

static void one_listens_at_a_time(void **state)
{
    char *path = tempdir_path(*state, "socket");
    int server, other, client;
    struct stat status;
    assert_int_equal(fc_socket_connect(path, &client), FC_E_MISSING);
    assert_int_equal(client, -1);
    assert_int_equal(fc_socket_listen(path, &server), FC_OK);
    assert_int_equal(stat(path, &status), 0);
    assert_int_equal(status.st_mode & 0777, 0600);
    assert_int_equal(fc_socket_listen(path, &other), FC_E_LOCKED);
    assert_int_equal(other, -1);
    assert_int_equal(fc_socket_connect(path, &client), FC_OK);
    assert_true(fc_socket_trusted(client));
    close(client);
    close(server);
    /* what a node that was killed leaves behind */
    assert_int_equal(fc_socket_connect(path, &client), FC_E_MISSING);
    assert_int_equal(fc_socket_listen(path, &server), FC_OK);
    close(server);
    free(path);
}

static void a_path_has_a_longest_length(void **state)
{
    struct sockaddr_un at;
    char path[sizeof at.sun_path + 1];
    int fd;
    int len = snprintf(path, sizeof path, "%s/", (const char *)*state);
    memset(path + len, 's', sizeof path - (size_t)len);
    path[sizeof path - 1] = 0;
    assert_int_equal(fc_socket_listen(path, &fd), FC_E_BOUND);
    assert_int_equal(fc_socket_connect(path, &fd), FC_E_BOUND);
    path[sizeof path - 2] = 0;
    assert_int_equal(fc_socket_listen(path, &fd), FC_OK);
    close(fd);
}

static void frames_come_as_they_went(void **state)
{
    (void)state;
    static const char *const texts[] = {"", "x", "a longer one"};
    int ends[2];
    struct fc_buf out = {};
    assert_int_equal(socketpair(AF_UNIX, SOCK_STREAM, 0, ends), 0);
    for (size_t i = 0; i < 3; i++)
        assert_int_equal(fc_socket_send(ends[0], fc_span_str(texts[i])), FC_OK);
    for (size_t i = 0; i < 3; i++) {
        fc_buf_clear(&out);
        assert_int_equal(fc_socket_receive(ends[1], strlen(texts[i]), &out), FC_OK);
        assert_true(fc_span_eq(fc_buf_span(&out), fc_span_str(texts[i])));
    }
    assert_int_equal(fc_socket_send(ends[0], fc_span_str("four")), FC_OK);
    assert_int_equal(fc_socket_receive(ends[1], 3, &out), FC_E_BOUND);
    close(ends[0]);
    close(ends[1]);
    fc_buf_finish(&out);
}

/* Sent at once and read as they come, in pieces or several together. */
static void many_frames_at_once(void **state)
{
    enum { FRAMES = 100, LONG = 80 * 1024 };
    struct fc_buf out = {};
    struct fc_span frame;
    char *text = calloc(LONG, 1);
    int ends[2];
    (void)state;
    assert_int_equal(socketpair(AF_UNIX, SOCK_STREAM, 0, ends), 0);
    memset(text, 'x', LONG);
    for (size_t i = 0; i < FRAMES; i++)
        fc_socket_frame(fc_span(text, i == 50 ? LONG : i), &out);
    assert_int_equal(fc_socket_send_frames(ends[0], fc_buf_span(&out)), FC_OK);
    close(ends[0]);
    struct fc_socket_frames in = {.fd = ends[1]};
    for (size_t i = 0; i < FRAMES; i++) {
        assert_int_equal(fc_socket_next(&in, LONG, &frame), FC_OK);
        assert_true(fc_span_eq(frame, fc_span(text, i == 50 ? LONG : i)));
    }
    assert_int_equal(fc_socket_next(&in, LONG, &frame), FC_E_CLOSED);
    fc_buf_finish(&in.in);
    close(ends[1]);
    assert_int_equal(socketpair(AF_UNIX, SOCK_STREAM, 0, ends), 0);
    assert_int_equal(fc_socket_send(ends[0], fc_span(text, 11)), FC_OK);
    in = (struct fc_socket_frames){.fd = ends[1]};
    assert_int_equal(fc_socket_next(&in, 10, &frame), FC_E_BOUND);
    fc_buf_finish(&in.in);
    close(ends[0]);
    close(ends[1]);
    fc_buf_finish(&out);
    free(text);
}

/* The other end goes away before, within and after the length. */
static void a_frame_that_is_cut_off(void **state)
{
    (void)state;
    static const char frame[] = "\0\0\0\3abc";
    for (size_t len = 0; len < 7; len++) {
        int ends[2];
        struct fc_buf out = {};
        assert_int_equal(socketpair(AF_UNIX, SOCK_STREAM, 0, ends), 0);
        assert_int_equal(write(ends[0], frame, len), len);
        close(ends[0]);
        assert_int_equal(fc_socket_receive(ends[1], 10, &out), FC_E_CLOSED);
        assert_int_equal(fc_socket_send(ends[1], fc_span_str("x")), FC_E_CLOSED);
        close(ends[1]);
        fc_buf_finish(&out);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(one_listens_at_a_time, tempdir_setup, tempdir_teardown),
        cmocka_unit_test_setup_teardown(a_path_has_a_longest_length, tempdir_setup,
                                        tempdir_teardown),
        cmocka_unit_test(frames_come_as_they_went),
        cmocka_unit_test(many_frames_at_once),
        cmocka_unit_test(a_frame_that_is_cut_off),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
