/* Allocations of a step fail, one after the other: the step says so or gets by without, and after a
 * reset the node comes to hold what its peer does. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "tests/support/core_node.h"

static uint64_t left = UINT64_MAX; /* allocations until one fails */
static bool armed;                 /* only the core's steps count, not what is around them */

void *__real_malloc(size_t size);
void *__real_calloc(size_t count, size_t size);
void *__real_realloc(void *old, size_t size);
void *__wrap_malloc(size_t size);
void *__wrap_calloc(size_t count, size_t size);
void *__wrap_realloc(void *old, size_t size);

static bool fails(void)
{
    return armed && left != UINT64_MAX && left-- == 0;
}

void *__wrap_malloc(size_t size)
{
    return fails() ? nullptr : __real_malloc(size);
}

void *__wrap_calloc(size_t count, size_t size)
{
    return fails() ? nullptr : __real_calloc(count, size);
}

void *__wrap_realloc(void *old, size_t size)
{
    return fails() ? nullptr : __real_realloc(old, size);
}

enum { QUEUE_MAX = 256, ENTRIES = 40, OTHERS = 3, RUNS = 50 };

struct message {
    uint32_t to;
    struct fc_buf bytes;
};
/* Node 0 holds everything, node 1 has just been founded and knows node 0. */
struct pair {
    struct fc_test_federation fed;
    struct fc_test_party parties[OTHERS];
    struct fc_bootstrap known;
    struct core_node nodes[2];
    struct message queue[QUEUE_MAX];
    uint32_t first, count;
    fc_link link;
    bool up;
};

static void publish(struct core_node *node, const struct fc_test_party *party)
{
    struct fc_test_batch batch = {};
    fc_version version;
    char keys[ENTRIES][32], content[600];
    memset(content, 'c', sizeof content - 1);
    content[sizeof content - 1] = '\0';
    for (int i = 0; i < ENTRIES; i++) {
        snprintf(keys[i], sizeof keys[i], "urn:offer:%d", i);
        fc_test_batch_put(&batch, keys[i], content);
    }
    assert_int_equal(fc_test_publish(&node->store, party, &batch, &version), FC_OK);
    fc_test_batch_finish(&batch);
}

static void begin(struct pair *pair)
{
    memset(pair, 0, sizeof *pair);
    fc_test_federation_init(&pair->fed, "nomem", 1);
    for (int i = 0; i < OTHERS; i++) {
        static const char *const labels[] = {"paris", "berlin", "rome"};
        fc_test_party_init(&pair->parties[i], &pair->fed, labels[i]);
    }
    for (int i = 0; i < 2; i++) {
        struct fc_bootstrap other = {.key = pair->parties[1 - i].node.pub};
        core_node_init(&pair->nodes[i], &pair->fed, &pair->parties[i],
                       (struct fc_core_config){.bootstrap = &other, .bootstrap_count = 1});
    }
    for (int i = 0; i < OTHERS; i++) {
        assert_int_equal(fc_test_add(&pair->nodes[0].store, &pair->parties[i].certificate_record),
                         FC_OK);
        publish(&pair->nodes[0], &pair->parties[i]);
    }
}

static void empty_queue(struct pair *pair)
{
    for (; pair->count != 0; pair->count--) {
        fc_buf_finish(&pair->queue[pair->first].bytes);
        pair->first = (pair->first + 1) % QUEUE_MAX;
    }
}

static void end(struct pair *pair)
{
    empty_queue(pair);
    for (int i = 0; i < 2; i++)
        core_node_finish(&pair->nodes[i]);
    for (int i = 0; i < OTHERS; i++)
        fc_test_party_finish(&pair->parties[i]);
    fc_test_federation_finish(&pair->fed);
}

static void carry_out(struct pair *pair, uint32_t from)
{
    const struct fc_effects *effects = &pair->nodes[from].effects;
    for (size_t i = 0; i < effects->count; i++) {
        const struct fc_effect *effect = &effects->list[i];
        if (effect->kind == FC_EFFECT_CLOSE)
            pair->up = false;
        if (effect->kind != FC_EFFECT_SEND || !pair->up)
            continue;
        assert_true(pair->count < QUEUE_MAX);
        struct message *place = &pair->queue[(pair->first + pair->count++) % QUEUE_MAX];
        *place = (struct message){.to = 1 - from};
        fc_buf_append(&place->bytes, effect->bytes.data, effect->bytes.len);
    }
}

/* False: the step failed, and the node has been reset. */
static bool step(struct pair *pair, uint32_t at, struct fc_event event, uint32_t victim)
{
    pair->nodes[at].in_step = at == victim ? &armed : nullptr;
    enum fc_err err = core_node_step(&pair->nodes[at], event);
    if (err == FC_OK) {
        carry_out(pair, at);
        return true;
    }
    assert_int_equal(err, FC_E_NOMEM);
    event = (struct fc_event){.kind = FC_EVENT_RESET};
    assert_int_equal(core_node_step(&pair->nodes[at], event), FC_OK);
    pair->up = false;
    return false;
}

/* A new link between the two, in place of one that is gone. */
static void join(struct pair *pair, uint32_t victim)
{
    empty_queue(pair);
    for (uint32_t i = 0; i < 2; i++)
        step(pair, i, (struct fc_event){.kind = FC_EVENT_LINK_DOWN, .link = pair->link}, 2);
    pair->up = true;
    pair->link++;
    for (uint32_t i = 2; i-- > 0 && pair->up;)
        step(pair, i,
             (struct fc_event){.kind = FC_EVENT_LINK_UP,
                               .link = pair->link,
                               .key = pair->parties[1 - i].node.pub,
                               .inbound = i == 0},
             victim);
}

static bool is_equal(struct pair *pair)
{
    struct fc_digest digests[2];
    for (int i = 0; i < 2; i++)
        assert_int_equal(fc_replica_digest(pair->nodes[i].store.replica, &digests[i]), FC_OK);
    return digests[0].entries == OTHERS * ENTRIES && fc_hash_eq(&digests[0].hash, &digests[1].hash);
}

static void wait_for_deadline(struct pair *pair, uint32_t victim)
{
    uint64_t at_us[2] = {fc_core_deadline_us(pair->nodes[0].core),
                         fc_core_deadline_us(pair->nodes[1].core)};
    uint64_t next_us = at_us[0] < at_us[1] ? at_us[0] : at_us[1];
    for (uint32_t i = 0; i < 2; i++) {
        if (pair->nodes[i].now_us < next_us)
            pair->nodes[i].now_us = next_us;
        if (at_us[i] <= next_us)
            step(pair, i, (struct fc_event){.kind = FC_EVENT_TICK}, victim);
    }
}

/* Until both hold the same. Allocation number `failing` of the victim's steps fails. Returns how
 * many there were. */
static uint64_t exchange(struct pair *pair, uint32_t victim, uint64_t failing)
{
    left = failing;
    for (int steps = 0; pair->count != 0 || !is_equal(pair); steps++) {
        assert_true(steps < 2000);
        if (!pair->up) {
            join(pair, victim);
        } else if (pair->count == 0) {
            wait_for_deadline(pair, victim);
        } else {
            struct message message = pair->queue[pair->first];
            pair->first = (pair->first + 1) % QUEUE_MAX;
            pair->count--;
            step(pair, message.to,
                 (struct fc_event){.kind = FC_EVENT_MESSAGE,
                                   .link = pair->link,
                                   .bytes = fc_buf_span(&message.bytes)},
                 victim);
            fc_buf_finish(&message.bytes);
        }
    }
    uint64_t used = failing - left;
    left = UINT64_MAX;
    return used;
}

static void fail_each(uint32_t victim)
{
    struct pair pair;
    begin(&pair);
    uint64_t all = exchange(&pair, victim, UINT64_MAX - 1);
    end(&pair);
    printf("%llu allocations\n", (unsigned long long)all);
    for (uint64_t i = 0; i < all; i += 1 + all / RUNS) {
        begin(&pair);
        exchange(&pair, victim, i);
        fc_test_expect_equal(&pair.nodes[0].store, &pair.nodes[1].store);
        end(&pair);
    }
}

static void a_node_that_catches_up_starts_afresh(void **state)
{
    (void)state;
    fail_each(1);
}

static void a_node_that_serves_starts_afresh(void **state)
{
    (void)state;
    fail_each(0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_node_that_catches_up_starts_afresh),
        cmocka_unit_test(a_node_that_serves_starts_afresh),
    };
    return fc_crypto_init() == FC_OK ? cmocka_run_group_tests(tests, nullptr, nullptr) : 1;
}
