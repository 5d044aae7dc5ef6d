/* Computes the ledger's digest, which is a hash over the sorted hashes of its records. There are
 * two caches. The roll (the ledger's state) keeps the digest until a record changes. The ledger
 * keeps the sorted hashes from the first request on, and updates them in place, so that they need
 * not be sorted again. */
#include <stdlib.h>

#include "store/core/ledger/priv.h"
#include "store/util/sorted.h"
#include "store/util/sorted_set.h"

static enum fc_err sort_hashes(const struct roll *roll, struct fc_buf *hashes)
{
    const size_t count = roll->records.count;
    for (size_t i = 0; i < count; i++)
        fc_buf_append(hashes, &roll->records.list[i]->fact->held.record.hash,
                      sizeof(struct fc_hash));
    if (hashes->failed) {
        fc_buf_finish(hashes);
        return FC_E_NOMEM;
    }
    if (count > 0)
        qsort(hashes->data, count, sizeof(struct fc_hash), fc_compare_hashes);
    return FC_OK;
}

static enum fc_err compute_digest(const struct fc_ledger *ledger, struct fc_hash *out)
{
    struct fc_buf temporary = {};
    /* The list is a cache, hence the cast. Snapshots for other threads (`still`) and the
     * simulator's pooled ledgers keep none. */
    struct fc_buf *hashes = ledger->still || ledger->pool
                                ? &temporary
                                : (struct fc_buf *)(uintptr_t)&ledger->sorted_hashes;
    const enum fc_err err = hashes->len == 0 ? sort_hashes(ledger->roll, hashes) : FC_OK;
    if (err == FC_OK)
        *out = fc_hash("fedcat.ledger.1", fc_buf_span(hashes));
    fc_buf_finish(&temporary);
    return err;
}

enum fc_err fc_ledger_digest(const struct fc_ledger *ledger, struct fc_hash *out)
{
    /* The roll, the ledger's state, caches the digest. A snapshot (`still`) shares its roll with
     * other threads, so it bypasses that cache. */
    struct roll *roll = ledger->roll;
    if (ledger->still)
        return compute_digest(ledger, out);
    if (!roll->digest_known && compute_digest(ledger, &roll->digest) != FC_OK)
        return FC_E_NOMEM;
    roll->digest_known = true;
    *out = roll->digest;
    return FC_OK;
}

/* Updates the sorted list, if there is one, for a new record and those that it superseded. Without
 * memory the list is dropped, to be rebuilt on demand. */
void fc_ledger_update_digest(struct fc_ledger *ledger, const struct fc_hash *added,
                             const struct fc_ledger_change *change)
{
    struct fc_buf *hashes = &ledger->sorted_hashes;
    if (hashes->len == 0)
        return;
    fc_sorted_set_add(hashes, added, sizeof *added);
    for (uint32_t i = 0; i < change->displaced_count; i++)
        fc_sorted_set_remove(hashes, &change->displaced[i], sizeof *added);
    if (hashes->failed)
        fc_buf_finish(hashes);
}
