#include "store/kv/journal/records.h"

#include <assert.h>

#include "store/util/crypto.h"

enum {
    FRONT_BYTES = 16,
    ROOM_BYTES = FC_JOURNAL_BLOCK_BYTES - FRONT_BYTES,
    AT_NUMBER = sizeof(struct fc_hash),
    AT_BASE = AT_NUMBER + 8,
    AT_HEAD = AT_BASE + 8,
    AT_CHANGES = AT_HEAD + FC_JOURNAL_HEAD_BYTES,
    PART_FACTOR = 256,
};
_Static_assert((int)FC_JOURNAL_COMMITS_MAX < (int)PART_FACTOR, "the distance to the base fits");

static struct fc_hash checksum(const uint8_t *start, struct fc_span changes)
{
    return fc_hash2("fedcat.journal.1", fc_span(start + AT_NUMBER, AT_CHANGES - AT_NUMBER),
                    changes);
}

static size_t least(size_t a, size_t b)
{
    return a < b ? a : b;
}

void fc_journal_part_write(uint64_t number, uint16_t part_number,
                           const struct fc_journal_state *base, struct fc_span changes,
                           struct fc_buf *blocks)
{
    uint64_t of_part = number + (uint64_t)part_number * PART_FACTOR + (number - base->number);
    uint8_t start[AT_CHANGES];
    fc_put_be64(start + AT_NUMBER, number);
    fc_put_be64(start + AT_BASE, part_number > 0 ? of_part : base->number);
    memcpy(start + AT_HEAD, base->head, sizeof base->head);
    struct fc_hash sum = checksum(start, changes);
    memcpy(start, sum.b, sizeof sum.b);
    size_t done = 0;
    for (uint32_t place = 0; place == 0 || done < changes.len; place++) {
        uint8_t *block = fc_buf_extend(blocks, FC_JOURNAL_BLOCK_BYTES);
        if (!block)
            return;
        fc_put_be64(block, number);
        fc_put_be32(block + 8, place);
        fc_put_be32(block + 12, (uint32_t)(sizeof start + changes.len));
        size_t used = place == 0 ? sizeof start : 0;
        size_t part = least(ROOM_BYTES - used, changes.len - done);
        memcpy(block + FRONT_BYTES, start, used);
        if (part > 0)
            memcpy(block + FRONT_BYTES + used, changes.data + done, part);
        memset(block + FRONT_BYTES + used + part, 0, ROOM_BYTES - used - part);
        done += part;
    }
}

/* Reassembles the record at `at`. FC_E_MISSING: none starts there, or it is incomplete. */
static enum fc_err read_record(struct fc_span file, size_t at, struct fc_buf *record)
{
    uint64_t number = fc_get_be64(file.data + at);
    size_t len = fc_get_be32(file.data + at + 12);
    fc_buf_clear(record);
    for (uint32_t place = 0; record->len < len; place++, at += FC_JOURNAL_BLOCK_BYTES) {
        if (file.len - at < FC_JOURNAL_BLOCK_BYTES || fc_get_be32(file.data + at + 8) != place)
            return FC_E_MISSING;
        fc_buf_append(record, file.data + at + FRONT_BYTES, least(ROOM_BYTES, len - record->len));
        if (record->failed)
            return FC_E_NOMEM;
    }
    if (len < AT_CHANGES || fc_get_be64(record->data + AT_NUMBER) != number)
        return FC_E_MISSING;
    struct fc_hash sum =
        checksum(record->data, fc_span(record->data + AT_CHANGES, len - AT_CHANGES));
    return memcmp(sum.b, record->data, sizeof sum.b) == 0 ? FC_OK : FC_E_MISSING;
}

/* 0 for a whole commit, whose base lies before it. */
static uint64_t part_and_distance(const struct fc_buf *record)
{
    uint64_t number = fc_get_be64(record->data + AT_NUMBER);
    uint64_t base = fc_get_be64(record->data + AT_BASE);
    return base > number ? base - number : 0;
}

static uint16_t part_of(const struct fc_buf *record)
{
    return (uint16_t)(part_and_distance(record) / PART_FACTOR);
}

static void take_latest(const struct fc_buf *record, struct fc_journal_left *left)
{
    left->last = fc_get_be64(record->data + AT_NUMBER);
    left->base.number = part_of(record) > 0 ? left->last - part_and_distance(record) % PART_FACTOR
                                            : fc_get_be64(record->data + AT_BASE);
    memcpy(left->base.head, record->data + AT_HEAD, sizeof left->base.head);
}

static enum fc_err find_latest(struct fc_span file, struct fc_buf *record,
                               struct fc_journal_left *left)
{
    uint16_t last_part = 0;
    for (size_t at = 0; file.len - at >= FC_JOURNAL_BLOCK_BYTES; at += FC_JOURNAL_BLOCK_BYTES) {
        uint64_t number = fc_get_be64(file.data + at);
        if (number == 0 || number < left->last)
            continue;
        enum fc_err err = read_record(file, at, record);
        if (err != FC_OK && err != FC_E_MISSING)
            return err;
        if (err == FC_OK && (number > left->last || part_of(record) > last_part)) {
            take_latest(record, left);
            last_part = part_of(record);
        }
    }
    return FC_OK;
}

/* What was found of a commit. */
struct progress {
    uint32_t parts;
    bool ended, has_gap;
};

static void count_part(struct progress *progress, uint32_t part)
{
    progress->parts += part > 0;
    progress->has_gap = progress->has_gap || part % FC_JOURNAL_PART_CLOSES != progress->parts;
    progress->ended = part == 0 || part >= FC_JOURNAL_PART_CLOSES;
}

static bool is_whole(const struct progress *progress, bool last)
{
    return !progress->has_gap && (progress->ended || (last && progress->parts > 0));
}

static enum fc_err gather(struct fc_span file, struct fc_buf *record, struct fc_journal_left *left)
{
    struct progress found[FC_JOURNAL_COMMITS_MAX] = {{0}};
    uint32_t count = (uint32_t)(left->last - left->base.number);
    for (size_t at = 0; file.len - at >= FC_JOURNAL_BLOCK_BYTES; at += FC_JOURNAL_BLOCK_BYTES) {
        uint64_t number = fc_get_be64(file.data + at), index = number - left->base.number - 1;
        if (number <= left->base.number || number > left->last || found[index].ended)
            continue;
        enum fc_err err = read_record(file, at, record);
        if (err == FC_E_MISSING)
            continue;
        if (err == FC_OK) {
            fc_buf_append(&left->changes[index], record->data + AT_CHANGES,
                          record->len - AT_CHANGES);
            err = fc_buf_check(&left->changes[index]);
        }
        if (err != FC_OK)
            return err;
        count_part(&found[index], part_of(record));
        left->batched = left->batched || found[index].parts > 0;
    }
    while (left->intact < count && is_whole(&found[left->intact], left->intact == count - 1))
        left->intact++;
    left->count = left->intact == count ? count : 0;
    return FC_OK;
}

enum fc_err fc_journal_records_read(struct fc_span file, struct fc_journal_left *left)
{
    struct fc_buf record = {0};
    *left = (struct fc_journal_left){0};
    enum fc_err err = find_latest(file, &record, left);
    if (err == FC_OK && left->last > left->base.number &&
        left->last - left->base.number <= FC_JOURNAL_COMMITS_MAX)
        err = gather(file, &record, left);
    fc_buf_finish(&record);
    return err;
}

void fc_journal_left_finish(struct fc_journal_left *left)
{
    for (size_t i = 0; i < FC_JOURNAL_COMMITS_MAX; i++)
        fc_buf_finish(&left->changes[i]);
}

/* -- changes ----------------------------------------------------------------------------------- */

/* One change: table, whether it deletes, length of the key (a byte each), of the value (4,
 * big-endian); the key; the value. */
enum { CHANGES_FRONT_BYTES = 7 };

void fc_journal_change_add(struct fc_buf *changes, const struct fc_journal_change *change)
{
    assert(change->key.len >= 1 && change->key.len <= UINT8_MAX);
    size_t len = CHANGES_FRONT_BYTES + change->key.len + change->value.len;
    if (changes->failed || len > FC_JOURNAL_CHANGES_BYTES_MAX - changes->len) {
        changes->failed = true;
        return;
    }
    uint8_t front[CHANGES_FRONT_BYTES] = {change->table, change->deletes, (uint8_t)change->key.len};
    fc_put_be32(front + 3, (uint32_t)change->value.len);
    fc_buf_append(changes, front, sizeof front);
    fc_buf_append(changes, change->key.data, change->key.len);
    fc_buf_append(changes, change->value.data, change->value.len);
}

bool fc_journal_change_take(struct fc_span *changes, struct fc_journal_change *change)
{
    if (changes->len < CHANGES_FRONT_BYTES)
        return false;
    const uint8_t *front = changes->data;
    size_t left = changes->len - CHANGES_FRONT_BYTES, key_len = front[2];
    size_t value_len = fc_get_be32(front + 3);
    if (front[1] > 1 || key_len == 0 || key_len > left || value_len > left - key_len)
        return false;
    *change = (struct fc_journal_change){
        .table = front[0],
        .deletes = front[1] == 1,
        .key = fc_span(front + CHANGES_FRONT_BYTES, key_len),
        .value = fc_span(front + CHANGES_FRONT_BYTES + key_len, value_len),
    };
    *changes = fc_span(change->value.data + value_len, left - key_len - value_len);
    return true;
}
