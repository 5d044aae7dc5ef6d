#include "node/ingest/harvest/manual_deletions.h"

#include <stdlib.h>

#include "node/control/cli/client_restricted.h"
#include "node/ingest/harvest/internal.h"

/* Whether the feed has all that the source's last harvest left in it, unless that was deleted. A
 * restore or a recovery can lose entries too. */
static bool feed_has_continued(const struct fc_manual_deletion_search *search)
{
    const struct fc_source *source = search->source;
    if (search->feed_version == 0 || source->restored.needs_check)
        return false;
    /* The state from release 0.7 or earlier has no version, and no list of unpublished keys. */
    if (source->feed_version == 0)
        return source->last_good_ms > 0 && source->counts.failed == 0 && !source->text[0];
    return search->feed_version >= source->feed_version &&
           fc_version_incarnation(search->feed_version) ==
               fc_version_incarnation(source->feed_version);
}

/* Keeps the keys that `others` lacks. */
static void subtract(struct fc_harvest_keys *keys, const struct fc_harvest_keys *others)
{
    size_t kept = 0;
    for (size_t i = 0; i < keys->count; i++)
        if (!fc_harvest_keys_have(others, &keys->list[i]))
            keys->list[kept++] = keys->list[i];
    keys->count = kept;
}

static enum fc_err load(const struct fc_home *home, const char *source, const char *file,
                        struct fc_harvest_keys *keys)
{
    const enum fc_err err = fc_source_keys_load_file(home, source, file, keys);
    fc_harvest_keys_sort(keys);
    return err;
}

enum fc_err fc_manual_deletions_find(const struct fc_manual_deletion_search *search,
                                     struct fc_manual_deletions *out)
{
    const char *name = search->source->name;
    const bool may_infer = !search->restores_deleted && feed_has_continued(search);
    struct fc_manual_deletions found = {};
    enum fc_err err = load(search->home, name, FC_SOURCE_UNPUBLISHED_KEYS, &out->unpublished);
    if (err == FC_OK && !search->restores_deleted)
        err = load(search->home, name, FC_SOURCE_DELETED_KEYS, &out->deleted);
    subtract(&out->unpublished, search->present);
    subtract(&out->deleted, search->present);

    for (size_t i = 0; i < search->wanted->count && err == FC_OK; i++) {
        const struct fc_hash *key = &search->wanted->list[i];
        if (fc_harvest_keys_have(search->present, key) || fc_harvest_keys_have(&out->deleted, key))
            continue;
        const bool is_own = fc_harvest_keys_have(search->own_public, key) ||
                            fc_harvest_keys_have(search->own_restricted, key);
        const bool is_deleted =
            may_infer && is_own && !fc_harvest_keys_have(&out->unpublished, key);
        err = fc_harvest_keys_add(is_deleted ? &found.deleted : &found.unpublished, key);
    }
    if (err == FC_OK)
        err = fc_harvest_keys_merge(&out->deleted, &found.deleted);
    if (err == FC_OK)
        err = fc_harvest_keys_merge(&out->unpublished, &found.unpublished);
    fc_manual_deletions_finish(&found);
    return err;
}

enum fc_err fc_manual_deletions_save(const struct fc_home *home, const char *source,
                                     const struct fc_manual_deletions *deletions)
{
    const enum fc_err err =
        fc_source_keys_save_or_remove(home, source, FC_SOURCE_DELETED_KEYS, &deletions->deleted);
    if (err != FC_OK)
        return err;
    return fc_source_keys_save_or_remove(home, source, FC_SOURCE_UNPUBLISHED_KEYS,
                                         &deletions->unpublished);
}

static enum fc_err add_public(void *keys, const struct fc_message_entry *entry)
{
    return fc_harvest_keys_add(keys, &entry->entry.key_hash);
}

static enum fc_err add_restricted(void *keys, const struct fc_own_offer *offer)
{
    return add_public(keys, &offer->entry);
}

static enum fc_err subtract_feed(const struct fc_publisher *publisher, struct fc_harvest_keys *keys)
{
    struct fc_harvest_keys feed = {};
    enum fc_err err =
        fc_client_entries(publisher->client, &publisher->participant, add_public, &feed);
    if (err == FC_OK)
        err =
            fc_client_own_offers(publisher->client, &publisher->participant, add_restricted, &feed);
    fc_harvest_keys_sort(&feed);
    subtract(keys, &feed);
    free(feed.list);
    /* The feed is empty, or the node has no reading key. */
    return err == FC_E_MISSING || err == FC_E_DENIED ? FC_OK : err;
}

enum fc_err fc_manual_deletions_end(const struct fc_publisher *publisher, struct fc_source *source,
                                    const struct fc_harvest_keys *moved)
{
    struct fc_harvest_keys unpublished = {};
    struct fc_message_participant participant;
    enum fc_err err = load(publisher->home, source->name, FC_SOURCE_UNPUBLISHED_KEYS, &unpublished);
    if (err == FC_OK)
        err = fc_harvest_keys_merge(&unpublished, moved);
    if (err == FC_OK && unpublished.count > 0)
        err = subtract_feed(publisher, &unpublished);
    if (err == FC_OK)
        err = fc_source_keys_save_or_remove(publisher->home, source->name,
                                            FC_SOURCE_UNPUBLISHED_KEYS, &unpublished);
    if (err == FC_OK)
        err = fc_client_participant(publisher->client, &publisher->participant, &participant);
    if (err == FC_OK)
        source->feed_version = participant.feed.version;
    free(unpublished.list);
    return err;
}

void fc_manual_deletions_finish(struct fc_manual_deletions *deletions)
{
    free(deletions->deleted.list);
    free(deletions->unpublished.list);
    *deletions = (struct fc_manual_deletions){};
}
