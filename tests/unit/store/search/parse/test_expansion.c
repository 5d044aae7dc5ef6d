#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>
#include <stdio.h>
#include <string.h>

#include "store/search/parse/expansion.h"

/* Each word that means something as "concept", small ones as "-", others as "?". */
static void read_senses(struct fc_stemmer *stemmer, const char *reader, const char *text,
                        char out[512])
{
    struct fc_expansion_word words[FC_EXPANSION_WORDS_MAX];
    struct fc_word_reader in = fc_word_reader(fc_span_str(text));
    size_t count = 0, len = 0;
    while (count < FC_EXPANSION_WORDS_MAX && fc_word_next(&in, &words[count].word))
        count++;
    fc_expansion_find_concepts(stemmer, reader ? fc_stem_language(reader) : -1, words, count);
    out[0] = '\0';
    for (size_t i = 0; i < count; i++) {
        struct fc_span name = fc_span_str(words[i].is_stop_word ? "-" : "?");
        if (!words[i].is_stop_word && words[i].concept != FC_CONCEPT_NONE)
            name = fc_concept(words[i].concept).name;
        len += (size_t)snprintf(out + len, 512 - len, "%s%.*s", i > 0 ? "|" : "", (int)name.len,
                                (const char *)name.data);
    }
}

static void words_mean_concepts(void **state)
{
    static const struct {
        const char *reader, *text, *senses;
    } cases[] = {
        {nullptr, "Krankenhaus", "hospital"},
        {nullptr, "hôpitaux", "hospital"},
        {nullptr, "wo finde ich ein krankenhaus", "-|-|-|-|hospital"},
        {nullptr, "qualité de l'air", "air quality|-|-|air quality"},
        {nullptr, "Sicherheit", "security"}, /* no form of "sichern" */
        {nullptr, "companies", "company"},
        {nullptr, "hotel in Berlin", "hotel|-|Berlin"},
        {nullptr, "lugares de culto", "place of worship|-|place of worship"},
        {nullptr, "Lehrerinnen", "teacher"},
        {nullptr, "voluntario", "volunteering"}, /* listed behind a word with the same stem */
        {nullptr, "baz danych", "database|database"},
        {"de", "die", "?"}, /* nothing else is there to look for */
        {"de", "Speicher Frankreich", "data storage|France"},
        /* In its own language only. */
        {nullptr, "Kitas in Antwerpen", "kindergarten|-|Antwerp"}, /* no Lithuanian stop word */
        {nullptr, "baseny", "swimming pool"},                      /* no form of Czech "báseň" */
        {"de", "Gift", "poison"},
        {"en", "gift", "gift"},
        {"es", "datos", "?"}, /* which are dates in Lithuanian */
        {"lt", "butų kainos", "property price|property price"},
        {"fi", "Lappi", "?"}, /* no form of "lapsi", a child, whose stem is the same */
        /* What means several things does where another word is of the same field. */
        {"en", "bank", "?"},
        {"en", "cloud", "?"},
        {"en", "port", "?"},
        {"en", "bank loan", "bank|loan"},
        {"en", "cloud backup", "cloud backup|cloud backup"},
        {"en", "port for container ships", "seaport|-|container ship|container ship"},
        {"de", "Cloud", "cloud computing"}, /* which is no weather there */
    };
    struct fc_stemmer *stemmer;
    char senses[512];
    (void)state;
    assert_int_equal(fc_stemmer_create(&stemmer), FC_OK);
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        read_senses(stemmer, cases[i].reader, cases[i].text, senses);
        assert_string_equal(senses, cases[i].senses);
    }
    fc_stemmer_destroy(stemmer);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(words_mean_concepts),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
