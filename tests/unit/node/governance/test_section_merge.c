/* The change of an overtaken proposal, applied on top of the section in force. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>
#include <string.h>

#include "node/governance/section_merge.h"
#include "store/derived/offers/issuers/mirrors.h"
#include "store/util/append.h"

/* `items` has two characters for each mirror: the letter of its register, and its maximum age. All
 * belong to one member. */
static void write_mirrors(const char *items, struct fc_buf *out)
{
    fc_buf_text(out, "{\"version\":1,\"mirrors\":[");
    for (const char *item = items; *item; item += 2) {
        if (item > items)
            fc_buf_text(out, ",");
        fc_buf_format(
            out,
            "{\"participant\":\"%064d\",\"name\":\"%c\",\"url\":\"https://%c.example/list\","
            "\"schemes\":[\"hds\"],\"max_age_days\":%c}",
            1, item[0], item[0], item[1]);
    }
    fc_buf_text(out, "]}");
}

/* `base` is NULL if no version was in force. */
static void check(const char *base, const char *proposed, const char *in_force,
                  const char *expected)
{
    struct fc_buf data[3] = {};
    if (base)
        write_mirrors(base, &data[0]);
    write_mirrors(proposed, &data[1]);
    write_mirrors(in_force, &data[2]);
    const struct fc_section_versions versions = {fc_buf_span(&data[0]), fc_buf_span(&data[1]),
                                                 fc_buf_span(&data[2])};
    struct fc_buf merged = {};
    struct fc_mirrors mirrors = {};
    bool changes = false;
    assert_int_equal(fc_section_merge(FC_MIRRORS_SECTION, &versions, &merged, &changes), FC_OK);
    assert_int_equal(fc_mirrors_parse(fc_buf_span(&merged), &mirrors, nullptr), FC_OK);

    char items[16] = "";
    for (size_t i = 0; i < mirrors.count; i++) {
        items[2 * i] = mirrors.items[i].issuer.name[0];
        items[2 * i + 1] = (char)('0' + mirrors.items[i].max_age_days);
    }
    assert_string_equal(items, expected);
    assert_int_equal(changes, strcmp(in_force, expected) != 0);

    fc_mirrors_finish(&mirrors);
    fc_buf_finish(&merged);
    for (size_t i = 0; i < 3; i++)
        fc_buf_finish(&data[i]);
}

static void both_changes_are_kept(void **state)
{
    (void)state;
    check(nullptr, "a1", "b1", "b1a1");
    check("a1b1", "a2b1", "a1b3", "a2b3");
    check("a1b1", "b1", "a1b1c1", "b1c1");
}

static void what_the_other_removed_stays_removed(void **state)
{
    (void)state;
    check("a1b1", "a1b1c1", "a1", "a1c1");
    check("a1b1", "a1", "b1", "");
}

static void the_proposal_wins_for_an_item_that_both_changed(void **state)
{
    (void)state;
    check("a1", "a2", "a3", "a2");
    check("a1", "a2", "", "a2");
    check("a1", "", "a3", "");
}

static void a_change_that_is_in_force_changes_nothing(void **state)
{
    (void)state;
    check("a1", "a1b1", "a1b1c1", "a1b1c1");
    check("a1b1", "a1", "a2", "a2");
}

static void a_malformed_version_is_refused(void **state)
{
    (void)state;
    struct fc_buf proposed = {};
    struct fc_buf merged = {};
    bool changes = false;
    write_mirrors("a1", &proposed);
    const struct fc_section_versions versions = {.proposed = fc_buf_span(&proposed),
                                                 .in_force = fc_span_str("{\"version\":")};
    assert_int_equal(fc_section_merge(FC_MIRRORS_SECTION, &versions, &merged, &changes),
                     FC_E_FORMAT);
    fc_buf_finish(&merged);
    fc_buf_finish(&proposed);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(both_changes_are_kept),
        cmocka_unit_test(what_the_other_removed_stays_removed),
        cmocka_unit_test(the_proposal_wins_for_an_item_that_both_changed),
        cmocka_unit_test(a_change_that_is_in_force_changes_nothing),
        cmocka_unit_test(a_malformed_version_is_refused),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
