/* The lookup of names, and the tables of docs/reference/vocabularies.md. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>

#include <cmocka.h>

#include "store/model/document/text.h"
#include "store/model/vocabulary/vocabulary.h"
#include "tests/support/golden.h"

static struct fc_property_meaning meaning_of(const char *text)
{
    return fc_vocabulary_property(
        &(struct fc_stmt_name){strchr(text, ':') ? text : nullptr, fc_iri_local(text)});
}

static void names_are_read_by_namespace(void **state)
{
    static const struct {
        const char *name;
        enum fc_property property;
        bool misspelt;
    } rows[] = {
        {"http://purl.org/dc/terms/title", FC_PROP_TITLE, false},
        {"http://www.w3.org/2006/vcard/ns#title", FC_PROP_OTHER, false}, /* a job title */
        {"http://mlcommons.org/croissant/source", FC_PROP_IGNORED, false},
        {"https://w3id.org/gaia-x/2511#servicePolicy", FC_PROP_POLICY, false},
        {"http://w3id.org/gaia-x/simpl#servicePolicy", FC_PROP_SECTION, false},
        {"https://www.w3.org/ns/dcat#accessURL", FC_PROP_ACCESS_URL, false},
        {"http://www.w3.org/ns/dcat#accessUrl", FC_PROP_ACCESS_URL, true},
        {"http://www.w3.org/ns/dcat#title", FC_PROP_TITLE, true},
        {"http://purl.org/dc/terms/licence", FC_PROP_LICENSE, true},
        {"http://purl.org/dc/terms/provenance", FC_PROP_OTHER, false},
        {"https://example.org/own#title", FC_PROP_TITLE, false},
        {"download_url", FC_PROP_DOWNLOAD_URL, false},
        {"relatedParty", FC_PROP_PARTY, false},
        {"titles of old", FC_PROP_OTHER, false},
        {"", FC_PROP_OTHER, false},
    };
    (void)state;
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        struct fc_property_meaning meaning = meaning_of(rows[i].name);
        if (meaning.property != rows[i].property || meaning.misspelt != rows[i].misspelt) {
            fail_msg("%s: meaning %d, misspelt %d", rows[i].name, meaning.property,
                     meaning.misspelt);
        }
    }
    assert_true(meaning_of("https://schema.org/name").rank < meaning_of("title").rank);
    assert_true(meaning_of("title").rank < meaning_of("name").rank);
}

static void check_rows(const struct fc_vocabulary *vocabulary, const struct fc_vocabulary_row *row,
                       bool classes)
{
    int prefix = (int)strcspn(vocabulary->namespaces, " ");
    for (; row && row->names; row++) {
        for (const char *at = row->names; *at; at += strspn(at, " ")) {
            char iri[256];
            int len = (int)strcspn(at, " ");
            int end =
                snprintf(iri, sizeof iri, "http:%.*s%.*s", prefix, vocabulary->namespaces, len, at);
            struct fc_stmt_name name = {prefix > 0 ? iri : nullptr, iri + end - len};
            int found = classes ? (int)fc_vocabulary_class(&name)
                                : (int)fc_vocabulary_property(&name).property;
            if (!vocabulary->namespaces[0] && !classes)
                found = (int)fc_vocabulary_dialect_property(vocabulary, &name).property;
            if (found != row->meaning)
                fail_msg("%s: %s has another meaning", vocabulary->title, name.local);
            at += len;
        }
    }
}

/* This fails for a name that a table has twice, and for a namespace that hides another. */
static void every_row_is_reachable(void **state)
{
    (void)state;
    for (size_t i = 0; fc_vocabulary_at(i); i++) {
        check_rows(fc_vocabulary_at(i), fc_vocabulary_at(i)->properties, false);
        check_rows(fc_vocabulary_at(i), fc_vocabulary_at(i)->classes, true);
    }
}

static void append(struct fc_buf *out, const char *text)
{
    fc_buf_append(out, text, strlen(text));
}

/* Appends each word as code, but only the names that mean `meaning` in plain JSON if it is set. */
static void append_words(struct fc_buf *out, const char *words, int meaning)
{
    for (const char *at = words; *at; at += strspn(at, " ")) {
        char word[128];
        int len = (int)strcspn(at, " ");
        size_t skip = at[0] == '/' ? 2 : 0;
        snprintf(word, sizeof word, " `%.*s`", len - (int)skip, at + skip);
        bool listed = out->len > 0 && memmem(out->data, out->len, word, strlen(word));
        char name[128];
        snprintf(name, sizeof name, "%.*s", len, at);
        if (!listed && (meaning < 0 || (int)meaning_of(name).property == meaning))
            append(out, word);
        at += len;
    }
}

static void append_plain_names(struct fc_buf *out, int meaning)
{
    size_t count = 0;
    while (fc_vocabulary_at(count))
        count++;
    for (size_t i = 0; i < count; i++) { /* the fallback table, which is the last, comes first */
        const struct fc_vocabulary *vocabulary = fc_vocabulary_at((i + count - 1) % count);
        for (const struct fc_vocabulary_row *row = vocabulary->properties;
             (i == 0 || vocabulary->plain) && row->names; row++) {
            append_words(out, row->meaning == meaning ? row->names : "", meaning);
        }
    }
}

static void check_section(struct fc_buf *text, const char *before, const char *after)
{
    fc_buf_append(text, "", 1);
    bool same = fc_golden_between("docs/reference/vocabularies.md", before,
                                  (const char *)text->data, after);
    fc_buf_finish(text);
    assert_true(same);
}

static void manual_lists_the_vocabularies(void **state)
{
    struct fc_buf text = {};
    (void)state;
    append(&text, "| vocabulary | namespaces |\n|---|---|\n");
    for (size_t i = 0; fc_vocabulary_at(i + 1); i++) {
        if (!fc_vocabulary_at(i)->namespaces[0])
            continue;
        append(&text, "| ");
        append(&text, fc_vocabulary_at(i)->title);
        append(&text, " |");
        append_words(&text, fc_vocabulary_at(i)->namespaces, -1);
        append(&text, " |\n");
    }
    check_section(&text, "<!-- vocabularies -->\n", "<!-- end of vocabularies -->");
}

static void manual_lists_the_names(void **state)
{
#define NAME(id, name) name,
    static const char *const meanings[] = {FC_PROPERTY_TABLE(NAME)};
#undef NAME
    struct fc_buf text = {};
    (void)state;
    append(&text, "| meaning | names |\n|---|---|\n");
    for (int meaning = FC_PROP_IGNORED; meaning < FC_PROP_COUNT; meaning++) {
        struct fc_buf names = {};
        append_plain_names(&names, meaning);
        if (names.len > 0) {
            append(&text, "| ");
            append(&text, meanings[meaning]);
            append(&text, " |");
            fc_buf_append(&text, names.data, names.len);
            append(&text, " |\n");
        }
        fc_buf_finish(&names);
    }
    check_section(&text, "<!-- names -->\n", "<!-- end of names -->");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(names_are_read_by_namespace),
        cmocka_unit_test(every_row_is_reachable),
        cmocka_unit_test(manual_lists_the_vocabularies),
        cmocka_unit_test(manual_lists_the_names),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
