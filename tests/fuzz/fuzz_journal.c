/* Any bytes as a journal, and as the changes of a commit in one. */
#include <stdint.h>
#include <stdlib.h>

#include "store/kv/journal/changes.h"
#include "store/kv/journal/records.h"
#include "store/util/crypto.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

/* What is taken is written the same way. */
static void take_all(struct fc_span changes)
{
    struct fc_span rest = changes;
    struct fc_journal_change change;
    struct fc_buf again = {};
    while (fc_journal_change_take(&rest, &change))
        fc_journal_change_add(&again, &change);
    if (!again.failed &&
        !fc_span_eq(fc_buf_span(&again), fc_span(changes.data, changes.len - rest.len)))
        abort();
    fc_buf_finish(&again);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    const struct fc_journal_state base = {.number = UINT64_MAX - 1};
    struct fc_journal_left left;
    struct fc_buf file = {};
    if (fc_crypto_init() != FC_OK)
        abort();
    take_all(fc_span(data, size));
    if (fc_journal_records_read(fc_span(data, size), &left) != FC_OK)
        abort();
    fc_journal_left_finish(&left);
    /* No hash is guessed: a whole record, with the bytes in it and behind it. */
    fc_journal_part_write(UINT64_MAX, 0, &base, fc_span(data, size), &file);
    fc_buf_append(&file, data, size);
    if (fc_journal_records_read(fc_buf_span(&file), &left) != FC_OK || left.count != 1 ||
        !fc_span_eq(fc_buf_span(&left.changes[0]), fc_span(data, size)))
        abort();
    fc_journal_left_finish(&left);
    fc_buf_finish(&file);
    return 0;
}
