#include "store/core/replica/damage.h"

#include <string.h>

#include "store/core/replica/priv.h"

/* An item of `replica->damaged`. */
struct listed_document {
    struct fc_entry_id id;
    struct fc_hash commitment; /* of the damaged version */
    bool is_replaced;          /* in a transaction that may not have been committed */
};

void fc_damage_listen(struct fc_replica *replica, struct fc_damage_listener listener)
{
    replica->damage_listener = listener;
}

void fc_damage_report(const struct fc_replica *replica, const struct fc_entry_id *document)
{
    if (replica->damage_listener.report)
        replica->damage_listener.report(replica->damage_listener.ctx, document);
}

bool fc_damage_is_in_frame(struct fc_replica *replica, const struct fc_entry *entry,
                           struct fc_span frame)
{
    struct fc_content content = {.key_hash = entry->key_hash, .compressed = true, .bytes = frame};
    struct fc_span same;
    memcpy(content.salt, entry->salt, sizeof content.salt);
    return fc_replica_content_check(replica, &content, entry->size, &entry->commitment, &same) ==
           FC_E_SIGNATURE;
}

size_t fc_damaged_documents_count(const struct fc_replica *replica)
{
    return replica->damaged.len / sizeof(struct listed_document);
}

static struct listed_document *item_at(const struct fc_replica *replica, size_t index)
{
    return (struct listed_document *)(void *)replica->damaged.data + index;
}

struct fc_entry_id fc_damaged_documents_at(const struct fc_replica *replica, size_t index)
{
    return item_at(replica, index)->id;
}

static struct listed_document *find_item(const struct fc_replica *replica,
                                         const struct fc_entry_id *id)
{
    for (size_t i = 0; i < fc_damaged_documents_count(replica); i++)
        if (memcmp(&item_at(replica, i)->id, id, sizeof *id) == 0)
            return item_at(replica, i);
    return nullptr;
}

/* Whether the entry exists and should have its document. With `must_be_damaged`, that document is
 * read too. The spans of `out` are not valid afterwards. */
static bool find_entry(struct fc_replica *replica, const struct fc_entry_id *id,
                       bool must_be_damaged, struct fc_entry *out)
{
    struct fc_replica_read read;
    struct fc_replica_row row;
    struct fc_buf hold = {};
    struct fc_span frame;
    if (fc_replica_row_get(replica, &id->participant, &row) != FC_OK ||
        fc_replica_read_begin(replica, &read) != FC_OK)
        return false;
    bool is_found =
        fc_entry_get(read.txn, row.feed.generation, &id->key_hash, &hold, out) == FC_OK &&
        out->state == FC_CONTENT_PRESENT;
    if (is_found && must_be_damaged)
        is_found = fc_entry_frame(read.txn, row.feed.generation, out, &frame) == FC_OK &&
                   fc_damage_is_in_frame(replica, out, frame);
    fc_replica_read_end(&read);
    fc_buf_finish(&hold);
    return is_found;
}

enum fc_err fc_damaged_documents_add(struct fc_replica *replica, const struct fc_entry_id *id)
{
    struct fc_entry entry;
    if (find_item(replica, id))
        return FC_E_KNOWN;
    if (!find_entry(replica, id, true, &entry))
        return FC_E_MISSING;
    if (fc_damaged_documents_count(replica) == FC_DAMAGED_DOCUMENTS_MAX)
        return FC_E_BOUND;
    const struct listed_document item = {*id, entry.commitment, false};
    fc_buf_append(&replica->damaged, &item, sizeof item);
    const enum fc_err err = fc_buf_check(&replica->damaged);
    if (err != FC_OK)
        fc_buf_finish(&replica->damaged);
    return err;
}

struct fc_damage_review fc_damaged_documents_review(struct fc_replica *replica)
{
    /* The others are read in turn, in case a sync or a repair has healed them. */
    enum { READ_PER_REVIEW = 8 };
    const size_t count = fc_damaged_documents_count(replica);
    struct fc_damage_review review = {};
    size_t kept = 0;
    for (size_t i = 0; i < count; i++) {
        struct listed_document item = *item_at(replica, i);
        struct fc_entry entry;
        const bool is_read =
            item.is_replaced || (i + replica->damaged_reviews) % count < READ_PER_REVIEW;
        if (!find_entry(replica, &item.id, false, &entry) ||
            !fc_hash_eq(&entry.commitment, &item.commitment)) {
            review.removed++;
        } else if (is_read && !find_entry(replica, &item.id, true, &entry)) {
            review.healed++;
        } else {
            item.is_replaced = false;
            *item_at(replica, kept++) = item;
        }
    }
    replica->damaged_reviews += READ_PER_REVIEW;
    replica->damaged.len = kept * sizeof(struct listed_document);
    return review;
}

uint32_t fc_damaged_documents_wanted(struct fc_replica *replica, struct fc_want *out, uint32_t max)
{
    const size_t listed = fc_damaged_documents_count(replica);
    uint32_t count = 0;
    for (size_t i = 0; i < listed && count < max; i++) {
        const struct listed_document *item = item_at(replica, replica->damaged_turn++ % listed);
        struct fc_entry entry;
        if (!item->is_replaced && find_entry(replica, &item->id, false, &entry) &&
            fc_hash_eq(&entry.commitment, &item->commitment))
            out[count++] = (struct fc_want){item->id.participant, item->id.key_hash, entry.size};
    }
    return count;
}

/* The search index is left alone: it describes the good document, unless it was rebuilt meanwhile.
 * Whoever lists documents checks the index when they are healed. */
static enum fc_err write_document(struct fc_replica *replica, uint32_t generation,
                                  const struct fc_entry *entry, struct fc_span frame)
{
    const struct fc_entry_key key = fc_entry_key(generation, &entry->key_hash);
    const struct fc_span key_span = fc_span(key.b, sizeof key.b);
    fc_buf_clear(&replica->row);
    enum fc_err err = fc_entry_write(entry, &replica->row);
    if (err == FC_OK)
        err = fc_kv_put(replica->txn, FC_TABLE_ENTRY, key_span, fc_buf_span(&replica->row));
    if (err == FC_OK)
        err = fc_kv_put(replica->txn, FC_TABLE_CONTENT, key_span, frame);
    replica->side_changes++;
    replica->removals.count++; /* the next erasure takes the bad bytes off the disk */
    return err;
}

enum fc_err fc_damaged_documents_replace(struct fc_replica *replica, const struct fc_feed *feed,
                                         struct fc_entry entry, const struct fc_content *copy)
{
    struct listed_document *item =
        find_item(replica, &(struct fc_entry_id){feed->participant, entry.key_hash});
    struct fc_span frame;
    bool is_withheld = false;
    if (!item || item->is_replaced)
        return FC_E_KNOWN;
    /* The entry's state may be what is damaged, so it does not prove that nothing withholds it. */
    enum fc_err err =
        fc_replica_withheld(replica, replica->txn, &feed->participant, &entry, &is_withheld);
    if (err == FC_OK && is_withheld)
        err = FC_E_WITHHELD;
    if (err == FC_OK)
        err = fc_replica_content_check(replica, copy, entry.size, &entry.commitment, &frame);
    if (err != FC_OK)
        return err;
    memcpy(entry.salt, copy->salt, sizeof entry.salt);
    item->is_replaced = true;
    return write_document(replica, feed->generation, &entry, frame);
}
