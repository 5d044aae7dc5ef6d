/* An index is rebuilt when a library that shapes it has changed, or when it has missed changes. */
#include <dlfcn.h>
#include <libstemmer.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>
#include <utf8proc.h>

#include <cmocka.h>

#include "store/core/replica/priv.h"
#include "store/index/postings/rebuild.h"
#include "store/index/thesaurus/concepts.h"
#include "store/model/document/stem.h"
#include "tests/support/replica.h"

#define OK(call) assert_int_equal(call, FC_OK)

/* These two functions replace the libraries', to play another release of each. */
static const char *changed_language;
static const char *unicode_version = "15.0.0";

struct sb_stemmer *sb_stemmer_new(const char *algorithm, const char *charenc)
{
    struct sb_stemmer *(*real)(const char *, const char *);
    *(void **)&real = dlsym(RTLD_NEXT, "sb_stemmer_new");
    bool changed = changed_language && strcmp(algorithm, changed_language) == 0;
    return real(changed ? "porter" : algorithm, charenc);
}

const char *utf8proc_unicode_version(void)
{
    return unicode_version;
}

struct fixture {
    struct fc_test_federation fed;
    struct fc_test_party party;
    struct fc_test_node node;
};

static int set_up(void **state)
{
    struct fixture *f = *state = test_calloc(1, sizeof *f);
    changed_language = nullptr;
    fc_test_federation_init(&f->fed, "gaia", 3);
    fc_test_party_init(&f->party, &f->fed, "acme");
    fc_test_node_init_index(&f->node, FC_TEST_MEMORY, &f->fed, "node");
    fc_test_admit(&f->node, &f->fed, &f->party);
    fc_test_publish_one(&f->node, &f->party, "urn:first", "{\"name\": \"huizen\"}");
    return 0;
}

static int tear_down(void **state)
{
    struct fixture *f = *state;
    fc_test_node_finish(&f->node);
    fc_test_party_finish(&f->party);
    fc_test_federation_finish(&f->fed);
    test_free(f);
    return 0;
}

static enum fc_index_state state_when_reopened(struct fixture *f)
{
    fc_test_node_reopen(&f->node);
    return fc_replica_index_state(f->node.replica);
}

static bool concepts_fit(void)
{
    struct fc_stemmer *stemmer;
    OK(fc_stemmer_create(&stemmer));
    bool fit = fc_concepts_fit(stemmer);
    fc_stemmer_destroy(stemmer);
    return fit;
}

static void another_stemmer_for_any_language(void **state)
{
    for (int language = 0; language < FC_STEM_LANGUAGES - FC_ENDINGS_LANGUAGES; language++) {
        changed_language = fc_stem_language_code(language);
        assert_int_equal(state_when_reopened(*state), FC_INDEX_STALE);
        assert_false(concepts_fit());
    }
    changed_language = nullptr;
    assert_int_equal(state_when_reopened(*state), FC_INDEX_READY);
    assert_true(concepts_fit());
}

static void another_version_of_unicode(void **state)
{
    struct fixture *f = *state;
    unicode_version = "15.1.0";
    assert_int_equal(state_when_reopened(f), FC_INDEX_STALE);
    OK(fc_replica_reindex(f->node.replica, nullptr, nullptr));
    assert_int_equal(state_when_reopened(f), FC_INDEX_READY);
}

static enum fc_err get_info(struct fixture *f, struct fc_buf *row)
{
    struct fc_span value;
    OK(fc_replica_begin(f->node.replica));
    enum fc_err err = fc_kv_get(f->node.replica->txn, FC_TABLE_INDEX, fc_span("I", 1), &value);
    if (err == FC_OK)
        fc_buf_append(row, value.data, value.len);
    fc_replica_abort(f->node.replica);
    return err;
}

static void changes_made_under_another_version(void **state)
{
    struct fixture *f = *state;
    struct fc_buf before = {};
    OK(get_info(f, &before));
    changed_language = "nl";
    assert_int_equal(state_when_reopened(f), FC_INDEX_STALE);
    fc_test_publish_one(&f->node, &f->party, "urn:second", "{\"name\": \"bomen\"}");
    changed_language = nullptr;
    assert_int_equal(state_when_reopened(f), FC_INDEX_STALE);

    /* Releases 0.1 and 0.2 leave the row of another version as it was. */
    OK(fc_replica_begin(f->node.replica));
    OK(fc_kv_put(f->node.replica->txn, FC_TABLE_INDEX, fc_span("I", 1), fc_buf_span(&before)));
    OK(fc_replica_commit(f->node.replica));
    assert_int_equal(state_when_reopened(f), FC_INDEX_STALE);
    fc_buf_finish(&before);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(another_stemmer_for_any_language, set_up, tear_down),
        cmocka_unit_test_setup_teardown(another_version_of_unicode, set_up, tear_down),
        cmocka_unit_test_setup_teardown(changes_made_under_another_version, set_up, tear_down),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
