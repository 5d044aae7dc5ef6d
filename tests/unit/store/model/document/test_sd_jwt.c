/* Claims that stand behind a token and not in it. Whole SD-JWTs are in test_credential.c. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdio.h>
#include <string.h>

#include "store/model/document/json_members.h"
#include "store/model/document/sd_jwt.h"
#include "store/util/crypto.h"
#include "store/util/json/base64.h"

struct folded {
    char payload[400], behind[400];
    struct fc_arena arena;
    const struct fc_json_view *tree;
};

/* The payload is `before`, the claim's hash, and `after`. */
static enum fc_err fold(struct folded *folded, const char *before, const char *after,
                        const char *claim)
{
    struct fc_buf text = {}, hash = {};
    struct fc_error fault;
    fc_base64url_encode(fc_span_str(claim), &text);
    struct fc_hash digest = fc_sha256(fc_buf_span(&text));
    fc_base64url_encode(fc_span(digest.b, sizeof digest.b), &hash);
    fc_buf_append(&hash, "", 1);
    snprintf(folded->payload, sizeof folded->payload, "%s%s%s", before, (const char *)hash.data,
             after);
    snprintf(folded->behind, sizeof folded->behind, "%.*s~", (int)text.len,
             (const char *)text.data);
    fc_buf_finish(&text);
    fc_buf_finish(&hash);
    folded->arena = (struct fc_arena){};
    assert_int_equal(fc_json_view_load(&folded->arena, fc_span_str(folded->payload), true,
                                       &folded->tree, &fault),
                     FC_OK);
    return fc_sd_jwt_disclose(&folded->arena, folded->tree, fc_span_str(folded->behind));
}

static void finish(struct folded *folded)
{
    fc_arena_finish(&folded->arena);
}

static void members_and_items(void **state)
{
    struct folded folded;
    (void)state;
    assert_int_equal(fold(&folded, "{\"a\":{\"_sd\":[\"", "\"]}}", "[\"s\",\"gx:name\",\"N\"]"),
                     FC_OK);
    const struct fc_json_view *a = fc_json_view_get(folded.tree, "a");
    assert_string_equal(fc_json_view_text(fc_member_named(a, "name")), "N");
    finish(&folded);
    assert_int_equal(fold(&folded, "{\"a\":[1,{\"...\":\"", "\"}]}", "[\"s\",\"two\"]"), FC_OK);
    a = fc_json_view_get(folded.tree, "a");
    assert_string_equal(fc_json_view_text(a->first->next), "two");
    finish(&folded);
    assert_int_equal(fold(&folded, "{\"a\":[\"", "\"]}", "[\"s\",\"n\",1]"), FC_E_DENIED);
    finish(&folded);
}

/* A credential within is judged by the text where it stands: another one might stand there. */
static void what_is_disclosed_stands_nowhere(void **state)
{
    struct folded folded;
    (void)state;
    assert_int_equal(fold(&folded, "{\"b\":{\"proof\":{}, \"c\":{}},\"_sd\":[\"", "\"]}",
                          "[\"s\",\"vc\",{\"proof\":{\"x\":1}}]"),
                     FC_OK);
    struct fc_span text = fc_span_str(folded.payload);
    const struct fc_json_view *vc = fc_json_view_get(folded.tree, "vc");
    assert_true(fc_json_view_is_object(vc));
    assert_int_equal(fc_json_view_source(folded.tree, text, vc).len, 0);
    assert_int_equal(fc_json_view_source(folded.tree, text, fc_json_view_get(vc, "proof")).len, 0);
    assert_true(fc_json_view_source(folded.tree, text, fc_json_view_get(folded.tree, "b")).len > 0);
    finish(&folded);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(members_and_items),
        cmocka_unit_test(what_is_disclosed_stands_nowhere),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
