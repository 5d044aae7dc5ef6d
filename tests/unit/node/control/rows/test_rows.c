/* An entry's rows in the reader's words, and their markup. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdio.h>
#include <string.h>

#include "node/control/rows/fact_rows.h"
#include "node/http/html/page_facts.h"
#include "store/util/append.h"

static constexpr uint64_t NOW_MS = 1767225600000; /* the start of 2026 */

static void assert_text(struct fc_buf *out, const char *wanted)
{
    fc_buf_append(out, "", 1);
    assert_int_equal(fc_buf_check(out), FC_OK);
    assert_string_equal((const char *)out->data, wanted);
    fc_buf_finish(out);
}

static struct fc_fact_rows rows_of(const struct fc_description *about, const char *language)
{
    const struct fc_row_reader reader = {fc_words_choose(language), language, NOW_MS};
    struct fc_fact_rows rows;
    assert_int_equal(fc_fact_rows_of_entry(about, &reader, FC_ROWS_ALL, &rows), FC_OK);
    return rows;
}

/* `wanted`: the texts of the row's items, with commas. */
static void assert_row(const struct fc_description *about, const char *language, const char *name,
                       const char *wanted)
{
    struct fc_fact_rows rows = rows_of(about, language);
    struct fc_buf out = {};
    for (uint32_t i = 0; i < rows.count; i++) {
        const struct fc_fact_row *row = &rows.list[i];
        for (uint32_t k = 0; strcmp(row->name, name) == 0 && k < row->count; k++) {
            fc_buf_text(&out, k > 0 ? ", " : "");
            fc_buf_text(&out, row->items[k].text);
        }
    }
    assert_text(&out, wanted);
    fc_fact_rows_finish(&rows);
}

/* `members`: of a service, in JSON with single quotes. */
static void describe(const char *members, struct fc_document *out)
{
    static char text[1024];
    (void)snprintf(text, sizeof text,
                   "{'@context':{'@vocab':'https://schema.org/'},'@id':'urn:x','@type':'Service',"
                   "'name':'X',%s}",
                   members);
    for (char *quote = text; (quote = strchr(quote, '\''));)
        *quote = '"';
    assert_int_equal(fc_document_describe(fc_span_str(text), out, nullptr), FC_OK);
}

static void prices_are_in_the_readers_format(void **state)
{
    static const char *const cases[][3] = {
        {"de", "'offers':{'price':'2.4','priceCurrency':'EUR','unitCode':'HUR'}",
         "2,40\u00a0€ je Stunde"},
        {"en", "'offers':{'price':'0.0120','priceCurrency':'EUR'}", "€0.012"},
        {"en", "'offers':{'price':'1250','priceCurrency':'CHF'}", "CHF\u00a01,250"},
        {"pl", "'offers':{'price':'1250,5','priceCurrency':'EUR'}", "1250,50\u00a0€"},
        {"de", "'offers':{'price':'1234567'}", "1.234.567"},
        {"fr", "'offers':{'price':'0','priceCurrency':'EUR','unitCode':'MON'}", "gratuit"},
        {"en", "'offers':{'price':'auf Anfrage'}", "on request"},
        {"de", "'offers':{'price':'5','unitText':'<kg>'}", "5 / <kg>"},
        {"en", "'offers':[{'price':'5','unitText':'month'},{'price':'50','unitText':'year'}]",
         "5 per month, or 50 per year"},
        {"en",
         "'offers':{'price':'5','unitText':'month','priceSpecification':{'price':'5','unitText':'"
         "once'}}",
         "5 per month + 5 once"},
        {"de", "'version':'1'", ""},
    };
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct fc_document document;
        describe(cases[i][1], &document);
        assert_row(&document.about, cases[i][0], "price", cases[i][2]);
        fc_document_finish(&document);
    }
}

static void periods_are_in_words(void **state)
{
    static const char *const cases[][3] = {
        {"en", "P1M", "Notice period: 1 month"},    {"de", "P30D", "Kündigungsfrist: 30 Tage"},
        {"en", "PT12H", "Notice period: 12 hours"}, {"en", "PT5M", "Notice period: PT5M"},
        {"en", "P1Y2M", "Notice period: P1Y2M"},    {"en", "Promptly", "Notice period: Promptly"}};
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct fc_description about = {};
        about.exit_terms[FC_EXIT_TERM_NOTICE] = (struct fc_desc_strings){&cases[i][1], 1};
        assert_row(&about, cases[i][0], "exit", cases[i][2]);
    }
}

static void rows_become_markup(void **state)
{
    static const char *const wanted[][2] = {
        {"contact", "<div>C</div><div><a rel=\"nofollow\" "
                    "href=\"mailto:c%26cc%3Dd@a.example\">c&amp;cc=d@a.example</a></div>"},
        {"terms", "javascript:go()"},
        {"conditions",
         "<div>Nutzung nur in: Europäische Union und Norwegen</div><div>kein Weiterverkauf</div>"},
        {"valid_until", "2. Januar 2027"},
        {"themes", "R&amp;D"}};
    struct fc_document document;
    struct fc_html_page page = {.words = fc_words_choose("de"), .root = ""};
    (void)state;
    describe("'dataLocation':['IE','MT','FI'],'termsOfService':'javascript:go()',"
             "'validThrough':'2027-01-02T00:00:00Z','http://www.w3.org/ns/dcat#theme':'R&D',"
             "'contactPoint':{'name':'C','email':'c&cc=d@a.example'},"
             "'hasPolicy':{'prohibition':{'action':'sell'},'permission':{'action':'use',"
             "'constraint':{'leftOperand':'spatial','operator':'isPartOf',"
             "'rightOperand':['EU','NO']}}}",
             &document);
    struct fc_fact_rows rows = rows_of(&document.about, "de");
    for (size_t i = 0; i < sizeof wanted / sizeof wanted[0]; i++) {
        fc_page_row_value(&page, fc_fact_row_named(&rows, wanted[i][0]));
        assert_true(fc_span_contains(fc_buf_span(&page.main), wanted[i][1]));
    }
    assert_false(fc_span_contains(fc_buf_span(&page.main), "href=\"javascript"));
    fc_page_finish(&page);
    assert_row(&document.about, "de", "locations", "Finnland, Irland und Malta");
    fc_fact_rows_finish(&rows);
    fc_document_finish(&document);
}

static void a_dataset_without_a_licence_says_so(void **state)
{
    static const char *const terms[] = {"https://a.example/terms"};
    (void)state;
    assert_row(&(struct fc_description){.kind = "dataset", .terms = {terms, 1}}, "de", "license",
               "Keine Lizenz angegeben. Siehe die Nutzungsbedingungen.");
    assert_row(&(struct fc_description){.kind = "service"}, "de", "license", "");
}

static void codes_have_names_or_are_left_out(void **state)
{
    static const struct fc_desc_text france = {"FR", nullptr}, canton = {"ZG", nullptr},
                                     africa = {"Africa", nullptr};
    const struct fc_desc_value themes[] = {
        {.iri = "http://inspire.ec.europa.eu/theme/cp"},
        {.iri = "http://inspire.ec.europa.eu/metadata-codelist/TopicCategory/planningCadastre"},
        {.iri = "http://datos.gob.es/kos/sector-publico/sector/medio-ambiente"},
        {.iri = "http://publications.europa.eu/resource/authority/data-theme/ENVI"},
        {.iri = "https://a.example/themes/ad"},
        {.iri = "urn:theme:water"}};
    const struct fc_desc_value places[] = {{.labels = {&france, 1}},
                                           {.labels = {&canton, 1}},
                                           {.labels = {&africa, 1}},
                                           {.iri = "http://data.europa.eu/nuts/code/DE212"},
                                           {.iri = "https://sws.geonames.org/1/"},
                                           {.iri = "https://a.example/place/ITA_BLQ"},
                                           {.iri = "https://a.example/Provincia/Alicante"}};
    const struct fc_description about = {.themes = {themes, 6}, .places = {places, 7}};
    (void)state;
    assert_row(&about, "fr", "themes",
               "Parcelles cadastrales, Planification et cadastre, Environnement");
    assert_row(&about, "fr", "coverage", "France, Afrique, Alicante");
}

static void a_card_counts_each_country_once(void **state)
{
    static const struct fc_desc_jurisdiction items[] = {
        {.country = "AT"}, {.country = "BE"}, {.country = "DE"}, {.country = "FR"},
        {.country = "IT"}, {.country = "PL"}, {.country = "US"}, {.role = 1, .country = "US"}};
    const struct fc_description about = {.jurisdictions = {items, 8}};
    struct fc_fact_rows rows = rows_of(&about, "en");
    const char *more = nullptr;
    (void)state;
    for (uint32_t i = 0; i < rows.count && !more; i++)
        if (rows.list[i].card.count > 0)
            more = strchr(rows.list[i].card.items[0], '+');
    assert_non_null(more);
    assert_string_equal(more, "+1");
    fc_fact_rows_finish(&rows);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(prices_are_in_the_readers_format),
        cmocka_unit_test(periods_are_in_words),
        cmocka_unit_test(rows_become_markup),
        cmocka_unit_test(a_dataset_without_a_licence_says_so),
        cmocka_unit_test(codes_have_names_or_are_left_out),
        cmocka_unit_test(a_card_counts_each_country_once),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
