/* Journal file format: one record per commit, in whole blocks, at any free offset. Numbers are
 * big-endian, and sizes below are in bytes.
 *
 *     block = commit number (8), index in the record (4), record length (4), payload
 *     record = hash of the rest (32), commit number (8), base field (8), base's head, changes
 *
 * A record is the concatenation of its blocks' payloads. Every block has a header, so that
 * published data cannot be mistaken for the start of a record. For an ordinary commit, the base
 * field is the base's commit number.
 *
 * A batch is one commit of the store's file that was acknowledged in parts. Each part is a record
 * with the batch's commit number, and they lie in order. Parts count from 1, and the last one has
 * FC_JOURNAL_PART_CLOSES added to its number. A part's base field is
 *
 *     commit number + 256 * part number + (commit number - base's number).
 *
 * With this encoding, version 0.2 still takes a part for a record, and goes on to refuse the marked
 * store. It would delete a journal in which it found no record. */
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
    uint64_t last;   /* the latest record's number, or 0 if there is none */
    uint32_t count;  /* last - base.number, or 0 if some of these records are missing */
    uint32_t intact; /* records that follow the base without a gap */
    bool batched;    /* some of these records are parts; the last batch need not be closed */
    struct fc_buf changes[FC_JOURNAL_COMMITS_MAX]; /* from the base on; empty for a missing one */
};

/* Parses a journal file, which may contain any bytes. Fails only with FC_E_NOMEM. Finish `contents`
 * even then. */
FC_MUST_USE enum fc_err fc_journal_records_read(struct fc_span file,
                                                struct fc_journal_left *contents);
void fc_journal_left_finish(struct fc_journal_left *contents);

/* The limit for the encoded changes (changes.h) of one transaction. A larger one writes mostly
 * contiguous pages and gains nothing from the journal. */
enum { FC_JOURNAL_CHANGES_BYTES_MAX = 256 * 1024 };

#endif
