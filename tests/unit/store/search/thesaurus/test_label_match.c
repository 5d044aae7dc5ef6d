/* SKOS labels: which are read, and which concepts the words of a query select. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdio.h>

#include "store/rdf/parse/read.h"
#include "store/search/thesaurus/label_match.h"
#include "store/search/thesaurus/skos.h"

static const char turtle[] =
    "@prefix s: <http://www.w3.org/2004/02/skos/core#> ."
    "@prefix xl: <http://www.w3.org/2008/05/skos-xl#> ."
    "@prefix a: <http://a.example/> . @prefix b: <http://b.example/> ."
    "a:flat s:prefLabel 'sandflat'@en, 'Sandwatt'@de-DE, 'replat  de\\tsable '@fr;"
    "  s:altLabel 'Wattfläche'@de, '沙洲'@zh; s:hiddenLabel 'sandflatt'@en ."
    "b:flat s:prefLabel 'sandbar'@en, 'Sandwatt'@de ."
    "a:shelf s:prefLabel 'ledge'@en, 'replat'@fr ."
    "a:newt xl:prefLabel a:l1; s:prefLabel 'newt'@en; xl:altLabel [xl:literalForm 'Molch'@de] ."
    "a:l1 xl:literalForm 'newt'@en ."
    "a:scheme a s:ConceptScheme; s:prefLabel 'Wortschatzkiste'@de ."
    "a:crane1 s:prefLabel 'grus'@en, 'Kranich'@de . a:crane2 s:prefLabel 'jib'@en, 'Kranich'@de ."
    "a:toad s:prefLabel 'toad'@en; s:altLabel 'Unke'@de . a:bell s:prefLabel 'bombina'@en, "
    "'Unke'@de ."
    "a:venom s:prefLabel 'venom'@en, 'Brut'@de; s:altLabel 'A&E'@en, 'the'@en, 'VNM'@en ."
    "a:sort s:prefLabel 'taxon'@en, 'Sippe (Botanik)'@de, '(stam)groep'@nl ."
    "a:local s:prefLabel 'Knöllchen' ."
    "a:dirt s:prefLabel 'smirch'@en, 'pollution'@fr ."
    "a:clinic s:prefLabel 'lazaret'@en, 'Krankenhaus'@de ."
    "b:wrong s:prefLabel 'school'@en, 'Krankenhaus'@de, 'école'@fr ."
    "a:bench s:prefLabel 'bank'@en, 'Uferböschung'@de ."
    "a:list s:prefLabel 'bedlist'@en, 'Krankenhausverzeichnis'@de .";

static struct fc_thesaurus *thesaurus;
static struct fc_stemmer *stemmer;

static int set_up(void **state)
{
    struct fc_rdf *rdf;
    struct fc_error fault;
    (void)state;
    assert_int_equal(fc_stemmer_create(&stemmer), FC_OK);
    assert_int_equal(fc_rdf_create(&rdf), FC_OK);
    assert_int_equal(fc_rdf_read(rdf, FC_RDF_TURTLE, fc_span_str(turtle), nullptr, nullptr, &fault),
                     FC_OK);
    assert_true(fc_skos_prune(rdf) > 0);
    assert_int_equal(fc_skos_read(rdf, &thesaurus), FC_OK);
    fc_rdf_destroy(rdf);
    return 0;
}

static int tear_down(void **state)
{
    (void)state;
    fc_thesaurus_destroy(thesaurus);
    fc_stemmer_destroy(stemmer);
    return 0;
}

static struct fc_span english_name(uint32_t concept)
{
    struct fc_thesaurus_label label, first;
    assert_true(fc_thesaurus_label(thesaurus, concept, 0, &first));
    for (uint32_t i = 0; fc_thesaurus_label(thesaurus, concept, i, &label); i++)
        if (label.preferred && label.language == fc_stem_language("en"))
            return label.text;
    return first.text;
}

/* `wanted` has "name/words covered " for each concept. */
static void expect(const char *query, const char *wanted)
{
    struct fc_expansion_word words[FC_EXPANSION_WORDS_MAX] = {};
    struct fc_label_match matches[FC_EXPANSION_WORDS_MAX];
    struct fc_word_reader reader = fc_word_reader(fc_span_str(query));
    size_t count = 0, len = 0;
    char found[256] = "";
    for (; fc_word_next(&reader, &words[count].word); count++) {
        const struct fc_word *word = &words[count].word;
        matches[count].typed = fc_span(query + word->at, word->end - word->at);
    }
    fc_expansion_find_concepts(stemmer, -1, words, count);
    fc_label_match(thesaurus, stemmer, -1, words, matches, count);
    for (size_t i = 0; i < count; i++) {
        for (size_t k = 0; k < matches[i].concept_count; k++) {
            struct fc_span name = english_name(matches[i].concepts[k]);
            len += (size_t)snprintf(found + len, sizeof found - len, "%.*s/%d ", (int)name.len,
                                    (const char *)name.data, matches[i].words);
        }
    }
    if (strcmp(found, wanted) != 0)
        fail_msg("%s: '%s' instead of '%s'", query, found, wanted);
}

static void all_kinds_of_label_are_read(void **state)
{
    (void)state;
    expect("sandflat", "sandflat/1 ");
    expect("WATTFLACHEN", "sandflat/1 ");
    expect("sandflatt", "sandflat/1 ");
    expect("Molch", "newt/1 ");
    expect("Knöllchen", "Knöllchen/1 ");
    expect("stamgroep", "taxon/1 ");
    expect("Wortschatzkiste", "");
    struct fc_thesaurus_counts counts = fc_thesaurus_counts(thesaurus);
    assert_int_equal(counts.concepts, 16);
    assert_int_equal(counts.labels, 37); /* "newt" counts once */
    assert_int_equal(counts.unsupported, 1);
    assert_int_equal(counts.unsearchable, 2);
}

static void the_longest_phrase_wins(void **state)
{
    (void)state;
    expect("replat", "ledge/1 ");
    expect("replats de sable", "sandflat/3 ");
    expect("replat sable Wattfläche", "sandflat/2 sandflat/1 ");
    expect("sable replat", "ledge/1 ");
    expect("pollution", "smirch/1 ");
    expect("pollution atmosphérique", ""); /* a phrase of the built-in table */
}

static void each_vocabulary_gives_one_meaning(void **state)
{
    (void)state;
    expect("Sandwatt", "sandflat/1 sandbar/1 ");
    expect("Kranich", "");
    expect("Unke", "bombina/1 ");
}

static void false_matches_are_rejected(void **state)
{
    (void)state;
    expect("Brut", "venom/1 ");
    expect("brut for the children", "");
    expect("A&E", "");
    expect("the", "");
    expect("VNM", "venom/1 ");
    expect("vnm", "");
    expect("Sippe", "");
    expect("Sippe Botanik", "taxon/2 ");
    expect("Krankenhaus", "lazaret/1 "); /* not the concept whose other labels mean school */
    expect("bank", "");
}

static void labels_need_no_spelling_correction(void **state)
{
    (void)state;
    assert_true(fc_label_has_word(thesaurus, stemmer, fc_span_str("sable")));
    assert_true(fc_label_has_word(thesaurus, stemmer, fc_span_str("molche")));
    assert_false(fc_label_has_word(thesaurus, stemmer, fc_span_str("mulch")));
    assert_false(fc_label_has_word(nullptr, stemmer, fc_span_str("sable")));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(all_kinds_of_label_are_read),
        cmocka_unit_test(the_longest_phrase_wins),
        cmocka_unit_test(each_vocabulary_gives_one_meaning),
        cmocka_unit_test(false_matches_are_rejected),
        cmocka_unit_test(labels_need_no_spelling_correction),
    };
    return cmocka_run_group_tests(tests, set_up, tear_down);
}
