/* What is worked out ahead of entries, against what one analyser says of them. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "store/index/analyser/preanalysis.h"
#include "store/util/content.h"

enum { ENTRIES = 5000, GENERATIONS = 3 };

struct given { /* of each generation the same */
    struct fc_hash key_hash;
    char key[40], text[200];
};
struct bench {
    struct fc_analyser *own, *plain;
    struct given *given;
};

static struct fc_entry entry_of(const struct given *given, unsigned version)
{
    return (struct fc_entry){.key_hash = given->key_hash,
                             .version = fc_version_make(1, version),
                             .status = FC_STATUS_ACTIVE,
                             .media_type = fc_span_str("application/ld+json"),
                             .size = strlen(given->text),
                             .key = fc_span_str(given->key),
                             .state = FC_CONTENT_PRESENT};
}

static void put(struct bench *bench, struct fc_preanalysis *early, uint32_t generation,
                unsigned number)
{
    const struct given *given = &bench->given[number];
    const struct fc_entry entry = entry_of(given, 1 + number);
    assert_int_equal(fc_preanalysis_put(early, generation, &entry, fc_span_str(given->text)),
                     FC_OK);
}

static bool take(struct bench *bench, struct fc_preanalysis *early, uint32_t generation,
                 unsigned number, unsigned version)
{
    const struct given *given = &bench->given[number];
    const struct fc_entry entry = entry_of(given, version);
    struct fc_buf row = {}, frame = {};
    struct fc_team_terms terms;
    bool known;
    assert_int_equal(fc_entry_write(&entry, &row), FC_OK);
    assert_int_equal(
        fc_preanalysis_take(early, generation, &given->key_hash, fc_buf_span(&row), &terms, &known),
        FC_OK);
    if (known) {
        fc_block_keep(fc_span_str(given->text), &frame);
        assert_int_equal(fc_analyse_apart(bench->plain, generation, &entry, fc_buf_span(&frame),
                                          (struct fc_span){}),
                         FC_OK);
        assert_int_equal(terms.generation, generation);
        assert_true(fc_span_eq(terms.terms, fc_buf_span(&bench->plain->terms)));
        assert_true(fc_span_eq(terms.words, fc_buf_span(&bench->plain->words)));
        assert_int_equal(terms.languages, bench->plain->languages);
    }
    fc_buf_finish(&row);
    fc_buf_finish(&frame);
    return known;
}

/* Of several loads side by side, and what changed, came in between or is not asked for. */
static void it_says_what_one_says(void **state)
{
    struct bench *bench = *state;
    struct fc_preanalysis *early = fc_preanalysis_create(bench->own);
    assert_non_null(early);
    assert_true(fc_preanalysis_is_idle(early));
    for (unsigned i = 0; i < ENTRIES; i++)
        for (uint32_t generation = 1; generation <= GENERATIONS; generation++)
            if (i % 7 != 3)
                put(bench, early, generation, i);
    for (uint32_t generation = GENERATIONS; generation > 1; generation--)
        for (unsigned i = 0; i < ENTRIES; i++) {
            bool changed = i % 11 == 5;
            if (i % 5 != 2)
                assert_int_equal(take(bench, early, generation, i, 1 + i + changed),
                                 i % 7 != 3 && !changed);
        }
    assert_false(take(bench, early, GENERATIONS + 1, 0, 1));
    assert_false(fc_preanalysis_is_idle(early));
    for (uint32_t generation = 1; generation <= GENERATIONS; generation++)
        fc_preanalysis_forget(early, generation);
    assert_true(fc_preanalysis_is_idle(early));
    fc_preanalysis_destroy(early);
}

/* A load that is given up while its entries are worked at. */
static void what_is_forgotten_is_not_known(void **state)
{
    struct bench *bench = *state;
    struct fc_preanalysis *early = fc_preanalysis_create(bench->own);
    assert_non_null(early);
    for (unsigned i = 0; i < 1000; i++)
        put(bench, early, 1 + i % 2, i);
    fc_preanalysis_forget(early, 1);
    assert_false(take(bench, early, 1, 0, 1));
    assert_true(take(bench, early, 2, 1, 2));
    fc_preanalysis_destroy(early); /* with the other */
    fc_preanalysis_destroy(nullptr);
}

static int by_key_hash(const void *a, const void *b)
{
    const struct given *left = a, *right = b;
    return fc_hash_cmp(&left->key_hash, &right->key_hash);
}

static int set_up(void **state)
{
    struct bench *bench = calloc(1, sizeof *bench);
    *state = bench;
    if (!bench || fc_analyser_create(&bench->own) != FC_OK ||
        fc_analyser_create(&bench->plain) != FC_OK)
        return 1;
    bench->given = calloc(ENTRIES, sizeof *bench->given);
    for (unsigned i = 0; bench->given && i < ENTRIES; i++) {
        struct given *given = &bench->given[i];
        snprintf(given->key, sizeof given->key, "https://offers.example/%u", i);
        snprintf(given->text, sizeof given->text,
                 "{\"id\":\"x\",\"type\":\"gx:ServiceOffering\",\"gx:name\":\"Rechenzentrum %u\"}",
                 i % 300);
        given->key_hash = fc_key_hash(fc_span_str(given->key));
    }
    if (bench->given)
        qsort(bench->given, ENTRIES, sizeof *bench->given, by_key_hash);
    return !bench->given;
}

static int tear_down(void **state)
{
    struct bench *bench = *state;
    fc_analyser_destroy(bench->own);
    fc_analyser_destroy(bench->plain);
    free(bench->given);
    free(bench);
    return 0;
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(it_says_what_one_says),
        cmocka_unit_test(what_is_forgotten_is_not_known),
    };
    return cmocka_run_group_tests(tests, set_up, tear_down);
}
