/* Listing entries with their documents, which are fetched in batches. */
#include <stdlib.h>

#include "node/control/cli/client.h"

enum { SLICE_ENTRIES = 64, SLICE_BYTES = 512 * 1024 };

struct item {
    struct fc_message_entry entry;
    size_t key, media_type; /* offsets into the string buffer */
    enum fc_err held;
    struct fc_buf content;
};
struct gathering {
    struct fc_client *client;
    const struct fc_client_documents *wanted;
    struct item items[SLICE_ENTRIES];
    struct fc_hash key_hashes[SLICE_ENTRIES];
    size_t count;
    uint64_t bytes;
    struct fc_buf texts;
};

static enum fc_err take_content(void *ctx, size_t index, enum fc_err code, struct fc_span content)
{
    struct item *item = &((struct gathering *)ctx)->items[index];
    item->held = code;
    fc_buf_append(&item->content, content.data, content.len);
    return fc_buf_check(&item->content);
}

static enum fc_err give(struct gathering *all, struct item *item)
{
    struct fc_entry *entry = &item->entry.entry;
    const uint8_t *texts = all->texts.data;
    entry->key = fc_span(texts + item->key, entry->key.len);
    entry->media_type = fc_span(texts + item->media_type, entry->media_type.len);
    if (item->held != FC_OK && item->held != FC_E_MISSING && item->held != FC_E_WITHHELD)
        item->held = fc_client_content(all->client, &item->entry.participant, &entry->key_hash,
                                       &item->content); /* retry alone to get the node's error */
    return all->wanted->each(all->wanted->ctx, &item->entry, item->held,
                             fc_buf_span(&item->content));
}

static enum fc_err give_slice(struct gathering *all)
{
    const struct fc_client_wanted contents = {all->wanted->participant, all->key_hashes, all->count,
                                              all, take_content};
    enum fc_err err = all->count > 0 ? fc_client_contents(all->client, &contents) : FC_OK;
    for (size_t i = 0; i < all->count; i++) {
        if (err == FC_OK)
            err = give(all, &all->items[i]);
        fc_buf_finish(&all->items[i].content);
    }
    fc_buf_clear(&all->texts);
    all->count = 0;
    all->bytes = 0;
    return err;
}

static enum fc_err add(void *ctx, const struct fc_message_entry *entry)
{
    struct gathering *all = ctx;
    struct fc_span key = entry->entry.key, media_type = entry->entry.media_type;
    if (all->wanted->is_wanted && !all->wanted->is_wanted(entry))
        return FC_OK;
    all->key_hashes[all->count] = entry->entry.key_hash;
    all->items[all->count++] = (struct item){
        .entry = *entry, .key = all->texts.len, .media_type = all->texts.len + key.len};
    fc_buf_append(&all->texts, key.data, key.len);
    fc_buf_append(&all->texts, media_type.data, media_type.len);
    all->bytes += entry->entry.size;
    if (fc_buf_check(&all->texts) != FC_OK)
        return FC_E_NOMEM;
    return all->count == SLICE_ENTRIES || all->bytes >= SLICE_BYTES ? give_slice(all) : FC_OK;
}

enum fc_err fc_client_documents(struct fc_client *client, const struct fc_client_documents *wanted)
{
    struct gathering *all = calloc(1, sizeof *all);
    if (!all)
        return FC_E_NOMEM;
    all->client = client;
    all->wanted = wanted;
    enum fc_err err = fc_client_entries(client, wanted->participant, add, all);
    if (err == FC_OK)
        err = give_slice(all);
    fc_buf_finish(&all->texts);
    free(all);
    return err;
}
