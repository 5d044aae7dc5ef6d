/* The privacy rule's two values, and the tag in which nodes announce their release. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "store/core/record/node_tag.h"
#include "store/core/rules/privacy.h"
#include "store/core/rules/section.h"

static struct fc_takedown rule_with(struct fc_span data)
{
    struct fc_buf manifest = {};
    assert_int_equal(fc_manifest_write(data, &manifest), FC_OK);
    struct fc_takedown rule = {.federation = {{1}},
                               .participant = {{1}},
                               .key = fc_key_hash(fc_span_str(FC_PRIVACY_SECTION)),
                               .commitment = fc_piece_hash(fc_buf_span(&manifest)),
                               .reason = fc_span_str("[rule 1: section private]")};
    fc_buf_finish(&manifest);
    return rule;
}

static void only_the_exact_off_is_off(void **state)
{
    static const char *const others[] = {"on\n", "off", "OFF\n", "", "off\nmore"};
    struct fc_takedown rule = rule_with(fc_privacy_data(false));
    bool on = true;
    (void)state;
    assert_true(fc_privacy_rule_is(&rule, &on) && !on);
    for (size_t i = 0; i < sizeof others / sizeof others[0]; i++) {
        rule = rule_with(fc_span_str(others[i]));
        assert_true(fc_privacy_rule_is(&rule, &on) && on);
    }
}

static void a_misleading_tag_does_not_disguise_the_rule(void **state)
{
    struct fc_takedown rule = rule_with(fc_privacy_data(false));
    bool on = true;
    (void)state;
    rule.reason = fc_span_str("[rule 1: section notes]");
    assert_true(fc_privacy_rule_is(&rule, &on) && !on);
    rule.participant.b[0] = 2;
    assert_false(fc_privacy_rule_is(&rule, &on));
}

static void tags_leave_the_region_as_it_was(void **state)
{
    static const char *const regions[] = {"",
                                          "DE",
                                          "eu [west]",
                                          "]",
                                          "[fedcat ]",
                                          "[fedcat 1; private: ]",
                                          "[fedcat \033; private: rule]"};
    char text[FC_TEXT_BYTES_MAX];
    (void)state;
    for (size_t i = 0; i < sizeof regions / sizeof regions[0]; i++) {
        const struct fc_span region = fc_span_str(regions[i]);
        struct fc_node_tag tag = fc_node_tag_read(region);
        assert_true(fc_span_eq(tag.region, region) && tag.release.len == 0);
        tag = fc_node_tag_read(fc_node_tag_write(regions[i], "1.2.3", "rule", text, sizeof text));
        assert_true(fc_span_eq(tag.region, region));
        assert_true(fc_span_eq(tag.release, fc_span_str("1.2.3")));
        assert_true(fc_span_eq(tag.privacy, fc_span_str("rule")));
    }
    const struct fc_node_tag later =
        fc_node_tag_read(fc_span_str("[fedcat 2; private: true; x: y]"));
    assert_true(fc_span_eq(later.privacy, fc_span_str("true")));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(only_the_exact_off_is_off),
        cmocka_unit_test(a_misleading_tag_does_not_disguise_the_rule),
        cmocka_unit_test(tags_leave_the_region_as_it_was),
    };
    return fc_crypto_init() == FC_OK ? cmocka_run_group_tests(tests, nullptr, nullptr) : 1;
}
