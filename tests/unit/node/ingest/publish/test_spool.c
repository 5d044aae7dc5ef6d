/* Documents that wait come back whole, in the order of their keys' hashes. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdio.h>
#include <string.h>

#include "node/ingest/publish/spool.h"

enum { DOCUMENTS = 3000 };

static void put(struct fc_spool *spool, unsigned number)
{
    char place[32], key[32], text[400];
    snprintf(place, sizeof place, "file:%u", number);
    snprintf(key, sizeof key, "urn:%u", number);
    memset(text, (int)('a' + number % 26), number % sizeof text);
    const struct fc_spooled document = {.number = number,
                                        .key_hash = fc_key_hash(fc_span_str(key)),
                                        .place = place,
                                        .key = key,
                                        .media_type = "text/plain",
                                        .bytes = fc_span(text, number % sizeof text)};
    assert_int_equal(fc_spool_add(spool, &document), FC_OK);
}

static void comes_back_in_order(void **state)
{
    (void)state;
    struct fc_spool *spool;
    struct fc_spooled document;
    assert_int_equal(fc_spool_create(&spool), FC_OK);
    for (int round = 0; round < 2; round++) {
        struct fc_hash before = {{0}};
        bool met[DOCUMENTS] = {false};
        assert_false(fc_spool_front(spool, &document));
        for (unsigned i = 0; i < DOCUMENTS; i++)
            put(spool, i);
        assert_true(fc_spool_bytes(spool) > DOCUMENTS);
        fc_spool_sort(spool);
        for (unsigned i = 0; i < DOCUMENTS; i++) {
            char key[32];
            assert_true(fc_spool_front(spool, &document));
            assert_true(document.number < DOCUMENTS && !met[document.number]);
            met[document.number] = true;
            snprintf(key, sizeof key, "urn:%u", (unsigned)document.number);
            assert_string_equal(document.key, key);
            assert_string_equal(document.place + 5, key + 4);
            assert_string_equal(document.media_type, "text/plain");
            assert_int_equal(document.bytes.len, document.number % 400);
            assert_true(document.bytes.len == 0 ||
                        document.bytes.data[document.bytes.len - 1] == 'a' + document.number % 26);
            assert_true(fc_hash_cmp(&before, &document.key_hash) < 0);
            before = document.key_hash;
            fc_spool_take(spool);
        }
        assert_false(fc_spool_front(spool, &document));
        fc_spool_clear(spool);
    }
    fc_spool_destroy(spool);
    fc_spool_destroy(nullptr);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(comes_back_in_order)};
    return fc_crypto_init() == FC_OK ? cmocka_run_group_tests(tests, nullptr, nullptr) : 1;
}
