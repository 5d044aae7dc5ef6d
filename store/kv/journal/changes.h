/* Redo log encoding: a transaction's changes as bytes that can be replayed. */
#ifndef FC_STORE_KV_JOURNAL_CHANGES_H
#define FC_STORE_KV_JOURNAL_CHANGES_H

#include "store/util/bytes.h"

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
