/* The shares of the memory for request and response bodies. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "node/http/limits/memory.h"

enum { MIB = 1024 * 1024, CALLERS = 200 };

static int setup(void **state)
{
    struct fc_memory *memory;
    enum fc_err err = fc_memory_create(&memory);
    *state = memory;
    return err;
}

static int teardown(void **state)
{
    fc_memory_destroy(*state);
    return 0;
}

static struct fc_memory_claim claim_of(uint8_t caller, bool anonymous)
{
    return (struct fc_memory_claim){.caller = {{caller, anonymous}}, .anonymous = anonymous};
}

/* Reserves one MiB after the other until that is refused; returns how many bytes it got. */
static size_t fill(struct fc_memory *memory, struct fc_memory_claim *claim, enum fc_memory_use use)
{
    struct fc_memory_limit limit;
    size_t bytes = 0;
    while (fc_memory_reserve(memory, claim, use, MIB, &limit) == FC_OK)
        bytes += MIB;
    return bytes;
}

static void calls_of_one_caller_share_its_limit(void **state)
{
    struct fc_memory_claim first = claim_of(1, false), second = first, other = claim_of(2, false);
    struct fc_memory_limit limit;
    assert_int_equal(fill(*state, &first, FC_MEMORY_REQUEST), 24 * MIB);
    assert_int_equal(fc_memory_reserve(*state, &second, FC_MEMORY_REQUEST, 1, &limit), FC_E_BOUND);
    assert_string_equal(limit.name, "request bodies of one caller");
    assert_int_equal(fill(*state, &other, FC_MEMORY_REQUEST), 24 * MIB);
    fc_memory_release(*state, &first);
    fc_memory_release(*state, &first);
    assert_int_equal(fill(*state, &second, FC_MEMORY_REQUEST), 24 * MIB);
}

static void anonymous_callers_leave_room_for_tokens(void **state)
{
    struct fc_memory_claim claims[CALLERS], holder = claim_of(0, false);
    size_t requests = 0, responses = 0;
    for (size_t i = 0; i < CALLERS; i++) {
        claims[i] = claim_of((uint8_t)i, true);
        requests += fill(*state, &claims[i], FC_MEMORY_REQUEST);
    }
    for (size_t i = 0; i < CALLERS; i++)
        responses += fill(*state, &claims[i], FC_MEMORY_RESPONSE);
    assert_int_equal(requests, 48 * MIB);
    assert_int_equal(responses, 48 * MIB);
    assert_int_equal(fill(*state, &holder, FC_MEMORY_REQUEST), 24 * MIB);
}

static void uploads_leave_room_for_responses(void **state)
{
    struct fc_memory_claim claims[CALLERS], reader = claim_of(0, true);
    for (size_t i = 0; i < CALLERS; i++) {
        claims[i] = claim_of((uint8_t)i, false);
        fill(*state, &claims[i], FC_MEMORY_REQUEST);
    }
    assert_int_equal(fill(*state, &reader, FC_MEMORY_RESPONSE), 48 * MIB);
}

static void one_response_may_exceed_a_share(void **state)
{
    struct fc_memory_claim claim = claim_of(1, true);
    struct fc_memory_limit limit;
    assert_int_equal(
        fc_memory_reserve(*state, &claim, FC_MEMORY_RESPONSE, FC_MEMORY_BYTES_MAX + 1, &limit),
        FC_E_BOUND);
    assert_int_equal(fc_memory_reserve(*state, &claim, FC_MEMORY_RESPONSE,
                                       FC_MEMORY_ANONYMOUS_BYTES_MAX + 1, &limit),
                     FC_OK);
    assert_int_equal(fill(*state, &claim, FC_MEMORY_RESPONSE), 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(calls_of_one_caller_share_its_limit, setup, teardown),
        cmocka_unit_test_setup_teardown(anonymous_callers_leave_room_for_tokens, setup, teardown),
        cmocka_unit_test_setup_teardown(uploads_leave_room_for_responses, setup, teardown),
        cmocka_unit_test_setup_teardown(one_response_may_exceed_a_share, setup, teardown),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
