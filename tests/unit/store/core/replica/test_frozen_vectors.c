/* tests/vectors/frozen.json: which head of a feed stands after a freeze or a recovery (section 11.6
 * of protocol.md), as nodes that hold different ones decide it. FEDCAT_GOLDEN_WRITE=1 writes
 * it. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>
#include <jansson.h>
#include <stdio.h>
#include <stdlib.h>

#include "tests/support/golden.h"
#include "tests/support/json_hex.h"
#include "tests/support/replica.h"

#define assert_ok(expression) assert_int_equal((expression), FC_OK)

enum { HEADS_MAX = 6 };

struct story {
    const char *what;
    unsigned held[4];        /* 1.N, ascending, by a node each; 0: no more */
    unsigned floor;          /* of a recovery; 0: none */
    bool opened;             /* its first head came, and a node holds it */
    unsigned last_valid;     /* 1.N, of a freeze; 0: none */
    bool named;              /* which names the head of that version */
    fc_version stands_after; /* what all come to hold */
};

struct scene {
    struct fc_test_federation fed;
    struct fc_test_party acme;
    struct fc_test_node author, nodes[HEADS_MAX];
    uint32_t count;
    struct fc_buf first; /* certificate */
    json_t *records;
};

static json_t *version_text(fc_version version)
{
    char text[32];
    snprintf(text, sizeof text, "%u.%llu", fc_version_incarnation(version),
             (unsigned long long)fc_version_seq(version));
    return json_string(text);
}

/* One more node, which holds what the author does now. */
static void hold(struct scene *scene)
{
    char label[16];
    struct fc_test_node *node = &scene->nodes[scene->count++];
    snprintf(label, sizeof label, "node %u", scene->count);
    fc_test_node_init(node, FC_TEST_MEMORY, &scene->fed, label);
    assert_ok(fc_test_add(node, &scene->fed.charter_record));
    assert_ok(fc_test_add(node, &scene->first));
    if (scene->acme.certificate.r != 0)
        assert_ok(fc_test_add(node, &scene->acme.certificate_record));
    assert_ok(
        fc_test_catch_up(&scene->author, node, &scene->acme.id, FC_LOAD_WHOLE, FC_BLOCK_BYTES));
}

/* To all nodes. */
static void tell(struct scene *scene, const struct fc_buf *record)
{
    assert_ok(fc_test_add(&scene->author, record));
    for (uint32_t i = 0; i < scene->count; i++)
        assert_ok(fc_test_add(&scene->nodes[i], record));
    json_array_append_new(scene->records, hex(fc_buf_span(record)));
}

static void publish_until(struct scene *scene, unsigned last)
{
    unsigned seq;
    while ((seq = fc_version_seq(fc_test_feed(&scene->author, &scene->acme.id).version)) < last) {
        char content[32];
        snprintf(content, sizeof content, "{\"edition\":%u}", seq + 1);
        fc_test_publish_one(&scene->author, &scene->acme, "urn:one", content);
    }
}

static void play(struct scene *scene, const struct story *story)
{
    struct fc_hash last_head = {{0}};
    struct fc_buf record = {};
    for (int i = 0; i < 4 && story->held[i] != 0; i++) {
        publish_until(scene, story->held[i]);
        hold(scene);
        if (story->named && story->held[i] == story->last_valid)
            last_head = fc_test_feed(&scene->author, &scene->acme.id).head_hash;
    }
    if (story->floor != 0) {
        fc_test_recover(&scene->acme, 1, story->floor);
        tell(scene, &scene->acme.certificate_record);
    }
    if (story->opened) {
        struct fc_test_batch nothing = {};
        fc_test_batch_put(&nothing, "urn:two", "{}");
        assert_ok(fc_test_publish(&scene->author, &scene->acme, &nothing, nullptr));
        fc_test_batch_finish(&nothing);
        hold(scene);
    }
    if (story->last_valid != 0) {
        fc_test_revocation_at(&scene->acme, &scene->fed, fc_version_make(1, story->last_valid),
                              story->named ? &last_head : nullptr, FC_REVOKE_FREEZE, &record);
        tell(scene, &record);
    }
    fc_buf_finish(&record);
}

/* Each head, and those for which a node that holds it gives it up. */
static json_t *heads_of(struct scene *scene, uint32_t *best)
{
    json_t *heads = json_array();
    for (uint32_t i = 0; i < scene->count; i++) {
        struct fc_buf record = {};
        json_t *better = json_array();
        fc_test_head_of(&scene->nodes[i], &scene->acme.id, &record);
        for (uint32_t j = 0; j < scene->count; j++) {
            enum fc_err verdict =
                fc_test_judge(&scene->nodes[j], &scene->nodes[i], &scene->acme.id);
            if (verdict == FC_OK || verdict == FC_E_GAP)
                json_array_append_new(
                    better, version_text(fc_test_feed(&scene->nodes[j], &scene->acme.id).version));
        }
        if (json_array_size(better) == 0)
            *best = i;
        json_array_append_new(
            heads, json_pack("{s:o,s:o,s:o}", "version",
                             version_text(fc_test_feed(&scene->nodes[i], &scene->acme.id).version),
                             "record", hex(fc_buf_span(&record)), "gives_way_to", better));
        fc_buf_finish(&record);
    }
    return heads;
}

static json_t *tell_story(const struct story *story)
{
    struct scene *scene = calloc(1, sizeof *scene);
    uint32_t best = HEADS_MAX;
    assert_non_null(scene);
    scene->records = json_array();
    fc_test_federation_init(&scene->fed, "frozen", 3);
    fc_test_party_init(&scene->acme, &scene->fed, "acme");
    fc_test_node_init(&scene->author, FC_TEST_MEMORY, &scene->fed, "author");
    fc_test_admit(&scene->author, &scene->fed, &scene->acme);
    json_array_append_new(scene->records, hex(fc_buf_span(&scene->fed.charter_record)));
    json_array_append_new(scene->records, hex(fc_buf_span(&scene->acme.certificate_record)));
    fc_buf_append(&scene->first, scene->acme.certificate_record.data,
                  scene->acme.certificate_record.len);
    play(scene, story);
    json_t *heads = heads_of(scene, &best);
    assert_true(best < scene->count);
    assert_int_equal(fc_test_feed(&scene->nodes[best], &scene->acme.id).version,
                     story->stands_after);
    json_t *value = json_pack("{s:s,s:o,s:o,s:o}", "what", story->what, "records", scene->records,
                              "heads", heads, "stands", version_text(story->stands_after));
    for (uint32_t i = 0; i < scene->count; i++)
        fc_test_node_finish(&scene->nodes[i]);
    fc_test_node_finish(&scene->author);
    fc_buf_finish(&scene->first);
    fc_test_party_finish(&scene->acme);
    fc_test_federation_finish(&scene->fed);
    free(scene);
    return value;
}

static void which_head_stands(void **state)
{
    (void)state;
    const struct story stories[] = {
        {.what = "the revocation names a head",
         .held = {1, 3, 4},
         .last_valid = 3,
         .named = true,
         .stands_after = fc_version_make(1, 3)},
        {.what = "it names none, and nobody holds the last valid version",
         .held = {1, 3, 5},
         .last_valid = 2,
         .stands_after = fc_version_make(1, 3)},
        {.what = "nobody holds so much",
         .held = {1, 2, 4},
         .last_valid = 9,
         .stands_after = fc_version_make(1, 4)},
        {.what = "a recovery took later heads back, and its own first one is there",
         .held = {2, 4, 5},
         .floor = 3,
         .opened = true,
         .last_valid = 4,
         .stands_after = fc_version_make(2, 4)},
        {.what = "the same, and the revocation names a head that was taken back",
         .held = {2, 4, 5},
         .floor = 3,
         .opened = true,
         .last_valid = 4,
         .named = true,
         .stands_after = fc_version_make(1, 4)},
        {.what = "no freeze: a recovery took later heads back, and no new one has come",
         .held = {1, 3, 5},
         .floor = 3,
         .stands_after = fc_version_make(1, 3)},
    };
    json_t *now = json_array();
    for (size_t i = 0; i < sizeof stories / sizeof *stories; i++)
        json_array_append_new(now, tell_story(&stories[i]));
    assert_true(fc_golden_json("tests/vectors/frozen.json", now));
}

int main(void)
{
    static const struct CMUnitTest tests[] = {cmocka_unit_test(which_head_stands)};
    return fc_crypto_init() == FC_OK ? cmocka_run_group_tests(tests, nullptr, nullptr) : 1;
}
