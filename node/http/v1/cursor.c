#include "node/http/v1/cursor.h"

#include <inttypes.h>
#include <stdio.h>

#include "store/core/replica/arrival_tags.h"

enum { EPOCH_DIGITS = 16, NUMBER_DIGITS = 19 };

/* Smaller numbers are plain indexes. */
static constexpr uint64_t tagged_base = UINT64_C(1000000000000000000);

enum fc_err fc_arrival_cursor_write(struct fc_replica *replica, uint64_t index,
                                    char out[FC_ARRIVAL_CURSOR_BYTES])
{
    uint32_t tag;
    const enum fc_err err = fc_arrival_tag_at(replica, index, &tag);
    (void)snprintf(out, FC_ARRIVAL_CURSOR_BYTES, "%016" PRIx64 ".%" PRIu64,
                   fc_replica_arrival_mark(replica).epoch,
                   tagged_base + (index * FC_ARRIVAL_TAG_RANGE) + tag);
    return err;
}

static bool parse(struct fc_span text, uint64_t *epoch, uint64_t *number)
{
    uint8_t bytes[8];
    if (text.len <= EPOCH_DIGITS + 1 || text.len > EPOCH_DIGITS + 1 + NUMBER_DIGITS ||
        text.data[EPOCH_DIGITS] != '.' ||
        !fc_span_unhex(fc_span_head(text, EPOCH_DIGITS), bytes, sizeof bytes))
        return false;
    *epoch = fc_get_be64(bytes);
    *number = 0;
    for (size_t at = EPOCH_DIGITS + 1; at < text.len; at++) {
        if (text.data[at] < '0' || text.data[at] > '9')
            return false;
        *number = (*number * 10) + (uint64_t)(text.data[at] - '0');
    }
    return true;
}

enum fc_err fc_arrival_cursor_read(struct fc_replica *replica, struct fc_span text, uint64_t *index)
{
    const struct fc_arrival_mark end = fc_replica_arrival_mark(replica);
    uint64_t epoch, number;
    if (!parse(text, &epoch, &number))
        return FC_E_FORMAT;
    const bool is_tagged = number >= tagged_base;
    *index = is_tagged ? (number - tagged_base) / FC_ARRIVAL_TAG_RANGE : number;
    if (epoch != end.epoch || *index > end.index)
        return FC_E_STALE;
    if (!is_tagged)
        return FC_OK;
    uint32_t tag;
    const enum fc_err err = fc_arrival_tag_at(replica, *index, &tag);
    return err == FC_OK && tag != number % FC_ARRIVAL_TAG_RANGE ? FC_E_STALE : err;
}
