/* Texts of hits as one line, held against their words put together one by one. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>

#include <cmocka.h>

#include "store/search/read/search_run.h"
#include "store/util/append.h"
#include "tests/support/rng.h"

/* Mostly plain, and a rare oddity anywhere. */
static const char *pick(uint64_t *rng, const char *const list[4])
{
    return list[test_rng_below(rng, 20) == 0 ? test_rng_below(rng, 4) : 0];
}

static void make(uint64_t *rng, struct fc_buf *text, struct fc_buf *line)
{
    static const char *const letters[] = {"a", "~", "\xc3\xa9", "\xe2\x82\xac"};
    static const char *const gaps[] = {" ", "  ", "\x7f", " \n\xc2\x85"};
    struct fc_buf word = {};
    bool full = false;
    fc_buf_text(text, test_rng_below(rng, 8) == 0 ? " " : "");
    for (uint32_t words = 1 + test_rng_below(rng, 70); words > 0; words--) {
        fc_buf_clear(&word);
        for (uint32_t count = 1 + test_rng_below(rng, 9); count > 0; count--)
            fc_buf_text(&word, pick(rng, letters));
        fc_buf_append(text, word.data, word.len);
        fc_buf_text(text, words > 1 || test_rng_below(rng, 2) ? pick(rng, gaps) : "");
        full = full || line->len + (line->len > 0) + word.len > FC_QUERY_SNIPPET_BYTES;
        if (!full) {
            fc_buf_text(line, line->len > 0 ? " " : "");
            fc_buf_append(line, word.data, word.len);
        }
    }
    fc_buf_finish(&word);
}

static void whole_words_with_one_blank_between(void **state)
{
    (void)state;
    uint64_t rng = 1;
    struct fc_search_run *run = calloc(1, sizeof *run);
    assert_non_null(run);
    run->result = fc_run_result();
    for (unsigned round = 0; round < 5000; round++) {
        struct fc_buf text = {}, line = {};
        make(&rng, &text, &line);
        if (!fc_span_eq(fc_run_one_line(run, fc_buf_span(&text)), fc_buf_span(&line)))
            fail_msg("round %u: %.*s", round, (int)text.len, (const char *)text.data);
        fc_buf_finish(&text);
        fc_buf_finish(&line);
    }
    fc_query_result_destroy(run->result);
    free(run);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(whole_words_with_one_blank_between)};
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
