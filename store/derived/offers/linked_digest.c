#include "store/derived/offers/linked_digest.h"

#include "store/derived/offers/assembly.h"
#include "store/util/append.h"
#include "store/util/sorted.h"

static enum fc_err read_entry(struct fc_offer_layer *layer, const struct fc_hash *participant,
                              const struct fc_hash *key_hash, struct fc_arena *arena,
                              struct fc_stored_entry *out)
{
    uint32_t generation = 0, doc = 0;
    enum fc_err err = fc_layer_generation(layer, participant, &generation);
    if (err == FC_OK)
        err = fc_layer_find(layer, generation, key_hash, &doc);
    return err == FC_OK ? fc_layer_read(layer, doc, SIZE_MAX, arena, out) : err;
}

/* Several IRIs may lead to one entry, which is hashed once. */
static int compare_keys(const void *a, const void *b)
{
    const struct fc_linked_entry *left = a, *right = b;
    return fc_span_cmp(left->key, right->key);
}

static enum fc_err add_line(struct fc_offer_run *run, const struct fc_hash *participant,
                            const struct fc_linked_entry *linked, struct fc_buf *lines)
{
    struct fc_offer_layer *layer =
        linked->is_restricted ? run->layers : fc_offer_run_public_layer(run);
    const struct fc_hash key_hash = fc_key_hash(linked->key);
    struct fc_arena arena = {};
    struct fc_stored_entry stored = {};
    const enum fc_err err = read_entry(layer, participant, &key_hash, &arena, &stored);
    const struct fc_hash digest = fc_sha256(stored.content);
    fc_buf_format(lines, "%s ", fc_hex_of(&digest));
    fc_buf_put(lines, linked->key);
    fc_buf_text(lines, "\n");
    fc_arena_finish(&arena);
    return err;
}

enum fc_err fc_linked_digest(struct fc_offer_run *run, const struct fc_hash *participant,
                             struct fc_span supplement, struct fc_hash *out)
{
    struct fc_buf list = {}, lines = {};
    struct fc_linked_entry linked;
    while (fc_supplement_next(&supplement, &linked))
        if (!linked.gives_only_status)
            fc_buf_append(&list, &linked, sizeof linked);
    struct fc_linked_entry *entries = (struct fc_linked_entry *)(void *)list.data;
    const size_t count =
        fc_sort_unique(entries, list.len / sizeof linked, sizeof linked, compare_keys);
    enum fc_err err = fc_buf_check(&list);
    for (size_t i = 0; i < count && err == FC_OK; i++)
        err = add_line(run, participant, &entries[i], &lines);
    if (err == FC_OK)
        err = fc_buf_check(&lines);
    *out = fc_sha256(fc_buf_span(&lines));
    fc_buf_finish(&list);
    fc_buf_finish(&lines);
    return err;
}

enum fc_err fc_linked_digest_of_entry(struct fc_offer_run *run, const struct fc_hash *participant,
                                      const struct fc_hash *key_hash, struct fc_hash *out)
{
    struct fc_offer_job job = {};
    struct fc_arena arena = {};
    struct fc_stored_entry stored;
    struct fc_document document;
    *out = (struct fc_hash){{0}};
    enum fc_err err = read_entry(run->layers, participant, key_hash, &arena, &stored);
    if (err == FC_OK)
        err = stored.content.len > 0 ? fc_assembly_describe(run, &job, &stored, &document)
                                     : FC_E_MISSING;
    if (err == FC_OK) {
        fc_document_finish(&document);
        err = fc_linked_digest(run, participant, fc_buf_span(&job.supplement), out);
    }
    fc_offer_job_finish(&job);
    fc_arena_finish(&arena);
    return err == FC_E_MISSING || err == FC_E_JSON ? FC_OK : err;
}
