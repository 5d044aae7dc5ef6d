/* What the replica's sources share among themselves. */
#ifndef FC_STORE_CORE_REPLICA_PRIV_H
#define FC_STORE_CORE_REPLICA_PRIV_H

#include "store/core/memo/memo.h"
#include "store/core/proof/item.h"
#include "store/core/replica/feed_row.h"
#include "store/core/replica/local_rows.h"
#include "store/core/replica/observer.h"
#include "store/core/replica/removals.h"
#include "store/core/replica/replica.h"
#include "store/core/replica/state.h"
#include "store/core/replica/tables.h"
#include "store/kv/core/scan.h"
#include "store/kv/core/undo.h"
/* Frees what both the writer's replica and a reader's own. */
void fc_replica_finish(struct fc_replica *replica);

/* What one row of META keeps. */
enum fc_err fc_replica_state_write(struct fc_replica *replica);
enum fc_err fc_replica_state_read(struct fc_replica *replica, struct fc_txn *txn);
uint64_t fc_replica_draw_epoch(struct fc_replica *replica);
/* The first dropped one above `after`; FC_E_MISSING. Its last row has gone: it may be given again.
 */
enum fc_err fc_replica_generation_dropped(struct fc_replica *replica, uint32_t after,
                                          uint32_t *generation);
enum fc_err fc_replica_generation_forget(struct fc_replica *replica,
                                         uint32_t generation);
/* Sets the annotation of a dropped generation's mark; an empty one removes it. */
enum fc_err fc_replica_generation_annotate(struct fc_replica *replica,
                                           uint32_t generation,
                                           struct fc_span annotation);
/* Calls `each`, which may write, for every dropped generation with an annotation. Needs an open
 * transaction. */
enum fc_err fc_replica_generations_annotated(
    struct fc_replica *replica, enum fc_err (*each)(struct fc_replica *replica, uint32_t generation,
                                                    struct fc_span annotation));
/* The feed's row is about to become `row`, or to go (NULL): what is known of the digest follows. */
enum fc_err fc_replica_digest_follow(struct fc_replica *replica,
                                     const struct fc_hash *participant,
                                     const struct fc_replica_row *row);
/* Keeps what was changed since the transaction's mark. After an error it can only be aborted. */
enum fc_err fc_replica_release(struct fc_replica *replica);
/* Takes the open transaction back to its mark; the error it comes to is `err`, or worse. */
enum fc_err fc_replica_rollback(struct fc_replica *replica, enum fc_err err);
/* Makes `head` the held one of a feed whose entries are already in place under
 * row->feed.generation: head, row, arrival. `ops` with NULL data: not known. */
enum fc_err fc_replica_hold(struct fc_replica *replica, struct fc_replica_row *row,
                            const struct fc_record *record, const struct fc_head *head,
                            struct fc_span ops, uint64_t now_ms);
/* What the head is to the one held, leaving aside who may speak. */
enum fc_err fc_replica_relate(struct fc_replica *replica,
                              const struct fc_record *record,
                              const struct fc_head *head);
/* Deletes the `count` oldest heads of a feed. */
enum fc_err fc_replica_heads_trim(struct fc_replica *replica,
                                  const struct fc_hash *participant, uint32_t count);
/* Keeps a head and counts it in `row`; the oldest one goes when there are too many. */
enum fc_err fc_replica_head_put(struct fc_replica *replica, struct fc_replica_row *row,
                                fc_version version, struct fc_span record,
                                struct fc_span ops);
/* The record of a kept head, in the store. FC_E_MISSING. */
enum fc_err fc_replica_head_get(struct fc_txn *txn, const struct fc_hash *participant,
                                fc_version version, struct fc_span *record,
                                struct fc_span *ops);
/* The highest kept head up to that incarnation. FC_E_MISSING. */
enum fc_err fc_replica_highest_head_in(struct fc_replica *replica,
                                       const struct fc_hash *participant,
                                       uint16_t incarnation, fc_version *version,
                                       struct fc_hash *hash);

/* -- entries ---------------------------------------------------------------------------------- */

/* Makes `entry` the row of its key, in step with BYVER, CONTENT, the missing and `row`'s counts.
 * `frame` with NULL data keeps the content that is there when the state is PRESENT. `fresh`: the
 * generation has no such key and it comes in order. `entry` must not borrow from the store. */
enum fc_err fc_replica_entry_put(struct fc_replica *replica, struct fc_replica_row *row,
                                 const struct fc_entry *entry, struct fc_span frame,
                                 bool fresh);
/* Takes all recent deletes away: they are complete for versions above `from` only. */
enum fc_err fc_replica_deletes_reset(struct fc_replica *replica,
                                     struct fc_replica_row *row, fc_version from);
/* Keeps as many as FC_DELETES_KEPT allows. */
enum fc_err fc_replica_deletes_trim(struct fc_replica *replica,
                                    struct fc_replica_row *row);
/* Checks a content against size and commitment and gives the frame to keep, which lies in the
 * content or in replica->frame. FC_E_SIGNATURE when it does not match. */
enum fc_err fc_replica_content_check(struct fc_replica *replica,
                                     const struct fc_content *content, uint64_t size,
                                     const struct fc_hash *commitment,
                                     struct fc_span *frame);
/* The plain bytes of a content, for any thread: they lie in it, or in `hold`. FC_E_SIGNATURE when
 * it has another size. */
enum fc_err fc_content_plain(struct fc_codec *codec, const struct fc_content *content,
                             uint64_t size, struct fc_buf *hold, struct fc_span *plain);
/* The same as the takedowns in force say. */
enum fc_err fc_replica_content_settle(struct fc_replica *replica,
                                      struct fc_replica_row *row,
                                      const struct fc_hash *key_hash);
/* The same for every entry of the feed: parts cannot be found by their main entry's H(key). */
enum fc_err fc_replica_contents_settle(struct fc_replica *replica,
                                       struct fc_replica_row *row);

/* -- changes ---------------------------------------------------------------------------------- */

/* Contents by H(key); `*sorted` is the caller's to free. */
enum fc_err fc_contents_sort(const struct fc_content *contents, uint32_t count,
                             const struct fc_content ***sorted);
const struct fc_content *fc_contents_find(const struct fc_content *const *sorted, uint32_t count,
                                          const struct fc_hash *key_hash);

/* One delta on its way into the rows of a feed. */
struct fc_change {
    struct fc_replica *replica;
    struct fc_replica_row *row;
    fc_version version;
    bool trusted; /* the contents were packed here */
    const struct fc_content **contents;
    uint32_t content_count, used, bad;
    const struct fc_content *const *plain; /* what they were packed from, if they were */
    uint32_t plain_count;
    struct fc_precheck *ahead; /* or NULL */
    struct fc_buf hold;
};
/* Applies the ops to rows and tree; FC_E_FORMAT when one is for a key that is not there. */
enum fc_err fc_change_apply(struct fc_change *change, struct fc_ops ops,
                            struct fc_subtree *root);
void fc_change_finish(struct fc_change *change);

/* -- catch-up --------------------------------------------------------------------------------- */

/* Appends one entry as fc_replica_read_changes does. */
enum fc_err fc_replica_append_entry(struct fc_replica *replica, struct fc_txn *txn,
                                    const struct fc_feed *feed,
                                    const struct fc_entry *entry, bool with_document,
                                    struct fc_buf *items, struct fc_buf *frames);
/* Loads whose rows were staged in a transaction that was lost cannot go on. */
void fc_load_transaction_ended(struct fc_replica *replica, bool committed);
/* What is staged heeds a takedown that comes, or is lifted, meanwhile. NULL: all keys. */
enum fc_err fc_load_settle_takedown(struct fc_replica *replica,
                                    const struct fc_hash *participant,
                                    const struct fc_hash *key_hash);

/* -- readers on other threads ----------------------------------------------------------------- */

/* What the open transaction would make of the replica, for those who see it once it is committed.
 * FC_E_NOMEM. */
enum fc_err fc_readers_offer(struct fc_readers *readers);
/* [w] Releases the ledgers of earlier commits that nobody reads, so that one can be reused. */
void fc_readers_release_old(struct fc_readers *readers);
enum fc_err fc_replica_local_load(struct fc_replica *replica, struct fc_txn *txn);
/* [w] Notes which ledger the store holds, for replicas that share them. */
enum fc_err fc_replica_ledger_note(struct fc_replica *replica);

#endif
