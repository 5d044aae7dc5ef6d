#include "node/cmd/catalogue/export/holders.h"

#include <stdlib.h>

#include "store/util/list.h"

enum { ASKED_ALONE = 200 }; /* individual lookups before all keys are loaded */

#define SEVERAL UINT32_MAX
struct fc_holding {
    uint8_t key[16]; /* hash prefix, long enough to be unique */
    uint32_t feed;   /* or SEVERAL */
};

static int by_key(const void *a, const void *b)
{
    const struct fc_holding *x = a, *y = b;
    return memcmp(x->key, y->key, sizeof x->key);
}

static enum fc_err add_entry(void *ctx, const struct fc_message_entry *entry)
{
    struct fc_holders *holders = ctx;
    if (!holders->counts(entry))
        return FC_OK;
    if (!fc_list_room(holders->list, holders->count, holders->cap))
        return FC_E_NOMEM;
    struct fc_holding *holding = &holders->list[holders->count++];
    memcpy(holding->key, entry->entry.key_hash.b, sizeof holding->key);
    holding->feed = (uint32_t)holders->feed_count - 1;
    return FC_OK;
}

static enum fc_err add_feed(void *ctx, const struct fc_message_participant *participant)
{
    struct fc_holders *holders = ctx;
    struct fc_hash id = participant->id;
    if (participant->feed.version == 0)
        return FC_OK;
    if (!fc_list_room_of(holders->feeds, holders->feed_count))
        return FC_E_NOMEM;
    holders->feeds[holders->feed_count++] = id;
    return fc_client_entries(holders->client, &id, add_entry, holders);
}

static enum fc_err learn(struct fc_holders *holders)
{
    size_t kept = 0;
    enum fc_err err = fc_client_participants(holders->client, add_feed, holders);
    if (holders->count > 1)
        qsort(holders->list, holders->count, sizeof *holders->list, by_key);
    for (size_t i = 0; i < holders->count; i++)
        if (kept > 0 && by_key(&holders->list[kept - 1], &holders->list[i]) == 0)
            holders->list[kept - 1].feed = SEVERAL;
        else
            holders->list[kept++] = holders->list[i];
    holders->count = kept;
    return err;
}

enum fc_err fc_holders_find(struct fc_holders *holders, struct fc_span key,
                            struct fc_hash *participant)
{
    struct fc_holding sought;
    struct fc_hash key_hash = fc_key_hash(key);
    if (holders->asked < ASKED_ALONE) {
        holders->asked++;
        return FC_E_AGAIN;
    }
    enum fc_err err = holders->asked == ASKED_ALONE ? learn(holders) : FC_OK;
    if (err != FC_OK)
        return err;
    holders->asked = ASKED_ALONE + 1;
    memcpy(sought.key, key_hash.b, sizeof sought.key);
    const struct fc_holding *found =
        holders->count > 0
            ? bsearch(&sought, holders->list, holders->count, sizeof *holders->list, by_key)
            : NULL;
    if (!found)
        return FC_E_MISSING;
    if (found->feed == SEVERAL)
        return FC_E_AGAIN;
    *participant = holders->feeds[found->feed];
    return FC_OK;
}

void fc_holders_finish(struct fc_holders *holders)
{
    free(holders->feeds);
    free(holders->list);
    *holders = (struct fc_holders){0};
}
