/* What people type and paste into the search box, and what becomes of it. */
#include "tests/support/search_world.h"

#include <string.h>

#include "store/core/replica/priv.h"
#include "store/index/postings/observer.h"
#include "store/search/run/query.h"
#include "store/util/append.h"
#include "store/util/text/words.h"
#include "tests/support/rng.h"

/* -- what is understood ------------------------------------------------------------------------ */

static const char *const signs[] = {
    [FC_QUERY_WORD] = "",    [FC_QUERY_EXACT] = "=", [FC_QUERY_PREFIX] = "*", [FC_QUERY_TYPO] = "~",
    [FC_QUERY_PHRASE] = "'", [FC_QUERY_EQUAL] = ":", [FC_QUERY_RANGE] = "..",
};

/* "cloud -beta (country:FR|country:DE)": a word for each term, with its field and how it matches;
 * behind "or" is what a title adds. */
static void write_query(const struct fc_query *query, struct fc_buf *out)
{
    for (uint16_t i = 0; i < query->clause_count; i++) {
        const struct fc_query_clause *clause = &query->clauses[i];
        fc_buf_text(out, i ? " " : "");
        if (clause->instead)
            fc_buf_text(out, "or ");
        else if (clause->negated)
            fc_buf_text(out, "-");
        for (uint16_t k = 0; k < clause->count; k++) {
            const struct fc_query_term *term = &query->terms[clause->first + k];
            fc_buf_text(out, k ? "|" : "");
            fc_buf_text(out, fc_query_field_name(term->field));
            fc_buf_text(out, term->field != FC_QUERY_ANY && term->match == FC_QUERY_WORD
                                 ? "/"
                                 : signs[term->match]);
            fc_buf_append(out, query->text + term->at, term->len);
        }
    }
    fc_buf_append(out, "", 1);
}

struct typed {
    const char *text, *understood, *told; /* NULL: nothing is to be told */
};

static void check_typed(const struct typed *cases, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        struct fc_buf out = {};
        struct fc_query query;
        struct fc_query_fault fault;
        fc_query_init(&query);
        assert_ok(fc_query_parse(&query, fc_span_str(cases[i].text), &fault));
        write_query(&query, &out);
        const char *understood = (const char *)out.data;
        bool told = cases[i].told ? strstr(fault.text, cases[i].told) != nullptr : !fault.text[0];
        if (strcmp(understood, cases[i].understood) != 0 || !told)
            fail_msg("%s: %s instead of %s; told: %s", cases[i].text, understood,
                     cases[i].understood, fault.text);
        fc_buf_finish(&out);
    }
}
#define CHECK_TYPED(cases) check_typed(cases, sizeof(cases) / sizeof(cases)[0])

static void test_language(void **state)
{
    static const struct typed cases[] = {
        {"", "", nullptr},
        {"a AND b", "a b", nullptr},
        {"a b OR c -d", "a b|c -d or name:a b OR c -d", nullptr},
        {"\"object storage\" stor* wrod~", "'object storage *stor ~wrod", nullptr},
        {"ANDROID NOTE ORBIT and or not", "ANDROID NOTE ORBIT and or not", nullptr},
        {"name:cloud", "name/cloud or name:name:cloud", nullptr},
        {"Land:Frankreich", "country:Frankreich or name:Land:Frankreich", nullptr},
        {"langue:allemand", "language:de or name:langue:allemand", nullptr},
        {"Art:Datensatz", "kind:dataset or name:Art:Datensatz", nullptr},
        {"kind:DATA_service,dataset x",
         "kind:data service|kind:dataset x or name:kind:DATA_service,dataset x", nullptr},
        {"theme:\"green energy\",health",
         "theme:green energy|theme:health or name:theme:\"green energy\",health", nullptr},
        {"provider:https://x.example/",
         "provider:https://x.example/ or name:provider:https://x.example/", nullptr},
        {"sort:newest", "", nullptr},
        {"cloud sort:-name", "cloud", nullptr},
        {"country:FR\u00a0cloud", "country:FR cloud or name:country:FR\u00a0cloud", nullptr},
        {"\u200bcountry:FR\u200b", "country:FR or name:country:FR\u200b", nullptr},
    };
    (void)state;
    CHECK_TYPED(cases);
}

/* Signs and words that have a meaning elsewhere are text where they have none. */
static void test_text(void **state)
{
    static const struct typed cases[] = {
        {"ISO 27001:2022", "ISO 27001:2022 or name:ISO 27001:2022", nullptr},
        {"Archiv: Radiologie", "Archiv: Radiologie or name:Archiv: Radiologie", nullptr},
        {"Speicher & Backup - neu", "Speicher Backup neu", nullptr},
        {"\"Smart City", "\"Smart City", nullptr},
        {"Rohre 5\" und \"\"", "Rohre 5\" und", nullptr},
        {"(2019-2024) C++ C# .NET 5G/6G", "(2019-2024) C++ C# .NET 5G/6G", nullptr},
        {"AND a AND", "a", nullptr},
        {"a AND AND OR b", "a b", nullptr},
        {"NOT", "name:NOT", "no letter or digit"},
        {"a OR", "a", nullptr},
        {"OR a OR - OR b", "a|b", nullptr},
        {"+49 -- --", "+49", nullptr},
        {"mailto:info@x.example", "mailto:info@x.example or name:mailto:info@x.example", nullptr},
        {"https://x.example/a", "x.example/a or name:https://x.example/a", nullptr},
        {"x:y", "x:y or name:x:y", nullptr},
        {"???", "name:???", "no letter or digit"},
    };
    (void)state;
    CHECK_TYPED(cases);
}

static void test_what_is_told(void **state)
{
    static const struct typed cases[] = {
        {"contry:FR", "contry:FR or name:contry:FR", "unknown field \"contry\""},
        {"colour:red", "colour:red or name:colour:red", "\"colour\" is not a filter"},
        {"Country: FR", "Country: FR or name:Country: FR", "no value directly after the colon"},
        {"kind:foo", "kind:foo or name:kind:foo", "kind: must be one of service, data-service"},
        {"country:Germny", "country:Germny or name:country:Germny",
         "country: must be one of FR, DE"},
        {"state:active,actve", "state:active or name:state:active,actve",
         "state: must be one of active"},
        {"country:FR, DE", "country:FR DE or name:country:FR, DE", "no spaces"},
        {"valid-until:soon", "valid-until:soon or name:valid-until:soon", "2026-12-31"},
        {"sort:size", "sort:size or name:sort:size", "sort: must be best"},
        {"x OR \"b c\"", "x|=b c", "when they are not adjacent"},
        {"a OR NOT b", "a -b or name:a OR NOT b", "OR needs a word on each side"},
    };
    (void)state;
    CHECK_TYPED(cases);
}

static void put_words(struct fc_buf *out, unsigned count, const char *end)
{
    static const char letters[] = "abcdefghijklmnopqrstuvwxyz";
    for (unsigned i = 0; i < count; i++) {
        fc_buf_append(out, letters + i % 20, 7);
        fc_buf_text(out, end);
    }
}

/* Of whatever length: the first words count, and what no longer does is told. */
static void test_long_pastes(void **state)
{
    struct fc_buf words = {}, address = {}, signs_alone = {};
    struct fc_query query;
    struct fc_query_fault fault;
    (void)state;
    put_words(&words, 8000, " ");
    fc_query_init(&query);
    assert_ok(
        fc_query_parse(&query, fc_span(words.data, (size_t)8 * FC_QUERY_TYPED_TERMS_MAX), &fault));
    assert_int_equal(query.clause_count, FC_QUERY_TYPED_TERMS_MAX);
    assert_int_equal(fault.text[0], '\0');
    fc_query_init(&query);
    assert_ok(fc_query_parse(&query, fc_buf_span(&words), &fault));
    assert_int_equal(query.clause_count, FC_QUERY_TYPED_TERMS_MAX);
    assert_int_equal(fault.at, 8 * FC_QUERY_TYPED_TERMS_MAX);
    assert_non_null(strstr(fault.text, "only the text before character 513 "));
    /* filters have room beside it */
    for (unsigned i = 0; i < FC_QUERY_TYPED_TERMS_MAX; i++) {
        assert_ok(fc_query_choice(&query));
        assert_ok(fc_query_term(&query, FC_QUERY_COUNTRY, FC_QUERY_EQUAL, fc_span_str("Utopia")));
    }

    put_words(&address, 8000, "/");
    fc_query_init(&query);
    assert_ok(fc_query_parse(&query, fc_buf_span(&address), &fault));
    assert_int_equal(query.term_count, 1);
    assert_int_equal(query.terms[0].len, FC_QUERY_TYPED_BYTES_MAX - 9);
    assert_non_null(strstr(fault.text, "is too long"));

    for (unsigned i = 0; i < 8000; i++)
        fc_buf_text(&signs_alone, "?- \"");
    fc_query_init(&query);
    assert_ok(fc_query_parse(&query, fc_buf_span(&signs_alone), &fault));
    assert_int_equal(fc_query_parse(&query, fc_span_str("\xff"), &fault), FC_E_FORMAT);
    assert_ok(fc_query_parse(&query, fc_span(nullptr, 0), &fault));
    fc_buf_finish(&words);
    fc_buf_finish(&address);
    fc_buf_finish(&signs_alone);
}

/* -- what is found ----------------------------------------------------------------------------- */

static int setup(void **state)
{
    struct world *world = calloc(1, sizeof *world);
    if (!world)
        return -1;
    world_init(world, "typed", *(const enum fc_test_backend *)*state);
    *state = world;
    return 0;
}

static void key_of(unsigned number, struct fc_buf *out)
{
    char digits[] = {(char)('0' + number / 100), (char)('0' + number / 10 % 10),
                     (char)('0' + number % 10), '\0'};
    fc_buf_text(out, "https://x.example/");
    fc_buf_append(out, digits, sizeof digits);
}

static void publish(struct world *world, unsigned number, struct fc_span title)
{
    struct fc_buf key = {}, content = {};
    key_of(number, &key);
    fc_buf_text(&content, "{\"id\":\"");
    fc_buf_text(&content, (const char *)key.data);
    fc_buf_text(&content, "\",\"type\":\"gx:ServiceOffering\",\"name\":\"");
    for (size_t i = 0; i < title.len; i++) {
        if (title.data[i] == '"' || title.data[i] == '\\')
            fc_buf_text(&content, "\\");
        fc_buf_append(&content, title.data + i, 1);
    }
    fc_buf_append(&content, "\"}", 3);
    fc_test_publish_one(&world->node, &world->acme, (const char *)key.data,
                        (const char *)content.data);
    fc_buf_finish(&key);
    fc_buf_finish(&content);
}

static bool finds(struct world *world, struct fc_span text, unsigned number)
{
    struct fc_query query;
    struct fc_query_result *result;
    struct fc_buf key = {};
    bool found = false;
    key_of(number, &key);
    fc_query_init(&query);
    query.limit = FC_QUERY_LIMIT_MAX;
    query.snippets = false;
    assert_ok(fc_query_parse(&query, text, nullptr));
    assert_ok(fc_query_run(world->node.replica, &query, &result));
    for (uint32_t i = 0; i < result->hit_count; i++)
        found = found || fc_span_eq(result->hits[i].key, fc_span_str((const char *)key.data));
    fc_query_result_destroy(result);
    fc_buf_finish(&key);
    return found;
}

/* Titles are made of these, with signs as catalogues have them between. */
static const char *const words[] = {
    "Köln",
    "données",
    "Ämter",
    "1",
    "2024-01-01",
    "ΑΘΗΝΑ",
    "Łódź",
    "東京",
    "C",
    "Name",
    "type",
    "kind",
    "country",
    "FR",
    "key",
    "state",
    "sort",
    "newest",
    "theme",
    "text",
    "id",
    "valid-until",
    "AND",
    "OR",
    "NOT",
    "WATER",
    "Übersichtskarte",
    "19115",
    "info@x.example",
    "https://x.example/a?b=c#d",
    "l'eau",
    "co₂",
    "№",
    "🚲",
    "Bebauungsplan der Stadt Musterhausen",
    "did:web:x.example",
    "urn:x:1",
    "provider",
    "active",
    "Donaudampfschifffahrtsgesellschaftskapitänsmützenabzeichen",
};
static const char *const between[] = {
    " ",      " ",    " ",       " ",      " - ",     " \u2013 ", "-",       ": ",
    ":",      " & ",  "&",       "/",      " / ",     ", ",       " (",      ") ",
    "\"",     " \"",  "\" ",     "\u201e", "\u201c ", " \u00ab",  "\u00bb ", " + ",
    "+",      "#",    " #",      " % ",    "*",       "* ",       "~ ",      " -",
    "- ",     " OR ", " AND ",   " NOT ",  " -\"",    "\u2019",   "\u00a0",  "\u200b",
    "\u00ad", " | ",  "\u2026 ", "? ",     "! ",      " @",       ";",       " = ",
    " >",     "..",   "[",       "] ",     "{",       "} ",       "\\",      " \\",
    " :",     ":: ",  ",",       " --",    " \u2212", "_",        "\u3000",  ". ",
};
#define COUNT(list) (sizeof(list) / sizeof(list)[0])

static void make_title(uint64_t *seed, struct fc_buf *out)
{
    unsigned parts = 1 + test_rng_below(seed, 7);
    if (test_rng_below(seed, 4) == 0)
        fc_buf_text(out, between[test_rng_below(seed, COUNT(between))]);
    for (unsigned i = 0; i < parts; i++) {
        fc_buf_text(out, words[test_rng_below(seed, COUNT(words))]);
        if (i + 1 < parts || test_rng_below(seed, 4) == 0)
            fc_buf_text(out, between[test_rng_below(seed, COUNT(between))]);
    }
}

/* What the page takes for a word that goes on: letters at the end, behind a blank. */
static struct fc_span last_word(struct fc_span title)
{
    struct fc_word_reader reader = fc_word_reader(title);
    struct fc_word word = {};
    while (fc_word_next(&reader, &word))
        ;
    struct fc_span last = fc_span(title.data + word.at, word.end - word.at);
    bool alone = word.at == 0 || title.data[word.at - 1] == ' ';
    bool meant = fc_span_eq(last, fc_span_str("OR")) || fc_span_eq(last, fc_span_str("AND")) ||
                 fc_span_eq(last, fc_span_str("NOT"));
    return word.end == title.len && alone && !meant && word.len > 1 ? last : fc_span(nullptr, 0);
}

/* Any title, typed as it is, finds its entry; also while the page takes its last word for one that
 * goes on. */
static void test_titles_find_their_entries(void **state)
{
    enum { TITLES = FC_QUERY_LIMIT_MAX };
    struct world *world = *state;
    struct fc_buf titles[TITLES] = {{0}};
    uint64_t seed = 12;
    for (unsigned i = 0; i < TITLES; i++) {
        make_title(&seed, &titles[i]);
        publish(world, i, fc_buf_span(&titles[i]));
    }
    for (unsigned i = 0; i < TITLES; i++) {
        struct fc_span title = fc_buf_span(&titles[i]);
        if (!finds(world, title, i))
            fail_msg("not found: %.*s", (int)title.len, (const char *)title.data);
        struct fc_span last = last_word(title);
        struct fc_buf typing = {};
        if (last.len == 0)
            continue;
        fc_buf_append(&typing, title.data, title.len);
        fc_buf_text(&typing, " OR ");
        fc_buf_append(&typing, last.data, last.len);
        fc_buf_text(&typing, "*");
        if (!finds(world, fc_buf_span(&typing), i))
            fail_msg("not found while typing: %.*s", (int)typing.len, (const char *)typing.data);
        fc_buf_finish(&typing);
    }
    for (unsigned i = 0; i < TITLES; i++)
        fc_buf_finish(&titles[i]);
}

/* What a title adds is that entry alone, and only where the rest of the question allows it. */
static void check_exclusions(struct world *world)
{
    struct fc_span excluding = fc_span_str("stadtplan  -nord");
    struct fc_span name = fc_span_str("Ein langer Name, der nicht in den Index passt -Nord");
    assert_true(finds(world, excluding, 1));
    assert_false(finds(world, excluding, 2));
    assert_true(finds(world, excluding, 3));
    assert_false(finds(world, fc_span_str("Stadtplan -Nord kind:service"), 1));
    assert_true(finds(world, name, 4));
    assert_false(finds(world, name, 5));

    struct fc_query query;
    struct fc_query_result *result;
    fc_query_init(&query);
    assert_ok(fc_query_parse(&query, excluding, nullptr));
    assert_ok(fc_query_choice(&query));
    assert_ok(fc_query_term(&query, FC_QUERY_KIND, FC_QUERY_EQUAL, fc_span_str("dataset")));
    assert_ok(fc_query_run(world->node.replica, &query, &result));
    assert_int_equal(result->total, 0);
    fc_query_result_destroy(result);
}

static void test_exclusions_hold(void **state)
{
    struct world *world = *state;
    publish(world, 1, fc_span_str("Stadtplan -Nord"));
    publish(world, 2, fc_span_str("Stadtplan Nord"));
    publish(world, 3, fc_span_str("Stadtplan Süd"));
    publish(world, 4, fc_span_str("Ein langer Name, der nicht in den Index passt -Nord"));
    publish(world, 5, fc_span_str("Ein langer Name, der nicht in den Index passt (Nord)"));
    check_exclusions(world); /* from rows that wait */
    assert_ok(fc_replica_begin(world->node.replica));
    assert_ok(fc_replica_index_merge(world->node.replica, true));
    assert_ok(fc_replica_commit(world->node.replica));
    check_exclusions(world);
}

/* A name that is too long to be shown is found by what is shown of it. */
static void test_names_that_are_cut(void **state)
{
    struct world *world = *state;
    struct fc_buf title = {};
    struct fc_query query;
    struct fc_query_result *result;
    fc_buf_text(&title, "Bekanntmachung");
    for (unsigned i = 0; i < 30; i++)
        fc_buf_text(&title, " Musterhausen");
    publish(world, 1, fc_buf_span(&title));
    fc_query_init(&query);
    assert_ok(fc_query_parse(&query, fc_span_str("bekanntmachung"), nullptr));
    assert_ok(fc_query_run(world->node.replica, &query, &result));
    assert_int_equal(result->hit_count, 1);
    struct fc_span shown = result->hits[0].name.text;
    assert_true(shown.len < title.len && shown.data[shown.len - 1] == 'n');
    assert_true(finds(world, shown, 1));
    fc_query_result_destroy(result);
    fc_buf_finish(&title);
}

static void test_addresses(void **state)
{
    struct world *world = *state;
    struct fc_hash hash = fc_key_hash(fc_span_str("https://x.example/007"));
    struct fc_buf link = {};
    char digits[65];
    publish(world, 7, fc_span_str("James"));
    publish(world, 8, fc_span_str("Moneypenny"));
    assert_true(finds(world, fc_span_str("https://x.example/007"), 7));
    assert_false(finds(world, fc_span_str("https://x.example/007"), 8));
    assert_true(finds(world, fc_span_str("key:https://x.example/007"), 7));
    assert_true(finds(world, fc_span_str("https://x.example/007#subject"), 7));
    fc_buf_text(&link, "http://127.0.0.1:7480/entry/");
    fc_hex(world->acme.id.b, 32, digits);
    fc_buf_text(&link, digits);
    assert_true(finds(world, fc_buf_span(&link), 8)); /* all of that participant */
    fc_hex(hash.b, 32, digits);
    fc_buf_text(&link, "/");
    fc_buf_text(&link, digits);
    assert_true(finds(world, fc_buf_span(&link), 7));
    assert_false(finds(world, fc_buf_span(&link), 8));
    fc_buf_text(&link, "?lang=de");
    assert_true(finds(world, fc_buf_span(&link), 7));
    fc_buf_finish(&link);
}

#define ON(f, name, at) {#f name, f, setup, world_teardown, &fc_test_backends[at]}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_language),           cmocka_unit_test(test_text),
        cmocka_unit_test(test_what_is_told),       cmocka_unit_test(test_long_pastes),
        ON(test_titles_find_their_entries, "", 0), ON(test_exclusions_hold, " (memory)", 0),
        ON(test_exclusions_hold, " (lmdb)", 1),    ON(test_addresses, "", 0),
        ON(test_names_that_are_cut, "", 0),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
