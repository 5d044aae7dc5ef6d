/* Items, frames and nodes as a dishonest peer might send them for a feed that moved on: whatever
 * comes, the held feed is what its head says, and a load that ends well leads to the other head.
 *
 * The input is a mode and steps, each a kind, a length of two bytes and as many bytes. Chance
 * seldom writes an item that parses: a mutator adds steps of an honest peer, with a lie here and
 * there. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "store/core/proof/item.h"
#include "store/core/replica/priv.h"
#include "tests/support/replica.h"
#include "tests/support/rng.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);
size_t LLVMFuzzerCustomMutator(uint8_t *data, size_t size, size_t max_size, unsigned seed);
/* libFuzzer's; not there when a corpus is replayed. */
__attribute__((weak)) size_t LLVMFuzzerMutate(uint8_t *data, size_t size, size_t max_size);

enum step { ITEMS, FRAMES, NODES, ADD, WALK, FOLLOW, FINISH, STEPS };

struct scene {
    bool ready;
    struct fc_test_federation fed;
    struct fc_test_party acme;
    struct fc_test_node ahead, behind;
    struct fc_buf head_bytes;
    struct fc_record head;
    struct fc_hash ahead_root;
};

static void publish(struct scene *scene, unsigned from, unsigned to, const char *content)
{
    struct fc_test_batch batch = {0};
    char keys[64][24];
    for (unsigned i = from; i < to; i++) {
        snprintf(keys[i - from], sizeof keys[0], "urn:entry:%u", i);
        fc_test_batch_put(&batch, keys[i - from], content);
    }
    if (fc_test_publish(&scene->ahead, &scene->acme, &batch, NULL) != FC_OK)
        abort();
    fc_test_batch_finish(&batch);
}

static void prepare(struct scene *scene)
{
    struct fc_test_batch batch = {0};
    fc_test_federation_init(&scene->fed, "fuzz", 1);
    fc_test_party_init(&scene->acme, &scene->fed, "acme");
    fc_test_node_init(&scene->ahead, FC_TEST_MEMORY, &scene->fed, "ahead");
    fc_test_node_init_index(&scene->behind, FC_TEST_MEMORY, &scene->fed, "behind");
    fc_test_admit(&scene->ahead, &scene->fed, &scene->acme);
    fc_test_admit(&scene->behind, &scene->fed, &scene->acme);
    publish(scene, 0, 40, "{\"first\":true}");
    if (fc_test_pass_delta(&scene->ahead, &scene->behind, &scene->acme.id, true) != FC_OK)
        abort();
    publish(scene, 38, 44, "{\"second\":true}");
    fc_test_batch_delete(&batch, "urn:entry:7");
    if (fc_test_publish(&scene->ahead, &scene->acme, &batch, NULL) != FC_OK)
        abort();
    fc_test_batch_finish(&batch);
    scene->head = fc_test_head_of(&scene->ahead, &scene->acme.id, &scene->head_bytes);
    scene->ahead_root = fc_test_feed(&scene->ahead, &scene->acme.id).root;
    scene->ready = true;
}

static struct scene *the_scene(void)
{
    static struct scene scene;
    if (!scene.ready)
        prepare(&scene);
    return &scene;
}

/* The rows that are held hash to the root that is held. */
static void must_be_sound(struct scene *scene)
{
    struct fc_subtree root;
    struct fc_feed feed = fc_test_feed(&scene->behind, &scene->acme.id);
    if (fc_tree_compute(scene->behind.replica->txn, feed.generation, &root) != FC_OK ||
        !fc_hash_eq(&root.hash, &feed.root) || root.count != feed.entries)
        abort();
}

static void tell_damage(void *ctx, const struct fc_damage *damage)
{
    (void)ctx;
    fprintf(stderr, "%s\n", damage->text);
    abort();
}

struct run {
    struct fc_load *load;
    struct fc_span parts[3]; /* items, frames, nodes */
};

static enum fc_err walk(struct run *run, struct fc_span bytes)
{
    struct fc_prefix next[16], prefix = {0};
    uint32_t count;
    prefix.depth = bytes.len > 0 ? bytes.data[0] % (FC_TREE_DEPTH_MAX + 1) : 0;
    for (uint8_t i = 0; i < prefix.depth && i / 2u + 1u < bytes.len; i++)
        prefix.bits.b[i / 2] |= bytes.data[1 + i / 2] & (i % 2 ? 0x0f : 0xf0);
    return fc_load_walk(run->load, &prefix, run->parts[NODES], run->parts[ITEMS],
                        run->parts[FRAMES], next, 16, &count);
}

/* False: the load has ended. */
static bool take(struct scene *scene, struct run *run, enum step step, struct fc_span bytes)
{
    enum fc_err err = FC_OK;
    switch (step) {
    case ITEMS:
    case FRAMES:
    case NODES:
        run->parts[step] = bytes;
        break;
    case ADD:
        err = fc_load_add(run->load, run->parts[ITEMS], run->parts[FRAMES]);
        break;
    case WALK:
        err = walk(run, bytes);
        break;
    case FOLLOW:
        err = fc_load_follow(run->load);
        break;
    case FINISH:
        err = fc_load_finish(run->load, &scene->head, FC_TEST_NOW_MS);
        if (err == FC_OK) {
            struct fc_feed feed = fc_test_feed(&scene->behind, &scene->acme.id);
            if (!fc_hash_eq(&feed.root, &scene->ahead_root))
                abort();
            run->load = NULL;
            if (fc_replica_verify(scene->behind.replica, false, tell_damage, NULL, NULL) != FC_OK)
                abort();
        }
        must_be_sound(scene);
        break;
    case STEPS:
        break;
    }
    if (err == FC_E_CORRUPT || err == FC_E_IO || err == FC_E_LOCKED)
        abort();
    return run->load != NULL;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct scene *scene = the_scene();
    struct run run = {0};
    if (size == 0)
        return 0;
    if (fc_replica_begin(scene->behind.replica) != FC_OK ||
        fc_load_begin(scene->behind.replica, &scene->acme.id, (enum fc_load_mode)(data[0] % 3),
                      &run.load) != FC_OK)
        abort();
    for (size_t at = 1; size - at >= 3;) {
        enum step step = (enum step)(data[at] % STEPS);
        size_t len = (size_t)data[at + 1] << 8 | data[at + 2];
        at += 3;
        len = len < size - at ? len : size - at;
        if (!take(scene, &run, step, fc_span(data + at, len)))
            break;
        at += len;
    }
    fc_load_abort(run.load);
    must_be_sound(scene);
    fc_replica_abort(scene->behind.replica);
    return 0;
}

/* -- an honest peer that lies now and then ----------------------------------------------------- */

static void add_step(struct fc_buf *out, enum step step, struct fc_span bytes)
{
    uint8_t start[] = {(uint8_t)step, (uint8_t)(bytes.len >> 8), (uint8_t)bytes.len};
    if (bytes.len > UINT16_MAX)
        return;
    fc_buf_append(out, start, sizeof start);
    fc_buf_append(out, bytes.data, bytes.len);
}

static void lie(uint64_t *rng, struct fc_item *item)
{
    static const fc_version versions[] = {1, 1ull << 32 | 1, 1ull << 32 | 2, UINT64_MAX};
    switch (test_rng_below(rng, 8)) {
    case 0:
        item->version = versions[test_rng_below(rng, 4)];
        break;
    case 1:
        item->status = (enum fc_status)(1 + test_rng_below(rng, 4));
        break;
    case 2:
        item->size = test_rng_below(rng, 40);
        break;
    case 3:
        item->has_content = false;
        break;
    case 4:
        item->deleted = true;
        break;
    case 5:
        item->media_type = fc_span_str("text/plain");
        break;
    default:
        break;
    }
}

/* Some of the items in order, some twice, some changed, and what frames go with them. */
static void retell(uint64_t *rng, struct fc_span items, struct fc_span frames, struct fc_buf *out)
{
    struct fc_buf told = {0}, told_frames = {0};
    struct fc_unpack in;
    struct fc_item item;
    uint32_t keep = test_rng_below(rng, 8), lies = test_rng_below(rng, 3);
    fc_unpack_init(&in, items);
    while (in.pos < in.len && fc_item_read(&in, &item) == FC_OK) {
        struct fc_span frame = fc_span(frames.data, item.frame_len);
        frames = fc_span(frames.data + item.frame_len, frames.len - item.frame_len);
        if (test_rng_below(rng, 8) < keep)
            continue;
        if (test_rng_below(rng, 16) < lies)
            lie(rng, &item);
        for (int twice = test_rng_below(rng, 64) == 0; twice >= 0; twice--) {
            fc_item_write(&item, &told);
            if (item.has_content && !item.deleted)
                fc_buf_append(&told_frames, frame.data, frame.len);
        }
    }
    add_step(out, ITEMS, fc_buf_span(&told));
    add_step(out, FRAMES, fc_buf_span(&told_frames));
    fc_buf_finish(&told);
    fc_buf_finish(&told_frames);
}

static void tell(struct scene *scene, uint64_t *rng, struct fc_buf *out)
{
    struct fc_buf nodes = {0}, items = {0}, frames = {0};
    struct fc_replica *peer = test_rng_below(rng, 4) ? scene->ahead.replica : scene->behind.replica;
    struct fc_resume at = {0};
    struct fc_prefix prefix = {0};
    bool done;
    enum step step = test_rng_below(rng, 2) ? ADD : WALK;
    uint8_t asked[2] = {0};
    if (step == WALK && test_rng_below(rng, 3)) {
        prefix = fc_prefix_child(prefix, test_rng_below(rng, 16));
        asked[0] = prefix.depth;
        asked[1] = prefix.bits.b[0];
    }
    enum fc_err err =
        step == WALK
            ? fc_replica_read_walk(peer, &scene->acme.id, &prefix, &nodes, &items, &frames)
            : fc_replica_read_changes(peer, &scene->acme.id,
                                      test_rng_below(rng, 2) ? fc_version_make(1, 1) : 0, &at,
                                      300 << test_rng_below(rng, 6), &items, &frames, &done);
    if (err == FC_OK) {
        add_step(out, NODES, fc_buf_span(&nodes));
        retell(rng, fc_buf_span(&items), fc_buf_span(&frames), out);
        add_step(out, step, fc_span(asked, sizeof asked));
    }
    fc_buf_finish(&nodes);
    fc_buf_finish(&items);
    fc_buf_finish(&frames);
}

/* Puts steps in between two steps that are there. */
size_t LLVMFuzzerCustomMutator(uint8_t *data, size_t size, size_t max_size, unsigned seed)
{
    struct scene *scene = the_scene();
    uint64_t rng = seed;
    struct fc_buf told = {0};
    size_t at = size > 0 ? 1 : 0;
    if (test_rng_below(&rng, 2) == 0)
        return LLVMFuzzerMutate(data, size, max_size);
    while (at > 0 && size - at >= 3 && test_rng_below(&rng, 6) != 0) {
        size_t len = 3 + ((size_t)data[at + 1] << 8 | data[at + 2]);
        at += len < size - at ? len : size - at;
    }
    if (at == 0)
        fc_buf_append(&told, &seed, 1);
    for (uint32_t steps = 1 + test_rng_below(&rng, 3); steps > 0; steps--)
        tell(scene, &rng, &told);
    if (test_rng_below(&rng, 3) == 0)
        add_step(&told, test_rng_below(&rng, 4) ? FINISH : FOLLOW, (struct fc_span){0});
    if (!told.failed && told.len <= max_size - size) {
        memmove(data + at + told.len, data + at, size - at);
        memcpy(data + at, told.data, told.len);
        size += told.len;
    }
    fc_buf_finish(&told);
    return size;
}
