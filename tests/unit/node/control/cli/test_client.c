/* A command connects to a running node. A child process plays the node. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <poll.h>
#include <stdlib.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include "node/control/cli/client.h"
#include "node/os/socket.h"
#include "tests/support/tempdir.h"

static bool answer_once(int listener, enum fc_err code)
{
    struct fc_buf request = {}, response = {};
    if (poll(&(struct pollfd){.fd = listener, .events = POLLIN}, 1, 60 * 1000) != 1)
        return false;
    const int fd = accept(listener, nullptr, nullptr);
    fc_service_response(code, "", fc_span(nullptr, 0), &response);
    return fc_socket_receive(fd, FC_REQUEST_BYTES_MAX, &request) == FC_OK &&
           fc_socket_send(fd, fc_buf_span(&response)) == FC_OK;
}

/* Opens a client of a node that answers its first request with `code`. */
static enum fc_err open_node_that_answers(enum fc_err code, enum fc_exit *status)
{
    static const struct fc_command command = {.name = "test"};
    char *dir = tempdir_create(), *path = tempdir_path(dir, "fedcat.sock");
    struct fc_cli cli = {.command = &command};
    struct fc_client *client = nullptr;
    int listener, ended;
    assert_int_equal(fc_home_init(&cli.home, dir), FC_OK);
    assert_int_equal(fc_socket_listen(path, &listener), FC_OK);
    const pid_t node = fork();
    assert_true(node >= 0);
    if (node == 0)
        _exit(answer_once(listener, code) ? EXIT_SUCCESS : EXIT_FAILURE);

    const enum fc_err err = fc_client_open(&cli, &client);
    assert_int_equal(client != nullptr, err == FC_OK);
    assert_true(fc_client_node_runs(&cli));
    *status = cli.status;
    fc_client_close(client);

    assert_int_equal(waitpid(node, &ended, 0), node);
    assert_int_equal(ended, 0);
    close(listener);
    fc_home_finish(&cli.home);
    free(path);
    tempdir_destroy(dir);
    return err;
}

static void a_node_of_this_release_is_used(void **state)
{
    (void)state;
    enum fc_exit status;
    assert_int_equal(open_node_that_answers(FC_OK, &status), FC_OK);
    assert_int_equal(status, FC_EXIT_OK);
}

/* It either sees the other release, or cannot read the request at all. */
static void a_node_of_another_release_is_refused(void **state)
{
    (void)state;
    static const enum fc_err refusals[] = {FC_E_DENIED, FC_E_FORMAT};
    for (size_t i = 0; i < sizeof refusals / sizeof refusals[0]; i++) {
        enum fc_exit status;
        assert_int_equal(open_node_that_answers(refusals[i], &status), FC_E_VERSION);
        assert_int_equal(status, FC_EXIT_FAILED); /* FC_EXIT_BUSY would mean a stopped node */
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_node_of_this_release_is_used),
        cmocka_unit_test(a_node_of_another_release_is_refused),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
