/* What is asked for again of a catalogue's pages, and what is kept of them. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <arpa/inet.h>
#include <netinet/in.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include "node/ingest/crawl/links.h"
#include "node/ingest/crawl/page_files.h"
#include "tests/support/tempdir.h"

/* Three pages in a row; the second never changes, and says so. */
struct server {
    int fd;
    unsigned port;
    pthread_t thread;
    int versions[3];
    char asked[100]; /* the pages that were, and whether they were sent: "1+2+3+", "1-" */
    bool down;       /* the third one fails */
};

static void answer(struct server *server, int fd, const char *request)
{
    int page = request[5] - '0';
    char tag[20], text[400];
    snprintf(tag, sizeof tag, "\"%d.%d\"", page, server->versions[page - 1]);
    bool fails = page == 3 && server->down, sent = !strstr(request, tag) && !fails;
    const char *status = "304 Not Modified";
    if (fails)
        status = "404 Not Found";
    else if (sent)
        status = "200 OK";
    int len =
        snprintf(text, sizeof text,
                 "HTTP/1.1 %s\r\nConnection: close\r\nETag: %s\r\n%sContent-Length: %d\r\n\r\n%s",
                 status, tag, page == 2 ? "Cache-Control: max-age=9, immutable\r\n" : "",
                 sent ? (int)strlen(tag) : 0, sent ? tag : "");
    strcat(server->asked, (const char[]){request[5], sent ? '+' : '-', 0});
    ssize_t out = send(fd, text, (size_t)len, MSG_NOSIGNAL);
    (void)out;
}

static void *serve(void *ctx)
{
    struct server *server = ctx;
    for (int fd; (fd = accept(server->fd, nullptr, nullptr)) >= 0; close(fd)) {
        char request[2000];
        ssize_t len = recv(fd, request, sizeof request - 1, 0);
        request[len > 0 ? len : 0] = 0;
        if (len > 6)
            answer(server, fd, request);
    }
    return nullptr;
}

static void start(struct server *server)
{
    struct sockaddr_in at = {.sin_family = AF_INET, .sin_addr.s_addr = htonl(INADDR_LOOPBACK)};
    socklen_t len = sizeof at;
    setenv("no_proxy", "*", 1);
    server->fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    assert_int_equal(bind(server->fd, (struct sockaddr *)&at, sizeof at), 0);
    assert_int_equal(listen(server->fd, 8), 0);
    assert_int_equal(getsockname(server->fd, (struct sockaddr *)&at, &len), 0);
    server->port = ntohs(at.sin_port);
    assert_int_equal(pthread_create(&server->thread, nullptr, serve, server), 0);
}

static void stop(struct server *server)
{
    shutdown(server->fd, SHUT_RDWR); /* which ends accept() */
    pthread_join(server->thread, nullptr);
    close(server->fd);
}

static enum fc_err look(void *ctx, const struct fc_fetch_head *head, struct fc_span body,
                        struct fc_crawl_page *page, struct fc_error *fault)
{
    const char *next = page->url[strlen(page->url) - 1] == '1' ? "/2" : "/3";
    (void)ctx, (void)body, (void)fault;
    return fc_links_add(page, head->url, next);
}

static void show(void *ctx, uint64_t pages, uint64_t bytes)
{
    (void)ctx, (void)pages, (void)bytes;
}

/* What is there afterwards: "1.1 2.1 3.1"; "": nothing new. */
static void visit(struct server *server, const struct fc_harvester *kind, const char *folder,
                  const char *asked, const char *bodies)
{
    char url[80], all[100] = "";
    struct fc_error fault;
    struct fc_crawl made;
    const struct fc_crawl_setup setup = {.harvester = kind,
                                         .url = url,
                                         .folder = folder,
                                         .any_address = true,
                                         .examine_page = look,
                                         .progress = show};
    snprintf(url, sizeof url, "http://127.0.0.1:%u/1", server->port);
    server->asked[0] = 0;
    assert_int_equal(fc_crawl_run(&setup, &made, &fault), FC_OK);
    for (size_t i = 0; i < made.count && !made.unchanged; i++) {
        struct fc_spill_text body = {};
        if (made.pages[i].lost)
            continue;
        assert_int_equal(fc_crawl_read_body(&made, &made.pages[i], &body), FC_OK);
        strncat(all, (const char *)body.bytes, body.len);
        fc_spill_text_finish(&body);
    }
    assert_string_equal(server->asked, asked);
    assert_string_equal(all, bodies);
    if (!made.unchanged)
        assert_int_equal(fc_crawl_commit(&made), FC_OK);
    fc_crawl_finish(&made);
}

static void only_what_changed_is_got_again(void **state)
{
    static const struct fc_harvester plain = {.name = "plain"};
    static const struct fc_harvester history = {.name = "history", .keeps_pages = true};
    struct server server = {.versions = {1, 1, 1}};
    char *folder = tempdir_create();
    (void)state;
    start(&server);
    visit(&server, &plain, folder, "1+2+3+", "\"1.1\"\"2.1\"\"3.1\"");
    assert_false(fc_page_file_exists(folder, 1));
    visit(&server, &plain, folder, "1-2-3-", "");
    server.versions[2] = 2; /* all of it is wanted then */
    visit(&server, &plain, folder, "1-2-3+1+2+", "\"1.1\"\"2.1\"\"3.2\"");

    visit(&server, &history, folder, "1+2+3+", "\"1.1\"\"2.1\"\"3.2\"");
    visit(&server, &history, folder, "1-3-", "");
    server.versions[2] = 3;
    visit(&server, &history, folder, "1-3+", "\"1.1\"\"2.1\"\"3.3\"");
    assert_true(fc_page_file_exists(folder, 8));
    assert_false(fc_page_file_exists(folder, 9)); /* it was superseded */
    server.down = true;
    server.versions[0] = 2;
    visit(&server, &history, folder, "1+3-", "\"1.2\"\"2.1\"");
    stop(&server);
    tempdir_destroy(folder);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(only_what_changed_is_got_again)};
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
