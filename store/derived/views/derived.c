#include "store/derived/views/derived.h"

#include <assert.h>

#include "store/core/replica/state.h"
#include "store/core/replica/tables.h"

void fc_derived_attach(struct fc_replica *derived, struct fc_replica *source)
{
    assert(derived->derived && !source->derived);
    derived->source = source;
    derived->ledger = source->ledger;
    derived->thesaurus = source->thesaurus;
    derived->budget = source->budget;
}

/* Stores the row that describes a feed. Also advances `state.index`, the counter by which caches
 * notice that a replica has changed. */
static enum fc_err store_row(struct fc_replica *derived, const struct fc_replica_row *row)
{
    derived->state.index++;
    derived->state_changed = true;
    return fc_replica_row_store(derived, row);
}

enum fc_err fc_derived_put(struct fc_replica *derived, const struct fc_hash *participant,
                           const struct fc_entry *entry, struct fc_span document)
{
    assert(derived->source && derived->txn);
    struct fc_replica_row row;
    struct fc_codec *codec;
    struct fc_entry old, next = *entry;
    next.key_hash = fc_key_hash(entry->key);
    next.commitment = fc_commitment(entry->salt, document);
    next.size = document.len;
    next.state = FC_CONTENT_PRESENT;

    /* Compress the document into `frame`, and read the feed's row, or initialise one for a new
     * feed. `frame` and `old` are the replica's scratch buffers. */
    fc_buf_clear(&derived->frame);
    fc_buf_clear(&derived->old);
    enum fc_err err = fc_replica_codec(derived, &codec);
    if (err == FC_OK)
        err = fc_content_pack(codec, document, &derived->frame);
    if (err == FC_OK)
        err = fc_replica_row_start(derived, participant, &row);
    if (err != FC_OK)
        return err;

    err = fc_entry_get(derived->txn, row.feed.generation, &next.key_hash, &derived->old, &old);
    const struct fc_entry_put put = {.old = err == FC_OK ? &old : nullptr,
                                     .entry = &next,
                                     .frame = fc_buf_span(&derived->frame),
                                     .plain = document};
    if (err == FC_OK || err == FC_E_MISSING)
        err = fc_replica_entry_write(derived, &row, &put);
    if (row.feed.version < next.version)
        row.feed.version = next.version;
    if (err != FC_OK)
        return err;
    return store_row(derived, &row);
}

enum fc_err fc_derived_delete(struct fc_replica *derived, const struct fc_hash *participant,
                              const struct fc_hash *key_hash)
{
    assert(derived->source && derived->txn);
    struct fc_replica_row row;
    enum fc_err err = fc_replica_row_get(derived, participant, &row);
    /* The version 0 below keeps the deletion out of the feed's log of recent deletions. */
    if (err == FC_OK)
        err = fc_replica_entry_delete(derived, &row, key_hash, 0);
    if (err == FC_OK)
        return store_row(derived, &row);
    return err == FC_E_MISSING ? FC_OK : err;
}

enum fc_err fc_derived_sync_visibility(struct fc_replica *derived, struct fc_replica *source,
                                       const struct fc_hash *participant)
{
    assert(derived->txn);
    struct fc_replica_row row, original;
    fc_derived_attach(derived, source);
    enum fc_err err = fc_replica_row_get(derived, participant, &row);
    if (err != FC_OK)
        return err == FC_E_MISSING ? FC_OK : err;

    /* This look-up returns FC_E_MISSING if the source lacks the feed or hides it. */
    err = fc_replica_row_seen(source, participant, &original);
    if (err != FC_OK && err != FC_E_MISSING)
        return err;
    row.feed.aside = err == FC_E_MISSING; /* a feed that is set aside is hidden */
    err = store_row(derived, &row);
    if (err != FC_OK)
        return err;
    /* Tell the replica's observer, the search index, that the feed's visibility may have
     * changed. */
    return FC_OBSERVE(derived, standing_changed, row.feed.generation, row.feed.aside);
}
