/* Questions between the HTTP threads and the daemon: answered, never begun, not finished in time,
 * too many, and when the server stops; and what is answered without it. The test is the daemon. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <arpa/inet.h>
#include <netinet/in.h>
#include <poll.h>
#include <pthread.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include "node/control/rpc/status_snapshot.h"
#include "node/http/limits/address.h"
#include "node/http/limits/daemon_queue.h"
#include "node/http/limits/memory.h"
#include "node/http/limits/rate.h"
#include "node/http/server/http.h"
#include "node/http/server/server.h"
#include "node/os/clock.h"
#include "store/kv/lmdb/lmdb.h"
#include "tests/support/keys.h"
#include "tests/support/replica.h"
#include "tests/support/tempdir.h"

enum {
    PATIENCE_US = 60 * 1000 * 1000,
    BRIEF_US = 1000 * 1000, /* the patience in tests that let it run out */
    ANSWER_BYTES = 4096,
};

static void ok(enum fc_err err)
{
    assert_string_equal(fc_err_text(err), fc_err_text(FC_OK));
}

/* -- a group of its own ------------------------------------------------------------------------ */

static void answered(struct fc_http_call *call, enum fc_err code, struct fc_span text,
                     struct fc_span body)
{
    (void)text, (void)body;
    fc_http_reply_static(call, code == FC_OK ? 200 : 500, "text/plain", fc_span_str("answered\n"));
}

static void ask(struct fc_http_call *call)
{
    fc_http_ask(call, FC_VERB_STATUS, fc_span("\x90", 1), answered);
}

static void looked(struct fc_http_call *call, const struct fc_service *node)
{
    fc_http_set(call, "Started", node->started_ms == 77 ? "as the daemon left it" : "anew");
    fc_http_reply_static(call, 200, "text/plain", fc_span_str("looked\n"));
}

static void look(struct fc_http_call *call)
{
    fc_http_look(call, looked);
}

static void woken(struct fc_http_call *call)
{
    fc_http_reply_static(call, 200, "text/plain", fc_span_str("woken\n"));
}

static void wait_long(struct fc_http_call *call)
{
    fc_http_wait(call, (struct fc_arrival_mark){0}, 60 * 1000, woken);
}

/* What goes through much: a little at a time, and no more of it when the server stops. */
static void slice(struct fc_http_call *call)
{
    if (fc_http_stopping(call))
        woken(call);
    else if (fc_http_replica(call))
        fc_http_pause(call, slice);
}

static void produce(struct fc_http_call *call, struct fc_buf *out)
{
    (void)out;
    fc_http_stream_wait(call, (struct fc_arrival_mark){0}, 60 * 1000);
}

static void stream(struct fc_http_call *call)
{
    fc_http_stream(call, "text/plain", produce);
}

static atomic_int held;

static void hold(struct fc_http_call *call)
{
    while (atomic_load(&held) > 0)
        usleep(1000);
    woken(call);
}

static void tell_thread(struct fc_http_call *call)
{
    char thread[24];
    snprintf(thread, sizeof thread, "%d", (int)gettid());
    fc_http_set(call, "Thread", thread);
    woken(call);
}

static atomic_int made;

/* Says the how-manieth answer it is, at a length that is worth packing. */
static void dear(struct fc_http_call *call)
{
    char text[2048];
    struct fc_span value;
    struct fc_buf body = {0};
    if (fc_http_again(call, "text/plain"))
        return;
    fc_buf_append(&body, text, (size_t)snprintf(text, sizeof text, "%2000d", ++made));
    fc_http_reply(call, fc_http_query(call, "fail", &value) ? 503 : 200, "text/plain", &body);
}

static void spared(struct fc_http_call *call)
{
    fc_http_etag(call, "abc");
    if (!fc_http_spared(call))
        woken(call);
}

static atomic_int jobs_asked, jobs_run;

static void job(void *kept)
{
    (void)kept;
    jobs_run++;
    while (atomic_load(&held) > 0)
        usleep(1000);
}

static void work(struct fc_http_call *call)
{
    jobs_asked++;
    fc_http_work(call, job, woken);
}

/* A compressed response whose head is larger than any connection has room for. */
static void links(struct fc_http_call *call)
{
    static char link[64 * 1024];
    memset(link, 'x', sizeof link - 1);
    fc_http_set(call, "Link", link);
    dear(call);
}

static const struct fc_http_route routes[] = {
    {FC_HTTP_GET, "/work", work, 0, 0},     {FC_HTTP_GET, "/links", links, 0, 0},
    {FC_HTTP_GET, "/ask", ask, 0, 0},       {FC_HTTP_GET, "/wait", wait_long, 0, 0},
    {FC_HTTP_GET, "/slice", slice, 0, 0},   {FC_HTTP_GET, "/stream", stream, 0, 0},
    {FC_HTTP_POST, "/body", woken, 100, 0}, {FC_HTTP_GET, "/look", look, 0, 0},
    {FC_HTTP_GET, "/hold", hold, 0, 0},     {FC_HTTP_GET, "/thread", tell_thread, 0, 0},
    {FC_HTTP_GET, "/dear", dear, 0, 0},     {FC_HTTP_GET, "/spared", spared, 0, 0},
};
static const struct fc_http_group group = {"test", routes, sizeof routes / sizeof routes[0]};

static atomic_int refusals; /* left before /busy succeeds */

/* Its query is the Retry-After. */
static void busy(struct fc_http_call *call)
{
    if (refusals-- <= 0) {
        woken(call);
        return;
    }
    fc_http_set(call, "Retry-After", (const char *)fc_http_query_string(call).data);
    fc_http_fail(call, 503, "AGAIN", "Busy.");
}

static void huge(struct fc_http_call *call)
{
    struct fc_buf body = {0};
    (void)fc_buf_extend(&body, FC_MEMORY_BYTES_MAX + 1);
    fc_http_set(call, "Link", "</next>; rel=\"next\"");
    fc_http_reply(call, 200, "image/png", &body);
}

static bool misreads(const struct fc_http_call *call, unsigned status)
{
    (void)call;
    return status == 503;
}

static const struct fc_http_route harvested_routes[] = {{FC_HTTP_GET, "/busy", busy, 0, 0},
                                                        {FC_HTTP_POST, "/busy", busy, 0, 0},
                                                        {FC_HTTP_POST, "/huge", huge, 0, 0}};
static const struct fc_http_group harvested = {"harvested", harvested_routes, 3, .harvested = true,
                                               .misreads = misreads};
static const struct fc_http_group *const groups[] = {&group, &harvested, NULL};

/* -- a server ---------------------------------------------------------------------------------- */

struct world {
    char *dir;
    struct fc_test_federation fed;
    struct fc_replica *replica;
    struct fc_readers *readers;
    struct fc_snapshots *snapshots;
    struct fc_config *config;
    struct fc_log log;
    struct fc_http *http;
    uint16_t port;
    unsigned served;
    int awaited_fd; /* 0, or a client whose response must come before the daemon answers */
};

static void serve_with(struct world *world, uint64_t ask_us)
{
    struct fc_error fault = {0};
    const struct fc_http_setup setup = {.config = &world->config->http,
                                        .log = &world->log,
                                        .readers = world->readers,
                                        .snapshots = world->snapshots,
                                        .groups = groups,
                                        .ask_us = ask_us};
    fc_http_destroy(world->http);
    ok(fc_http_create(&setup, &world->http, &fault));
    world->port = (uint16_t)atoi(strrchr(fc_http_url(world->http), ':') + 1);
}

static int setup(void **state)
{
    struct world *world = calloc(1, sizeof *world);
    world->dir = tempdir_create();
    fc_test_federation_init(&world->fed, "http", 3);
    char *path = tempdir_path(world->dir, "store");
    const struct fc_kv_lmdb_config store = {.path = path, .create = true};
    struct fc_replica_config config = {
        .verifier = fc_verifier_plain(), .federation = world->fed.id, .create = true};
    ok(fc_kv_lmdb_open(&store, &config.kv));
    ok(fc_replica_open(&config, &world->replica));
    free(path);
    ok(fc_readers_create(world->replica, &world->readers));
    ok(fc_snapshots_create(&world->snapshots));
    ok(fc_config_default(&world->config));
    free(world->config->http.listen);
    world->config->http.listen = strdup("127.0.0.1:0");
    fc_log_init(&world->log, &world->config->log);
    serve_with(world, PATIENCE_US);
    *state = world;
    return 0;
}

static int teardown(void **state)
{
    struct world *world = *state;
    fc_http_destroy(world->http);
    fc_config_free(world->config);
    fc_snapshots_destroy(world->snapshots);
    fc_readers_destroy(world->readers);
    fc_replica_close(world->replica);
    fc_test_federation_finish(&world->fed);
    tempdir_destroy(world->dir);
    free(world);
    return 0;
}

static void answer(void *ctx, struct fc_span request, struct fc_buf *response)
{
    struct world *world = ctx;
    assert_true(request.len > 0);
    enum fc_verb verb;
    if (fc_service_parse(request, &verb, &(struct fc_span){0}) == FC_OK && verb == FC_VERB_SNAPSHOT)
        fc_snapshots_leave(world->snapshots, &(struct fc_service){.replica = world->replica},
                           fc_clock_mono_us());
    world->served++;
    if (world->awaited_fd > 0)
        (void)poll(&(struct pollfd){.fd = world->awaited_fd, .events = POLLIN}, 1,
                   PATIENCE_US / 1000);
    fc_service_response(FC_OK, "", fc_span("\x90", 1), response);
}

/* The daemon's thread: until `served` questions were answered. */
static void be_daemon(struct world *world, unsigned served)
{
    for (int left = 2000; world->served < served; left--) {
        assert_true(left > 0);
        if (!fc_http_serve(world->http, world, answer))
            usleep(5000);
    }
}

static void wait_for_questions(struct world *world, uint64_t count)
{
    struct fc_http_stats stats;
    for (int left = 2000; left > 0; left--) {
        fc_http_get_stats(world->http, &stats);
        if (stats.asked >= count)
            return;
        usleep(5000);
    }
    fail_msg("no question came");
}

/* -- a client ---------------------------------------------------------------------------------- */

static int send_request(const struct world *world, const char *request)
{
    struct sockaddr_in to = {.sin_family = AF_INET, .sin_port = htons(world->port)};
    to.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    int fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    assert_true(fd >= 0);
    assert_int_equal(connect(fd, (const struct sockaddr *)&to, sizeof to), 0);
    assert_int_equal(send(fd, request, strlen(request), 0), strlen(request));
    return fd;
}

static int send_question(const struct world *world)
{
    return send_request(world, "GET /ask HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n");
}

static unsigned read_answer(int fd, char text[ANSWER_BYTES])
{
    size_t len = 0;
    ssize_t got;
    while ((got = recv(fd, text + len, ANSWER_BYTES - 1 - len, 0)) > 0)
        len += (size_t)got;
    close(fd);
    text[len] = 0;
    assert_true(len > 12 && memcmp(text, "HTTP/1.1 ", 9) == 0);
    return (unsigned)atoi(text + 9);
}

/* -- what happens ------------------------------------------------------------------------------ */

static void a_question_is_answered(void **state)
{
    struct world *world = *state;
    char text[ANSWER_BYTES];
    int fd = send_question(world);
    be_daemon(world, 1);
    assert_int_equal(read_answer(fd, text), 200);
    assert_non_null(strstr(text, "answered\n"));
}

/* As a proxy opens them: while one thread is at something, the other finds them all. */
static void connections_that_stay_are_shared_by_the_threads(void **state)
{
    struct world *world = *state;
    enum { CLIENTS = 16 };
    char text[ANSWER_BYTES];
    int fds[CLIENTS], with_first = 0;
    long first = 0;
    world->config->http.threads = 2;
    serve_with(world, PATIENCE_US);
    atomic_store(&held, 1);
    int holder = send_request(world, "GET /hold HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n");
    usleep(100 * 1000);
    for (int i = 0; i < CLIENTS; i++)
        fds[i] = send_request(world, "GET /thread HTTP/1.1\r\nHost: x\r\n\r\n");
    usleep(100 * 1000);
    atomic_store(&held, 0);
    for (int i = 0; i < CLIENTS; i++) {
        ssize_t len = recv(fds[i], text, sizeof text - 1, 0);
        assert_true(len > 0);
        text[len] = '\0';
        assert_non_null(strstr(text, "Thread: "));
        long thread = strtol(strstr(text, "Thread: ") + strlen("Thread: "), NULL, 10);
        first = i == 0 ? thread : first;
        with_first += thread == first;
    }
    assert_in_range(with_first, CLIENTS / 2 - 1, CLIENTS / 2 + 1);
    for (int i = 0; i < CLIENTS; i++)
        close(fds[i]);
    assert_int_equal(read_answer(holder, text), 200);
}

/* A client would take whatever follows for the beginning of its next answer. */
static void nothing_follows_the_head_of_304(void **state)
{
    char text[ANSWER_BYTES];
    int fd = send_request(*state, "GET /spared HTTP/1.1\r\nHost: x\r\nAccept-Encoding: gzip\r\n"
                                  "If-None-Match: \"abc-gzip\"\r\n\r\n");
    assert_int_equal(read_answer(fd, text), 304);
    assert_string_equal(strstr(text, "\r\n\r\n"), "\r\n\r\n");
    assert_null(strstr(text, "Content-Length"));
}

/* How many answers are made when the same is asked three times; `text` is the last. */
static int made_of_three(const struct world *world, const char *query, const char *header,
                         char text[ANSWER_BYTES])
{
    char request[256];
    int before = made;
    snprintf(request, sizeof request,
             "GET /dear?%s HTTP/1.1\r\nHost: x\r\n%s\r\nConnection: close\r\n\r\n", query, header);
    for (int i = 0; i < 3; i++)
        (void)read_answer(send_request(world, request), text);
    return made - before;
}

static void the_same_is_answered_again_until_a_commit(void **state)
{
    struct world *world = *state;
    char text[ANSWER_BYTES];
    made = 0;
    assert_int_equal(made_of_three(world, "q=a", "X: y", text), 2);
    assert_int_equal(made_of_three(world, "q=a", "X: z", text), 0);
    assert_string_equal(strrchr(text, ' '), " 2");
    assert_int_equal(made_of_three(world, "q=a", "Cache-Control: no-cache", text), 3);
    assert_int_equal(made_of_three(world, "q=b", "X: y", text), 2);
    assert_int_equal(made_of_three(world, "q=a", "Accept-Language: fi", text), 2);
    assert_int_equal(made_of_three(world, "q=a", "Accept-Encoding: gzip", text), 2);
    assert_non_null(strstr(text, "Content-Encoding: gzip\r\n"));
    assert_non_null(strstr(text, "\r\n\r\n\x1f\x8b"));
    assert_int_equal(made_of_three(world, "fail=1", "X: y", text), 3);
    ok(fc_replica_begin(world->replica));
    ok(fc_replica_add_record(world->replica, fc_buf_span(&world->fed.charter_record)));
    ok(fc_replica_commit(world->replica));
    assert_int_equal(made_of_three(world, "q=a", "X: y", text), 2);
}

/* The daemon is at something, and serves nobody. */
static void what_a_node_says_of_itself_waits_for_no_daemon(void **state)
{
    struct world *world = *state;
    static const char request[] = "GET /look HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n";
    const struct fc_service service = {.replica = world->replica, .started_ms = 77};
    char text[ANSWER_BYTES];
    serve_with(world, BRIEF_US);
    fc_snapshots_leave(world->snapshots, &service, fc_clock_mono_us());
    assert_int_equal(read_answer(send_request(world, request), text), 200);
    assert_non_null(strstr(text, "Started: as the daemon left it"));
    assert_int_equal(world->served, 0);

    /* One that has not been heard of for long may have come to a halt: that shows. */
    fc_snapshots_leave(world->snapshots, &service, fc_clock_mono_us() - 30 * 1000 * 1000);
    assert_int_equal(read_answer(send_request(world, request), text), 503);
    serve_with(world, PATIENCE_US);
    int fd = send_request(world, request);
    be_daemon(world, 1);
    assert_int_equal(read_answer(fd, text), 200);
    assert_non_null(strstr(text, "Started: anew"));
}

static void what_was_not_begun_is_never_begun(void **state)
{
    struct world *world = *state;
    char text[ANSWER_BYTES];
    serve_with(world, BRIEF_US);
    uint64_t start_us = fc_clock_mono_us();
    assert_int_equal(read_answer(send_question(world), text), 503);
    assert_true(fc_clock_mono_us() - start_us >= BRIEF_US);
    assert_non_null(strstr(text, "the request was not started"));
    assert_non_null(strstr(text, "Retry-After: 5"));
    assert_false(fc_http_serve(world->http, world, answer));
    assert_int_equal(world->served, 0);
}

static void what_takes_too_long_is_said_to_be_unfinished(void **state)
{
    struct world *world = *state;
    char text[ANSWER_BYTES];
    serve_with(world, BRIEF_US);
    int fd = send_question(world);
    world->awaited_fd = fd;
    be_daemon(world, 1);
    assert_int_equal(read_answer(fd, text), 504);
    assert_non_null(strstr(text, "\"code\":\"UNFINISHED\""));
    assert_non_null(strstr(text, "Check whether it completed"));
    world->awaited_fd = 0;
    fd = send_question(world); /* the next one is not meant */
    be_daemon(world, 2);
    assert_int_equal(read_answer(fd, text), 200);
}

static void more_than_may_wait_are_turned_away(void **state)
{
    struct world *world = *state;
    char text[ANSWER_BYTES];
    int fds[FC_HTTP_QUEUE_MAX + 1];
    unsigned good = 0, busy = 0;
    serve_with(world, PATIENCE_US);
    for (unsigned i = 0; i <= FC_HTTP_QUEUE_MAX; i++)
        fds[i] = send_question(world);
    wait_for_questions(world, FC_HTTP_QUEUE_MAX + 1);
    be_daemon(world, FC_HTTP_QUEUE_MAX);
    for (unsigned i = 0; i <= FC_HTTP_QUEUE_MAX; i++) {
        unsigned status = read_answer(fds[i], text);
        good += status == 200;
        busy += status == 503;
    }
    assert_int_equal(good, FC_HTTP_QUEUE_MAX);
    assert_int_equal(busy, 1);
}

/* As many as the library looks at in one round ask while its thread is busy, and nobody else comes.
 */
static void a_full_round_is_answered(void **state)
{
    enum { ROUND = 128 };
    static const char request[] = "GET /hold HTTP/1.1\r\nHost: x\r\n\r\n";
    const struct timeval patience = {.tv_sec = 5};
    struct world *world = *state;
    char text[ANSWER_BYTES];
    int fds[ROUND + 1];
    world->config->http.threads = 1;
    serve_with(world, PATIENCE_US);
    for (unsigned i = 0; i <= ROUND; i++) {
        fds[i] = send_request(world, request);
        assert_true(recv(fds[i], text, sizeof text, 0) > 0);
        setsockopt(fds[i], SOL_SOCKET, SO_RCVTIMEO, &patience, sizeof patience);
    }
    atomic_store(&held, 1);
    assert_int_equal(send(fds[ROUND], request, strlen(request), 0), strlen(request));
    usleep(50000); /* it is being answered */
    for (unsigned i = 0; i < ROUND; i++)
        assert_int_equal(send(fds[i], request, strlen(request), 0), strlen(request));
    atomic_store(&held, 0);
    for (unsigned i = 0; i <= ROUND; i++) {
        assert_true(recv(fds[i], text, sizeof text, 0) > 0);
        close(fds[i]);
    }
}

/* Those above wait until somebody leaves. */
static void a_full_server_goes_on_with_the_next(void **state)
{
    enum { ALL = 4, CLIENTS = 12 };
    struct world *world = *state;
    const struct timeval patience = {.tv_sec = 5};
    char text[ANSWER_BYTES];
    int fds[CLIENTS];
    world->config->http.threads = 2;
    world->config->http.connections_max = ALL;
    serve_with(world, PATIENCE_US);
    for (unsigned i = 0; i < CLIENTS; i++) {
        fds[i] = send_request(world, "GET /hold HTTP/1.1\r\nHost: x\r\n\r\n");
        setsockopt(fds[i], SOL_SOCKET, SO_RCVTIMEO, &patience, sizeof patience);
    }
    for (unsigned i = 0; i < CLIENTS; i++) {
        assert_true(recv(fds[i], text, sizeof text, 0) > 0);
        close(fds[i]);
    }
}

static void an_address_has_so_many_connections(void **state)
{
    struct world *world = *state;
    static const char request[] = "GET /hold HTTP/1.1\r\nHost: x\r\n\r\n";
    char text[ANSWER_BYTES];
    int fds[3];
    world->config->http.connections_per_address_max = 2;
    serve_with(world, PATIENCE_US);
    for (int i = 0; i < 3; i++) {
        fds[i] = send_request(world, request);
        assert_int_equal(recv(fds[i], text, sizeof text, 0) > 0, i < 2);
    }
    close(fds[0]);
    for (int left = 1000; left > 0; left--) { /* once the server has seen it leave */
        close(fds[2]);
        fds[2] = send_request(world, request);
        if (recv(fds[2], text, sizeof text, 0) > 0)
            break;
        assert_true(left > 1);
        usleep(5000);
    }
    close(fds[1]);
    close(fds[2]);
}

static void a_stop_answers_those_who_wait(void **state)
{
    struct world *world = *state;
    char text[ANSWER_BYTES];
    serve_with(world, PATIENCE_US);
    int fd = send_question(world);
    wait_for_questions(world, 1);
    fc_http_stop(world->http, 5000);
    assert_int_equal(read_answer(fd, text), 503);
    assert_non_null(strstr(text, "is shutting down; the request was not started"));
    assert_int_equal(world->served, 0);
}

/* Otherwise a proxy would stay with the old configuration, and be refused when that server ends. */
static void a_replaced_server_sends_its_clients_on(void **state)
{
    static const char request[] = "GET /hold HTTP/1.1\r\nHost: x\r\n\r\n";
    struct world *world = *state;
    const struct fc_http_setup next = {.config = &world->config->http,
                                       .log = &world->log,
                                       .readers = world->readers,
                                       .snapshots = world->snapshots,
                                       .groups = groups,
                                       .before = world->http};
    char text[ANSWER_BYTES];
    struct fc_error fault;
    int fd = send_request(world, request);
    assert_true(recv(fd, text, sizeof text, 0) > 0);
    ok(fc_http_create(&next, &world->http, &fault));
    assert_int_equal(send(fd, request, strlen(request), 0), strlen(request));
    assert_int_equal(read_answer(fd, text), 200);
    assert_non_null(strstr(text, "Connection: close\r\n"));
    fc_http_destroy(next.before);
}

static void an_answer_for_one_who_left_is_forgotten(void **state)
{
    struct world *world = *state;
    const struct linger reset = {.l_onoff = 1};
    for (unsigned i = 0; i < 8; i++) {
        int fd = send_question(world);
        wait_for_questions(world, i + 1);
        assert_int_equal(setsockopt(fd, SOL_SOCKET, SO_LINGER, &reset, sizeof reset), 0);
        close(fd);
        be_daemon(world, i + 1);
    }
    fc_http_destroy(world->http); /* asserts that no answer is left over */
    world->http = NULL;
}

/* Nothing else happens that would have the server's thread look at them again. */
static void who_may_not_sleep_is_answered_at_once(void **state)
{
    static const struct {
        const char *request;
        unsigned status;
    } cases[] = {{"GET /wait HTTP/1.1\r\nHost: x\r\n\r\n", 200},
                 {"GET /ask HTTP/1.1\r\nHost: x\r\n\r\n", 503}};
    struct world *world = *state;
    char text[ANSWER_BYTES];
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        serve_with(world, PATIENCE_US);
        int fd = send_request(world, "GET /hold HTTP/1.1\r\nHost: x\r\n\r\n");
        assert_true(recv(fd, text, sizeof text, 0) > 0);
        fc_http_stop(world->http, 5000);
        usleep(50 * 1000);
        assert_true(send(fd, cases[i].request, strlen(cases[i].request), 0) > 0);
        assert_int_equal(poll(&(struct pollfd){.fd = fd, .events = POLLIN}, 1, 5000), 1);
        assert_int_equal(read_answer(fd, text), cases[i].status);
    }
}

static int half_closed(const struct world *world, const char *request)
{
    const struct timeval patience = {.tv_sec = PATIENCE_US / 2 / 1000000};
    int fd = send_request(world, request);
    assert_int_equal(setsockopt(fd, SOL_SOCKET, SO_RCVTIMEO, &patience, sizeof patience), 0);
    assert_int_equal(shutdown(fd, SHUT_WR), 0);
    return fd;
}

/* The library may close such a connection itself, without the response. */
static void assert_cancelled(int fd)
{
    char text[ANSWER_BYTES] = "";
    ssize_t got = recv(fd, text, sizeof text - 1, 0);
    assert_true(got == 0 || (got > 0 && strstr(text, "HTTP/1.1 408") == text));
    close(fd);
}

/* The server cannot tell these clients from ones that have left, and they show what it does. */
static void work_for_a_client_that_left_is_cancelled(void **state)
{
    struct world *world = *state;
    static const char asks_for_job[] = "GET /work HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n";
    char text[ANSWER_BYTES];
    int running[FC_HTTP_JOB_THREADS];
    atomic_store(&held, 1);
    for (int i = 0; i < FC_HTTP_JOB_THREADS; i++)
        running[i] = send_request(world, asks_for_job);
    while (jobs_run < FC_HTTP_JOB_THREADS)
        usleep(1000);
    int queued = half_closed(world, asks_for_job);
    int sliced = half_closed(world, "GET /slice HTTP/1.1\r\nHost: x\r\n\r\n");
    while (jobs_asked <= FC_HTTP_JOB_THREADS)
        usleep(1000);
    usleep(1100 * 1000); /* a request has a second before it counts as abandoned */
    atomic_store(&held, 0);
    assert_cancelled(sliced);
    assert_cancelled(queued);
    for (int i = 0; i < FC_HTTP_JOB_THREADS; i++)
        assert_int_equal(read_answer(running[i], text), 200);
    assert_int_equal(jobs_run, FC_HTTP_JOB_THREADS);
}

static void a_response_that_does_not_fit_becomes_an_error(void **state)
{
    char text[ANSWER_BYTES];
    int fd = send_request(*state, "GET /links HTTP/1.1\r\nHost: x\r\nAccept-Encoding: gzip\r\n"
                                  "Connection: close\r\n\r\n");
    assert_int_equal(read_answer(fd, text), 414);
    assert_null(strstr(text, "Content-Encoding"));
    assert_non_null(strstr(text, "\"code\":\"URI\""));
}

/* Clients that sleep here in every way there is; those that are answered ask again at once, on the
 * same connection, until it is closed. */
enum { SLEEPERS = 24, HALF_SENT = 5, KINDS = 6 };
struct crowd {
    pthread_t thread;
    struct pollfd fds[SLEEPERS];
    unsigned kinds, open, answers;
};
static const char *const asked_for[KINDS] = {
    "GET /wait HTTP/1.1\r\nHost: x\r\n\r\n",
    "GET /ask HTTP/1.1\r\nHost: x\r\n\r\n",
    "GET /slice HTTP/1.1\r\nHost: x\r\n\r\n",
    "GET /stream HTTP/1.1\r\nHost: x\r\n\r\n",
    "GET /wait HTTP/1.1\r\nHost: x\r\n\r\n",
    ("POST /body HTTP/1.1\r\nHost: x\r\n"
     "Content-Length: 9\r\n\r\nx"),
};

static void *ask_again(void *arg)
{
    struct crowd *crowd = arg;
    char text[ANSWER_BYTES];
    while (crowd->open > 0 && poll(crowd->fds, SLEEPERS, 20000) > 0) {
        for (unsigned i = 0; i < SLEEPERS; i++) {
            const char *again = asked_for[i % crowd->kinds];
            if (!crowd->fds[i].revents)
                continue;
            if (recv(crowd->fds[i].fd, text, sizeof text, 0) > 0) {
                crowd->answers++;
                if (!strstr(again, "/stream"))
                    (void)!send(crowd->fds[i].fd, again, strlen(again), MSG_NOSIGNAL);
                continue;
            }
            close(crowd->fds[i].fd);
            crowd->fds[i].fd = -1;
            crowd->open--;
        }
    }
    return NULL;
}

static void crowd_in(struct world *world, struct crowd *crowd, unsigned kinds)
{
    struct fc_http_stats stats = {0};
    *crowd = (struct crowd){.kinds = kinds, .open = SLEEPERS};
    for (unsigned i = 0; i < SLEEPERS; i++) {
        crowd->fds[i] =
            (struct pollfd){.fd = send_request(world, asked_for[i % kinds]), .events = POLLIN};
    }
    for (int left = 2000; stats.waiting + stats.asked < SLEEPERS / 2 && left > 0; left--) {
        usleep(2000);
        fc_http_get_stats(world->http, &stats);
    }
    assert_int_equal(pthread_create(&crowd->thread, NULL, ask_again, crowd), 0);
}

/* The library ends the program when it is to end while a connection sleeps. */
static void a_stop_finds_clients_asleep_in_every_way(void **state)
{
    struct world *world = *state;
    static struct crowd crowd; /* its thread outlives an assertion that fails */
    for (unsigned round = 0; round < 20; round++) {
        serve_with(world, 3600ULL * 1000 * 1000); /* a stop that waited for this would hang */
        crowd_in(world, &crowd, round == 0 ? KINDS : HALF_SENT);
        fc_http_stop(world->http, round % 2 ? 0 : 20000);
        fc_http_destroy(world->http);
        world->http = NULL;
        pthread_join(crowd.thread, NULL);
        assert_int_equal(crowd.open, 0);
        assert_true(round % 2 || crowd.answers >= SLEEPERS / 2);
    }
}

/* -- harvesters -------------------------------------------------------------------------------- */

static int send_as(const struct world *world, unsigned client, const char *target,
                   const char *accept)
{
    char request[256];
    snprintf(request, sizeof request,
             "%s HTTP/1.1\r\nHost: x\r\nX-Forwarded-For: 192.0.2.%u\r\nAccept: %s\r\n"
             "Connection: close\r\n\r\n",
             target, client, accept);
    return send_request(world, request);
}

static void a_brief_refusal_is_waited_out(void **state)
{
    char text[ANSWER_BYTES];
    refusals = 1;
    assert_int_equal(read_answer(send_as(*state, 1, "GET /busy?1", "*/*"), text), 200);
    assert_null(strstr(text, "Retry-After"));
    refusals = 1;
    assert_int_equal(read_answer(send_as(*state, 1, "POST /busy?1", "*/*"), text), 503);
    assert_non_null(strstr(text, "\r\n\r\n{"));
}

static void a_long_refusal_is_json_only_on_request(void **state)
{
    char text[ANSWER_BYTES];
    refusals = 1;
    assert_int_equal(read_answer(send_as(*state, 1, "GET /busy?9", "*/*"), text), 503);
    assert_non_null(strstr(text, "Retry-After: 9\r\n"));
    assert_non_null(strstr(text, "Content-Type: text/plain"));
    assert_non_null(strstr(text, "\r\n\r\nError 503: Service Unavailable\n{"));
    refusals = 1;
    assert_int_equal(read_answer(send_as(*state, 1, "GET /busy?9", "application/json"), text), 503);
    assert_non_null(strstr(text, "\r\n\r\n{"));
}

/* A request is delayed at most once here, and would then succeed. */
static void delays_are_limited_per_client_and_in_all(void **state)
{
    enum { EACH = 8, ALL = 64 };
    struct world *world = *state;
    char text[ANSWER_BYTES];
    int fds[ALL];
    world->config->http.threads = 1; /* so that a refusal is delayed before the next request runs */
    serve_with(world, PATIENCE_US);
    fc_http_committed(world->http, fc_replica_arrival_mark(world->replica), NULL);
    for (unsigned i = 0; i < ALL; i++) {
        refusals = 1;
        fds[i] = send_as(world, 1 + i / EACH, "GET /busy?8", "*/*");
        for (int left = 5000; refusals > 0; left--) {
            assert_true(left > 0);
            usleep(1000);
        }
        if (i + 1 == EACH || i + 1 == ALL) {
            refusals = 1;
            int fd = send_as(world, i + 1 == EACH ? 1 : 99, "GET /busy?8", "*/*");
            assert_int_equal(read_answer(fd, text), 503);
        }
    }
    fc_http_stop(world->http, PATIENCE_US / 1000);
    for (unsigned i = 0; i < ALL; i++)
        assert_int_equal(read_answer(fds[i], text), 200);
}

static void a_refused_response_leaves_no_headers(void **state)
{
    char text[ANSWER_BYTES];
    assert_int_equal(read_answer(send_as(*state, 1, "POST /huge", "*/*"), text), 503);
    assert_non_null(strstr(text, "MEMORY"));
    assert_null(strstr(text, "Link:"));
}

/* -- the rate ---------------------------------------------------------------------------------- */

static unsigned taken(struct fc_http_rate *rate, uint32_t address, unsigned tries, uint64_t now_us)
{
    unsigned count = 0;
    for (unsigned i = 0; i < tries; i++)
        count += fc_http_rate_take(rate, fc_span(&address, sizeof address), now_us);
    return count;
}

static void an_address_has_its_rate(void **state)
{
    const struct fc_http_rate_setup setup = {10, 1, 20, {{7}}};
    struct fc_http_rate *rate;
    const uint64_t second_us = 1000000;
    (void)state;
    ok(fc_http_rate_create(&setup, &rate));
    assert_int_equal(taken(rate, 1, 100, second_us), 20);
    assert_int_equal(taken(rate, 1, 1, second_us + second_us / 10 - 1), 0);
    assert_int_equal(taken(rate, 1, 2, second_us + second_us / 10), 1);
    assert_int_equal(taken(rate, 1, 100, 3 * second_us), 19); /* 19 of 20 came back by then */
    assert_int_equal(taken(rate, 2, 100, 3 * second_us), 20); /* another's is its own */
    /* a flood of addresses takes the places of those that were quiet, not of one that asks on */
    unsigned passed = 0;
    for (uint32_t other = 100; other < 20100; other++) {
        (void)taken(rate, other, 20, 3 * second_us + other);
        passed += taken(rate, 1, 1, 3 * second_us + other);
    }
    assert_in_range(passed, 0, 1);
    fc_http_rate_destroy(rate);
}

static void a_share_comes_back_by_the_hour(void **state)
{
    const struct fc_http_rate_setup setup = {1, 3600, 16, {{7}}};
    struct fc_http_rate *rate;
    const uint64_t hour_us = 3600ULL * 1000000;
    (void)state;
    ok(fc_http_rate_create(&setup, &rate));
    assert_int_equal(taken(rate, 1, 100, hour_us), 16);
    assert_int_equal(taken(rate, 1, 100, 2 * hour_us - 3600), 0);
    assert_int_equal(taken(rate, 1, 100, 2 * hour_us), 1);
    assert_int_equal(taken(rate, 1, 100, 5 * hour_us), 3);
    assert_int_equal(taken(rate, 1, 100, 100 * hour_us), 16);
    fc_http_rate_destroy(rate);
}

/* -- addresses --------------------------------------------------------------------------------- */

static void forwarded(const char *text, const char *address, size_t len, bool loopback)
{
    struct fc_http_address out;
    assert_int_equal(fc_http_address_forwarded(fc_span_str(text), &out), address != NULL);
    if (address) {
        struct fc_span network = fc_http_address_network(&out, 6);
        assert_int_equal(network.len, len);
        assert_memory_equal(network.data, address, len);
        assert_int_equal(out.loopback, loopback);
    }
}

static void an_address_is_read(void **state)
{
    struct sockaddr_in6 six = {.sin6_family = AF_INET6};
    struct sockaddr none = {.sa_family = AF_UNIX};
    struct fc_http_address out;
    (void)state;
    forwarded("192.0.2.1", "\xc0\0\2\1", 4, false);
    forwarded("10.0.0.1, 192.0.2.1:5000 ", "\xc0\0\2\1", 4, false);
    forwarded("127.0.0.1", "\x7f\0\0\1", 4, true);
    forwarded("2001:db8:7::1", "\x20\1\x0d\xb8\0\7", 6, false);
    forwarded("a,[2001:db8:7::1]:80", "\x20\1\x0d\xb8\0\7", 6, false);
    forwarded("::ffff:192.0.2.1", "\xc0\0\2\1", 4, false);
    forwarded("::1", "\0\0\0\0\0\0", 6, true);
    forwarded("192.0.2.1, unknown", NULL, 0, false);
    forwarded("", NULL, 0, false);
    forwarded("1.2.3", NULL, 0, false);
    forwarded("1234567890123456789012345678901234567890123456789012345678901234567890", NULL, 0,
              false);
    assert_int_equal(inet_pton(AF_INET6, "::ffff:127.0.0.9", &six.sin6_addr), 1);
    assert_true(fc_http_address_read((const struct sockaddr *)&six, &out));
    assert_true(out.loopback && !out.six);
    assert_false(fc_http_address_read(&none, &out));
}

int main(void)
{
    static const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(a_question_is_answered, setup, teardown),
        cmocka_unit_test_setup_teardown(what_a_node_says_of_itself_waits_for_no_daemon, setup,
                                        teardown),
        cmocka_unit_test_setup_teardown(connections_that_stay_are_shared_by_the_threads, setup,
                                        teardown),
        cmocka_unit_test_setup_teardown(the_same_is_answered_again_until_a_commit, setup, teardown),
        cmocka_unit_test_setup_teardown(nothing_follows_the_head_of_304, setup, teardown),
        cmocka_unit_test_setup_teardown(what_was_not_begun_is_never_begun, setup, teardown),
        cmocka_unit_test_setup_teardown(what_takes_too_long_is_said_to_be_unfinished, setup,
                                        teardown),
        cmocka_unit_test_setup_teardown(more_than_may_wait_are_turned_away, setup, teardown),
        cmocka_unit_test_setup_teardown(a_full_round_is_answered, setup, teardown),
        cmocka_unit_test_setup_teardown(a_full_server_goes_on_with_the_next, setup, teardown),
        cmocka_unit_test_setup_teardown(an_address_has_so_many_connections, setup, teardown),
        cmocka_unit_test_setup_teardown(a_stop_answers_those_who_wait, setup, teardown),
        cmocka_unit_test_setup_teardown(a_replaced_server_sends_its_clients_on, setup, teardown),
        cmocka_unit_test_setup_teardown(an_answer_for_one_who_left_is_forgotten, setup, teardown),
        cmocka_unit_test_setup_teardown(who_may_not_sleep_is_answered_at_once, setup, teardown),
        cmocka_unit_test_setup_teardown(a_stop_finds_clients_asleep_in_every_way, setup, teardown),
        cmocka_unit_test_setup_teardown(work_for_a_client_that_left_is_cancelled, setup, teardown),
        cmocka_unit_test_setup_teardown(a_response_that_does_not_fit_becomes_an_error, setup,
                                        teardown),
        cmocka_unit_test_setup_teardown(a_brief_refusal_is_waited_out, setup, teardown),
        cmocka_unit_test_setup_teardown(a_long_refusal_is_json_only_on_request, setup, teardown),
        cmocka_unit_test_setup_teardown(delays_are_limited_per_client_and_in_all, setup, teardown),
        cmocka_unit_test_setup_teardown(a_refused_response_leaves_no_headers, setup, teardown),
        cmocka_unit_test(an_address_has_its_rate),
        cmocka_unit_test(a_share_comes_back_by_the_hour),
        cmocka_unit_test(an_address_is_read),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
