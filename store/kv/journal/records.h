/* Journal file format: one record per commit, in whole blocks, at any free offset.
 *
 * Every block starts with the commit number, the block's index in the record and the record's
 * length (8, 4 and 4 bytes, big-endian), so that published data cannot be mistaken for the start of
 * a record. The concatenated payloads are: a hash of the rest, the commit number, the number and
 * head of its base, and the changes.
 *
 * A batch is a commit of the store's file that was acknowledged in parts. Each part is a record
 * with the batch's number; they lie in order. Parts count from 1, and the one that ends the batch
 * adds FC_JOURNAL_PART_CLOSES. In place of its base's number, a part has the sum of its commit
 * number, 256 times its part number, and its distance from the base. So version 0.2 takes it for a
 * record, and goes on to refuse the marked store; it would delete a journal in which it finds none.
 */
#ifndef FC_STORE_KV_JOURNAL_RECORDS_H
#define FC_STORE_KV_JOURNAL_RECORDS_H

#include "store/util/bytes.h"

enum {
    FC_JOURNAL_BLOCK_BYTES = 4096,
    FC_JOURNAL_FILE_BYTES_MAX = 4 * 1024 * 1024,
    FC_JOURNAL_COMMITS_MAX = 64, /* after a base */
    FC_JOURNAL_HEAD_BYTES = 136,
    FC_JOURNAL_PART_CLOSES = 0x8000,
};

/* The store as a commit left it. */
struct fc_journal_state {
    uint64_t number;
    uint8_t head[FC_JOURNAL_HEAD_BYTES]; /* the header at the start of the store's file */
};

/* Appends the blocks for commit `number`. `base` is an earlier commit that is complete on disk.
 * `part` numbers the parts of a batch; 0 is a whole commit. */
void fc_journal_part_write(uint64_t number, uint16_t part, const struct fc_journal_state *base,
                           struct fc_span changes, struct fc_buf *blocks);

/* A parsed journal: the base of its latest record, and all commits from there to that record. */
struct fc_journal_left {
    struct fc_journal_state base;
    uint64_t last;   /* the latest record's number; 0: there is none */
    uint32_t count;  /* last - base.number, or 0 if some of these records are missing */
    uint32_t intact; /* records that follow the base without a gap */
    bool batched;    /* some of these records are parts; the last batch need not be closed */
    struct fc_buf changes[FC_JOURNAL_COMMITS_MAX]; /* from the base on; empty for a missing one */
};
/* Accepts any bytes. FC_E_NOMEM. Always finish `left`. */
FC_MUST_USE enum fc_err fc_journal_records_read(struct fc_span file, struct fc_journal_left *left);
void fc_journal_left_finish(struct fc_journal_left *left);

/* Redo log encoding: a transaction's changes as bytes that can be replayed. */

/* Per transaction. A larger one writes mostly contiguous pages and gains nothing from the journal.
 */
enum { FC_JOURNAL_CHANGES_BYTES_MAX = 256 * 1024 };

struct fc_journal_change {
    uint8_t table;
    bool deletes;
    struct fc_span key; /* 1 to 255 bytes */
    struct fc_span value;
};
/* Sets `changes->failed` if there are too many changes or memory runs out. */
void fc_journal_change_add(struct fc_buf *changes, const struct fc_journal_change *change);
/* Removes the first change from `*changes`; the result points into it. False: none is left, or it
 * is truncated. */
bool fc_journal_change_take(struct fc_span *changes, struct fc_journal_change *change);

#endif
