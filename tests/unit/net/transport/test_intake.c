/* Connections of this process, of which nobody but the test reads anything. */
#include <arpa/inet.h>
#include <netinet/in.h>
#include <poll.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <unistd.h>

#include <cmocka.h>

#include "net/transport/intake_monitor.h"

enum { KIB = 1024 };

struct pair {
    int near, far;
    uint32_t watched;
};

static struct pair open_pair(struct fc_intake *intake)
{
    struct pair pair;
    struct sockaddr_in at = {.sin_family = AF_INET};
    socklen_t len = sizeof at;
    int listener = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    at.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    assert_int_equal(bind(listener, (struct sockaddr *)&at, len), 0);
    assert_int_equal(listen(listener, 1), 0);
    assert_int_equal(getsockname(listener, (struct sockaddr *)&at, &len), 0);
    pair.far = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    assert_int_equal(connect(pair.far, (struct sockaddr *)&at, len), 0);
    pair.near = accept(listener, nullptr, nullptr);
    close(listener);
    pair.watched = fc_intake_watch(intake, pair.near);
    assert_int_not_equal(pair.watched, 0);
    return pair;
}

static void close_pair(struct fc_intake *intake, const struct pair *pair)
{
    fc_intake_leave(intake, pair->watched);
    close(pair->near);
    close(pair->far);
}

/* As ZeroMQ does: out of the kernel, whether anybody wants it or not. */
static void carry(const struct pair *pair, size_t len)
{
    uint8_t *bytes = calloc(1, len);
    assert_non_null(bytes);
    assert_int_equal(send(pair->far, bytes, len, MSG_NOSIGNAL), len);
    assert_int_equal(recv(pair->near, bytes, len, MSG_WAITALL), len);
    free(bytes);
}

static bool is_ended(const struct pair *pair, int within_ms)
{
    struct pollfd polled = {.fd = pair->far, .events = POLLIN};
    return poll(&polled, 1, within_ms) == 1;
}

static void who_is_read_stays(void **state)
{
    const struct fc_intake_bounds bounds = {40 * KIB, 100 * KIB, 1000 * KIB};
    struct fc_intake *intake;
    (void)state;
    assert_int_equal(fc_intake_create(&bounds, &intake), FC_OK);
    struct pair read = open_pair(intake), unread = open_pair(intake);
    for (int i = 0; i < 5; i++) {
        carry(&read, 50 * KIB);
        assert_false(fc_intake_consumed(intake, read.watched, 50 * KIB));
    }
    carry(&unread, 90 * KIB);
    assert_false(is_ended(&unread, 300));
    assert_true(fc_intake_consumed(intake, unread.watched, 10 * KIB)); /* 80 wait behind it */
    assert_false(fc_intake_consumed(intake, unread.watched, 50 * KIB));
    carry(&unread, 90 * KIB);
    assert_true(is_ended(&unread, 5000));
    assert_false(is_ended(&read, 0));
    close_pair(intake, &read);
    close_pair(intake, &unread);
    fc_intake_destroy(intake);
}

/* Of many that each keep within their bound, the one that has most unread goes. */
static void all_together_have_a_bound(void **state)
{
    const struct fc_intake_bounds bounds = {100 * KIB, 100 * KIB, 200 * KIB};
    struct fc_intake *intake;
    struct pair pairs[4];
    (void)state;
    assert_int_equal(fc_intake_create(&bounds, &intake), FC_OK);
    for (int i = 0; i < 4; i++)
        pairs[i] = open_pair(intake);
    carry(&pairs[0], 60 * KIB);
    carry(&pairs[1], 60 * KIB);
    carry(&pairs[2], 70 * KIB);
    assert_false(is_ended(&pairs[2], 300));
    carry(&pairs[3], 20 * KIB);
    assert_true(is_ended(&pairs[2], 5000));
    assert_false(is_ended(&pairs[0], 300)); /* that was enough */
    assert_false(is_ended(&pairs[1], 0));
    assert_false(is_ended(&pairs[3], 0));
    for (int i = 0; i < 4; i++)
        close_pair(intake, &pairs[i]);
    fc_intake_destroy(intake);
}

/* What the kernel still has to send is seen, and when it is gone. */
static void a_line_is_clear_when_all_is_on_its_way(void **state)
{
    const struct fc_intake_bounds bounds = {KIB, KIB, KIB};
    struct fc_intake *intake;
    (void)state;
    assert_int_equal(fc_intake_create(&bounds, &intake), FC_OK);
    struct pair pair = open_pair(intake);
    assert_true(fc_intake_is_send_queue_empty(intake, pair.watched));
    assert_false(fc_intake_is_send_queue_empty(intake, 0));
    static uint8_t bytes[64 * KIB];
    size_t sent = 0;
    for (ssize_t len = 1; len > 0; sent += len > 0 ? (size_t)len : 0)
        len = send(pair.near, bytes, sizeof bytes, MSG_NOSIGNAL | MSG_DONTWAIT);
    assert_false(
        fc_intake_is_send_queue_empty(intake, pair.watched)); /* nobody reads at the other end */
    while (sent > 0) {
        ssize_t len = recv(pair.far, bytes, sizeof bytes, 0);
        assert_true(len > 0);
        sent -= (size_t)len;
    }
    assert_true(fc_intake_is_send_queue_empty(intake, pair.watched));
    close_pair(intake, &pair);
    fc_intake_destroy(intake);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(who_is_read_stays),
        cmocka_unit_test(all_together_have_a_bound),
        cmocka_unit_test(a_line_is_clear_when_all_is_on_its_way),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
