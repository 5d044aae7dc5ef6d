/* Redo log encoding: a transaction's changes as bytes that can be replayed. */
#ifndef FC_STORE_KV_JOURNAL_CHANGES_H
#define FC_STORE_KV_JOURNAL_CHANGES_H

#include "store/util/bytes.h"

struct fc_journal_change {
    uint8_t table;
    bool deletes;
    struct fc_span key; /* 1 to 255 bytes */
    struct fc_span value;
};

/* Appends a change. Sets `changes->failed` if there are too many changes or memory runs out. */
void fc_journal_change_add(struct fc_buf *changes, const struct fc_journal_change *change);

/* Decodes the first change and advances `*changes` past it. `change` points into those bytes.
 * Returns false if none is left, or if it is malformed. */
bool fc_journal_change_take(struct fc_span *changes, struct fc_journal_change *change);

#endif
