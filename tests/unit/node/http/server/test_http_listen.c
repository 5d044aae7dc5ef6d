/* Where the HTTP server listens: addresses good and bad, what it calls itself, files of TLS. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include <cmocka.h>

#include <poll.h>

#include "node/http/sockets/listen.h"
#include "store/util/os/file.h"
#include "tests/support/tempdir.h"
#include "node/http/sockets/tls_files.h"

static enum fc_err listen_on(const char *address, bool given, int *fd, struct fc_error *fault)
{
    char *text = strdup(address);
    struct fc_config_http config = {.listen = text, .listen_given = given};
    assert_non_null(text);
    fc_error_clear(fault);
    bool moved;
    enum fc_err err = fc_http_listen(&config, fd, &moved, fault);
    free(text);
    return err;
}

static void addresses_are_listened_on(void **state)
{
    static const char *const good[] = {"127.0.0.1:0", "localhost:0", ":0"};
    char url[128];
    struct fc_error fault;
    int fd;
    (void)state;
    for (size_t i = 0; i < sizeof good / sizeof good[0]; i++) {
        assert_int_equal(listen_on(good[i], true, &fd, &fault), FC_OK);
        assert_true(fd >= 0);
        fc_http_listen_url(fd, i == 1, url, sizeof url);
        assert_int_equal(strncmp(url, i == 1 ? "https://" : "http://", i == 1 ? 8 : 7), 0);
        assert_true(strtol(strrchr(url, ':') + 1, NULL, 10) > 0);
        assert_int_equal(fc_http_listen_is_loopback(fd), i < 2);
        close(fd);
    }
}

static void other_texts_are_refused(void **state)
{
    static const char *const bad[] = {"",
                                      "127.0.0.1",
                                      "127.0.0.1:12345678",
                                      "[::1:7480",
                                      "300.1.1.1:7480",
                                      "127.0.0.1:port",
                                      "203.0.113.1:7480" /* of nobody: TEST-NET-3 */};
    struct fc_error fault;
    int fd;
    (void)state;
    for (size_t i = 0; i < sizeof bad / sizeof bad[0]; i++) {
        if (listen_on(bad[i], true, &fd, &fault) != FC_E_ARG)
            fail_msg("\"%s\" is listened on", bad[i]);
        assert_true(fault.text[0] != 0 && fd == -1);
    }
}

/* Several nodes on one machine: only the first has the usual port. */
static void a_taken_port_is_left_to_its_owner(void **state)
{
    char url[128];
    struct fc_error fault;
    int first, second;
    (void)state;
    assert_int_equal(listen_on("127.0.0.1:0", true, &first, &fault), FC_OK);
    fc_http_listen_url(first, false, url, sizeof url);
    assert_int_equal(listen_on(url + strlen("http://"), true, &second, &fault), FC_E_LOCKED);
    assert_non_null(strstr(fault.text, url + strlen("http://")));
    assert_int_equal(listen_on(url + strlen("http://"), false, &second, &fault), FC_OK);
    close(second);
    close(first);
}

/* Whoever finds no place in the queue tries again after a second, and then after three. */
static void a_crowd_may_knock_at_once(void **state)
{
    enum { CROWD = 700 };
    struct pollfd clients[CROWD];
    struct sockaddr_storage address;
    socklen_t len = sizeof address;
    struct fc_error fault;
    int fd, crowd = CROWD;
    (void)state;
    FILE *bound = fopen("/proc/sys/net/core/somaxconn", "re");
    if (bound && fscanf(bound, "%d", &crowd) == 1)
        crowd = crowd < CROWD ? crowd : CROWD;
    if (bound)
        fclose(bound);
    assert_int_equal(listen_on("127.0.0.1:0", true, &fd, &fault), FC_OK);
    assert_int_equal(getsockname(fd, (struct sockaddr *)&address, &len), 0);
    for (int i = 0; i < crowd; i++) {
        int client = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
        assert_true(client >= 0);
        (void)!connect(client, (const struct sockaddr *)&address, len);
        clients[i] = (struct pollfd){.fd = client, .events = POLLOUT};
    }
    for (int i = 0; i < crowd; i++) {
        assert_int_equal(poll(&clients[i], 1, 500), 1); /* before it would try again */
        close(clients[i].fd);
    }
    close(fd);
}

static void files_of_tls_are_bounded(void **state)
{
    enum { BYTES_MAX = 1024 * 1024 };
    char *directory = tempdir_create(), *text = malloc(BYTES_MAX + 1);
    char path[512];
    struct fc_error fault;
    (void)state;
    assert_non_null(text);
    memset(text, 'p', BYTES_MAX + 1);
    snprintf(path, sizeof path, "%s/key.pem", directory);
    const struct fc_config_http config = {.tls_certificate = path, .tls_key = path};
    struct fc_tls_files files;
    assert_int_equal(fc_tls_files_read(&config, &files, &fault), FC_E_MISSING);
    assert_non_null(strstr(fault.text, path));
    for (size_t extra = 0; extra < 2; extra++) {
        assert_int_equal(fc_file_write(path, fc_span(text, BYTES_MAX + extra), 0600, false), FC_OK);
        assert_int_equal(fc_tls_files_read(&config, &files, &fault), extra ? FC_E_BOUND : FC_OK);
        if (!extra) {
            assert_int_equal(strlen(files.key), BYTES_MAX);
            assert_int_equal(fc_tls_files_check(&files, &config, &fault), FC_E_ARG);
        }
        fc_tls_files_finish(&files);
    }
    free(text);
    tempdir_destroy(directory);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(addresses_are_listened_on),
        cmocka_unit_test(other_texts_are_refused),
        cmocka_unit_test(a_taken_port_is_left_to_its_owner),
        cmocka_unit_test(a_crowd_may_knock_at_once),
        cmocka_unit_test(files_of_tls_are_bounded),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
