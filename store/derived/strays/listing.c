#include "store/derived/strays/listing.h"

#include "store/core/record/part.h"
#include "store/derived/strays/strays.h"
#include "store/util/sorted.h"

struct listing {
    struct fc_replica *replica;
    const struct fc_hash *participant;
    bool knows_strays;    /* they are looked for at the first part, as most pages have none */
    struct fc_buf strays; /* H(key) of each, sorted */
    size_t stray_count;
    enum fc_err (*each)(void *ctx, const struct fc_entry *entry);
    void *ctx;
};

static enum fc_err add_key_hash(void *hashes, const struct fc_entry *entry)
{
    fc_buf_append(hashes, &entry->key_hash, sizeof entry->key_hash);
    return fc_buf_check(hashes);
}

static enum fc_err find_strays(struct listing *listing)
{
    const enum fc_err err = fc_strays_each(listing->replica, listing->participant, fc_span(NULL, 0),
                                           add_key_hash, &listing->strays);
    listing->stray_count =
        fc_sort_unique(listing->strays.data, listing->strays.len / sizeof(struct fc_hash),
                       sizeof(struct fc_hash), fc_compare_hashes);
    listing->knows_strays = true;
    return err;
}

static enum fc_err pass_if_listed(void *ctx, const struct fc_entry *entry)
{
    struct listing *listing = ctx;
    if (!fc_part_is(entry->key))
        return listing->each(listing->ctx, entry);
    const enum fc_err err = listing->knows_strays ? FC_OK : find_strays(listing);
    if (err != FC_OK || listing->stray_count == 0 ||
        !bsearch(&entry->key_hash, listing->strays.data, listing->stray_count,
                 sizeof entry->key_hash, fc_compare_hashes))
        return err;
    return listing->each(listing->ctx, entry);
}

enum fc_err fc_listing_entries(struct fc_replica *replica, const struct fc_hash *participant,
                               const struct fc_hash *after,
                               enum fc_err (*each)(void *ctx, const struct fc_entry *entry),
                               void *ctx)
{
    struct listing listing = {
        .replica = replica, .participant = participant, .each = each, .ctx = ctx};
    const enum fc_err err =
        fc_replica_entries_all(replica, participant, after, pass_if_listed, &listing);
    fc_buf_finish(&listing.strays);
    return err;
}
