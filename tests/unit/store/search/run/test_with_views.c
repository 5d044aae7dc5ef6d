/* A search with private views answers like one index of all their entries and the public ones. */
#include "tests/support/replica_case.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "store/derived/views/derived.h"
#include "store/index/postings/observer.h"
#include "store/kv/core/mem.h"
#include "store/search/read/search_run.h"
#include "store/search/run/query.h"
#include "store/search/views/arrival.h"
#include "tests/support/rng.h"

#define COUNT(list) ((uint32_t)(sizeof(list) / sizeof(list)[0]))
#define PICK(list)  (list)[test_rng_below(&world->rng, COUNT(list))]
#define TEXT(span)  (int)(span).len, (span).len ? (const char *)(span).data : ""

enum { PARTIES = 3, VIEWS = 2, PROVIDERS = 5, OFFERS_MAX = 4096 };
enum home { PUBLIC = 0, FIRST = 1, SECOND = 2, BOTH = 3 }; /* a bit for each view */

struct world {
    struct fc_test_federation fed;
    struct fc_test_party parties[PARTIES];
    struct fc_test_node whole, public;
    struct fc_test_node untouched; /* like `public`, but never searched with views */
    struct fc_replica *views[VIEWS];
    uint8_t homes[OFFERS_MAX];
    uint32_t offers;
    enum home last;
    uint64_t rng;
};

static const char *const english[] = {
    "water",   "quality", "traffic", "parking", "bicycle",  "school",  "energy",
    "storage", "weather", "forest",  "noise",   "hospital", "monthly", "air pollution",
    "trees",   "Zebra",   "budget",  "tram",    "data",     "data",    "data"};
static const char *const german[] = {"Wasser",  "Verkehr",     "Parkplatz",   "Fahrrad",
                                     "Schulen", "Energie",     "Wetter",      "Bäume",
                                     "Lärm",    "Trinkwasser", "Übertragung", "Luftqualität"};
/* Only restricted offers have French texts and the first two words; only public ones the others. */
static const char *const french[] = {"eau", "vélo", "écoles", "énergie", "forêts", "circulation"};
static const char *const hidden[] = {"quorvex", "plimsandrite"};
static const char *const shown[] = {"quorvax", "drumbaloney"};

static struct fc_replica *open_view(struct world *world, unsigned number)
{
    struct fc_replica *view;
    struct fc_kv *kv;
    assert_ok(fc_kv_mem_create(&kv));
    const struct fc_replica_config config = {.kv = kv,
                                             .verifier = fc_verifier_plain(),
                                             .federation = world->public.federation,
                                             .seed = {(uint8_t)number},
                                             .create = true,
                                             .observer = &fc_search_index,
                                             .derived = true};
    assert_ok(fc_replica_open(&config, &view));
    return view;
}

static void write_views(struct world *world, enum home home, const struct fc_test_party *party,
                        const char *key, const char *content)
{
    const struct fc_entry entry = {.key = fc_span_str(key),
                                   .media_type = fc_span_str("application/ld+json"),
                                   .status = FC_STATUS_ACTIVE,
                                   .version = fc_version_make(1, 1)};
    const struct fc_hash key_hash = fc_key_hash(entry.key);
    for (unsigned i = 0; i < VIEWS; i++) {
        struct fc_replica *view = world->views[i];
        if (!(home & 1u << i))
            continue;
        fc_derived_attach(view, world->public.replica);
        assert_ok(fc_replica_begin(view));
        assert_ok(content ? fc_derived_put(view, &party->id, &entry, fc_span_str(content))
                          : fc_derived_delete(view, &party->id, &key_hash));
        assert_ok(fc_arrival_mark_view(view, world->public.replica));
        assert_ok(fc_replica_commit(view));
    }
}

/* Without content, deletes the entry. */
static void write_entry(struct world *world, enum home home, const struct fc_test_party *party,
                        const char *key, const char *content)
{
    struct fc_test_node *nodes[] = {&world->whole, &world->public, &world->untouched};
    for (unsigned i = 0; i < (home == PUBLIC ? COUNT(nodes) : 1); i++) {
        struct fc_test_batch batch = {};
        if (content)
            fc_test_batch_put(&batch, key, content);
        else
            fc_test_batch_delete(&batch, key);
        assert_ok(fc_test_publish(nodes[i], party, &batch, nullptr));
        fc_test_batch_finish(&batch);
    }
    write_views(world, home, party, key, content);
}

static const char *word_for(struct world *world, unsigned language, enum home home)
{
    if (test_rng_below(&world->rng, 30) == 0)
        return home == PUBLIC ? PICK(shown) : PICK(hidden);
    if (language == 0)
        return PICK(english);
    return language == 1 ? PICK(german) : PICK(french);
}

static void write_offer(struct world *world, uint32_t number, bool keep)
{
    static const char *const tags[] = {"en", "de", "fr"}, *const formats[] = {"CSV", "JSON", "PDF"};
    enum home home = world->homes[number];
    unsigned language = test_rng_below(&world->rng, home == PUBLIC ? 2 : 3);
    char key[64], content[1024], date[64] = "", publisher[128] = "";
    const char *words[6];
    for (unsigned i = 0; i < COUNT(words); i++)
        words[i] = word_for(world, language, home);
    uint32_t month = test_rng_below(&world->rng, 9), provider = test_rng_below(&world->rng, 9);
    if (month > 0)
        snprintf(date, sizeof date, ",\"dct:modified\":\"2024-0%u-01\"", month);
    if (provider < PROVIDERS + (home == PUBLIC ? 1u : 2u)) {
        snprintf(publisher, sizeof publisher,
                 ",\"dct:publisher\":{\"@id\":\"did:web:p%u.example\"}", provider);
    }
    snprintf(key, sizeof key, "urn:offer:%u", number);
    snprintf(content, sizeof content,
             "{\"@context\":{\"dcat\":\"http://www.w3.org/ns/dcat#\",\"dct\":\"http://purl.org/dc/"
             "terms/\",\"@language\":\"%s\"},\"@id\":\"%s\",\"@type\":\"dcat:Dataset\","
             "\"dct:title\":\"%s %s\",\"dcat:keyword\":\"%s\",\"dct:description\":\"%s %s %s\","
             "\"dct:identifier\":\"i%u\",\"dcat:distribution\":{\"dct:format\":\"%s\"}%s%s}",
             tags[language], key, words[0], words[1], words[2], words[3], words[4], words[5],
             month % 2, PICK(formats), date, publisher);
    write_entry(world, home, &world->parties[number % PARTIES], key, keep ? content : nullptr);
    world->last = keep ? home : world->last;
}

/* Offers that reach different views with no public entry between them are in the views' order. */
static void add_offers(struct world *world, uint32_t count)
{
    static const enum home homes[] = {PUBLIC, PUBLIC, PUBLIC, PUBLIC, FIRST, FIRST, SECOND, BOTH};
    for (uint32_t i = 0; i < count; i++) {
        enum home home = PICK(homes);
        world->homes[world->offers] =
            (uint8_t)(world->last == SECOND && home & FIRST ? PUBLIC : home);
        write_offer(world, world->offers++, true);
    }
}

static void add_provider(struct world *world, unsigned number, const char *name)
{
    char key[64], content[512];
    snprintf(key, sizeof key, "did:web:p%u.example", number);
    snprintf(content, sizeof content,
             "{\"@context\":{\"gx\":\"https://w3id.org/gaia-x/development#\"},\"@id\":\"%s\","
             "\"@type\":\"gx:LegalPerson\",\"gx:legalName\":\"%s\","
             "\"gx:legalAddress\":{\"gx:countryCode\":\"%s\"}}",
             key, name, number % 2 ? "FR" : "AT");
    write_entry(world, PUBLIC, &world->parties[number % PARTIES], key, content);
    world->last = PUBLIC;
}

static int setup(void **state)
{
    static const char *const members[] = {"acme", "borealis", "cirrus"};
    static const char *const providers[] = {"Nimbus", "Orion Water", "Pavo", "Rigel", "Sirius"};
    struct world *world = *state = calloc(1, sizeof *world);
    if (!world)
        return -1;
    struct fc_test_node *nodes[] = {&world->whole, &world->public, &world->untouched};
    world->rng = 20;
    fc_test_federation_init(&world->fed, "views", 3);
    for (unsigned k = 0; k < PARTIES; k++)
        fc_test_party_init(&world->parties[k], &world->fed, members[k]);
    for (unsigned i = 0; i < COUNT(nodes); i++) {
        fc_test_node_init_index(nodes[i], fc_test_backends[0], &world->fed, "n");
        for (unsigned k = 0; k < PARTIES; k++)
            fc_test_admit(nodes[i], &world->fed, &world->parties[k]);
    }
    for (unsigned i = 0; i < VIEWS; i++)
        world->views[i] = open_view(world, i);
    for (unsigned i = 0; i < PROVIDERS; i++)
        add_provider(world, i, providers[i]);
    return 0;
}

static int teardown(void **state)
{
    struct world *world = *state;
    for (unsigned i = 0; i < VIEWS; i++)
        fc_replica_close(world->views[i]);
    fc_test_node_finish(&world->whole);
    fc_test_node_finish(&world->public);
    fc_test_node_finish(&world->untouched);
    for (unsigned i = 0; i < PARTIES; i++)
        fc_test_party_finish(&world->parties[i]);
    fc_test_federation_finish(&world->fed);
    free(world);
    return 0;
}

static void each_replica(struct world *world, void (*call)(struct fc_replica *replica))
{
    call(world->whole.replica);
    call(world->public.replica);
    call(world->untouched.replica);
    for (unsigned i = 0; i < VIEWS; i++)
        call(world->views[i]);
}

static void merge_index(struct fc_replica *replica)
{
    assert_ok(fc_replica_begin(replica));
    assert_ok(fc_replica_index_merge(replica, true));
    assert_ok(fc_replica_commit(replica));
}

/* -- comparing --------------------------------------------------------------------------------- */

static void print_hit(FILE *out, const struct fc_query_hit *hit)
{
    fprintf(out, "%.*s %u%s |%.*s|%.*s|%u %u|%.*s %d|%.*s %d|%.*s|%02x", TEXT(hit->key), hit->score,
            hit->partial ? " partial" : "", TEXT(hit->name.text), TEXT(hit->snippet.text),
            hit->name.mark_count, hit->snippet.mark_count, TEXT(hit->provider),
            (int)hit->provider_from, TEXT(hit->country), (int)hit->country_from, TEXT(hit->member),
            hit->provider_key_hash.b[0]);
    for (uint32_t i = 0; i < hit->other_count; i++)
        fprintf(out, " +%.*s", TEXT(hit->others[i].key));
    for (uint32_t i = 0; i < hit->reason_count; i++) {
        fprintf(out, " %.*s:%.*s/%d", TEXT(hit->reasons[i].field), TEXT(hit->reasons[i].word),
                (int)hit->reasons[i].via);
    }
    fputc('\n', out);
}

static int compare_values(const void *a, const void *b)
{
    const struct fc_query_value *left = a, *right = b;
    if (left->count != right->count)
        return left->count > right->count ? -1 : 1;
    return fc_span_cmp(left->value, right->value);
}

/* The caller frees the text. */
static char *print_result(struct fc_query_result *result)
{
    char *text;
    size_t len;
    FILE *out = open_memstream(&text, &len);
    fprintf(out, "%" PRIu64 " of %" PRIu64 ", %" PRIu64 " loose, %s\n", result->total,
            result->entries, result->loose, result->next.len ? "more" : "end");
    for (uint32_t i = 0; i < result->hit_count; i++)
        print_hit(out, &result->hits[i]);
    for (uint32_t i = 0; i < result->facet_count; i++) {
        struct fc_query_facet *facet = &result->facets[i];
        if ((facet->facet == FC_FACET_PROVIDER || facet->facet == FC_FACET_PARTICIPANT) &&
            facet->value_count > 0) {
            qsort(facet->values, facet->value_count, sizeof *facet->values, compare_values);
        }
        for (uint32_t k = 0; k < facet->value_count; k++) {
            fprintf(out, "%s %.*s %.*s %" PRIu64 "\n", fc_facet_name(facet->facet),
                    TEXT(facet->values[k].value), TEXT(facet->values[k].name),
                    facet->values[k].count);
        }
    }
    for (uint32_t i = 0; i < result->also_count; i++)
        fprintf(out, "also %.*s %s\n", TEXT(result->also[i].word), result->also[i].language);
    for (uint32_t i = 0; i < result->filter_count; i++) {
        fprintf(out, "try %.*s %" PRIu64 "\n", TEXT(result->filters[i].value),
                result->filters[i].count);
    }
    fclose(out);
    return text;
}

static void expect_views(const struct world *world, const struct fc_query_result *result)
{
    for (uint32_t i = 0; i < result->hit_count; i++) {
        char key[64];
        snprintf(key, sizeof key, "%.*s", TEXT(result->hits[i].key));
        enum home home =
            key[0] == 'u' ? world->homes[strtoul(strrchr(key, ':') + 1, nullptr, 10)] : PUBLIC;
        assert_int_equal(result->hits[i].view, home == BOTH ? FIRST : home);
    }
}

/* Compares up to `pages` pages of a search with views, or without, with those of one replica. */
static void expect_same(struct world *world, const char *text, struct fc_query *query, size_t views,
                        struct fc_replica *one, unsigned pages)
{
    struct fc_query_result *ours = nullptr, *theirs = nullptr;
    for (unsigned page = 0; page < pages && (page == 0 || ours->next.len > 0); page++) {
        struct fc_query_result *last_ours = ours, *last_theirs = theirs;
        query->offset = page > 0 ? 0 : query->offset;
        query->cursor = page > 0 ? ours->next : (struct fc_span){};
        assert_ok(fc_query_run_with(world->public.replica, world->views, views, query, &ours));
        query->cursor = page > 0 ? theirs->next : (struct fc_span){};
        assert_ok(fc_query_run(one, query, &theirs));
        char *got = print_result(ours), *wanted = print_result(theirs);
        if (strcmp(got, wanted) != 0) {
            fprintf(stderr, "-- got\n%s-- wanted\n%s", got, wanted);
            fail_msg("\"%s\", sort %d, page %u", text, (int)query->sort, page);
        }
        expect_views(world, ours);
        free(got);
        free(wanted);
        fc_query_result_destroy(last_ours);
        fc_query_result_destroy(last_theirs);
    }
    fc_query_result_destroy(ours);
    fc_query_result_destroy(theirs);
}

static const char *any_term(struct world *world)
{
    static const char *const others[] = {"quorvex",
                                         "quorvax",
                                         "plimsandrit",
                                         "plimsendrute",
                                         "drumbalomey",
                                         "quorvexwater",
                                         "plim*",
                                         "wat*",
                                         "quorvex~",
                                         "-data",
                                         "\"air pollution\"",
                                         "\"data data\"",
                                         "nimbus",
                                         "provider:orion",
                                         "acme",
                                         "participant:cirrus",
                                         "country:FR",
                                         "France",
                                         "csv",
                                         "format:json",
                                         "modified:>=2024-05",
                                         "uebertragung",
                                         "title:\"data data\"",
                                         "key:urn:offer:7",
                                         "water OR noise",
                                         "kind:dataset",
                                         "bike",
                                         "nowhereatall"};
    switch (test_rng_below(&world->rng, 6)) {
    case 0:
        return PICK(german);
    case 1:
        return PICK(french);
    case 2:
    case 3:
        return PICK(english);
    default:
        return PICK(others);
    }
}

static void compare_searches(struct world *world, unsigned count)
{
    static const char *const languages[] = {"", "en", "de", "sv"};
    for (unsigned i = 0; i < count; i++) {
        struct fc_query query;
        char text[256] = "";
        for (uint32_t words = test_rng_below(&world->rng, 4), len = 0; words > 0; words--)
            len += (uint32_t)snprintf(text + len, sizeof text - len, "%s ", any_term(world));
        fc_query_init(&query);
        assert_ok(fc_query_parse(&query, fc_span_str(text), nullptr));
        if (test_rng_below(&world->rng, 5) == 0) {
            assert_ok(fc_query_choice(&query));
            assert_ok(fc_query_term(&query, FC_QUERY_FORMAT, FC_QUERY_EQUAL, fc_span_str("csv")));
        }
        query.sort =
            i % 2 ? FC_QUERY_BEST : (enum fc_query_sort)(i / 2 % (FC_QUERY_MODIFIED_UP + 1));
        query.limit = 1 + test_rng_below(&world->rng, 25);
        query.offset = i % 5 ? 0 : test_rng_below(&world->rng, 30);
        query.together = test_rng_below(&world->rng, 2);
        query.loose = test_rng_below(&world->rng, 4) == 0;
        query.facets = FC_FACETS_ALL & ~(1u << FC_FACET_RESTRICTED);
        snprintf(query.language, sizeof query.language, "%s", PICK(languages));
        expect_same(world, text, &query, VIEWS, world->whole.replica, 3);
        expect_same(world, text, &query, 0, world->untouched.replica, 1);
    }
}

static void compare_all_pages(struct world *world, const char *text, uint32_t limit)
{
    for (unsigned sort = 0; sort <= FC_QUERY_MODIFIED_UP; sort++) {
        struct fc_query query;
        fc_query_init(&query);
        assert_ok(fc_query_parse(&query, fc_span_str(text), nullptr));
        query.sort = (enum fc_query_sort)sort;
        query.limit = limit;
        query.snippets = false;
        expect_same(world, text, &query, VIEWS, world->whole.replica, OFFERS_MAX);
    }
}

/* -- cases ------------------------------------------------------------------------------------- */

static void answers_are_those_of_one_index(void **state)
{
    struct world *world = *state;
    add_offers(world, 40); /* all pending, and few enough for partial hits */
    compare_searches(world, 200);
    add_offers(world, 300);
    each_replica(world, merge_index);
    compare_searches(world, 300);
    add_provider(world, 0, "Vega"); /* views must notice a change of the public replica alone */
    compare_searches(world, 20);
    for (uint32_t i = 0; i < 60; i++) {
        add_provider(world, 2, i % 2 ? "Pavo" : "Pavonis");
        write_offer(world, 5 * i, i % 2);
    }
    add_offers(world, 30);
    compare_searches(world, 200);
}

static void keep_name_order(struct fc_replica *replica)
{
    struct fc_query_memory *memory = replica->searches.data;
    if (memory)
        memory->names_read_max = 60;
}

static void sort_in_index_order(struct fc_replica *replica)
{
    struct fc_query_memory *memory = replica->searches.data;
    if (memory)
        memory->names_collated_max = 10;
}

static void cursors_page_through_everything_once(void **state)
{
    struct world *world = *state;
    add_offers(world, 250);
    each_replica(world, merge_index);
    add_offers(world, 50);
    compare_all_pages(world, "", 1);
    each_replica(world, keep_name_order);
    compare_all_pages(world, "", 3);
    each_replica(world, sort_in_index_order);
    compare_all_pages(world, "", 1);
    compare_all_pages(world, "data", 7);
}

/* Large sets are ranked by classes, and moved as bitmaps. */
static void large_results_are_the_same(void **state)
{
    struct world *world = *state;
    add_offers(world, 2400);
    each_replica(world, merge_index);
    compare_all_pages(world, "urn", 200);
    compare_searches(world, 30);
}

static struct fc_query_result *search(struct world *world, size_t views, const char *text)
{
    struct fc_query query;
    struct fc_query_result *result;
    fc_query_init(&query);
    assert_ok(fc_query_parse(&query, fc_span_str(text), nullptr));
    query.facets = 1u << FC_FACET_RESTRICTED;
    assert_ok(fc_query_run_with(world->public.replica, world->views, views, &query, &result));
    return result;
}

static void expect_total(struct world *world, size_t views, const char *text, uint64_t total)
{
    struct fc_query_result *result = search(world, views, text);
    assert_int_equal(result->total, total);
    assert_int_equal(result->facet_count, views > 0);
    fc_query_result_destroy(result);
}

static void restricted_is_a_filter_and_a_facet(void **state)
{
    static const enum home homes[] = {FIRST, BOTH, SECOND, PUBLIC};
    struct world *world = *state;
    for (uint32_t i = 0; i < COUNT(homes); i++) {
        world->homes[i] = (uint8_t)homes[i];
        write_offer(world, i, true);
    }
    expect_total(world, 2, "restricted:yes", 3);
    expect_total(world, 1, "restricted:true", 2);
    expect_total(world, 0, "restricted:yes", 0);
    expect_total(world, 2, "restricted:no", PROVIDERS + 1);
    expect_total(world, 0, "-restricted:yes", PROVIDERS + 1);
    struct fc_query_result *result = search(world, 2, "kind:dataset");
    char *text = print_result(result);
    assert_non_null(strstr(text, "\nrestricted yes yes 3\nrestricted no no 1\n"));
    free(text);
    fc_query_result_destroy(result);
    write_views(world, FIRST, &world->parties[1], "urn:offer:1", nullptr);
    result = search(world, 2, "key:urn:offer:1");
    assert_int_equal(result->total, 1);
    assert_int_equal(result->hits[0].view, 2);
    fc_query_result_destroy(result);
}

static void a_cursor_belongs_to_its_views(void **state)
{
    enum { DOC_DIGITS_AT = 44 };
    struct world *world = *state;
    struct fc_query query;
    struct fc_query_result *first, *next;
    char cursor[FC_QUERY_CURSOR_BYTES_MAX];
    add_offers(world, 10);
    fc_query_init(&query);
    query.limit = 2;
    assert_ok(fc_query_run_with(world->public.replica, world->views, VIEWS, &query, &first));
    query.cursor = fc_span(memcpy(cursor, first->next.data, first->next.len), first->next.len);
    for (size_t views = 0; views < VIEWS; views++) {
        assert_int_equal(
            fc_query_run_with(world->public.replica, world->views, views, &query, &next),
            FC_E_STALE);
    }
    cursor[DOC_DIGITS_AT] = 'f'; /* a document of the eighth view */
    assert_int_equal(fc_query_run_with(world->public.replica, world->views, VIEWS, &query, &next),
                     FC_E_FORMAT);
    assert_int_equal(
        fc_query_run_with(world->public.replica, &world->whole.replica, 1, &query, &next),
        FC_E_ARG);
    assert_int_equal(fc_query_run_with(world->public.replica, world->views, FC_QUERY_VIEWS_MAX + 1,
                                       &query, &next),
                     FC_E_BOUND);
    fc_query_result_destroy(first);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(answers_are_those_of_one_index, setup, teardown),
        cmocka_unit_test_setup_teardown(cursors_page_through_everything_once, setup, teardown),
        cmocka_unit_test_setup_teardown(large_results_are_the_same, setup, teardown),
        cmocka_unit_test_setup_teardown(restricted_is_a_filter_and_a_facet, setup, teardown),
        cmocka_unit_test_setup_teardown(a_cursor_belongs_to_its_views, setup, teardown),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
