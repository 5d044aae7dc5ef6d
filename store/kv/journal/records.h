/* The journal's file: a record for each commit, in whole blocks, wherever there was room.
 *
 * Every block begins with the commit's number, its own place in the record, and the record's
 * length (8, 4 and 4 bytes, big-endian), so that nothing a publisher wrote can pass for the start
 * of a record. What follows in the blocks is, put together: a hash of the rest, the commit's
 * number, the number and the head of its base, the changes. */
#ifndef FC_STORE_KV_JOURNAL_RECORDS_H
#define FC_STORE_KV_JOURNAL_RECORDS_H

#include "store/base/bytes.h"

enum {
    FC_JOURNAL_BLOCK_BYTES = 4096,
    FC_JOURNAL_FILE_BYTES_MAX = 4 * 1024 * 1024,
    FC_JOURNAL_COMMITS_MAX = 64, /* after a base */
    FC_JOURNAL_HEAD_BYTES = 136,
};

/* The store as a commit left it. */
struct fc_journal_state {
    uint64_t number;
    uint8_t head[FC_JOURNAL_HEAD_BYTES]; /* what the store's own file says of it, at its start */
};

/* Appends the blocks for commit `number`. `base` is an earlier one that is whole on the disk. */
void fc_journal_record_write(uint64_t number, const struct fc_journal_state *base,
                             struct fc_span changes, struct fc_buf *blocks);

/* What a file holds: the base of its latest record, and all commits from there to that one. */
struct fc_journal_left {
    struct fc_journal_state base;
    uint64_t last;   /* the latest record's number; 0: there is none */
    uint32_t count;  /* last - base.number, unless some of these records are gone: then 0 */
    uint32_t intact; /* records that follow the base without a gap */
    struct fc_buf changes[FC_JOURNAL_COMMITS_MAX]; /* from the base on; empty where one is gone */
};
/* Of any bytes. FC_E_NOMEM. `left` is to be finished in either case. */
FC_MUST_USE enum fc_err fc_journal_records_read(struct fc_span file, struct fc_journal_left *left);
void fc_journal_left_finish(struct fc_journal_left *left);

#endif
