/* Journal file format: one record per commit, in whole blocks, at any free offset.
 *
 * Every block starts with the commit number, the block's index in the record and the record's
 * length (8, 4 and 4 bytes, big-endian), so that published data cannot be mistaken for the start of
 * a record. The concatenated payloads are: a hash of the rest, the commit number, the number and
 * head of its base, and the changes. */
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
    uint8_t head[FC_JOURNAL_HEAD_BYTES]; /* the header at the start of the store's file */
};

/* Appends the blocks for commit `number`. `base` is an earlier commit that is complete on disk. */
void fc_journal_record_write(uint64_t number, const struct fc_journal_state *base,
                             struct fc_span changes, struct fc_buf *blocks);

/* A parsed journal: the base of its latest record, and all commits from there to that record. */
struct fc_journal_left {
    struct fc_journal_state base;
    uint64_t last;   /* the latest record's number; 0: there is none */
    uint32_t count;  /* last - base.number, or 0 if some of these records are missing */
    uint32_t intact; /* records that follow the base without a gap */
    struct fc_buf changes[FC_JOURNAL_COMMITS_MAX]; /* from the base on; empty for a missing one */
};
/* Accepts any bytes. FC_E_NOMEM. Always finish `left`. */
FC_MUST_USE enum fc_err fc_journal_records_read(struct fc_span file, struct fc_journal_left *left);
void fc_journal_left_finish(struct fc_journal_left *left);

#endif
