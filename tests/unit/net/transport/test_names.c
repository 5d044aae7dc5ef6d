#include <poll.h>
#include <pthread.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <string.h>
#include <sys/eventfd.h>
#include <unistd.h>

#include <cmocka.h>

#include "net/transport/dns_resolver.h"

/* A resolver whose answers are the test's. Names that begin with "slow" are answered when it says
 * so. */
struct resolver {
    pthread_mutex_t lock;
    pthread_cond_t changed;
    bool open, dead; /* dead: nobody answers, and that is known at once */
    uint32_t calls, under_way, most;
    struct fc_address answer[8];
    size_t count;
};

static size_t find(void *ctx, const char *host, struct fc_address *list, size_t max)
{
    struct resolver *resolver = ctx;
    pthread_mutex_lock(&resolver->lock);
    resolver->calls++;
    if (++resolver->under_way > resolver->most)
        resolver->most = resolver->under_way;
    pthread_cond_broadcast(&resolver->changed);
    while (strncmp(host, "slow", 4) == 0 && !resolver->open)
        pthread_cond_wait(&resolver->changed, &resolver->lock);
    size_t count = resolver->count < max ? resolver->count : max;
    memcpy(list, resolver->answer, count * sizeof *list);
    if (resolver->dead)
        count = FC_LOOKUP_UNANSWERED;
    resolver->under_way--;
    pthread_cond_broadcast(&resolver->changed);
    pthread_mutex_unlock(&resolver->lock);
    return count;
}

static void answer_with(struct resolver *resolver, const char *const *texts, size_t count)
{
    pthread_mutex_lock(&resolver->lock);
    for (size_t i = 0; i < count; i++) {
        resolver->answer[i].ipv6 = strchr(texts[i], ':') != nullptr;
        snprintf(resolver->answer[i].text, sizeof resolver->answer[i].text, "%s", texts[i]);
    }
    resolver->count = count;
    pthread_mutex_unlock(&resolver->lock);
}

static void wait_for_calls(struct resolver *resolver, uint32_t under_way)
{
    pthread_mutex_lock(&resolver->lock);
    while (resolver->under_way != under_way)
        pthread_cond_wait(&resolver->changed, &resolver->lock);
    pthread_mutex_unlock(&resolver->lock);
}

static void set_dead(struct resolver *resolver, bool dead)
{
    pthread_mutex_lock(&resolver->lock);
    resolver->dead = dead;
    pthread_mutex_unlock(&resolver->lock);
}

static void let_go(struct resolver *resolver)
{
    pthread_mutex_lock(&resolver->lock);
    resolver->open = true;
    pthread_cond_broadcast(&resolver->changed);
    pthread_mutex_unlock(&resolver->lock);
}

struct fixture {
    struct resolver resolver;
    struct fc_names *names;
    int wake_fd;
};

static int set_up(void **state)
{
    static struct fixture fixture; /* outlives threads that are still looking something up */
    fixture = (struct fixture){.wake_fd = eventfd(0, EFD_CLOEXEC)};
    pthread_mutex_init(&fixture.resolver.lock, nullptr);
    pthread_cond_init(&fixture.resolver.changed, nullptr);
    const struct fc_lookup lookup = {&fixture.resolver, find};
    *state = &fixture;
    return fc_names_create(&lookup, fixture.wake_fd, &fixture.names) == FC_OK ? 0 : -1;
}

static int tear_down(void **state)
{
    struct fixture *fixture = *state;
    fc_names_destroy(fixture->names);
    let_go(&fixture->resolver);
    wait_for_calls(&fixture->resolver, 0);
    close(fixture->wake_fd);
    return 0;
}

/* Waits until a look-up has ended. */
static void awaken(struct fixture *fixture)
{
    struct pollfd polled = {.fd = fixture->wake_fd, .events = POLLIN};
    uint64_t count;
    assert_int_equal(poll(&polled, 1, 5000), 1);
    assert_int_equal(read(fixture->wake_fd, &count, sizeof count), sizeof count);
}

static void families_take_turns(void **state)
{
    static const char *const found[] = {"2001:db8::1", "2001:db8::2", "2001:db8::3",
                                        "2001:db8::4", "192.0.2.1",   "192.0.2.2"};
    static const char *const order[] = {"2001:db8::1", "192.0.2.1", "2001:db8::2", "192.0.2.2",
                                        "2001:db8::3"};
    struct fixture *fixture = *state;
    struct fc_addresses addresses;
    answer_with(&fixture->resolver, found, 6);
    assert_int_equal(fc_names_get(fixture->names, "node.example", 1000, &addresses), FC_E_AGAIN);
    assert_int_equal(addresses.count, 0);
    awaken(fixture);
    assert_int_equal(fc_names_get(fixture->names, "NODE.example", 1000, &addresses), FC_OK);
    assert_int_equal(addresses.count, 5);
    for (uint32_t i = 0; i < addresses.count; i++) {
        assert_string_equal(addresses.list[i].text, order[i]);
        assert_int_equal(addresses.list[i].ipv6, strchr(order[i], ':') != nullptr);
    }
}

static void numbers_are_not_looked_up(void **state)
{
    struct fixture *fixture = *state;
    struct fc_addresses addresses;
    assert_int_equal(fc_names_get(fixture->names, "192.0.2.7", 0, &addresses), FC_OK);
    assert_int_equal(addresses.count, 1);
    assert_string_equal(addresses.list[0].text, "192.0.2.7");
    assert_false(addresses.list[0].ipv6);
    assert_int_equal(fc_names_get(fixture->names, "2001:db8::7", 0, &addresses), FC_OK);
    assert_true(addresses.list[0].ipv6);
    assert_int_equal(fc_names_get(fixture->names, "2001:db8:::7", 0, &addresses), FC_E_MISSING);
    assert_int_equal(fixture->resolver.calls, 0);
}

static void what_was_found_is_kept(void **state)
{
    static const char *const before[] = {"192.0.2.1"}, *const after[] = {"192.0.2.2"};
    struct fixture *fixture = *state;
    struct fc_addresses addresses;
    uint64_t now_ms = 5000;
    answer_with(&fixture->resolver, before, 1);
    assert_int_equal(fc_names_get(fixture->names, "host", now_ms, &addresses), FC_E_AGAIN);
    awaken(fixture);
    now_ms += FC_NAMES_FRESH_MS - 1;
    assert_int_equal(fc_names_get(fixture->names, "host", now_ms, &addresses), FC_OK);
    assert_int_equal(fixture->resolver.calls, 1);
    /* Nothing is found any more: the old ones are better than none. */
    answer_with(&fixture->resolver, nullptr, 0);
    now_ms += 1;
    assert_int_equal(fc_names_get(fixture->names, "host", now_ms, &addresses), FC_E_AGAIN);
    assert_string_equal(addresses.list[0].text, "192.0.2.1");
    awaken(fixture);
    assert_int_equal(fc_names_get(fixture->names, "host", now_ms, &addresses), FC_OK);
    assert_string_equal(addresses.list[0].text, "192.0.2.1");
    answer_with(&fixture->resolver, after, 1);
    now_ms += 1000;
    assert_int_equal(fc_names_get(fixture->names, "host", now_ms, &addresses), FC_E_AGAIN);
    awaken(fixture);
    assert_int_equal(fc_names_get(fixture->names, "host", now_ms, &addresses), FC_OK);
    assert_string_equal(addresses.list[0].text, "192.0.2.2");
}

/* A name that took 30 s to fail is left alone for as long. */
static void failures_stand_as_long_as_they_took(void **state)
{
    struct fixture *fixture = *state;
    struct fc_addresses addresses;
    assert_int_equal(fc_names_get(fixture->names, "slow", 0, &addresses), FC_E_AGAIN);
    wait_for_calls(&fixture->resolver, 1);
    fc_names_tick(fixture->names, 30000);
    let_go(&fixture->resolver);
    awaken(fixture);
    assert_int_equal(fc_names_get(fixture->names, "slow", 59999, &addresses), FC_E_MISSING);
    assert_int_equal(fixture->resolver.calls, 1);
    assert_int_equal(fc_names_get(fixture->names, "slow", 60000, &addresses), FC_E_AGAIN);
    awaken(fixture);
}

static void names_that_hang_are_bounded(void **state)
{
    static const char *const found[] = {"192.0.2.1"};
    struct fixture *fixture = *state;
    struct fc_addresses addresses;
    char host[32];
    answer_with(&fixture->resolver, found, 1);
    for (int i = 0; i < FC_LOOKUPS_MAX - 1; i++) {
        snprintf(host, sizeof host, "slow%d", i);
        assert_int_equal(fc_names_get(fixture->names, host, 0, &addresses), FC_E_AGAIN);
        assert_int_equal(fc_names_get(fixture->names, host, 0, &addresses), FC_E_AGAIN);
    }
    wait_for_calls(&fixture->resolver, FC_LOOKUPS_MAX - 1);
    assert_int_equal(fc_names_get(fixture->names, "quick", 0, &addresses), FC_E_AGAIN);
    awaken(fixture); /* with all others under way */
    assert_int_equal(fc_names_get(fixture->names, "quick", 0, &addresses), FC_OK);
    for (int i = 0; i < 8; i++) {
        snprintf(host, sizeof host, "slower%d", i);
        assert_int_equal(fc_names_get(fixture->names, host, 1, &addresses), FC_E_AGAIN);
    }
    wait_for_calls(&fixture->resolver, FC_LOOKUPS_MAX);
    let_go(&fixture->resolver);
    for (int i = 0; i < 8; i++) { /* those that had to wait are found too */
        snprintf(host, sizeof host, "slower%d", i);
        while (fc_names_get(fixture->names, host, 2, &addresses) == FC_E_AGAIN)
            awaken(fixture);
        assert_int_equal(addresses.count, 1);
    }
    assert_int_equal(fixture->resolver.most, FC_LOOKUPS_MAX);
    assert_int_equal(fixture->resolver.calls, FC_LOOKUPS_MAX - 1 + 1 + 8);
}

static void silence_is_told(void **state)
{
    struct fixture *fixture = *state;
    struct fc_addresses addresses;
    char host[FC_HOST_BYTES_MAX + 1] = "";
    /* That a name has no address is an answer. */
    assert_int_equal(fc_names_get(fixture->names, "nobody", 0, &addresses), FC_E_AGAIN);
    awaken(fixture);
    assert_int_equal(fc_names_unanswered(fixture->names, nullptr), 0);
    set_dead(&fixture->resolver, true);
    assert_int_equal(fc_names_get(fixture->names, "first", 1000, &addresses), FC_E_AGAIN);
    awaken(fixture);
    assert_int_equal(fc_names_get(fixture->names, "first", 1000, &addresses), FC_E_MISSING);
    assert_int_equal(fc_names_unanswered(fixture->names, host), 1);
    assert_string_equal(host, "first");
    /* One that hangs counts after a while. */
    assert_int_equal(fc_names_get(fixture->names, "slow", 1000, &addresses), FC_E_AGAIN);
    wait_for_calls(&fixture->resolver, 1);
    assert_int_equal(fc_names_unanswered(fixture->names, nullptr), 1);
    fc_names_tick(fixture->names, 1000 + FC_NAMES_TIMEOUT_MS);
    assert_int_equal(fc_names_unanswered(fixture->names, nullptr), 2);
    /* An answer to either ends it for both, and is asked for although nobody wants them now. */
    set_dead(&fixture->resolver, false);
    for (uint64_t now_ms = 10000; fc_names_unanswered(fixture->names, nullptr) > 0;
         now_ms += 5000) {
        assert_true(now_ms < FC_NAMES_WANTED_MS);
        fc_names_tick(fixture->names, now_ms);
        awaken(fixture);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(families_take_turns, set_up, tear_down),
        cmocka_unit_test_setup_teardown(numbers_are_not_looked_up, set_up, tear_down),
        cmocka_unit_test_setup_teardown(what_was_found_is_kept, set_up, tear_down),
        cmocka_unit_test_setup_teardown(failures_stand_as_long_as_they_took, set_up, tear_down),
        cmocka_unit_test_setup_teardown(names_that_hang_are_bounded, set_up, tear_down),
        cmocka_unit_test_setup_teardown(silence_is_told, set_up, tear_down),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
