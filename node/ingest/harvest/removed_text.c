#include "node/ingest/harvest/removed_text.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "node/control/cli/rules/rules_client.h"
#include "node/ingest/harvest/internal.h"
#include "store/util/os/file.h"
#include "store/util/sorted.h"

static const char list_file[] = "published";
static const char removed_mark[] = "pages/removed";
static const char publishing_mark[] = "pages/publishing";

/* The list file is the participant's ID, followed by these in order of key hash. */
struct item {
    struct fc_hash key_hash;
    struct fc_hash commitment; /* zero: the feed has no such entry */
    uint8_t taken_down; /* some version was taken down, and the source's history may keep it */
};

static_assert(sizeof(struct item) == 2 * sizeof(struct fc_hash) + 1, "stored without padding");

/* The state of one comparison of the list file with the feed. */
struct review {
    const struct fc_home *home;
    struct fc_client *client;
    const char *name;
    struct fc_hash participant; /* zero: not known yet */
    struct fc_buf file;
    struct item *items; /* within `file` */
    size_t count;
    /* What the feed now has for an item. `withheld` means that the node refuses its content, and
     * `blocked` that a block is in force for its key. */
    struct feed_entry {
        struct fc_hash commitment;
        bool withheld, blocked;
    } *feed_entries; /* for each item */
    bool removed;    /* the stored pages may hold removed text */
};

/* Creates one of the marker files, or removes it if `set` is false. */
static enum fc_err set_mark(const struct review *review, const char *mark, bool set)
{
    char *path = fc_source_path(review->home, review->name, mark);
    enum fc_err err = path ? FC_OK : FC_E_NOMEM;
    if (path && set)
        err = fc_file_write(path, fc_span("", 0), 0600, false);
    else if (path && unlink(path) != 0 && errno != ENOENT)
        err = fc_file_error(errno);
    free(path);
    return err;
}

/* Whether a marker file exists. If memory runs out, the answer is the cautious one: true. */
static bool has_mark(const struct review *review, const char *mark)
{
    char *path = fc_source_path(review->home, review->name, mark);
    bool exists = !path || access(path, F_OK) == 0;
    free(path);
    return exists;
}

/* Points `items` into the file's buffer. Call it again whenever the buffer has grown. */
static void locate_items(struct review *review)
{
    review->items = (struct item *)(review->file.data + sizeof review->participant);
    review->count = (review->file.len - sizeof review->participant) / sizeof *review->items;
}

static struct item *find_item(const struct review *review, const struct fc_hash *key_hash)
{
    return bsearch(key_hash, review->items, review->count, sizeof *review->items,
                   fc_compare_hashes);
}

/* Reads the list into `review->file`. If the participant is not known yet, it is taken from the
 * list. A missing or damaged list, or that of another feed, reads as empty. */
static enum fc_err read_list(struct review *review)
{
    const size_t header = sizeof review->participant;
    struct fc_buf *file = &review->file;
    char *path = fc_source_path(review->home, review->name, list_file);
    enum fc_err err = path ? fc_file_read(path, INT32_MAX, file) : FC_E_NOMEM;
    free(path);
    if (err != FC_OK && err != FC_E_MISSING)
        return err;

    bool valid = file->len >= header && (file->len - header) % sizeof(struct item) == 0;
    if (valid && fc_hash_is_zero(&review->participant))
        memcpy(&review->participant, file->data, header);
    if (!valid || memcmp(&review->participant, file->data, header) != 0) {
        fc_buf_clear(file);
        fc_buf_append(file, &review->participant, header);
    }
    return fc_buf_check(file);
}

/* Adds an item for each key that has none. Unless the keys are `just_published`, such a key was
 * published by an earlier release. What has happened to its entry since then is unknown, so it
 * counts as removed. */
static enum fc_err add_keys(struct review *review, const struct fc_harvest_keys *keys,
                            bool just_published)
{
    struct fc_buf added = {};
    locate_items(review);
    for (size_t i = 0; i < keys->count; i++) {
        const struct item item = {.key_hash = keys->list[i]};
        if (!find_item(review, &item.key_hash))
            fc_buf_append(&added, &item, sizeof item);
    }

    review->removed = added.len > 0 && !just_published;
    if (added.len > 0)
        fc_buf_append(&review->file, added.data, added.len);
    bool failed = added.failed || review->file.failed;
    fc_buf_finish(&added);
    if (failed)
        return FC_E_NOMEM;
    locate_items(review);
    qsort(review->items, review->count, sizeof *review->items, fc_compare_hashes);
    return FC_OK;
}

static enum fc_err record_entry(void *ctx, const struct fc_message_entry *message)
{
    struct review *review = ctx;
    const struct item *item = find_item(review, &message->entry.key_hash);
    if (item)
        review->feed_entries[item - review->items] =
            (struct feed_entry){.commitment = message->entry.commitment,
                                .withheld = message->entry.state == FC_CONTENT_REFUSED};
    return FC_OK;
}

static enum fc_err record_block(void *ctx, const struct fc_json_value *block)
{
    struct review *review = ctx;
    const struct fc_hash key_hash = fc_json_hash_of(block, "key_hash");
    const struct item *item = find_item(review, &key_hash);
    if (item && !fc_json_bool_of(block, "lifted"))
        review->feed_entries[item - review->items].blocked = true;
    return FC_OK;
}

/* Brings the items up to date with the feed. Sets `review->removed` if an entry was changed,
 * deleted, blocked or taken down. */
static enum fc_err compare_with_feed(struct review *review)
{
    review->feed_entries = calloc(review->count + 1, sizeof *review->feed_entries);
    if (!review->feed_entries)
        return FC_E_NOMEM;
    enum fc_err err = fc_client_entries(review->client, &review->participant, record_entry, review);
    if (err == FC_OK || err == FC_E_MISSING) /* nothing was published yet */
        err = fc_client_blocks(review->client, &review->participant, false, record_block, review);

    for (size_t i = 0; i < review->count && err == FC_OK; i++) {
        struct item *item = &review->items[i];
        const struct feed_entry *feed_entry = &review->feed_entries[i];
        bool changed = !fc_hash_is_zero(&item->commitment) &&
                       !fc_hash_eq(&item->commitment, &feed_entry->commitment);
        /* Content that is withheld without a block was taken down. */
        if (feed_entry->withheld && !feed_entry->blocked)
            item->taken_down = 1;
        review->removed = review->removed || changed || feed_entry->blocked || item->taken_down;
        item->commitment = feed_entry->commitment;
    }
    return err;
}

/* Adds `keys` to the list file, compares the list with the feed, and sets the "removed" mark if
 * necessary. The mark is written before the list, because the new list no longer shows what was
 * removed. */
static enum fc_err update_list(struct review *review, const struct fc_harvest_keys *keys,
                               bool just_published)
{
    char *path = fc_source_path(review->home, review->name, list_file);
    enum fc_err err = path ? read_list(review) : FC_E_NOMEM;
    bool knows_feed = !fc_hash_is_zero(&review->participant);
    if (err == FC_OK)
        err = add_keys(review, keys, just_published);
    if (err == FC_OK && knows_feed)
        err = compare_with_feed(review);
    if (err == FC_OK && review->removed)
        err = set_mark(review, removed_mark, true);
    if (err == FC_OK && knows_feed)
        err = fc_file_write(path, fc_buf_span(&review->file), 0600, false);
    fc_buf_finish(&review->file);
    free(review->feed_entries);
    free(path);
    return err;
}

static struct review review_of(const struct fc_publisher *publisher, const char *name)
{
    return (struct review){.home = publisher->home,
                           .client = publisher->client,
                           .name = name,
                           .participant = publisher->participant};
}

enum fc_err fc_removed_text_begin(const struct fc_publisher *publisher, const char *name,
                                  const struct fc_harvest_keys *keys, bool keeps_pages)
{
    struct review review = review_of(publisher, name);
    enum fc_err err = keeps_pages ? update_list(&review, keys, false) : FC_OK;
    /* A leftover mark means that the last harvest was interrupted, so its entries were not
     * tracked. */
    if (err == FC_OK && has_mark(&review, publishing_mark))
        err = set_mark(&review, removed_mark, true);
    if (err != FC_OK)
        return err;
    return set_mark(&review, publishing_mark, true);
}

enum fc_err fc_removed_text_end(const struct fc_publisher *publisher, const char *name,
                                const struct fc_harvest_keys *keys, bool keeps_pages)
{
    struct review review = review_of(publisher, name);
    enum fc_err err = update_list(&review, keys, true);
    if (err == FC_OK && !keeps_pages)
        err = set_mark(&review, removed_mark, false);
    if (err != FC_OK)
        return err;
    return set_mark(&review, publishing_mark, false);
}

bool fc_removed_text_in_pages(const struct fc_home *home, struct fc_client *client,
                              const char *name)
{
    struct review review = {.home = home, .client = client, .name = name};
    struct fc_harvest_keys keys = {};
    struct fc_source source;
    enum fc_err err = fc_source_find(home, name, &source);
    if (err == FC_OK)
        err = fc_source_keys_load_file(home, name, FC_SOURCE_KEYS, &keys);
    if (err == FC_OK)
        err = update_list(&review, &keys, false);
    free(keys.list);
    return err != FC_OK || has_mark(&review, removed_mark) || has_mark(&review, publishing_mark);
}
