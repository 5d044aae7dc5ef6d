/* Listing entries with their documents, which are fetched in batches. */
#include <stdlib.h>

#include "node/control/cli/client.h"

enum { BATCH_ENTRIES = 64, BATCH_BYTES = 512 * 1024 };

struct item {
    struct fc_message_entry entry;
    /* The offsets of the entry's two strings in the batch's `strings`. */
    size_t key, media_type;
    enum fc_err content_err; /* the result of fetching `content` */
    struct fc_buf content;
};

/* Entries that have been listed, and whose documents will be fetched together. */
struct batch {
    struct fc_client *client;
    const struct fc_client_documents *wanted;
    struct item items[BATCH_ENTRIES];
    struct fc_hash key_hashes[BATCH_ENTRIES];
    size_t count;
    uint64_t bytes;        /* the total size of the documents */
    struct fc_buf strings; /* copies of the entries' keys and media types */
};

static enum fc_err store_content(void *ctx, size_t index, enum fc_err code, struct fc_span content)
{
    struct item *item = &((struct batch *)ctx)->items[index];
    item->content_err = code;
    fc_buf_append(&item->content, content.data, content.len);
    return fc_buf_check(&item->content);
}

/* Passes an entry and its document to the caller's callback. */
static enum fc_err deliver_item(struct batch *batch, struct item *item)
{
    struct fc_entry *entry = &item->entry.entry;
    const uint8_t *strings = batch->strings.data;
    entry->key = fc_span(strings + item->key, entry->key.len);
    entry->media_type = fc_span(strings + item->media_type, entry->media_type.len);
    /* A missing or withheld document is an ordinary result. After any other error, ask for this
     * document alone, so that the client has the node's error message. */
    if (item->content_err != FC_OK && item->content_err != FC_E_MISSING &&
        item->content_err != FC_E_WITHHELD)
        item->content_err = fc_client_content(batch->client, &item->entry.participant,
                                              &entry->key_hash, &item->content);
    return batch->wanted->each(batch->wanted->ctx, &item->entry, item->content_err,
                               fc_buf_span(&item->content));
}

/* Fetches the documents, delivers every item and empties the batch. */
static enum fc_err flush_batch(struct batch *batch)
{
    const struct fc_client_wanted contents = {batch->wanted->participant, batch->key_hashes,
                                              batch->count, batch, store_content};
    enum fc_err err = batch->count > 0 ? fc_client_contents(batch->client, &contents) : FC_OK;
    for (size_t i = 0; i < batch->count; i++) {
        if (err == FC_OK)
            err = deliver_item(batch, &batch->items[i]);
        fc_buf_finish(&batch->items[i].content);
    }
    fc_buf_clear(&batch->strings);
    batch->count = 0;
    batch->bytes = 0;
    return err;
}

/* Adds a listed entry to the batch. Its strings are only borrowed, so they are copied. The item
 * stores their offsets, because the buffer may move as it grows. */
static enum fc_err add_entry(void *ctx, const struct fc_message_entry *entry)
{
    struct batch *batch = ctx;
    struct fc_span key = entry->entry.key, media_type = entry->entry.media_type;
    if (batch->wanted->is_wanted && !batch->wanted->is_wanted(entry))
        return FC_OK;
    batch->key_hashes[batch->count] = entry->entry.key_hash;
    batch->items[batch->count++] = (struct item){
        .entry = *entry, .key = batch->strings.len, .media_type = batch->strings.len + key.len};
    fc_buf_append(&batch->strings, key.data, key.len);
    fc_buf_append(&batch->strings, media_type.data, media_type.len);
    batch->bytes += entry->entry.size;
    if (fc_buf_check(&batch->strings) != FC_OK)
        return FC_E_NOMEM;
    if (batch->count == BATCH_ENTRIES || batch->bytes >= BATCH_BYTES)
        return flush_batch(batch);
    return FC_OK;
}

enum fc_err fc_client_documents(struct fc_client *client, const struct fc_client_documents *wanted)
{
    struct batch *batch = calloc(1, sizeof *batch);
    if (!batch)
        return FC_E_NOMEM;
    batch->client = client;
    batch->wanted = wanted;
    enum fc_err err = fc_client_entries(client, wanted->participant, add_entry, batch);
    if (err == FC_OK)
        err = flush_batch(batch);
    fc_buf_finish(&batch->strings);
    free(batch);
    return err;
}
