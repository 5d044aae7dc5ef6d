#include "net/session/holding.h"

#include <stdlib.h>
#include <string.h>

#include "store/core/ledger/frozen.h"
#include "store/core/ledger/traits.h"
#include "store/util/list.h"
#include "store/util/sorted.h"

enum { VERSION_AT = FC_HOLDING_TAG_BYTES, HASH_AT = VERSION_AT + 8 };

struct fc_riblt_item fc_holding_record(const struct fc_sip_key *key, const struct fc_hash *hash)
{
    struct fc_sip128 sip = fc_sip128(key, fc_span(hash->b, sizeof hash->b));
    struct fc_riblt_item item;
    memcpy(item.b, sip.b, sizeof item.b);
    return item;
}

struct fc_riblt_item fc_holding_head(const struct fc_sip_key *key,
                                     const struct fc_hash *participant, fc_version version,
                                     const struct fc_hash *hash)
{
    struct fc_riblt_item item = fc_holding_record(key, participant);
    fc_put_be64(item.b + VERSION_AT, version);
    item.b[HASH_AT] ^= hash->b[0];
    item.b[HASH_AT + 1] ^= hash->b[1];
    return item;
}

int fc_holding_compare(const void *a, const void *b)
{
    return memcmp(a, b, sizeof(struct fc_riblt_item));
}

static int compare_tags(const struct fc_riblt_item *a, const struct fc_riblt_item *b)
{
    return memcmp(a->b, b->b, FC_HOLDING_TAG_BYTES);
}

static fc_version version_of(const struct fc_riblt_item *item)
{
    return fc_get_be64(item->b + VERSION_AT);
}

bool fc_holding_covers(const struct fc_riblt_item *newer, const struct fc_riblt_item *item)
{
    return fc_holding_compare(newer, item) == 0 ||
           (compare_tags(newer, item) == 0 && version_of(newer) >= version_of(item));
}

struct walk {
    const struct fc_sip_key *key;
    const struct fc_ledger *ledger;
    enum fc_err (*each)(void *ctx, const struct fc_held_item *held);
    void *ctx;
};

/* Of a contested feed nodes hold different heads for good; but if a revocation names one, that one
 * comes to be held by all, who have to be told of it. */
static bool is_unsaid(const struct fc_ledger *ledger, const struct fc_held_head *feed)
{
    struct fc_freeze freeze;
    return (fc_ledger_traits(ledger, &feed->participant) & FC_TRAIT_EVIDENCE) &&
           fc_ledger_contested(ledger, &feed->participant, fc_version_incarnation(feed->version)) &&
           !(fc_frozen_by(ledger, &feed->participant, feed->version, &freeze) &&
             fc_frozen_names(&freeze, &feed->head_hash));
}

static enum fc_err walk_feed(void *ctx, const struct fc_held_head *feed)
{
    const struct walk *walk = ctx;
    if (feed->version == 0)
        return FC_OK;
    static const struct fc_hash none;
    bool unsaid = is_unsaid(walk->ledger, feed);
    struct fc_held_item held = {.item = fc_holding_head(walk->key, &feed->participant,
                                                        unsaid ? 0 : feed->version,
                                                        unsaid ? &none : &feed->head_hash),
                                .feed = feed};
    return walk->each(walk->ctx, &held);
}

/* Records are scattered in memory, so several are fetched before the first is hashed. */
enum { RECORDS_AT_ONCE = 64 };

static enum fc_err walk_records(const struct walk *walk, size_t first, size_t count)
{
    const struct fc_held *records[RECORDS_AT_ONCE];
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < count; i++) {
        records[i] = fc_ledger_record_at(walk->ledger, first + i);
        __builtin_prefetch(&records[i]->record.type);
        __builtin_prefetch(&records[i]->record.hash);
        __builtin_prefetch(&records[i]->record.hash.b[sizeof(struct fc_hash) - 1]);
    }
    for (size_t i = 0; i < count && err == FC_OK; i++) {
        struct fc_held_item held = {.item = fc_holding_record(walk->key, &records[i]->record.hash),
                                    .record = records[i]};
        err = walk->each(walk->ctx, &held);
    }
    return err;
}

enum fc_err fc_holding_each(struct fc_replica *replica, const struct fc_sip_key *key,
                            enum fc_err (*each)(void *ctx, const struct fc_held_item *held),
                            void *ctx)
{
    const struct fc_ledger *ledger = fc_replica_ledger(replica);
    struct walk walk = {key, ledger, each, ctx};
    enum fc_err err = fc_replica_heads_each(replica, walk_feed, &walk);
    size_t count = fc_ledger_record_count(ledger);
    for (size_t i = 0; i < count && err == FC_OK; i += RECORDS_AT_ONCE)
        err = walk_records(&walk, i, count - i < RECORDS_AT_ONCE ? count - i : RECORDS_AT_ONCE);
    return err;
}

struct fc_holding_frozen {
    uint32_t place; /* of the head's item */
    struct fc_freeze freeze;
    struct fc_hash head;
};

static enum fc_err add_frozen(struct fc_holding *holding, const struct fc_freeze *freeze,
                              const struct fc_held_head *feed)
{
    if (!fc_list_room_of(holding->frozen, holding->frozen_count))
        return FC_E_NOMEM;
    holding->frozen[holding->frozen_count++] =
        (struct fc_holding_frozen){holding->count, *freeze, feed->head_hash};
    return FC_OK;
}

/* A peer still holds the feed until the removal has reached it and counts there. */
static enum fc_err add_removed(struct fc_holding *holding, const struct fc_ledger *ledger,
                               const struct fc_sip_key *key, const struct fc_held *record)
{
    const struct fc_hash *id = &record->revocation.participant;
    struct fc_participant who;
    if (record->revocation.mode != FC_REVOKE_REMOVE ||
        fc_ledger_participant(ledger, id, &who) != FC_OK || who.revocation != record)
        return FC_OK;
    if (!fc_list_room_of(holding->removed, holding->removed_count))
        return FC_E_NOMEM;
    holding->removed[holding->removed_count++] =
        fc_holding_record(key, id); /* begins with the tag */
    return FC_OK;
}

struct making {
    struct fc_holding *holding;
    const struct fc_ledger *ledger;
    const struct fc_sip_key *key;
};

/* Spares most feeds the search among all participants. */
static bool may_be_frozen(const struct fc_ledger *ledger, const struct fc_held_head *feed)
{
    return fc_version_incarnation(feed->version) != 1 ||
           (fc_ledger_traits(ledger, &feed->participant) &
            (FC_TRAIT_REVOCATION | FC_TRAIT_RECOVERED));
}

static enum fc_err add(void *ctx, const struct fc_held_item *held)
{
    struct making *making = ctx;
    struct fc_holding *holding = making->holding;
    struct fc_freeze freeze;
    bool frozen =
        held->feed && may_be_frozen(making->ledger, held->feed) &&
        fc_frozen_by(making->ledger, &held->feed->participant, held->feed->version, &freeze);
    if (!fc_list_room(holding->items, holding->count, holding->cap))
        return FC_E_NOMEM;
    enum fc_err err = frozen ? add_frozen(holding, &freeze, held->feed) : FC_OK;
    if (held->record && held->record->record.type == FC_RECORD_REVOCATION)
        err = add_removed(holding, making->ledger, making->key, held->record);
    holding->items[holding->count++] = held->item;
    holding->heads += held->feed != NULL;
    return err;
}

enum fc_err fc_holding_make(struct fc_replica *replica, const struct fc_sip_key *key,
                            struct fc_holding *out)
{
    *out = (struct fc_holding){0};
    struct making making = {out, fc_replica_ledger(replica), key};
    return fc_holding_each(replica, key, add, &making);
}

void fc_holding_finish(struct fc_holding *holding)
{
    free(holding->items);
    free(holding->frozen);
    free(holding->removed);
    *holding = (struct fc_holding){0};
}

static uint32_t first_of_tag(const struct fc_riblt_item *items, uint32_t count,
                             const struct fc_riblt_item *item)
{
    return (uint32_t)fc_lower_bound(i, count, compare_tags(&items[i], item) < 0);
}

/* Whether theirs is no better than the head held here, both of one feed. */
static bool is_settled(const struct fc_riblt_item *own, const struct fc_riblt_item *theirs,
                       const struct fc_holding_frozen *frozen)
{
    if (!frozen || version_of(own) == 0) /* a contested feed shows no version */
        return version_of(own) > version_of(theirs);
    const uint8_t *named = frozen->freeze.last_head.b, *head = frozen->head.b;
    bool can_be = !fc_hash_is_zero(&frozen->freeze.last_head);
    for (int i = 0; i < 2; i++) /* the tag's SipHash is in both, and cancels out */
        can_be = can_be && (theirs->b[HASH_AT + i] ^ own->b[HASH_AT + i] ^ head[i]) == named[i];
    return !fc_frozen_prefers(
        &frozen->freeze, (struct fc_frozen_head){version_of(theirs), can_be},
        (struct fc_frozen_head){version_of(own), fc_frozen_names(&frozen->freeze, &frozen->head)});
}

uint32_t fc_holding_lacking(const struct fc_holding *holding, struct fc_riblt_item *items,
                            uint32_t count, uint32_t *here, enum fc_err *err)
{
    uint8_t *settled = calloc(count ? count : 1, 1);
    uint32_t kept = 0;
    *here = 0;
    *err = settled ? FC_OK : FC_E_NOMEM;
    if (!settled)
        return 0;
    if (count != 0)
        qsort(items, count, sizeof *items, fc_holding_compare);
    uint32_t next = 0; /* of the frozen */
    for (uint32_t i = 0; i < holding->count && count != 0; i++) {
        const struct fc_riblt_item *own = &holding->items[i];
        bool is_frozen = next < holding->frozen_count && holding->frozen[next].place == i;
        const struct fc_holding_frozen *frozen = is_frozen ? &holding->frozen[next++] : NULL;
        for (uint32_t j = first_of_tag(items, count, own);
             j < count && compare_tags(&items[j], own) == 0; j++) {
            bool same = fc_holding_compare(&items[j], own) == 0;
            *here += same;
            if (same || (i < holding->heads && is_settled(own, &items[j], frozen)))
                settled[j] = 1;
        }
    }
    for (uint32_t i = 0; i < holding->removed_count && count != 0; i++)
        for (uint32_t j = first_of_tag(items, count, &holding->removed[i]);
             j < count && compare_tags(&items[j], &holding->removed[i]) == 0; j++)
            settled[j] = 1;
    for (uint32_t i = 0; i < count; i++)
        if (!settled[i])
            items[kept++] = items[i];
    free(settled);
    return kept;
}

void fc_holding_put_heads_last(struct fc_riblt_item *items, uint32_t count)
{
    uint32_t others = 0;
    for (uint32_t i = 0; i < count; i++) {
        const struct fc_riblt_item item = items[i];
        const fc_version version = fc_get_be64(item.b + VERSION_AT);
        if (fc_version_incarnation(version) <= UINT8_MAX && fc_version_seq(version) <= UINT32_MAX)
            continue;
        items[i] = items[others];
        items[others++] = item;
    }
}

struct showing {
    struct fc_replica *replica;
    const struct fc_shown *shown;
};

/* Peers hold back a head that is dated ahead, so none can show it. */
static enum fc_err find_shown(void *ctx, const struct fc_held_item *held)
{
    const struct showing *showing = ctx;
    const struct fc_shown *shown = showing->shown;
    struct fc_feed feed;
    if (!held->feed)
        return FC_OK;
    enum fc_err err = fc_replica_feed(showing->replica, &held->feed->participant, &feed);
    if (err != FC_OK)
        return err;
    if (feed.time_ms > shown->now_ms ||
        (feed.accepted_ms > shown->accepted_ms && feed.accepted_ms <= shown->now_ms))
        return FC_OK;
    bool has_same = false;
    for (uint32_t i = first_of_tag(shown->items, shown->count, &held->item);
         i < shown->count && compare_tags(&shown->items[i], &held->item) == 0; i++) {
        if (version_of(&shown->items[i]) > version_of(&held->item))
            return FC_OK;
        has_same = has_same || fc_holding_compare(&shown->items[i], &held->item) == 0;
    }
    return has_same == shown->listed ? FC_OK : FC_E_MISSING;
}

bool fc_holding_is_shown(struct fc_replica *replica, const struct fc_shown *shown)
{
    struct showing showing = {replica, shown};
    qsort(shown->items, shown->count, sizeof *shown->items, fc_holding_compare);
    return fc_holding_each(replica, shown->key, find_shown, &showing) == FC_OK;
}
