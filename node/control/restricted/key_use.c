/* Finds out which group keys a feed's offers still use.
 *
 * A group gets a new key whenever a reader loses access, but keeps its older keys for as long as
 * offers are encrypted with them. The keys in question start as candidates for being unused. One
 * scan of the feed removes each offer's key from the candidates, and ends as soon as the answer is
 * known. */
#include <stdlib.h>

#include "node/control/restricted/rewrite.h"

struct search {
    struct fc_group_owner *owner;
    /* The candidates are the first `unused_count` keys. No offer seen so far uses them. */
    struct fc_group_key *keys;
    size_t unused_count;
    size_t stop_at; /* the value of `unused_count` that ends the scan */
    struct fc_buf document;
    bool is_incomplete; /* an offer's document is not here, so any key may be in use */
};

/* Whether a document is withheld by this node alone, and not by a takedown of the governors. Other
 * nodes may then still have it, so its key is still needed. */
static bool is_withheld_only_here(const struct fc_group_owner *owner, const struct fc_entry *entry)
{
    return !fc_ledger_takedown(fc_replica_ledger(owner->context.replica), &owner->participant,
                               &entry->key_hash, &entry->commitment);
}

/* Removes the group key that the offer is encrypted with from the candidates. Returns FC_E_CLOSED
 * to stop the scan once the answer is known. */
static enum fc_err eliminate_offer_key(void *ctx, const struct fc_entry *entry)
{
    struct search *search = ctx;
    if (fc_restricted_kind(entry->key) != FC_RESTRICTED_OFFER)
        return FC_OK;

    struct fc_restricted_place place = {search->owner->participant, entry->key};
    size_t found = 0;
    fc_buf_clear(&search->document);
    enum fc_err err = fc_replica_content(search->owner->context.replica, &place.participant,
                                         &entry->key_hash, &search->document);
    if (err == FC_E_MISSING || err == FC_E_WITHHELD) {
        if (err == FC_E_MISSING || is_withheld_only_here(search->owner, entry))
            search->is_incomplete = true;
        return FC_OK;
    }

    if (err == FC_OK) {
        err = fc_restricted_offer_find_key(fc_buf_span(&search->document), &place, search->keys,
                                           search->unused_count, &found);
    }
    if (err != FC_OK)
        return fc_group_error_is_fatal(err) ? err : FC_OK;
    search->keys[found] = search->keys[--search->unused_count];
    return search->unused_count <= search->stop_at ? FC_E_CLOSED : FC_OK;
}

static enum fc_err scan_offers(struct search *search)
{
    enum fc_err err =
        fc_replica_entries_all(search->owner->context.replica, &search->owner->participant, nullptr,
                               eliminate_offer_key, search);
    fc_buf_finish(&search->document);
    return err == FC_E_CLOSED || err == FC_E_MISSING ? FC_OK : err;
}

static int compare_keys(const void *a, const void *b)
{
    return memcmp(a, b, sizeof(struct fc_group_key));
}

/* Removes from the group those keys that are still candidates after the scan. The candidates must
 * be sorted. The group's current key, keys[0], is always kept. */
static void drop_unused_keys(struct fc_restricted_group *group, const struct search *search)
{
    size_t kept = 1;
    for (size_t i = 1; i < group->key_count; i++) {
        if (!bsearch(&group->keys[i], search->keys, search->unused_count, sizeof *search->keys,
                     compare_keys)) {
            group->keys[kept++] = group->keys[i];
        }
    }
    fc_wipe(group->keys + kept, (group->key_count - kept) * sizeof *group->keys);
    group->key_count = kept;
}

enum fc_err fc_rewrite_drop_unused_keys(struct fc_group_rewrite *rewrite)
{
    struct search search = {.owner = &rewrite->owner};
    size_t count = 0;
    /* The candidates are all keys but the current one, of each group that this delta writes. */
    for (const struct fc_group_draft *draft = rewrite->drafts; draft; draft = draft->next)
        if (draft->is_changed)
            count += draft->group.key_count - 1;
    if (count == 0)
        return FC_OK;

    search.keys = calloc(count, sizeof *search.keys);
    if (!search.keys)
        return FC_E_NOMEM;
    for (const struct fc_group_draft *draft = rewrite->drafts; draft; draft = draft->next)
        for (size_t i = 1; draft->is_changed && i < draft->group.key_count; i++)
            search.keys[search.unused_count++] = draft->group.keys[i];

    enum fc_err err = scan_offers(&search);
    qsort(search.keys, search.unused_count, sizeof *search.keys, compare_keys);
    for (struct fc_group_draft *draft = rewrite->drafts; draft && err == FC_OK; draft = draft->next)
        if (draft->is_changed && !search.is_incomplete)
            drop_unused_keys(&draft->group, &search);

    fc_wipe(search.keys, count * sizeof *search.keys);
    free(search.keys);
    return err;
}

enum fc_err fc_rewrite_group_has_offers(struct fc_group_rewrite *rewrite,
                                        const struct fc_restricted_group *group, bool *has_offers)
{
    size_t bytes = group->key_count * sizeof *group->keys;
    struct search search = {
        .owner = &rewrite->owner,
        .keys = malloc(bytes),
        .unused_count = group->key_count,
        .stop_at = group->key_count - 1, /* one key in use settles it */
    };
    if (!search.keys)
        return FC_E_NOMEM;
    memcpy(search.keys, group->keys, bytes);
    enum fc_err err = scan_offers(&search);
    *has_offers = search.is_incomplete || search.unused_count < group->key_count;
    fc_wipe(search.keys, bytes);
    free(search.keys);
    return err;
}
