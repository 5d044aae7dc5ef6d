#include "store/derived/strays/listing.h"

#include "store/core/record/part.h"
#include "store/derived/strays/check.h"

struct listing {
    struct fc_stray_check check;
    struct fc_hash *last;
    enum fc_err (*each)(void *ctx, const struct fc_entry *entry);
    void *ctx;
};

static enum fc_err pass_if_listed(void *ctx, const struct fc_entry *entry)
{
    struct listing *listing = ctx;
    bool is_listed = true;
    enum fc_err err = FC_OK;
    /* A part is listed only if it is a stray. */
    if (fc_part_is(entry->key))
        err = fc_stray_check_part(&listing->check, entry, &is_listed);
    if (err == FC_OK && is_listed)
        err = listing->each(listing->ctx, entry);
    if (err == FC_OK)
        *listing->last = entry->key_hash;
    return err;
}

enum fc_err fc_listing_entries(struct fc_replica *replica, const struct fc_hash *participant,
                               const struct fc_hash *after, struct fc_hash *last,
                               enum fc_err (*each)(void *ctx, const struct fc_entry *entry),
                               void *ctx)
{
    struct fc_strays_budget budget = fc_strays_full_budget();
    struct listing listing = {
        .check = {.replica = replica, .participant = participant, .budget = &budget},
        .last = last,
        .each = each,
        .ctx = ctx};
    const enum fc_err err =
        fc_replica_entries_all(replica, participant, after, pass_if_listed, &listing);
    fc_stray_check_finish(&listing.check);
    return err;
}
