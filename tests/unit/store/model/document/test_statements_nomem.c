/* Reading statements when any one allocation fails. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <pthread.h>

#include "store/model/document/statements.h"
#include "store/util/append.h"
#include "store/util/crypto.h"
#include "store/util/json/base64.h"
#include "tests/support/nomem.h"

struct attempt {
    struct fc_span document;
    uint64_t nth;
    bool failed, right;
};

static bool is_complete(const struct fc_statements *statements)
{
    const struct fc_stmt_node *subject = fc_statements_find(statements, "urn:s");
    return statements->key && statements->subject_count == 1 &&
           statements->unknown_context_count == 1 &&
           fc_stmt_values(subject, "https://w3id.org/gaia-x/2511#note") &&
           fc_stmt_values(subject, "urn:json");
}

/* In a new thread, which has no cache yet. The second read shows that the first left it intact. */
static void *read_twice(void *ctx)
{
    struct attempt *attempt = ctx;
    const struct fc_statements_options options = {.strict = true};
    struct fc_arena arena = {};
    struct fc_statements statements;
    struct fc_error fault;
    nomem_fail(attempt->nth);
    enum fc_err err = fc_statements_read(attempt->document, &options, &arena, &statements, &fault);
    attempt->failed = nomem_stop();
    attempt->right = err == FC_OK ? is_complete(&statements)
                                  : err == FC_E_NOMEM && attempt->failed && *fault.text;
    err = fc_statements_read(attempt->document, &options, &arena, &statements, &fault);
    attempt->right = attempt->right && err == FC_OK && is_complete(&statements);
    fc_arena_finish(&arena);
    return nullptr;
}

static void write_sd_jwt(struct fc_buf *jwt)
{
    struct fc_buf claim = {};
    struct fc_buf payload = {};
    fc_base64url_encode(fc_span_str("[\"salt\",\"gx:note\",\"N\"]"), &claim);
    const struct fc_hash hash = fc_sha256(fc_buf_span(&claim));
    fc_buf_text(&payload, "{\"@context\":[\"https://www.w3.org/ns/credentials/v2\","
                          "\"https://w3id.org/gaia-x/2511#\",\"urn:unknown\",{\"j\":{\"@id\":"
                          "\"urn:json\",\"@type\":\"@json\"}}],\"type\":\"VerifiableCredential\","
                          "\"exp\":1,\"credentialSubject\":{\"id\":\"urn:s\",\"j\":{},\"many\":[");
    for (int i = 0; i < 1000; i++) /* so that the arenas grow */
        fc_buf_text(&payload, "{\"a\":[1,2]},");
    fc_buf_text(&payload, "0],\"_sd\":[\"");
    fc_base64url_encode(fc_span(hash.b, sizeof hash.b), &payload);
    fc_buf_text(&payload, "\"]}}");
    fc_buf_text(jwt, "e30.");
    fc_base64url_encode(fc_buf_span(&payload), jwt);
    fc_buf_text(jwt, ".AA~");
    fc_buf_put(jwt, fc_buf_span(&claim));
    fc_buf_text(jwt, "~");
    fc_buf_finish(&claim);
    fc_buf_finish(&payload);
}

static void a_failed_allocation_is_reported(void **state)
{
    struct fc_buf jwt = {};
    (void)state;
    write_sd_jwt(&jwt);
    struct attempt attempt = {.document = fc_buf_span(&jwt), .failed = true};
    for (; attempt.failed; attempt.nth++) {
        pthread_t thread;
        assert_int_equal(pthread_create(&thread, nullptr, read_twice, &attempt), 0);
        assert_int_equal(pthread_join(thread, nullptr), 0);
        if (!attempt.right)
            fail_msg("wrong result when allocation %u fails", (unsigned)attempt.nth);
    }
    assert_true(attempt.nth > 20);
    fc_buf_finish(&jwt);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(a_failed_allocation_is_reported)};
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
