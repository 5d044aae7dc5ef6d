#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "node/http/limits/response_cache.h"

enum { NOW_US = 1000 };

static struct fc_hash question(uint32_t number)
{
    struct fc_hash hash = {{0}};
    fc_put_be32(hash.b, number);
    return hash;
}

static void keep(struct fc_response_cache *answers, struct fc_hash asked, struct fc_span bytes)
{
    fc_response_cache_store(answers, &asked, NOW_US, bytes, 2);
}

static bool has(struct fc_response_cache *answers, struct fc_hash asked, uint64_t now_us,
                struct fc_span expected)
{
    struct fc_buf bytes = {};
    unsigned form = 0;
    bool found = fc_response_cache_find(answers, &asked, now_us, &bytes, &form);
    assert_true(!found || (form == 2 && fc_span_eq(fc_buf_span(&bytes), expected)));
    fc_buf_finish(&bytes);
    return found;
}

static int begin(void **state)
{
    struct fc_response_cache *answers = nullptr;
    enum fc_err err = fc_response_cache_create(nullptr, &answers);
    *state = answers;
    return err;
}

static int end(void **state)
{
    fc_response_cache_destroy(*state);
    return 0;
}

static void what_is_asked_again_is_kept_for_a_while(void **state)
{
    const struct fc_span text = fc_span_str("found");
    const struct fc_hash asked = question(1);
    assert_false(has(*state, asked, NOW_US, text));
    assert_false(fc_response_cache_record_miss(*state, &asked));
    assert_true(fc_response_cache_record_miss(*state, &asked));
    fc_response_cache_store(*state, &asked, NOW_US, text, 2);
    assert_true(has(*state, asked, NOW_US + FC_ANSWER_KEPT_US - 1, text));
    assert_false(has(*state, asked, NOW_US + FC_ANSWER_KEPT_US, text));
    assert_true(fc_response_cache_expire(*state, NOW_US + FC_ANSWER_KEPT_US - 1) > text.len);
    assert_int_equal(fc_response_cache_expire(*state, NOW_US + FC_ANSWER_KEPT_US), 0);
    assert_false(has(*state, asked, NOW_US, text));
}

static void questions_of_one_place_are_told_apart(void **state)
{
    const struct fc_span first = fc_span_str("first"), second = fc_span_str("second");
    struct fc_hash one = question(7), other = one;
    other.b[31] = 1;
    keep(*state, one, first);
    assert_false(has(*state, other, NOW_US, second));
    fc_response_cache_store(*state, &other, NOW_US + 1, second, 2);
    assert_false(has(*state, one, NOW_US, first));
    (void)fc_response_cache_expire(*state, NOW_US + FC_ANSWER_KEPT_US);
    assert_true(has(*state, other, NOW_US + FC_ANSWER_KEPT_US, second));
}

static void the_oldest_make_room(void **state)
{
    static const uint8_t large[FC_ANSWER_BYTES_MAX + 1];
    const struct fc_span most = fc_span(large, FC_ANSWER_BYTES_MAX);
    enum { COUNT = 2 * FC_RESPONSE_CACHE_BYTES_MAX / FC_ANSWER_BYTES_MAX };
    keep(*state, question(COUNT), fc_span(large, sizeof large));
    assert_int_equal(fc_response_cache_expire(*state, NOW_US), 0);
    for (uint32_t i = 0; i < COUNT; i++)
        keep(*state, question(i), most);
    assert_in_range(fc_response_cache_expire(*state, NOW_US),
                    FC_RESPONSE_CACHE_BYTES_MAX - 2 * most.len, FC_RESPONSE_CACHE_BYTES_MAX);
    assert_false(has(*state, question(COUNT / 2 - 1), NOW_US, most));
    assert_true(has(*state, question(COUNT / 2 + 1), NOW_US, most));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(what_is_asked_again_is_kept_for_a_while, begin, end),
        cmocka_unit_test_setup_teardown(questions_of_one_place_are_told_apart, begin, end),
        cmocka_unit_test_setup_teardown(the_oldest_make_room, begin, end),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
