/* Results by name: in the order of the reader's language, over whole names, page by page, however
 * many there are. */
#include "tests/support/search_world.h"

#include <stdio.h>
#include <string.h>

#include "store/core/replica/priv.h"
#include "store/index/postings/observer.h"
#include "store/index/postings/priv.h"
#include "store/search/read/sort_by_name.h"
#include "store/search/run/query.h"
#include "store/util/text/words.h"

/* In the order of their own language. */
static const struct {
    const char *language, *names;
} lists[] = {
    {"de", "Oberhausen|Öl|Olga|Straße|Strassen|Zürich|"},
    {"sv", "Arboga|Olja|Zink|Åmål|Älvsbyn|Öl|"},
    {"da", "Odense|Zebra|Ærø|Øl|Aalborg|Århus|"},
    {"cs", "Cena|Čaj|Děti|Hora|Chata|Řeka|Šumava|"},
    {"es", "Nube|Ñandú|Oro|Óxido|Ozono|"},
    {"el", "Αθήνα|Άννα|Βόλος|Έδεσσα|Ζάκυνθος|Ώρα|"},
    {"en", "Open data of all bus stops in Aberdeen|Open data of all bus stops in Bristol|"
           "Open data of all bus stops in Cardiff|"},
};
enum { LISTS = sizeof lists / sizeof lists[0], NAMES_BYTES = 1024 };

static void publish(struct world *world, const char *language, struct fc_span name)
{
    char key[128], content[512];
    snprintf(key, sizeof key, "x:%s/%.*s", language, (int)name.len, (const char *)name.data);
    snprintf(content, sizeof content,
             "{\"type\":\"ServiceOffering\",\"language\":\"%s\",\"name\":\"%.*s\"}", language,
             (int)name.len, (const char *)name.data);
    fc_test_publish_one(&world->node, &world->acme, key, content);
}

static void drop(struct world *world, const char *key)
{
    struct fc_test_batch batch = {};
    fc_version version;
    fc_test_batch_delete(&batch, key);
    assert_ok(fc_test_publish(&world->node, &world->acme, &batch, &version));
    fc_test_batch_finish(&batch);
}

/* From the last name to the first, which is not the order that is wanted. */
static void publish_list(struct world *world, const char *language, const char *names)
{
    for (size_t end = strlen(names), start; end > 0; end = start) {
        start = end - 1;
        while (start > 0 && names[start - 1] != '|')
            start--;
        publish(world, language, fc_span(names + start, end - 1 - start));
    }
}

static void start(struct world *world, enum fc_test_backend backend)
{
    memset(world, 0, sizeof *world);
    fc_test_federation_init(&world->fed, "names", 3);
    fc_test_party_init(&world->acme, &world->fed, "acme");
    fc_test_node_init_index(&world->node, backend, &world->fed, "node");
    fc_test_certify(&world->acme, &world->fed);
    fc_test_admit(&world->node, &world->fed, &world->acme);
    for (size_t i = 0; i < LISTS; i++)
        publish_list(world, lists[i].language, lists[i].names);
}

/* -- asking ------------------------------------------------------------------------------------ */

struct asking {
    const char *reader;
    bool down;
    char cursor[FC_QUERY_CURSOR_BYTES_MAX + 1];
    size_t cursor_len;
};

/* Adds the names of the next page, each with a bar behind it; false: it was the last. */
static bool next_page(struct world *world, struct asking *asking, const char *text, uint32_t limit,
                      char out[NAMES_BYTES])
{
    struct fc_query query;
    struct fc_query_result *result;
    size_t len = strlen(out);
    fc_query_init(&query);
    assert_ok(fc_query_parse(&query, fc_span_str(text), nullptr));
    query.sort = asking->down ? FC_QUERY_NAME_DOWN : FC_QUERY_NAME_UP;
    query.limit = limit;
    query.cursor = fc_span(asking->cursor, asking->cursor_len);
    snprintf(query.language, sizeof query.language, "%s", asking->reader);
    assert_ok(fc_query_run(world->node.replica, &query, &result));
    for (uint32_t i = 0; i < result->hit_count; i++)
        len += (size_t)snprintf(out + len, NAMES_BYTES - len, "%.*s|",
                                (int)result->hits[i].name.text.len,
                                (const char *)result->hits[i].name.text.data);
    asking->cursor_len = result->next.len;
    memcpy(asking->cursor, result->next.data ? (const void *)result->next.data : "",
           result->next.len);
    fc_query_result_destroy(result);
    return asking->cursor_len > 0;
}

static void expect(struct world *world, const char *reader, const char *text, uint32_t limit,
                   const char *names)
{
    struct asking asking = {.reader = reader};
    char found[NAMES_BYTES] = "";
    while (next_page(world, &asking, text, limit, found))
        ;
    if (strcmp(found, names) != 0)
        fail_msg("%s for %s: %s", text, reader, found);
}

static void expect_down(struct world *world, const char *reader, const char *text,
                        const char *names)
{
    struct asking asking = {.reader = reader, .down = true};
    char found[NAMES_BYTES] = "", turned[NAMES_BYTES] = "";
    while (next_page(world, &asking, text, 2, found))
        ;
    for (size_t end = strlen(found), begin; end > 0; end = begin) {
        for (begin = end - 1; begin > 0 && found[begin - 1] != '|';)
            begin--;
        strncat(turned, found + begin, end - begin);
    }
    assert_string_equal(turned, names);
}

/* Above these counts, hits are compared by letter weights, and sorted by folded names. */
static void set_bounds(struct world *world, uint32_t read_max, uint32_t kept_max)
{
    char found[NAMES_BYTES] = "";
    struct asking asking = {.reader = ""};
    (void)next_page(world, &asking, "", 1, found); /* makes what is kept */
    struct fc_query_memory *memory = world->node.replica->searches.data;
    memory->names_read_max = read_max;
    memory->names_collated_max = kept_max;
}

/* -- tests ------------------------------------------------------------------------------------- */

static void names_have_the_order_of_the_readers_language(void **state)
{
    struct world world;
    char text[64];
    start(&world, *(const enum fc_test_backend *)*state);
    for (uint32_t kept = 0; kept < 2; kept++) {
        set_bounds(&world, kept ? 0 : FC_NAMES_READ_MAX, UINT32_MAX);
        for (size_t i = 0; i < LISTS; i++) {
            snprintf(text, sizeof text, "language:%s", lists[i].language);
            expect(&world, lists[i].language, text, 2, lists[i].names);
            expect_down(&world, lists[i].language, text, lists[i].names);
        }
        expect(&world, "de", "language:sv", 2, "Älvsbyn|Åmål|Arboga|Öl|Olja|Zink|");
        expect(&world, "", "language:sv", 20, "Älvsbyn|Åmål|Arboga|Öl|Olja|Zink|");
    }
    world_finish(&world);
}

static void pages_go_on_while_the_catalogue_changes(void **state)
{
    static const struct {
        uint32_t read_max, kept_max;
    } bounds[] = {{FC_NAMES_READ_MAX, UINT32_MAX}, {0, UINT32_MAX}};
    for (size_t i = 0; i < sizeof bounds / sizeof bounds[0]; i++) {
        struct world world;
        struct asking asking = {.reader = "sv"};
        char found[NAMES_BYTES] = "";
        start(&world, *(const enum fc_test_backend *)*state);
        set_bounds(&world, bounds[i].read_max, bounds[i].kept_max);
        assert_true(next_page(&world, &asking, "language:sv", 4, found));
        assert_string_equal(found, "Arboga|Olja|Zink|Åmål|");
        drop(&world, "x:sv/Åmål"); /* behind which it goes on */
        drop(&world, "x:sv/Olja");
        publish(&world, "sv", fc_span_str("Ånge"));
        publish(&world, "sv", fc_span_str("Åby"));
        publish(&world, "sv", fc_span_str("Örebro"));
        assert_false(next_page(&world, &asking, "language:sv", 20, found));
        assert_string_equal(found, "Arboga|Olja|Zink|Åmål|Ånge|Älvsbyn|Öl|Örebro|");
        expect(&world, "sv", "language:sv", 3, "Arboga|Zink|Åby|Ånge|Älvsbyn|Öl|Örebro|");
        world_finish(&world);
    }
}

/* They end in the first bytes of the folded name. */
static void cursors_of_older_releases_go_on(void **state)
{
    enum { NAME_AT = 26 };
    struct world world;
    struct asking asking = {.reader = "sv"};
    char found[NAMES_BYTES] = "", folded[FC_INDEX_NAME_BYTES];
    uint8_t bytes[FC_QUERY_CURSOR_BYTES_MAX / 2];
    start(&world, *(const enum fc_test_backend *)*state);
    assert_true(next_page(&world, &asking, "language:sv", 4, found));
    asking.cursor[asking.cursor_len] = '\0';
    assert_ok(fc_unhex(asking.cursor, bytes, asking.cursor_len / 2));
    size_t len = fc_fold(fc_span(bytes + NAME_AT, bytes[1]), folded, sizeof folded);
    assert_int_equal(len, strlen("amal"));
    memcpy(bytes + NAME_AT, folded, len);
    bytes[1] = (uint8_t)len;
    fc_hex(bytes, NAME_AT + len, asking.cursor);
    asking.cursor_len = 2 * (NAME_AT + len);
    assert_false(next_page(&world, &asking, "language:sv", 4, found));
    assert_string_equal(found, "Arboga|Olja|Zink|Åmål|Älvsbyn|Öl|");
    world_finish(&world);
}

/* What is too many to keep the order of goes by first letters without accents. */
static void a_very_large_catalogue_goes_by_folded_names(void **state)
{
    struct world world;
    start(&world, *(const enum fc_test_backend *)*state);
    for (uint32_t merged = 0; merged < 2; merged++) {
        set_bounds(&world, 0, 0);
        expect(&world, "sv", "language:sv", 2, "Älvsbyn|Åmål|Arboga|Öl|Olja|Zink|");
        expect_down(&world, "sv", "language:sv", "Älvsbyn|Åmål|Arboga|Öl|Olja|Zink|");
        struct asking asking = {.reader = "sv"};
        char found[NAMES_BYTES] = "";
        assert_true(next_page(&world, &asking, "language:sv", 2, found));
        drop(&world, "x:sv/Åmål");
        assert_false(next_page(&world, &asking, "language:sv", 20, found));
        assert_string_equal(found, "Älvsbyn|Åmål|Arboga|Öl|Olja|Zink|");
        publish(&world, "sv", fc_span_str("Åmål"));
        assert_ok(fc_replica_begin(world.node.replica));
        assert_ok(fc_replica_index_merge(world.node.replica, true));
        assert_ok(fc_replica_commit(world.node.replica));
    }
    world_finish(&world);
}

/* Other entries lie between the matches, and some names are equal. */
static void a_walk_that_stops_early_gives_the_same_pages(void **state)
{
    static const char *const sorted = "Aa|Ab|Älvsbyn|Åmål|Arboga|Ol|Öl|Olja|Zink|Zz|";
    struct world world;
    start(&world, *(const enum fc_test_backend *)*state);
    publish_list(&world, "sv", "Zz|Ab|");
    assert_ok(fc_replica_begin(world.node.replica));
    assert_ok(fc_replica_index_merge(world.node.replica, true));
    assert_ok(fc_replica_commit(world.node.replica));
    drop(&world, "x:sv/Öl");
    publish_list(&world, "sv", "Aa|Öl|Ol|"); /* these stay in pending rows */
    set_bounds(&world, 0, 0);
    struct fc_query_memory *memory = world.node.replica->searches.data;
    for (uint32_t rows = 0; rows < 50; rows += 1 + rows / 4) {
        memory->names_walked_max = rows;
        for (uint32_t limit = 1; limit < 12; limit++)
            expect(&world, "sv", "language:sv", limit, sorted);
        expect_down(&world, "sv", "language:sv", sorted);
    }
    world_finish(&world);
}

#define BOTH(test)                                                                                 \
    {#test " (memory)", test, nullptr, nullptr, &fc_test_backends[0]},                             \
    {                                                                                              \
        #test " (lmdb)", test, nullptr, nullptr, &fc_test_backends[1]                              \
    }

int main(void)
{
    const struct CMUnitTest tests[] = {
        BOTH(names_have_the_order_of_the_readers_language),
        BOTH(pages_go_on_while_the_catalogue_changes),
        BOTH(cursors_of_older_releases_go_on),
        BOTH(a_very_large_catalogue_goes_by_folded_names),
        BOTH(a_walk_that_stops_early_gives_the_same_pages),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
