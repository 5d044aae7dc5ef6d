/* Every allocation of reading and writing JSON fails once: an error that says so, or the same text.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "store/util/json/jcs.h"
#include "store/util/json/json.h"
#include "tests/support/nomem.h"

static const char text[] = "{\"b\":[1,2.5,\"x\\ny\"],\"a\":{\"id\":\"u:1\",\"type\":\"T\"},"
                           "\"credentialSubject\":{\"id\":\"u:2\",\"type\":\"T\"}}";

static enum fc_err canonical(struct fc_buf *out)
{
    struct fc_error fault;
    return fc_jcs_write(fc_span_str(text), out, &fault);
}

static enum fc_err built(struct fc_buf *out)
{
    struct fc_json *json = fc_json_create();
    fc_json_object(json, nullptr);
    fc_json_embed(json, "document", fc_span_str(text));
    fc_json_hex(json, "hex", text, 20);
    fc_json_end(json);
    enum fc_err err = fc_json_write(json, out);
    fc_json_destroy(json);
    return err;
}

static void every_allocation(void **state)
{
    (void)state;
    static enum fc_err (*const ways[])(struct fc_buf *out) = {canonical, built};
    for (size_t i = 0; i < sizeof ways / sizeof ways[0]; i++) {
        struct fc_buf whole = {};
        assert_int_equal(ways[i](&whole), FC_OK);
        uint64_t at = 0;
        for (int failed = 1; failed; at++) {
            struct fc_buf out = {};
            nomem_fail(at);
            enum fc_err err = ways[i](&out);
            failed = nomem_stop();
            assert_int_equal(err, failed ? FC_E_NOMEM : FC_OK);
            assert_true(failed || fc_span_eq(fc_buf_span(&out), fc_buf_span(&whole)));
            fc_buf_finish(&out);
        }
        assert_true(at > 2);
        fc_buf_finish(&whole);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(every_allocation)};
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
