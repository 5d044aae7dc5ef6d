#include "node/ingest/import/compare.h"

#include <stdlib.h>
#include <string.h>

#include "node/ingest/publish/existing_entries.h"

enum { BATCH_ITEMS = 256, BATCH_BYTES = 1024 * 1024 }; /* per batch */

struct item {
    size_t key, document, document_len; /* offsets into the texts */
    void *attachment;
    enum fc_err lookup_err;
    bool same;
};

struct fc_feed_comparison {
    struct fc_compare_plan plan;
    struct item items[BATCH_ITEMS];
    size_t count;
    struct fc_buf texts;                     /* each item's key, a NUL, and its document */
    struct fc_hash lookup_keys[BATCH_ITEMS]; /* keys that the feed may have */
    size_t lookup_items[BATCH_ITEMS];        /* the index in `items` for each of them */
    size_t lookup_count;
};

enum fc_err fc_compare_create(const struct fc_compare_plan *plan,
                              struct fc_feed_comparison **compare)
{
    *compare = calloc(1, sizeof **compare);
    if (!*compare)
        return FC_E_NOMEM;
    (*compare)->plan = *plan;
    return FC_OK;
}

static void clear(struct fc_feed_comparison *compare)
{
    for (size_t i = 0; i < compare->count; i++)
        if (compare->items[i].attachment)
            compare->plan.free_attachment(compare->items[i].attachment);
    compare->count = compare->lookup_count = 0;
    fc_buf_clear(&compare->texts);
}

void fc_compare_destroy(struct fc_feed_comparison *compare)
{
    if (!compare)
        return;
    clear(compare);
    fc_buf_finish(&compare->texts);
    free(compare);
}

static struct fc_span document_of(const struct fc_feed_comparison *compare, const struct item *item)
{
    return fc_span(compare->texts.data + item->document, item->document_len);
}

static void set_result(struct fc_feed_comparison *compare, struct item *item, enum fc_err code,
                       struct fc_span content)
{
    item->lookup_err = code;
    item->same = code == FC_OK && fc_span_eq(content, document_of(compare, item));
}

static enum fc_err on_content(void *ctx, size_t index, enum fc_err code, struct fc_span content)
{
    struct fc_feed_comparison *compare = ctx;
    set_result(compare, &compare->items[compare->lookup_items[index]], code, content);
    return FC_OK;
}

static enum fc_err await_connection(const struct fc_feed_comparison *compare)
{
    if (!compare->plan.before_lookup)
        return FC_OK;
    return compare->plan.before_lookup(compare->plan.ctx);
}

/* Repeats a failed look-up on its own, to get the node's error message. It is no failure if the key
 * is missing or its content is withheld. */
static enum fc_err retry_lookup(struct fc_feed_comparison *compare, struct item *item)
{
    const struct fc_publisher *publisher = compare->plan.publisher;
    struct fc_hash key_hash =
        fc_key_hash(fc_span_str((const char *)compare->texts.data + item->key));
    struct fc_buf content = {};
    if (item->lookup_err == FC_OK || item->lookup_err == FC_E_MISSING ||
        item->lookup_err == FC_E_WITHHELD)
        return FC_OK;
    enum fc_err err = await_connection(compare);
    if (err != FC_OK)
        return err;
    err = fc_held_content(publisher, &key_hash, &content);
    set_result(compare, item, err, fc_buf_span(&content));
    fc_buf_finish(&content);
    return err == FC_E_MISSING || err == FC_E_WITHHELD ? FC_OK : err;
}

enum fc_err fc_compare_flush(struct fc_feed_comparison *compare)
{
    const struct fc_publisher *publisher = compare->plan.publisher;
    const struct fc_client_wanted wanted = {
        .participant = &publisher->participant,
        .key_hashes = compare->lookup_keys,
        .count = compare->lookup_count,
        .ctx = compare,
        .each = on_content,
    };
    enum fc_err err = wanted.count > 0 ? await_connection(compare) : FC_OK;
    if (err == FC_OK && wanted.count > 0)
        err = fc_held_contents(publisher, &wanted);

    for (size_t i = 0; i < compare->count && err == FC_OK; i++) {
        struct item *item = &compare->items[i];
        err = retry_lookup(compare, item);
        const struct fc_compared compared = {
            .key = (const char *)compare->texts.data + item->key,
            .document = document_of(compare, item),
            .attachment = item->attachment,
            .lookup_err = item->lookup_err,
            .same = item->same,
        };
        if (err == FC_OK) {
            item->attachment = nullptr;
            err = compare->plan.each(compare->plan.ctx, &compared);
        }
    }
    clear(compare);
    return err;
}

enum fc_err fc_compare_add(struct fc_feed_comparison *compare, const char *key,
                           struct fc_span document, void *attachment)
{
    struct fc_hash key_hash = fc_key_hash(fc_span_str(key));
    const struct fc_harvest_keys *known = compare->plan.feed_keys;
    struct item *item = &compare->items[compare->count++];
    *item = (struct item){.key = compare->texts.len,
                          .document = compare->texts.len + strlen(key) + 1,
                          .document_len = document.len,
                          .attachment = attachment,
                          .lookup_err = FC_E_MISSING};
    fc_buf_append(&compare->texts, key, strlen(key) + 1);
    fc_buf_append(&compare->texts, document.data, document.len);

    if (!known || fc_harvest_keys_have(known, &key_hash)) {
        compare->lookup_items[compare->lookup_count] = compare->count - 1;
        compare->lookup_keys[compare->lookup_count++] = key_hash;
    }
    enum fc_err err = fc_buf_check(&compare->texts);
    if (err == FC_OK && (compare->count == BATCH_ITEMS || compare->texts.len >= BATCH_BYTES))
        return fc_compare_flush(compare);
    return err;
}
