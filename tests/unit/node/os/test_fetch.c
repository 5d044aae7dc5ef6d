/* Getting things over HTTP from a server of our own, which answers as servers do on bad days. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <arpa/inet.h>
#include <netinet/in.h>
#include <pthread.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include "node/os/fetch.h"
#include "node/os/gzip.h"
#include "node/os/outbound_limits.h"

enum { BYTES_MAX = 1000 };

struct server {
    int fd;
    unsigned port;
    atomic_uint asked;
    pthread_t thread;
    char request[2048]; /* the last one */
};

static void say(int fd, const char *head, const void *body, size_t len)
{
    char text[512];
    int size = snprintf(text, sizeof text, "HTTP/1.1 %s\r\nConnection: close\r\n", head);
    ssize_t sent = send(fd, text, (size_t)size, MSG_NOSIGNAL);
    size = snprintf(text, sizeof text, "Content-Length: %zu\r\n\r\n", len);
    sent += send(fd, text, (size_t)size, MSG_NOSIGNAL);
    sent += send(fd, body, len, MSG_NOSIGNAL);
    (void)sent; /* who asked may have gone */
}

static void say_much(int fd)
{
    static const uint8_t zeros[BYTES_MAX + 1];
    struct fc_buf packed = {};
    if (fc_gzip_pack(fc_span(zeros, sizeof zeros), &packed) == FC_OK)
        say(fd, "200 OK\r\nContent-Encoding: gzip", packed.data, packed.len);
    fc_buf_finish(&packed);
}

/* Answers "/encoding/KIND" with 500 zeros. */
static void say_misencoded(int fd, const char *kind)
{
    static const uint8_t zeros[500];
    static const char plain_length[] =
        "HTTP/1.1 200 OK\r\nContent-Encoding: gzip\r\nContent-Length: 500\r\n\r\n";
    struct fc_buf packed = {};
    char byte;
    const bool is_plain_wanted = strstr(kind, "Accept-Encoding: identity") != nullptr;
    if (strncmp(kind, "unknown", 7) == 0) {
        say(fd, "200 OK\r\nContent-Encoding: UTF-8", zeros, sizeof zeros);
    } else if (strncmp(kind, "untrue", 6) == 0) {
        say(fd, "200 OK\r\nContent-Encoding: gzip", zeros, sizeof zeros);
    } else if (is_plain_wanted && strncmp(kind, "length", 6) == 0) {
        say(fd, "200 OK", zeros, sizeof zeros);
    } else if (fc_gzip_pack(fc_span(zeros, strncmp(kind, "cut", 3) == 0 ? 400 : 500), &packed) ==
               FC_OK) {
        ssize_t sent = send(fd, plain_length, sizeof plain_length - 1, MSG_NOSIGNAL);
        sent += send(fd, packed.data, packed.len, MSG_NOSIGNAL);
        if (strncmp(kind, "length-kept-open", 16) == 0)
            sent += recv(fd, &byte, 1, 0);
        (void)sent;
    }
    fc_buf_finish(&packed);
}

/* Answers "/busy/N" with the Retry-After header of that number. */
static void say_busy(int fd, unsigned long number)
{
    static const char *const heads[] = {
        "429 Busy\r\nRetry-After: 43200", "429 Busy\r\nRetry-After: 99999999999999999999999",
        ("503 Busy\r\nDate: Sun, 06 Nov 1994 08:00:00 GMT\r\n"
         "Retry-After: Sun, 06 Nov 1994 20:00:00 GMT"),
        "503 Busy\r\nRetry-After: Sun, 06 Nov 1994 20:00:00 GMT", "503 Busy\r\nRetry-After: soon"};
    say(fd, heads[number], "", 0);
}

/* "/size/N", "/redirect/N": N times, "/packed": too much once it is unpacked, "/cut" and "/none".
 */
static void answer(int fd, const char *path)
{
    static const char body[BYTES_MAX + 1];
    static const char cut[] = "HTTP/1.1 200 OK\r\nContent-Length: 10\r\n\r\nfour";
    char head[80];
    unsigned long number = strtoul(path + strcspn(path, "0123456789 "), nullptr, 10);
    if (strncmp(path, "/size/", 6) == 0) {
        say(fd, "200 OK", body, number);
    } else if (strncmp(path, "/redirect/0", 11) == 0) {
        say(fd, "404 Not Found", "gone", 4);
    } else if (strncmp(path, "/redirect/", 10) == 0) {
        snprintf(head, sizeof head, "302 Found\r\nLocation: /redirect/%lu", number - 1);
        say(fd, head, "", 0);
    } else if (strncmp(path, "/other", 6) == 0) {
        say(fd, "303 See Other\r\nLocation: /redirect/1", "", 0);
    } else if (strncmp(path, "/away", 5) == 0) { /* to this server by another name */
        const char *host = strstr(path, "Host: 127.0.0.1:");
        snprintf(head, sizeof head, "302 Found\r\nLocation: http://localhost:%lu/head",
                 host ? strtoul(host + 16, nullptr, 10) : 0);
        say(fd, head, "", 0);
    } else if (strncmp(path, "/second/", 8) == 0) { /* to a port of another loopback address */
        snprintf(head, sizeof head, "302 Found\r\nLocation: http://127.0.0.2:%lu/", number);
        say(fd, head, "", 0);
    } else if (strncmp(path, "/file", 5) == 0) {
        say(fd, "302 Found\r\nLocation: file:///etc/hostname", "", 0);
    } else if (strncmp(path, "/encoding/", 10) == 0) {
        say_misencoded(fd, path + 10);
    } else if (strncmp(path, "/busy/", 6) == 0) {
        say_busy(fd, number);
    } else if (strncmp(path, "/packed", 7) == 0) {
        say_much(fd);
    } else if (strncmp(path, "/head", 5) == 0) {
        say(fd,
            "200 OK\r\nContent-Type: Text/Turtle; charset=utf-8\r\nETag: \"a\"\r\n"
            "Link: </first>; rel=\"first\", <?page=2>; title=\"a; b\"; rel=\"next last\"\r\n"
            "Last-Modified: Sun, 06 Nov 1994 08:49:37 GMT\r\nRetry-After: 120",
            "body", 4);
    } else if (strncmp(path, "/trickle", 8) == 0) {
        static const char start[] = "HTTP/1.1 200 OK\r\n\r\n";
        for (ssize_t sent = send(fd, start, sizeof start - 1, MSG_NOSIGNAL); sent > 0;
             usleep(20000))
            sent = send(fd, "#", 1, MSG_NOSIGNAL);
    } else if (strncmp(path, "/cut", 4) == 0) {
        ssize_t sent = send(fd, cut, sizeof cut - 1, MSG_NOSIGNAL);
        (void)sent;
    }
}

static void *serve(void *ctx)
{
    struct server *server = ctx;
    for (int fd; (fd = accept(server->fd, nullptr, nullptr)) >= 0; close(fd)) {
        ssize_t len = recv(fd, server->request, sizeof server->request - 1, 0);
        server->request[len > 0 ? len : 0] = 0;
        atomic_fetch_add(&server->asked, 1);
        answer(fd, server->request + strcspn(server->request, " ") + 1);
    }
    return nullptr;
}

static int setup(void **state)
{
    static struct server servers[12], *next = servers; /* one for each test that wants one */
    struct server *server = next++;
    struct sockaddr_in at = {.sin_family = AF_INET, .sin_addr.s_addr = htonl(INADDR_LOOPBACK)};
    socklen_t len = sizeof at;
    setenv("no_proxy", "*", 1);
    server->fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    if (bind(server->fd, (struct sockaddr *)&at, sizeof at) != 0 || listen(server->fd, 8) != 0 ||
        getsockname(server->fd, (struct sockaddr *)&at, &len) != 0) {
        return -1;
    }
    server->port = ntohs(at.sin_port);
    *state = server;
    return pthread_create(&server->thread, nullptr, serve, server);
}

static int teardown(void **state)
{
    struct server *server = *state;
    shutdown(server->fd, SHUT_RDWR); /* which ends accept() */
    pthread_join(server->thread, nullptr);
    close(server->fd);
    return 0;
}

static struct fc_fetch *fetcher(uint64_t timeout_ms, bool public_only)
{
    const struct fc_fetch_setup wanted = {.timeout_ms = timeout_ms,
                                          .bytes_max = BYTES_MAX,
                                          .accept = "text/turtle",
                                          .public_only = public_only};
    struct fc_fetch *fetch;
    assert_int_equal(fc_fetch_create(&wanted, &fetch), FC_OK);
    return fetch;
}

static void each_answer_has_its_code(void **state)
{
    struct server *server = *state;
    static const struct {
        const char *path;
        enum fc_err err;
        unsigned status;
        size_t len;
    } rows[] = {
        {"/size/0", FC_OK, 200, 0},         {"/size/1000", FC_OK, 200, BYTES_MAX},
        {"/size/1001", FC_E_BOUND, 200, 0}, {"/packed", FC_E_BOUND, 200, 0},
        {"/redirect/5", FC_OK, 404, 4}, /* its body is an answer, too */
        {"/redirect/6", FC_E_IO, 302, 0},   {"/file", FC_E_ARG, 302, 0},
        {"/cut", FC_E_IO, 200, 0},          {"/none", FC_E_IO, 0, 0},
        {"/size/1", FC_OK, 200, 1}, /* nothing before it is left */
    };
    struct fc_fetch *fetch = fetcher(5000, false);
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        char url[80];
        struct fc_error fault;
        unsigned status;
        struct fc_buf out = {};
        fc_buf_append(&out, "before", 6);
        snprintf(url, sizeof url, "http://127.0.0.1:%u%s", server->port, rows[i].path);
        enum fc_err err = fc_fetch_get(fetch, url, &out, &status, &fault);
        if (err != rows[i].err || status != rows[i].status)
            fail_msg("%s: %d, status %u, %s", rows[i].path, err, status, fault.text);
        assert_int_equal(fault.text[0] == 0, err == FC_OK);
        assert_memory_equal(out.data, "before", 6);
        if (err == FC_OK)
            assert_int_equal(out.len, 6 + rows[i].len);
        fc_buf_finish(&out);
    }
    assert_non_null(strstr(server->request, "\r\nAccept: text/turtle\r\n"));
    assert_non_null(strstr(server->request, "\r\nUser-Agent: fedcat/"));
    fc_fetch_destroy(fetch);
}

static void what_is_handed_in_goes_with_its_type(void **state)
{
    struct server *server = *state;
    struct fc_fetch *fetch = fetcher(5000, false);
    struct fc_buf out = {};
    char url[80];
    struct fc_error fault;
    unsigned status;
    snprintf(url, sizeof url, "http://127.0.0.1:%u/redirect/1", server->port);
    assert_int_equal(
        fc_fetch_post(fetch, url, "text/x-test", fc_span_str("the body"), &out, &status, &fault),
        FC_OK);
    assert_int_equal(status, 404);
    assert_memory_equal(server->request, "POST /redirect/0 ", 17);
    assert_non_null(strstr(server->request, "\r\nContent-Type: text/x-test\r\n"));
    assert_non_null(strstr(server->request, "\r\n\r\nthe body"));
    assert_int_equal(fc_fetch_get(fetch, url, &out, &status, &fault), FC_OK);
    assert_memory_equal(server->request, "GET /redirect/0 ", 16);
    assert_null(strstr(server->request, "text/x-test"));

    /* After a 303 the request is a plain GET, whatever it was and whichever redirects follow. */
    struct fc_fetch_head head;
    const struct fc_fetch_request put = {
        .url = url, .method = "PUT", .type = "text/x-test", .body = fc_span_str("the body")};
    snprintf(url, sizeof url, "http://127.0.0.1:%u/other", server->port);
    for (int post = 0; post < 2; post++) {
        assert_int_equal(post ? fc_fetch_post(fetch, url, put.type, put.body, &out, &status, &fault)
                              : fc_fetch_ask(fetch, &put, &out, &head, &status, &fault),
                         FC_OK);
        assert_memory_equal(server->request, "GET /redirect/0 ", 16);
        assert_null(strstr(server->request, "Content-"));
        assert_null(strstr(server->request, "the body"));
    }
    fc_buf_finish(&out);
    fc_fetch_destroy(fetch);
}

/* Whoever a redirect leads to is not shown what the host at hand wants to see. */
static void a_credential_stays_with_its_host(void **state)
{
    struct server *server = *state;
    struct fc_fetch *fetch = fetcher(5000, false);
    struct fc_fetch_head head;
    struct fc_buf out = {};
    char url[80];
    struct fc_error fault;
    unsigned status;
    const struct fc_fetch_request request = {.url = url,
                                             .authorization = "Bearer secret",
                                             .type = "text/x-test",
                                             .body = fc_span_str("asked")};
    snprintf(url, sizeof url, "http://127.0.0.1:%u/head", server->port);
    assert_int_equal(fc_fetch_ask(fetch, &request, &out, &head, &status, &fault), FC_OK);
    assert_memory_equal(server->request, "POST /head ", 11);
    assert_non_null(strstr(server->request, "\r\nAuthorization: Bearer secret\r\n"));
    assert_non_null(strstr(server->request, "\r\n\r\nasked"));
    assert_string_equal(head.type, "text/turtle");
    snprintf(url, sizeof url, "http://127.0.0.1:%u/away", server->port);
    assert_int_equal(fc_fetch_ask(fetch, &request, &out, &head, &status, &fault), FC_OK);
    assert_non_null(strstr(server->request, "\r\nHost: localhost:"));
    assert_null(strstr(server->request, "secret"));
    assert_int_equal(fc_fetch_get(fetch, url, &out, &status, &fault), FC_OK);
    assert_null(strstr(server->request, "secret"));
    fc_buf_finish(&out);
    fc_fetch_destroy(fetch);
}

/* What is held is told by its tag, else by its date. */
static void heads_say_more(void **state)
{
    struct server *server = *state;
    struct fc_fetch *fetch = fetcher(5000, false);
    struct fc_fetch_head head, known = {.etag = "\"a\"", .modified = "yesterday"};
    struct fc_buf out = {};
    char url[80], next[100];
    struct fc_error fault;
    unsigned status;
    snprintf(url, sizeof url, "http://127.0.0.1:%u/head", server->port);
    snprintf(next, sizeof next, "%s?page=2", url);
    assert_int_equal(fc_fetch_ask(fetch, &(struct fc_fetch_request){.url = url, .known = nullptr},
                                  &out, &head, &status, &fault),
                     FC_OK);
    assert_string_equal(head.url, url);
    assert_string_equal(head.next, next);
    assert_string_equal(head.type, "text/turtle");
    assert_string_equal(head.etag, "\"a\"");
    assert_string_equal(head.modified, "Sun, 06 Nov 1994 08:49:37 GMT");
    assert_int_equal(head.retry_ms, 120000);
    assert_null(strstr(server->request, "\r\nIf-"));
    memcpy(known.url, head.url, sizeof known.url);
    assert_int_equal(fc_fetch_ask(fetch, &(struct fc_fetch_request){.url = url, .known = &known},
                                  &out, &head, &status, &fault),
                     FC_OK);
    assert_non_null(strstr(server->request, "\r\nIf-None-Match: \"a\"\r\n"));
    known.etag[0] = 0;
    assert_int_equal(fc_fetch_ask(fetch, &(struct fc_fetch_request){.url = url, .known = &known},
                                  &out, &head, &status, &fault),
                     FC_OK);
    assert_non_null(strstr(server->request, "\r\nIf-Modified-Since: yesterday\r\n"));
    assert_int_equal(fc_fetch_get(fetch, url, &out, &status, &fault), FC_OK);
    assert_null(strstr(server->request, "\r\nIf-"));
    fc_buf_finish(&out);
    fc_fetch_destroy(fetch);
}

/* Whether the last request that this one leads to is conditional. */
static bool ends_conditional(const struct server *server, const char *path, const char *known_path,
                             const char *type)
{
    struct fc_fetch *fetch = fetcher(5000, false);
    struct fc_fetch_head head, known = {.etag = "\"a\""};
    struct fc_buf out = {};
    char url[80];
    unsigned status;
    (void)snprintf(url, sizeof url, "http://127.0.0.1:%u%s", server->port, path);
    (void)snprintf(known.url, sizeof known.url, "http://127.0.0.1:%u%s", server->port, known_path);
    const struct fc_fetch_request request = {
        .url = url, .known = &known, .type = type, .body = fc_span_str("")};
    assert_int_equal(fc_fetch_ask(fetch, &request, &out, &head, &status, nullptr), FC_OK);
    fc_buf_finish(&out);
    fc_fetch_destroy(fetch);
    return strstr(server->request, "\r\nIf-") != nullptr;
}

static void validators_go_only_to_a_get_of_their_resource(void **state)
{
    assert_true(ends_conditional(*state, "/redirect/2", "/redirect/0", nullptr));
    assert_true(ends_conditional(*state, "/head#one", "/head#two", nullptr));
    assert_false(ends_conditional(*state, "/redirect/2", "/redirect/2", nullptr));
    assert_false(ends_conditional(*state, "/head?page=2", "/head", nullptr));
    assert_false(ends_conditional(*state, "/head", "/head", "text/x-test"));
}

static void a_long_retry_after_is_kept(void **state)
{
    const struct server *server = *state;
    static const uint64_t seconds[] = {43200, UINT32_MAX, 43200, 0, 0};
    struct fc_fetch *fetch = fetcher(5000, false);
    struct fc_buf out = {};
    for (size_t i = 0; i < sizeof seconds / sizeof seconds[0]; i++) {
        struct fc_fetch_head head;
        char url[80];
        unsigned status;
        (void)snprintf(url, sizeof url, "http://127.0.0.1:%u/busy/%zu", server->port, i);
        assert_int_equal(fc_fetch_ask(fetch, &(struct fc_fetch_request){.url = url}, &out, &head,
                                      &status, nullptr),
                         FC_OK);
        assert_int_equal(head.retry_ms, seconds[i] * 1000);
    }
    fc_buf_finish(&out);
    fc_fetch_destroy(fetch);
}

static void a_wrong_encoding_is_read_and_a_cut_response_is_not(void **state)
{
    const struct server *server = *state;
    static const char *const kinds[] = {"unknown",          "untrue", "length",
                                        "length-kept-open", "always", "cut"};
    static const uint8_t zeros[500];
    for (size_t i = 0; i < sizeof kinds / sizeof kinds[0]; i++) {
        struct fc_fetch *fetch = fetcher(60000, false);
        struct fc_buf out = {};
        char url[80];
        unsigned status;
        fc_buf_append(&out, "before", 6);
        (void)snprintf(url, sizeof url, "http://127.0.0.1:%u/encoding/%s", server->port, kinds[i]);
        const enum fc_err err = fc_fetch_get(fetch, url, &out, &status, nullptr);
        assert_int_equal(err, strcmp(kinds[i], "cut") == 0 ? FC_E_IO : FC_OK);
        if (err == FC_OK) {
            assert_int_equal(out.len, 6 + sizeof zeros);
            assert_memory_equal(out.data + 6, zeros, sizeof zeros);
        }
        fc_buf_finish(&out);
        fc_fetch_destroy(fetch);
    }
}

static void a_credential_follows_only_the_upgrade_to_https(void **state)
{
    (void)state;
    assert_true(fc_fetch_is_same_server("http://a.example/1", "https://A.example/2"));
    assert_true(fc_fetch_is_same_server("https://a.example:443/", "https://a.example/"));
    assert_true(fc_fetch_is_same_server("http://a.example:8080/", "https://a.example:8080/"));
    assert_false(fc_fetch_is_same_server("https://a.example/", "http://a.example/"));
    assert_false(fc_fetch_is_same_server("https://a.example/", "http://a.example:443/"));
    assert_false(fc_fetch_is_same_server("http://a.example/", "https://a.example:8443/"));
    assert_false(fc_fetch_is_same_server("http://a.example/", "https://www.a.example/"));
}

/* As it arrives; a disk that is full is told, and is no reason to ask once more. */
static void an_answer_goes_into_a_file(void **state)
{
    struct server *server = *state;
    struct fc_fetch *fetch = fetcher(5000, false);
    struct fc_fetch_head head;
    char url[80];
    struct fc_error fault;
    unsigned status;
    FILE *file = tmpfile(), *full = fopen("/dev/full", "we");
    struct fc_fetch_request request = {.url = url, .file = file};
    assert_non_null(file);
    assert_non_null(full);
    assert_int_equal(setvbuf(full, nullptr, _IONBF, 0), 0);
    snprintf(url, sizeof url, "http://127.0.0.1:%u/size/900", server->port);
    assert_int_equal(fc_fetch_ask(fetch, &request, nullptr, &head, &status, &fault), FC_OK);
    assert_int_equal(ftell(file), 900);
    request.bytes_max = 899;
    assert_int_equal(fc_fetch_ask(fetch, &request, nullptr, &head, &status, &fault), FC_E_BOUND);
    assert_string_equal(fault.text, "the response is larger than 899 bytes");
    request = (struct fc_fetch_request){.url = url, .file = full};
    assert_int_equal(fc_fetch_ask(fetch, &request, nullptr, &head, &status, &fault), FC_E_FULL);
    assert_string_equal(fault.text, "cannot write the response to disk: No space left on device");
    (void)fclose(file);
    (void)fclose(full);
    fc_fetch_destroy(fetch);
}

static void what_is_no_address_is_not_asked(void **state)
{
    (void)state;
    static const char *const urls[] = {"", "http://", "file:///etc/hostname", "http://a b/"};
    struct fc_fetch *fetch = fetcher(5000, false);
    struct fc_buf out = {};
    for (size_t i = 0; i < sizeof urls / sizeof urls[0]; i++) {
        struct fc_error fault;
        unsigned status;
        assert_int_equal(fc_fetch_get(fetch, urls[i], &out, &status, &fault), FC_E_ARG);
        assert_true(fault.text[0] != 0);
    }
    assert_int_equal(out.len, 0);
    fc_fetch_destroy(fetch);
    fc_fetch_destroy(nullptr);
}

/* The server of this machine is there, but is not for strangers to have asked. */
static void private_addresses_are_denied(void **state)
{
    struct server *server = *state;
    struct fc_fetch *fetch = fetcher(5000, true);
    struct fc_buf out = {};
    char url[80];
    struct fc_error fault;
    unsigned status;
    snprintf(url, sizeof url, "http://127.0.0.1:%u/size/1", server->port);
    assert_int_equal(fc_fetch_get(fetch, url, &out, &status, &fault), FC_E_DENIED);
    assert_int_equal(atomic_load(&server->asked), 0);
    fc_fetch_destroy(fetch);
}

static void a_trickle_is_abandoned(void **state)
{
    struct server *server = *state;
    const struct fc_fetch_setup wanted = {.stall_ms = 200, .bytes_max = BYTES_MAX, .accept = "*/*"};
    struct fc_fetch *fetch;
    struct fc_buf out = {};
    char url[80];
    struct fc_error fault;
    unsigned status;
    assert_int_equal(fc_fetch_create(&wanted, &fetch), FC_OK);
    snprintf(url, sizeof url, "http://127.0.0.1:%u/trickle", server->port);
    assert_int_equal(fc_fetch_get(fetch, url, &out, &status, &fault), FC_E_AGAIN);
    assert_non_null(strstr(fault.text, "too slow"));
    fc_buf_finish(&out);
    fc_fetch_destroy(fetch);
}

static void waiting_has_an_end(void **state)
{
    (void)state;
    struct sockaddr_in at = {.sin_family = AF_INET, .sin_addr.s_addr = htonl(INADDR_LOOPBACK)};
    socklen_t len = sizeof at;
    int silent = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    assert_int_equal(bind(silent, (struct sockaddr *)&at, sizeof at), 0);
    assert_int_equal(listen(silent, 1), 0);
    assert_int_equal(getsockname(silent, (struct sockaddr *)&at, &len), 0);
    struct fc_fetch *fetch = fetcher(50, false);
    struct fc_buf out = {};
    char url[80];
    struct fc_error fault;
    unsigned status;
    snprintf(url, sizeof url, "http://127.0.0.1:%u/", ntohs(at.sin_port));
    assert_int_equal(fc_fetch_get(fetch, url, &out, &status, &fault), FC_E_IO);
    assert_int_equal(status, 0);
    fc_fetch_destroy(fetch);
    close(silent);
}

/* One request under new limits. */
static enum fc_err get_confined(const struct server *server, struct fc_confinement limits,
                                const char *path)
{
    char url[80];
    struct fc_error fault;
    unsigned status;
    struct fc_buf out = {};
    struct fc_fetch *fetch = fetcher(60000, false);
    snprintf(url, sizeof url, "http://127.0.0.1:%u%s", server->port, path);
    fc_confinement_set(&limits);
    enum fc_err err = fc_fetch_get(fetch, url, &out, &status, &fault);
    fc_confinement_set(nullptr);
    assert_true(err != FC_E_BOUND || strstr(fault.text, "added in the browser is limited"));
    fc_fetch_destroy(fetch);
    fc_buf_finish(&out);
    return err;
}

static void a_confinement_limits_addresses_bytes_requests_and_time(void **state)
{
    struct server *server = *state;
    char network[] = "127.0.0.1/32", *networks[] = {network}, path[40];
    const struct fc_confinement none = {nullptr, 0, 500, 3, 600000},
                                one = {networks, 1, 500, 3, 600000};
    assert_int_equal(get_confined(server, none, "/size/1"), FC_E_DENIED);
    assert_int_equal(atomic_load(&server->asked), 0);
    assert_int_equal(get_confined(server, one, "/redirect/3"), FC_E_BOUND);
    assert_int_equal(atomic_load(&server->asked), 3);
    assert_int_equal(get_confined(server, one, "/redirect/2"), FC_OK);
    assert_int_equal(get_confined(server, one, "/size/500"), FC_OK);
    assert_int_equal(get_confined(server, one, "/size/501"), FC_E_BOUND);
    assert_int_equal(
        get_confined(server, (struct fc_confinement){networks, 1, 5000, 3, 100}, "/trickle"),
        FC_E_BOUND);

    struct sockaddr_in at = {.sin_family = AF_INET, .sin_addr.s_addr = htonl(INADDR_LOOPBACK + 1)};
    socklen_t len = sizeof at;
    int second = socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
    assert_int_equal(bind(second, (struct sockaddr *)&at, len), 0);
    assert_int_equal(listen(second, 1), 0);
    assert_int_equal(getsockname(second, (struct sockaddr *)&at, &len), 0);
    snprintf(path, sizeof path, "/second/%u", ntohs(at.sin_port));
    assert_int_equal(get_confined(server, one, path), FC_E_DENIED);
    assert_int_equal(accept(second, nullptr, nullptr), -1);
    close(second);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(each_answer_has_its_code, setup, teardown),
        cmocka_unit_test_setup_teardown(what_is_handed_in_goes_with_its_type, setup, teardown),
        cmocka_unit_test_setup_teardown(heads_say_more, setup, teardown),
        cmocka_unit_test_setup_teardown(a_credential_stays_with_its_host, setup, teardown),
        cmocka_unit_test_setup_teardown(an_answer_goes_into_a_file, setup, teardown),
        cmocka_unit_test(what_is_no_address_is_not_asked),
        cmocka_unit_test_setup_teardown(private_addresses_are_denied, setup, teardown),
        cmocka_unit_test_setup_teardown(a_trickle_is_abandoned, setup, teardown),
        cmocka_unit_test_setup_teardown(a_confinement_limits_addresses_bytes_requests_and_time,
                                        setup, teardown),
        cmocka_unit_test(waiting_has_an_end),
        cmocka_unit_test_setup_teardown(validators_go_only_to_a_get_of_their_resource, setup,
                                        teardown),
        cmocka_unit_test_setup_teardown(a_long_retry_after_is_kept, setup, teardown),
        cmocka_unit_test_setup_teardown(a_wrong_encoding_is_read_and_a_cut_response_is_not, setup,
                                        teardown),
        cmocka_unit_test(a_credential_follows_only_the_upgrade_to_https),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
