/* The format of the journal file. Each commit has one record, which fills whole blocks at any free
 * offset. A record names a base: an earlier commit that is complete on disk, from which recovery
 * replays the later ones. Numbers are big-endian, and sizes below are in bytes.
 *
 * - A block is: commit number (8), index in the record (4), record length (4), payload.
 * - A record is: hash of the rest (32), commit number (8), base field (8), the store's file header
 *   as the base left it, changes.
 *
 * A record is the concatenation of its blocks' payloads. Every block has a header, so that
 * published data cannot be mistaken for the start of a record. For an ordinary commit, the base
 * field is the base's commit number.
 *
 * A batch is several transactions that are journalled one by one, but reach the store's file as one
 * commit. Each has a record, called a part, with the batch's commit number, and the parts lie in
 * order. They count from 1, and the last one has FC_JOURNAL_PART_CLOSES added to its number. A
 * part's base field is:
 *
 * commit number + 256 * part number + (commit number - base's number)
 *
 * This exceeds the commit number, which tells a part from an ordinary record. */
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

/* What a journal file holds after a crash: the base of its latest record, and the changes of all
 * commits from there to that record. */
struct fc_journal_left {
    struct fc_journal_state base;
    uint64_t last;   /* the latest record's number, or 0 if there is none */
    uint32_t count;  /* last - base.number, or 0 if some of these records are missing */
    uint32_t intact; /* records that follow the base without a gap */
    bool batched;    /* some of these records are parts; the last batch need not be closed */
    /* Element i holds the changes of commit base.number + 1 + i. It is empty if that record is
     * missing. */
    struct fc_buf changes[FC_JOURNAL_COMMITS_MAX];
};

/* Parses a journal file, which may contain any bytes. Fails only with FC_E_NOMEM. Finish `contents`
 * even then. */
enum fc_err fc_journal_records_read(struct fc_span file, struct fc_journal_left *contents);
void fc_journal_left_finish(struct fc_journal_left *contents);

/* The limit for the encoded changes (changes.h) of one transaction. A larger one writes mostly
 * contiguous pages and gains nothing from the journal. */
enum { FC_JOURNAL_CHANGES_BYTES_MAX = 256 * 1024 };

#endif
