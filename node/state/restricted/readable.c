#include "node/state/restricted/readable.h"

#include <stdlib.h>

#include "node/state/restricted/opened_links.h"
#include "store/derived/changelog/precedence.h"

/* A view lags behind the public replica, so its copy of an offer counts only if
 * fc_opened_find_outer finds the encrypted entry there, unchanged and not hidden. */
enum fc_err fc_readable_entry(const struct fc_readable *readable, const struct fc_hash *participant,
                              const struct fc_hash *key_hash, struct fc_buf *entry_buf,
                              struct fc_entry *entry, struct fc_replica **from)
{
    *from = readable->replica;
    enum fc_err err = fc_replica_entry(*from, participant, key_hash, entry_buf, entry);
    for (size_t i = 0; i < readable->view_count && err == FC_E_MISSING; i++) {
        struct fc_hash outer_hash;
        err = fc_opened_find_outer(readable->views[i], readable->replica, participant, key_hash,
                                   &outer_hash);
        if (err == FC_OK) {
            *from = readable->views[i];
            err = fc_replica_entry(*from, participant, key_hash, entry_buf, entry);
        }
    }
    return err;
}

enum fc_err fc_readable_holders(const struct fc_readable *readable, const struct fc_hash *key_hash,
                                fc_readable_holder_fn *each, void *ctx)
{
    struct fc_precedence_list holders = {.ledger = fc_replica_ledger(readable->replica)};
    struct fc_buf entry_buf = {};
    enum fc_err err = fc_precedence_list_add(&holders, readable->replica, key_hash);
    for (size_t i = 0; i < readable->view_count && err == FC_OK; i++)
        err = fc_precedence_list_add(&holders, readable->views[i], key_hash);

    for (size_t i = 0; i < holders.count && err == FC_OK; i++) {
        const struct fc_hash *participant = &holders.list[i].participant;
        struct fc_replica *from;
        struct fc_entry entry;
        /* A participant that was found in several replicas is visited once. */
        if (i > 0 && fc_hash_eq(participant, &holders.list[i - 1].participant))
            continue;
        fc_buf_clear(&entry_buf);
        err = fc_readable_entry(readable, participant, key_hash, &entry_buf, &entry, &from);
        if (err == FC_OK)
            err = each(ctx, from, participant, &entry);
        else if (err == FC_E_MISSING)
            err = FC_OK;
    }
    fc_buf_finish(&entry_buf);
    free(holders.list);
    return err;
}

/* -- restricted offers ------------------------------------------------------------------------- */

/* Stops the listing at the first entry, with FC_E_KNOWN. */
static enum fc_err copy_first_key_hash(void *ctx, const struct fc_entry *entry)
{
    *(struct fc_hash *)ctx = entry->key_hash;
    return FC_E_KNOWN;
}

enum fc_err fc_readable_next_restricted(const struct fc_readable *readable,
                                        const struct fc_hash *participant,
                                        const struct fc_hash *after, struct fc_hash *next)
{
    bool found = false;
    for (size_t i = 0; i < readable->view_count; i++) {
        struct fc_hash first;
        enum fc_err err =
            fc_replica_entries(readable->views[i], participant, after, copy_first_key_hash, &first);
        /* FC_OK means that the callback never ran, so this view has no further entry. */
        if (err == FC_OK || err == FC_E_MISSING)
            continue;
        if (err != FC_E_KNOWN)
            return err;
        if (!found || fc_hash_cmp(&first, next) < 0)
            *next = first;
        found = true;
    }
    return found ? FC_OK : FC_E_MISSING;
}

enum fc_err fc_readable_encrypted(const struct fc_readable *readable, struct fc_replica *from,
                                  const struct fc_hash *participant, const struct fc_hash *key_hash,
                                  struct fc_buf *entry_buf, struct fc_entry *encrypted)
{
    struct fc_hash outer_hash;
    enum fc_err err =
        fc_opened_find_outer(from, readable->replica, participant, key_hash, &outer_hash);
    if (err != FC_OK)
        return err;
    return fc_replica_entry(readable->replica, participant, &outer_hash, entry_buf, encrypted);
}

bool fc_readable_decrypted(const struct fc_readable *readable, const struct fc_hash *participant,
                           const struct fc_hash *encrypted_hash, struct fc_hash *key_hash)
{
    for (size_t i = 0; i < readable->view_count; i++) {
        struct fc_replica *view = readable->views[i];
        struct fc_hash outer_hash;
        /* Map the key and then map it back, to check that the view's copy is current. */
        if (fc_opened_find_shown_key(view, participant, encrypted_hash, key_hash) == FC_OK &&
            fc_opened_find_outer(view, readable->replica, participant, key_hash, &outer_hash) ==
                FC_OK &&
            fc_hash_eq(&outer_hash, encrypted_hash))
            return true;
    }
    return false;
}

enum fc_err fc_readable_search(const struct fc_readable *readable, const struct fc_query *query,
                               struct fc_query_result **result)
{
    return fc_query_run_with(readable->replica, readable->views, readable->view_count, query,
                             result);
}
