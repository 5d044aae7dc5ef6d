/* Decides what to do with an incoming head. The entry point is fc_replica_judge (replica.h), and
 * the "relate" functions, which compare the head with the stored feed, share its results:
 * - FC_OK: it is the next head, and its delta can be applied.
 * - FC_E_GAP: it is acceptable, but the feed must catch up to it by a sync.
 * - FC_E_KNOWN: it is the stored head.
 * - FC_E_STALE: the stored head is newer or ranks higher.
 * - FC_E_CONTESTED: it conflicts with a stored head, so the feed has forked.
 *
 * Normally the newer head wins. A feed counts as "frozen" here if a revocation has fixed its last
 * valid version, or if its stored head was rolled back. Its heads are then ranked as
 * store/core/ledger/frozen.h describes. The best is the "named" head, whose hash is in the
 * revocation. */
#include <assert.h>

#include "store/core/ledger/frozen.h"
#include "store/core/replica/priv.h"

struct stored_head {
    struct fc_record record; /* borrowed from the store */
    struct fc_head head;
};

/* A damaged head is reported as FC_E_MISSING. */
static enum fc_err read_stored_head(struct fc_txn *txn, const struct fc_hash *participant,
                                    fc_version version, struct stored_head *out)
{
    struct fc_span record, ops;
    enum fc_err err = fc_replica_head_get(txn, participant, version, &record, &ops);
    if (err == FC_OK &&
        (fc_record_parse(record, &out->record) != FC_OK || out->record.type != FC_RECORD_HEAD ||
         fc_head_parse(&out->record, &out->head) != FC_OK))
        err = FC_E_CORRUPT;
    return err == FC_E_CORRUPT ? FC_E_MISSING : err;
}

/* Finds a stored head that conflicts with this one: a different head of the same version, or an
 * adjacent one that is inconsistent with it. Appends its record; FC_E_MISSING if there is none. */
static enum fc_err find_rival(struct fc_replica *replica, const struct fc_record *record,
                              const struct fc_head *head, struct fc_buf *rival)
{
    struct fc_replica_read read;
    enum fc_err err = fc_replica_read_begin(replica, &read);
    if (err != FC_OK)
        return err;

    struct stored_head stored;
    bool forks = false;
    err = read_stored_head(read.txn, &head->participant, head->version, &stored);
    if (err == FC_OK)
        forks = !fc_hash_eq(&stored.record.hash, &record->hash);
    /* The head must link to the stored predecessor. */
    if ((err == FC_OK || err == FC_E_MISSING) && !forks && !fc_hash_is_zero(&head->previous)) {
        err = read_stored_head(read.txn, &head->participant, head->version - 1, &stored);
        if (err == FC_OK)
            forks = !fc_hash_eq(&stored.record.hash, &head->previous);
    }
    /* The stored successor must link to the head. */
    if ((err == FC_OK || err == FC_E_MISSING) && !forks) {
        err = read_stored_head(read.txn, &head->participant, head->version + 1, &stored);
        if (err == FC_OK)
            forks = !fc_hash_eq(&stored.head.previous, &record->hash);
    }

    if (forks) {
        fc_buf_append(rival, stored.record.bytes.data, stored.record.bytes.len);
        err = fc_buf_check(rival);
    } else if (err == FC_OK) {
        err = FC_E_MISSING;
    }
    fc_replica_read_end(&read);
    return err;
}

/* Returns FC_E_CONTESTED if the head conflicts with a stored one, and else `otherwise`. */
static enum fc_err contested_or(struct fc_replica *replica, const struct fc_record *record,
                                const struct fc_head *head, enum fc_err otherwise)
{
    struct fc_buf rival = {};
    enum fc_err err = find_rival(replica, record, head, &rival);
    fc_buf_finish(&rival);
    if (err == FC_OK)
        return FC_E_CONTESTED;
    return err == FC_E_MISSING ? otherwise : err;
}

/* Decides on a head of a feed that this node does not store. Only the very first head of the first
 * incarnation can be applied as a delta; its sequence number is the certificate's `floor` plus 1.
 * Any other head builds on entries that are not here, so it needs a sync. */
static enum fc_err relate_to_empty_feed(const struct fc_replica *replica,
                                        const struct fc_head *head)
{
    const struct fc_held *certificate = fc_ledger_find(replica->ledger, &head->certificate);
    bool first = certificate && certificate->record.type == FC_RECORD_CERTIFICATE &&
                 fc_version_incarnation(head->version) == 1 &&
                 fc_version_seq(head->version) == certificate->certificate.floor + 1;
    return first ? FC_OK : FC_E_GAP;
}

/* Compares a head with the stored feed, without asking whether its signer is authorised. A damaged
 * feed and a new incarnation always need a catch-up. Within an incarnation, a later head with an
 * earlier time is refused with FC_E_DENIED. */
enum fc_err fc_replica_relate(struct fc_replica *replica, const struct fc_record *record,
                              const struct fc_head *head)
{
    struct fc_replica_row row;
    enum fc_err err = fc_replica_row_get(replica, &head->participant, &row);
    if (err != FC_OK)
        return err == FC_E_MISSING ? relate_to_empty_feed(replica, head) : err;

    const struct fc_feed *held = &row.feed;
    if (head->version < held->version)
        return contested_or(replica, record, head, FC_E_STALE);
    if (held->damaged)
        return contested_or(replica, record, head, FC_E_GAP);
    if (head->version == held->version)
        return fc_hash_eq(&record->hash, &held->head_hash) ? FC_E_KNOWN : FC_E_CONTESTED;
    if (fc_version_incarnation(head->version) != fc_version_incarnation(held->version))
        return FC_E_GAP;
    if (head->version == held->version + 1 && !fc_hash_eq(&head->previous, &held->head_hash))
        return FC_E_CONTESTED;
    if (head->time_ms < held->time_ms)
        return FC_E_DENIED;
    /* A head may skip numbers, so its link says whether it is the next one. */
    return fc_hash_eq(&head->previous, &held->head_hash) ? FC_OK : FC_E_GAP;
}

/* Whether this node has no usable copy of the head's incarnation. `row` is NULL if the feed is not
 * stored, and a feed is `aside` if it is hidden because its head is no longer valid.
 *
 * A node without a copy accepts whichever branch of a forked feed it is offered. Nodes must agree
 * that the feed is contested, but need not agree on its content. */
static bool is_new_to_feed(const struct fc_replica_row *row, const struct fc_head *head)
{
    return !row || row->feed.damaged || row->feed.aside ||
           fc_version_incarnation(row->feed.version) < fc_version_incarnation(head->version);
}

/* A frozen feed switches to the best known head, which may be older than the stored one; that needs
 * a full sync, since no delta leads backwards. */
static enum fc_err relate_frozen(struct fc_replica *replica, const struct fc_record *record,
                                 const struct fc_head *head, const struct fc_freeze *freeze,
                                 const struct fc_replica_row *row)
{
    struct fc_frozen_head theirs = {head->version, fc_frozen_names(freeze, &record->hash)};
    /* Always fetch the named head, and any head if nothing is stored. */
    if (!row || theirs.named)
        return FC_E_GAP;
    struct fc_frozen_head ours = {row->feed.version, fc_frozen_names(freeze, &row->feed.head_hash)};
    /* A head of the same version can repair a damaged feed. */
    if (row->feed.damaged && theirs.version == ours.version)
        return fc_replica_relate(replica, record, head);
    bool beyond_last_valid = head->version > freeze->last_valid;
    /* Refuse a head that ranks no higher than the stored one. */
    if (!fc_frozen_prefers(freeze, theirs, ours))
        return beyond_last_valid ? FC_E_FROZEN : contested_or(replica, record, head, FC_E_STALE);
    /* The new head ranks higher. It needs a sync if it is beyond the last valid version, or older
     * than the stored head. Otherwise the normal rules apply. */
    if (beyond_last_valid || head->version < row->feed.version)
        return contested_or(replica, record, head, FC_E_GAP);
    return fc_replica_relate(replica, record, head);
}

/* The ledger first decides whether the head is authorised, and sets `*key` to the key that must
 * have signed it. The head is then compared with the stored feed, and last with the clock. The
 * caller verifies the signature. */
enum fc_err fc_replica_judge(struct fc_replica *replica, const struct fc_record *record,
                             const struct fc_head *head, uint64_t now_ms, struct fc_key *key)
{
    struct fc_replica_row held;
    enum fc_err err = fc_replica_row_get(replica, &head->participant, &held);
    if (err != FC_OK && err != FC_E_MISSING)
        return err;
    const struct fc_replica_row *row = err == FC_OK ? &held : nullptr;
    enum fc_err verdict = fc_ledger_judge(replica->ledger, head, key);
    if (row && !row->feed.damaged && fc_hash_eq(&row->feed.head_hash, &record->hash))
        return FC_E_KNOWN;

    /* The ledger's refusal is overridden in two cases. The head that a revocation names is accepted
     * even if it is stale or contested. Any other head of a contested feed is accepted if this node
     * has no usable copy of that feed. */
    struct fc_freeze freeze;
    bool frozen =
        fc_frozen_by(replica->ledger, &head->participant, row ? row->feed.version : 0, &freeze);
    bool named = frozen && fc_frozen_names(&freeze, &record->hash);
    bool accept_contested = verdict == FC_E_CONTESTED && (is_new_to_feed(row, head) || named);
    if (accept_contested || (verdict == FC_E_STALE && named))
        verdict = FC_OK;

    if (frozen && (verdict == FC_OK || verdict == FC_E_FROZEN))
        verdict = relate_frozen(replica, record, head, &freeze, row);
    else if (verdict == FC_OK)
        verdict = fc_replica_relate(replica, record, head);

    /* The ledger already knows of this fork, and the stored copy is hidden, so fetch the new head
     * instead of reporting the fork again. */
    if (verdict == FC_E_CONTESTED && accept_contested && row && row->feed.aside)
        verdict = FC_E_GAP;
    /* Do not go back to an older head while rival charters are in dispute, if the choice between
     * them (a pin) may make the stored head valid again. */
    if (verdict == FC_E_GAP && row && head->version < row->feed.version &&
        fc_frozen_awaits_pin(replica->ledger, &row->feed.certificate))
        verdict = FC_E_DISPUTED;
    /* A contested feed is only taken by catching up, never as a delta. */
    if (verdict == FC_OK && accept_contested)
        verdict = FC_E_GAP;
    /* Callers see a freeze as a revocation. */
    if (verdict == FC_E_FROZEN)
        verdict = FC_E_REVOKED;

    bool future = head->time_ms > now_ms && head->time_ms - now_ms > FC_SKEW_MS;
    if (future && (verdict == FC_OK || verdict == FC_E_GAP))
        return FC_E_FUTURE;
    return verdict;
}

/* Stores evidence that this head and a stored one fork the feed. Returns FC_E_ARG if no stored head
 * conflicts with it. */
enum fc_err fc_replica_contest(struct fc_replica *replica, const struct fc_record *record)
{
    assert(replica->txn);
    struct fc_head head;
    struct fc_buf rival = {}, evidence = {};
    enum fc_err err = record->type == FC_RECORD_HEAD ? fc_head_parse(record, &head) : FC_E_ARG;
    if (err == FC_OK)
        err = find_rival(replica, record, &head, &rival);
    if (err == FC_E_MISSING)
        err = FC_E_ARG;
    if (err == FC_OK)
        err = fc_ledger_evidence(replica->ledger, fc_buf_span(&rival), record->bytes, &evidence);
    if (err == FC_OK)
        err = fc_replica_add_record(replica, fc_buf_span(&evidence));
    fc_buf_finish(&rival);
    fc_buf_finish(&evidence);
    return err == FC_E_KNOWN ? FC_OK : err;
}
