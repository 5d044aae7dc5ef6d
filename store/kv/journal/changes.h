/* What a transaction changed, as bytes from which it can be done again. */
#ifndef FC_STORE_KV_JOURNAL_CHANGES_H
#define FC_STORE_KV_JOURNAL_CHANGES_H

#include "store/base/bytes.h"

/* Of one transaction. A larger one writes most of its pages side by side, and gains nothing. */
enum { FC_JOURNAL_CHANGES_BYTES_MAX = 256 * 1024 };

struct fc_journal_change {
    uint8_t table;
    bool deletes;
    struct fc_span key; /* 1 to 255 bytes */
    struct fc_span value;
};
/* Sets `changes->failed` when they are too many, as when there is no memory for them. */
void fc_journal_change_add(struct fc_buf *changes, const struct fc_journal_change *change);
/* Takes the first off `*changes`, into which it points. False: none is there, or not whole. */
bool fc_journal_change_take(struct fc_span *changes, struct fc_journal_change *change);

#endif
