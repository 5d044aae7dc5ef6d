/* What an import remembers for the next one, and what of it counts no longer. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <cmocka.h>

#include "node/ingest/import/import_cache.h"
#include "store/rdf/graph/names.h"
#include "store/rdf/parse/read.h"
#include "tests/support/tempdir.h"

enum { KEYS = 300 };

static const struct fc_hash feed = {{7}};

static struct fc_hash key_of(unsigned number)
{
    return fc_hash("test.key", fc_span(&number, sizeof number));
}

static struct fc_dcat_source source_of(unsigned number)
{
    return (struct fc_dcat_source){fc_hash("test.said", fc_span(&number, sizeof number)), number};
}

static struct fc_harvest_memory *open_memory(const char *folder, const struct fc_hash *participant)
{
    struct fc_home home = {.path = (char *)(uintptr_t)folder};
    struct fc_harvest_memory *memory;
    assert_int_equal(fc_harvest_memory_open(&home, participant, &memory), FC_OK);
    return memory;
}

static void see(struct fc_harvest_memory *memory, unsigned number, fc_version version)
{
    const struct fc_message_entry entry = {
        .entry = {.key_hash = key_of(number), .version = version, .state = FC_CONTENT_PRESENT}};
    assert_int_equal(fc_harvest_memory_see(memory, &entry), FC_OK);
}

static bool knows(const struct fc_harvest_memory *memory, unsigned key, unsigned said)
{
    struct fc_hash key_hash = key_of(key);
    struct fc_dcat_source source = {source_of(said).statements, 0};
    bool is = fc_harvest_memory_is_current(memory, &key_hash, &source);
    assert_int_equal(source.work, is ? said : 0);
    return is;
}

/* Some are put, in any order, and some were there. */
static void remember(const char *folder)
{
    struct fc_harvest_memory *memory = open_memory(folder, &feed);
    for (unsigned i = 0; i < KEYS; i += 3)
        see(memory, i, 5);
    fc_harvest_memory_seen(memory);
    for (unsigned i = 0; i < KEYS; i++) {
        struct fc_hash key_hash = key_of(i);
        const struct fc_dcat_source source = source_of(i + 1);
        assert_false(knows(memory, i, i + 1));
        if (i % 3 == 0)
            fc_harvest_memory_note_unchanged(memory, &key_hash, &source);
        else
            assert_int_equal(fc_harvest_memory_note_publishing(memory, &key_hash, &source), FC_OK);
    }
    for (unsigned i = KEYS; i-- > 0;) {
        struct fc_hash key_hash = key_of(i);
        if (i % 3 == 1) /* the others did not go in */
            assert_int_equal(fc_harvest_memory_note_version(memory, &key_hash, 6 + i), FC_OK);
    }
    fc_harvest_memory_save(memory);
    fc_harvest_memory_close(memory);
}

static void what_is_as_it_was_is_known(void **state)
{
    char *folder = tempdir_create();
    (void)state;
    remember(folder);
    for (int round = 0; round < 2; round++) {
        struct fc_harvest_memory *memory = open_memory(folder, &feed);
        for (unsigned i = 0; i < KEYS; i++)
            if (i % 10 == 0)
                see(memory, i, 900); /* some were changed */
            else
                see(memory, i, i % 3 == 0 ? 5 : 6 + i);
        fc_harvest_memory_seen(memory);
        for (unsigned i = 0; i < KEYS; i++) {
            assert_int_equal(knows(memory, i, i + 1), i % 3 != 2 && i % 10 != 0);
            assert_false(knows(memory, i, i + 2)); /* it says something else now */
        }
        assert_false(knows(memory, KEYS, KEYS + 1));
        fc_harvest_memory_save(memory);
        fc_harvest_memory_close(memory);
    }
    tempdir_destroy(folder);
}

/* What is put takes the place of what was there, once it has a version. */
static void what_comes_anew_counts(void **state)
{
    char *folder = tempdir_create();
    (void)state;
    remember(folder);
    struct fc_harvest_memory *memory = open_memory(folder, &feed);
    struct fc_hash keys[] = {key_of(0), key_of(3)};
    const struct fc_dcat_source source = source_of(99);
    see(memory, 0, 5);
    see(memory, 3, 5);
    fc_harvest_memory_seen(memory);
    for (size_t i = 0; i < 2; i++)
        assert_int_equal(fc_harvest_memory_note_publishing(memory, &keys[i], &source), FC_OK);
    assert_int_equal(fc_harvest_memory_note_version(memory, &keys[0], 77), FC_OK);
    fc_harvest_memory_save(memory);
    fc_harvest_memory_close(memory);
    memory = open_memory(folder, &feed);
    see(memory, 0, 77);
    see(memory, 3, 5);
    fc_harvest_memory_seen(memory);
    assert_true(knows(memory, 0, 99) && !knows(memory, 0, 1));
    assert_true(knows(memory, 3, 4) && !knows(memory, 3, 99));
    fc_harvest_memory_close(memory);
    tempdir_destroy(folder);
}

/* Nothing is known of a feed's entries. */
static void assert_empty(const char *folder, const struct fc_hash *participant)
{
    struct fc_harvest_memory *memory = open_memory(folder, participant);
    for (unsigned i = 0; i < KEYS; i += 3)
        see(memory, i, 5);
    fc_harvest_memory_seen(memory);
    for (unsigned i = 0; i < KEYS; i += 3)
        assert_false(knows(memory, i, i + 1));
    fc_harvest_memory_close(memory);
}

static void anothers_and_damaged_ones_are_empty(void **state)
{
    char *folder = tempdir_create(), *imports = tempdir_path(folder, "imports"), name[65];
    static const struct fc_hash another = {{8}};
    (void)state;
    remember(folder);
    fc_hex(feed.b, sizeof feed.b, name);
    char *own = tempdir_path(imports, name);
    fc_hex(another.b, sizeof another.b, name);
    char *others = tempdir_path(imports, name);
    assert_int_equal(link(own, others), 0);
    assert_empty(folder, &another);
    assert_int_equal(truncate(own, 32 + 48 * 40 + 1), 0);
    assert_empty(folder, &feed);
    free(others);
    free(own);
    free(imports);
    tempdir_destroy(folder);
}

/* -- fingerprints of statements ---------------------------------------------------------------- */

static struct fc_hash fingerprint(const char *text)
{
    struct fc_rdf *rdf;
    struct fc_error fault;
    assert_int_equal(fc_rdf_create(&rdf), FC_OK);
    assert_int_equal(fc_rdf_read(rdf, FC_RDF_TURTLE, fc_span_str(text), nullptr, nullptr, &fault),
                     FC_OK);
    struct fc_hash hash = fc_rdf_fingerprint(rdf);
    fc_rdf_destroy(rdf);
    return hash;
}

static void equal_fingerprints_are_equal_statements(void **state)
{
    static const char *const others[] = {
        "<urn:a> <urn:p> _:x . _:x <urn:p> 'ab' .",
        "<urn:a> <urn:p> _:x . _:y <urn:p> 'a' .",
        "<urn:a> <urn:p> _:x . _:x <urn:p> 'a'@en .",
        "<urn:a> <urn:p> _:x . _:x <urn:p> <urn:a> .",
        "<urn:a> <urn:p> _:x . _:x <urn:q> 'a' .",
        "<urn:b> <urn:p> _:x . _:x <urn:p> 'a' .",
        "<urn:a> <urn:p> <urn:x> . _:x <urn:p> 'a' .",
        "<urn:a> <urn:p> _:x .",
        "<urn:a> <urn:p> _:x . _:x <urn:p> 'a'^^<urn:en> .",
    };
    (void)state;
    struct fc_hash hash = fingerprint("<urn:a> <urn:p> _:x . _:x <urn:p> 'a' .");
    struct fc_hash same = fingerprint("<urn:a> <urn:p> _:other . _:other <urn:p> \"a\" .");
    assert_true(fc_hash_eq(&hash, &same));
    for (size_t i = 0; i < sizeof others / sizeof others[0]; i++) {
        struct fc_hash other = fingerprint(others[i]);
        if (fc_hash_eq(&hash, &other))
            fail_msg("%s", others[i]);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(what_is_as_it_was_is_known),
        cmocka_unit_test(what_comes_anew_counts),
        cmocka_unit_test(anothers_and_damaged_ones_are_empty),
        cmocka_unit_test(equal_fingerprints_are_equal_statements),
    };
    return fc_crypto_init() == FC_OK ? cmocka_run_group_tests(tests, nullptr, nullptr) : 1;
}
