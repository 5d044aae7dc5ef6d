/* Peers that go away while nobody reads what they sent: the queue is full, and the connection under
 * it dead. libzmq 4.3.4 ends the whole process when it then sends a heartbeat. So the node that
 * does not read is a process of its own here. */
#include <setjmp.h>
#include <signal.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cmocka.h>
#include <zmq.h>

#include "tests/support/link_node.h"

struct story {
    struct link_node reader, peer;
    int to_parent[2], to_child[2];
};

static void await_byte(int fd)
{
    char byte;
    if (read(fd, &byte, 1) != 1)
        _exit(2);
}

/* Reads one message, then nothing until told, then all there is. */
static int read_late(struct story *story)
{
    struct link_node *reader = &story->reader;
    char address[64] = "";
    link_node_start_with(reader, "tcp://127.0.0.1:*",
                         (struct fc_transport_config){.handshake_ms = 2000});
    snprintf(address, sizeof address, "%s", link_node_address(reader));
    if (write(story->to_parent[1], address, sizeof address) != sizeof address)
        return 3;
    struct fc_event *event = link_node_await(reader, nullptr, FC_EVENT_MESSAGE);
    if (!event)
        return 4;
    fc_link link = event->link;
    link_node_forget(reader);
    if (write(story->to_parent[1], "", 1) != 1)
        return 5;
    await_byte(story->to_child[0]);
    /* What is sent is answered with a reset, if nothing was before. */
    enum fc_err err = fc_transport_send(reader->transport, link, fc_span_str("are you there"));
    if (err != FC_OK && err != FC_E_CLOSED)
        return 6;
    usleep(200000);
    if (!link_node_await(reader, nullptr, FC_EVENT_LINK_DOWN))
        return 7;
    link_node_stop(reader);
    return 0;
}

/* What a paused process finds when it goes on: more than it has room for, in one piece. */
static void send_and_go(struct story *story, pid_t reader, const char *address, int heartbeat_ms)
{
    enum { MESSAGES = 60 };
    int zero = 0, patience_ms = 60000;
    void *context = zmq_ctx_new(), *socket = zmq_socket(context, ZMQ_DEALER);
    zmq_setsockopt(socket, ZMQ_LINGER, &zero, sizeof zero);
    zmq_setsockopt(socket, ZMQ_HEARTBEAT_IVL, &heartbeat_ms, sizeof heartbeat_ms);
    zmq_setsockopt(socket, ZMQ_HEARTBEAT_TIMEOUT, &patience_ms, sizeof patience_ms);
    zmq_setsockopt(socket, ZMQ_CURVE_SECRETKEY, story->peer.secret.b, 32);
    zmq_setsockopt(socket, ZMQ_CURVE_PUBLICKEY, story->peer.key.b, 32);
    zmq_setsockopt(socket, ZMQ_CURVE_SERVERKEY, story->reader.key.b, 32);
    assert_int_equal(zmq_connect(socket, address), 0);
    assert_int_equal(zmq_send(socket, "hello", 5, 0), 5);
    await_byte(story->to_parent[0]);
    kill(reader, SIGSTOP);
    for (int i = 0; i < MESSAGES; i++) {
        assert_int_equal(zmq_send(socket, "x", 1, ZMQ_DONTWAIT), 1);
        usleep(2000);
    }
    zmq_close(socket);
    zmq_ctx_term(context);
    kill(reader, SIGCONT);
}

static void tell(int heartbeat_ms)
{
    struct story story;
    char address[64];
    int status;
    link_node_name(&story.reader, 1);
    link_node_name(&story.peer, 2);
    link_node_admit(&story.reader, &story.peer);
    assert_int_equal(pipe(story.to_parent), 0);
    assert_int_equal(pipe(story.to_child), 0);
    pid_t child = fork();
    if (child == 0)
        _exit(read_late(&story));
    assert_true(child > 0);
    assert_int_equal(read(story.to_parent[0], address, sizeof address), sizeof address);
    send_and_go(&story, child, address, heartbeat_ms);
    assert_int_equal(write(story.to_child[1], "", 1), 1);
    assert_int_equal(waitpid(child, &status, 0), child);
    assert_int_equal(status, 0);
    for (int i = 0; i < 2; i++) {
        close(story.to_parent[i]);
        close(story.to_child[i]);
    }
}

static void a_peer_is_lost(void **state)
{
    (void)state;
    tell(0);
}

static void a_peer_that_pings_is_lost(void **state)
{
    (void)state;
    tell(1);
}

/* The link ends while what came over it is still being read: the rest is no new link's beginning.
 */
static void what_a_lost_peer_left_makes_no_link(void **state)
{
    (void)state;
    enum { MESSAGES = 60, READ = 40 }; /* beyond a burst: the end has been noticed by then */
    static struct link_pair pair;
    struct fc_event event;
    link_pair_start(&pair, (struct fc_transport_config){});
    for (int i = 0; i < MESSAGES; i++) {
        link_node_say(&pair.b, pair.of_b, "x");
        usleep(2000);
    }
    usleep(200000);
    link_node_stop(&pair.b);
    usleep(200000);
    for (int i = 0; i < READ; i++) {
        assert_true(fc_transport_next(pair.a.transport, &event));
        assert_int_equal(event.kind, FC_EVENT_MESSAGE);
    }
    fc_transport_release(pair.a.transport);
    pair.a.member_count = 0;
    fc_transport_recheck(pair.a.transport);
    link_node_admit(&pair.a, &pair.b);
    link_node_forget(&pair.a);
    link_node_take(&pair.a);
    assert_int_equal(link_node_count_of(&pair.a, FC_EVENT_LINK_DOWN), 1);
    assert_int_equal(link_node_count_of(&pair.a, FC_EVENT_LINK_UP), 0);
    assert_int_equal(link_node_count_of(&pair.a, FC_EVENT_MESSAGE), 0);
    link_node_stop(&pair.a);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_peer_is_lost),
        cmocka_unit_test(a_peer_that_pings_is_lost),
        cmocka_unit_test(what_a_lost_peer_left_makes_no_link),
    };
    return fc_crypto_init() == FC_OK ? cmocka_run_group_tests(tests, nullptr, nullptr) : 1;
}
