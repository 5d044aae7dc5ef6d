#include "store/core/replica/priv.h"

#include <assert.h>
#include <string.h>

#include "store/core/ledger/frozen.h"
#include "store/core/ledger/rules.h"

static struct fc_local_key pin_key(const struct fc_hash *charter)
{
    struct fc_local_key key = {.len = 33};
    key.b[0] = 'P';
    memcpy(key.b + 1, charter->b, 32);
    return key;
}

/* -- taking a record in ------------------------------------------------------------------------ */

static enum fc_err drop_displaced(struct fc_replica *replica, const struct fc_hash *hash)
{
    struct fc_span key = fc_span(hash->b, sizeof hash->b), value;
    struct fc_record record;
    enum fc_err err = fc_kv_get(replica->txn, FC_TABLE_RECORD, key, &value);
    if (err == FC_E_MISSING)
        return FC_OK;
    if (err == FC_OK && fc_record_parse(value, &record) != FC_OK)
        err = FC_E_CORRUPT;
    if (err == FC_OK)
        err = fc_replica_arrival_drop(replica, record.type, hash);
    return err == FC_OK ? fc_kv_del(replica->txn, FC_TABLE_RECORD, key) : err;
}

static enum fc_err keep_record(struct fc_replica *replica, const struct fc_record *record,
                               const struct fc_ledger_change *change)
{
    enum fc_err err = FC_OK;
    for (uint32_t i = 0; i < change->displaced_count && err == FC_OK; i++)
        if (!fc_hash_eq(&change->displaced[i], &record->hash))
            err = drop_displaced(replica, &change->displaced[i]);
    if (err == FC_OK)
        err = fc_kv_put(replica->txn, FC_TABLE_RECORD,
                        fc_span(record->hash.b, sizeof record->hash.b), record->bytes);
    if (err == FC_OK)
        err = fc_replica_arrival_add(replica, record->type, &record->hash, &record->hash, 0, 0);
    return err;
}

/* Drops a removed feed, and sets aside a head that new nodes would refuse. A removal that stands
 * only because a dispute suspends the readmission deletes nothing. */
static enum fc_err settle_feed(struct fc_replica *replica, const struct fc_hash *participant)
{
    struct fc_participant who;
    struct fc_replica_row row;
    const struct fc_feed *feed = &row.feed;
    bool removed = fc_ledger_participant(replica->ledger, participant, &who) == FC_OK &&
                   who.revocation && who.revocation->revocation.mode == FC_REVOKE_REMOVE;
    enum fc_err err = fc_replica_row_get(replica, participant, &row);
    if (removed && (err != FC_OK || !fc_frozen_awaits_pin(replica->ledger, &feed->certificate)))
        return fc_replica_feed_remove(replica, participant);
    if (err != FC_OK)
        return err == FC_E_MISSING ? FC_OK : err;
    bool aside = removed || fc_frozen_out(replica->ledger, participant, &feed->certificate,
                                          feed->version, &feed->head_hash);
    if (aside != feed->aside) {
        row.feed.aside = aside;
        err = fc_replica_row_store(replica, &row);
    }
    return err == FC_OK ? FC_OBSERVE(replica, standing_changed, feed->generation, aside) : err;
}

/* `key_hash` NULL: all entries of the feed. */
static enum fc_err settle_takedown(struct fc_replica *replica, const struct fc_hash *participant,
                                   const struct fc_hash *key_hash)
{
    struct fc_replica_row row;
    enum fc_err err = fc_replica_row_get(replica, participant, &row);
    if (err == FC_OK)
        err = key_hash ? fc_replica_content_settle(replica, &row, key_hash)
                       : fc_replica_contents_settle(replica, &row);
    else if (err == FC_E_MISSING)
        return fc_load_settle_takedown(replica, participant, key_hash);
    if (err == FC_OK)
        err = fc_replica_row_store(replica, &row);
    return err == FC_OK ? fc_load_settle_takedown(replica, participant, key_hash) : err;
}

/* Blocks are applied here too: an earlier release stored them without effect. */
static enum fc_err settle_row(void *ctx, const struct fc_replica_row *row)
{
    struct fc_replica *replica = ctx;
    enum fc_err err = settle_feed(replica, &row->feed.participant);
    if (err == FC_OK && fc_ledger_has_rules(replica->ledger, &row->feed.participant))
        err = settle_takedown(replica, &row->feed.participant, NULL);
    return err;
}

enum fc_err fc_replica_settle(struct fc_replica *replica)
{
    assert(replica->txn);
    return fc_replica_rows_each(replica, settle_row, replica);
}

/* A new charter may bring to bear what was not in force before: certificates, revocations,
 * takedowns; or end it. */
static enum fc_err settle_all(struct fc_replica *replica)
{
    enum fc_err err = fc_replica_settle(replica);
    for (size_t i = 0; i < fc_ledger_record_count(replica->ledger) && err == FC_OK; i++) {
        const struct fc_held *held = fc_ledger_record_at(replica->ledger, i);
        if (held->record.type == FC_RECORD_TAKEDOWN)
            err = settle_takedown(replica, &held->takedown.participant, &held->takedown.key);
    }
    /* A feed in its first full sync has no row yet. */
    for (size_t i = 0; i < fc_ledger_participant_count(replica->ledger) && err == FC_OK; i++) {
        struct fc_participant one;
        fc_ledger_participant_at(replica->ledger, i, &one);
        if (replica->loads && fc_ledger_has_rules(replica->ledger, &one.id))
            err = fc_load_settle_takedown(replica, &one.id, NULL);
    }
    return err;
}

static enum fc_err settle(struct fc_replica *replica, const struct fc_record *record,
                          const struct fc_ledger_change *change)
{
    struct fc_takedown takedown;
    struct fc_rule rule;
    if (change->charter)
        return settle_all(replica);
    if (record->type == FC_RECORD_TAKEDOWN && fc_takedown_parse(record, &takedown) == FC_OK)
        return settle_takedown(replica, &takedown.participant,
                               fc_rule_read(takedown.reason, &rule) ? NULL : &takedown.key);
    if (!fc_hash_is_zero(&change->participant))
        return settle_feed(replica, &change->participant);
    return FC_OK;
}

enum fc_err fc_replica_add_record(struct fc_replica *replica, struct fc_span bytes)
{
    assert(replica->txn);
    struct fc_record record;
    struct fc_ledger_change change = {0};
    enum fc_err err = fc_record_parse(bytes, &record);
    if (err == FC_OK)
        err = fc_ledger_add(replica->ledger, &record, &change);
    if (err == FC_E_NOMEM) /* it may hold half of it */
        replica->ledger_changed = true;
    if (err == FC_OK) {
        replica->ledger_changed = true;
        err = keep_record(replica, &record, &change);
        if (err == FC_OK)
            err = settle(replica, &record, &change);
    }
    if (err == FC_OK && change.evidence.len > 0) {
        err = fc_replica_add_record(replica, fc_buf_span(&change.evidence));
        if (err == FC_E_KNOWN || err == FC_E_STALE)
            err = FC_OK;
    }
    fc_buf_finish(&change.evidence);
    return err;
}

/* Pins are given to a ledger in any order, so those that this one takes back must go. */
static enum fc_err drop_rival_pins(struct fc_replica *replica, const struct fc_hash *charter)
{
    const struct fc_held *chosen = fc_ledger_find(replica->ledger, charter);
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < fc_ledger_record_count(replica->ledger); i++) {
        const struct fc_held *rival = fc_ledger_record_at(replica->ledger, i);
        if (rival == chosen || rival->record.type != FC_RECORD_CHARTER ||
            !fc_hash_eq(&rival->charter.previous, &chosen->charter.previous))
            continue;
        struct fc_local_key key = pin_key(&rival->record.hash);
        err = fc_kv_del(replica->txn, FC_TABLE_LOCAL, fc_span(key.b, key.len));
        if (err != FC_OK && err != FC_E_MISSING)
            return err;
    }
    return FC_OK;
}

enum fc_err fc_replica_pin(struct fc_replica *replica, const struct fc_hash *charter)
{
    assert(replica->txn);
    enum fc_err err = fc_ledger_pin(replica->ledger, charter);
    if (err != FC_OK)
        return err;
    replica->ledger_changed = true;
    err = drop_rival_pins(replica, charter);
    if (err != FC_OK)
        return err;
    struct fc_local_key key = pin_key(charter);
    err = fc_kv_put(replica->txn, FC_TABLE_LOCAL, fc_span(key.b, key.len), fc_span("", 0));
    return err == FC_OK ? settle_all(replica) : err;
}

enum fc_err fc_replica_takedown_local(struct fc_replica *replica, const struct fc_hash *participant,
                                      const struct fc_hash *key_hash, struct fc_span reason,
                                      bool on)
{
    assert(replica->txn);
    if (reason.len > FC_TEXT_BYTES_MAX)
        return FC_E_BOUND;
    struct fc_local_key key = fc_takedown_key(participant, key_hash);
    struct fc_span key_span = fc_span(key.b, key.len), value;
    enum fc_err err = fc_kv_get(replica->txn, FC_TABLE_LOCAL, key_span, &value);
    bool held = err == FC_OK;
    if (err != FC_OK && err != FC_E_MISSING)
        return err;
    if (!on && !held)
        return FC_E_MISSING;
    replica->local_changed = true;
    err = on ? fc_kv_put(replica->txn, FC_TABLE_LOCAL, key_span, reason)
             : fc_kv_del(replica->txn, FC_TABLE_LOCAL, key_span);
    if (err != FC_OK)
        return err;
    if (on != held)
        replica->takedowns_local += on ? 1 : (uint64_t)-1;
    return settle_takedown(replica, participant, NULL);
}
