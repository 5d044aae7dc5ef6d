#include "store/kv/journal/records.h"

#include <assert.h>

#include "store/util/crypto.h"

enum {
    BLOCK_HEADER_BYTES = 16,
    PAYLOAD_BYTES = FC_JOURNAL_BLOCK_BYTES - BLOCK_HEADER_BYTES,
    /* Offsets within a record. */
    NUMBER_OFFSET = sizeof(struct fc_hash),
    BASE_OFFSET = NUMBER_OFFSET + 8,
    HEAD_OFFSET = BASE_OFFSET + 8,
    CHANGES_OFFSET = HEAD_OFFSET + FC_JOURNAL_HEAD_BYTES,
    PART_FACTOR = 256,
};

static_assert((int)FC_JOURNAL_COMMITS_MAX < (int)PART_FACTOR, "the distance to the base fits");

static struct fc_hash checksum(const uint8_t *header, struct fc_span changes)
{
    return fc_hash2("fedcat.journal.1",
                    fc_span(header + NUMBER_OFFSET, CHANGES_OFFSET - NUMBER_OFFSET), changes);
}

static size_t min_size(size_t a, size_t b)
{
    return a < b ? a : b;
}

void fc_journal_part_write(uint64_t number, uint16_t part_number,
                           const struct fc_journal_state *base, struct fc_span changes,
                           struct fc_buf *blocks)
{
    uint64_t part_base_field =
        number + (uint64_t)part_number * PART_FACTOR + (number - base->number);
    uint8_t header[CHANGES_OFFSET];
    fc_put_be64(header + NUMBER_OFFSET, number);
    fc_put_be64(header + BASE_OFFSET, part_number > 0 ? part_base_field : base->number);
    memcpy(header + HEAD_OFFSET, base->head, sizeof base->head);
    struct fc_hash sum = checksum(header, changes);
    memcpy(header, sum.b, sizeof sum.b);

    /* Split the record into blocks. The first begins with the record's header, and the last is
     * padded with zeros. */
    size_t done = 0;
    for (uint32_t block_index = 0; block_index == 0 || done < changes.len; block_index++) {
        uint8_t *block = fc_buf_extend(blocks, FC_JOURNAL_BLOCK_BYTES);
        if (!block)
            return;
        fc_put_be64(block, number);
        fc_put_be32(block + 8, block_index);
        fc_put_be32(block + 12, (uint32_t)(sizeof header + changes.len));

        size_t header_len = block_index == 0 ? sizeof header : 0;
        size_t chunk_len = min_size(PAYLOAD_BYTES - header_len, changes.len - done);
        memcpy(block + BLOCK_HEADER_BYTES, header, header_len);
        if (chunk_len > 0)
            memcpy(block + BLOCK_HEADER_BYTES + header_len, changes.data + done, chunk_len);
        memset(block + BLOCK_HEADER_BYTES + header_len + chunk_len, 0,
               PAYLOAD_BYTES - header_len - chunk_len);
        done += chunk_len;
    }
}

/* Reassembles the record at `offset`. Returns FC_E_MISSING if none starts there, or if it is
 * incomplete. */
static enum fc_err read_record(struct fc_span file, size_t offset, struct fc_buf *record)
{
    uint64_t number = fc_get_be64(file.data + offset);
    size_t len = fc_get_be32(file.data + offset + 12);
    fc_buf_clear(record);
    for (uint32_t block_index = 0; record->len < len;
         block_index++, offset += FC_JOURNAL_BLOCK_BYTES) {
        if (file.len - offset < FC_JOURNAL_BLOCK_BYTES ||
            fc_get_be32(file.data + offset + 8) != block_index)
            return FC_E_MISSING;
        fc_buf_append(record, file.data + offset + BLOCK_HEADER_BYTES,
                      min_size(PAYLOAD_BYTES, len - record->len));
        if (record->failed)
            return FC_E_NOMEM;
    }

    if (len < CHANGES_OFFSET || fc_get_be64(record->data + NUMBER_OFFSET) != number)
        return FC_E_MISSING;
    struct fc_hash sum =
        checksum(record->data, fc_span(record->data + CHANGES_OFFSET, len - CHANGES_OFFSET));
    return memcmp(sum.b, record->data, sizeof sum.b) == 0 ? FC_OK : FC_E_MISSING;
}

/* Decodes a part's base field into PART_FACTOR * part number + distance from the base. Returns 0
 * for an ordinary commit, whose base field is below its own number. */
static uint64_t part_and_distance(const struct fc_buf *record)
{
    uint64_t number = fc_get_be64(record->data + NUMBER_OFFSET);
    uint64_t base = fc_get_be64(record->data + BASE_OFFSET);
    return base > number ? base - number : 0;
}

static uint16_t part_of(const struct fc_buf *record)
{
    return (uint16_t)(part_and_distance(record) / PART_FACTOR);
}

static void set_latest(const struct fc_buf *record, struct fc_journal_left *contents)
{
    contents->last = fc_get_be64(record->data + NUMBER_OFFSET);
    contents->base.number = part_of(record) > 0
                                ? contents->last - part_and_distance(record) % PART_FACTOR
                                : fc_get_be64(record->data + BASE_OFFSET);
    memcpy(contents->base.head, record->data + HEAD_OFFSET, sizeof contents->base.head);
}

/* Finds the valid record with the highest commit and part number, and sets `last` and `base` from
 * it. `record` is scratch space. */
static enum fc_err find_latest(struct fc_span file, struct fc_buf *record,
                               struct fc_journal_left *contents)
{
    uint16_t last_part = 0;
    for (size_t offset = 0; file.len - offset >= FC_JOURNAL_BLOCK_BYTES;
         offset += FC_JOURNAL_BLOCK_BYTES) {
        uint64_t number = fc_get_be64(file.data + offset);
        if (number == 0 || number < contents->last)
            continue;
        enum fc_err err = read_record(file, offset, record);
        if (err != FC_OK && err != FC_E_MISSING)
            return err;
        if (err == FC_OK && (number > contents->last || part_of(record) > last_part)) {
            set_latest(record, contents);
            last_part = part_of(record);
        }
    }
    return FC_OK;
}

/* Which records of one commit have been found. */
struct progress {
    uint32_t parts;
    bool ended, has_gap; /* `ended`: the commit's last record was found */
};

/* Counts a record. `part` is 0 for an ordinary commit; a batch's parts must come in sequence. */
static void count_part(struct progress *progress, uint32_t part)
{
    if (part > 0)
        progress->parts++;
    /* The remainder is the part's number without the flag that marks the closing part. */
    if (part % FC_JOURNAL_PART_CLOSES != progress->parts)
        progress->has_gap = true;
    progress->ended = part == 0 || part >= FC_JOURNAL_PART_CLOSES;
}

/* Only the last commit may be a batch without its closing part. */
static bool is_complete(const struct progress *progress, bool last)
{
    return !progress->has_gap && (progress->ended || (last && progress->parts > 0));
}

/* Collects the changes of each commit after the base, and counts how many of those commits are
 * complete. */
static enum fc_err collect_changes(struct fc_span file, struct fc_buf *record,
                                   struct fc_journal_left *contents)
{
    struct progress found[FC_JOURNAL_COMMITS_MAX] = {{0}};
    uint32_t count = (uint32_t)(contents->last - contents->base.number);
    for (size_t offset = 0; file.len - offset >= FC_JOURNAL_BLOCK_BYTES;
         offset += FC_JOURNAL_BLOCK_BYTES) {
        uint64_t number = fc_get_be64(file.data + offset),
                 index = number - contents->base.number - 1;
        if (number <= contents->base.number || number > contents->last || found[index].ended)
            continue;
        enum fc_err err = read_record(file, offset, record);
        if (err == FC_E_MISSING)
            continue;
        if (err == FC_OK) {
            fc_buf_append(&contents->changes[index], record->data + CHANGES_OFFSET,
                          record->len - CHANGES_OFFSET);
            err = fc_buf_check(&contents->changes[index]);
        }
        if (err != FC_OK)
            return err;
        count_part(&found[index], part_of(record));
        contents->batched = contents->batched || found[index].parts > 0;
    }

    while (contents->intact < count &&
           is_complete(&found[contents->intact], contents->intact == count - 1))
        contents->intact++;
    contents->count = contents->intact == count ? count : 0;
    return FC_OK;
}

enum fc_err fc_journal_records_read(struct fc_span file, struct fc_journal_left *contents)
{
    struct fc_buf record = {};
    *contents = (struct fc_journal_left){};
    enum fc_err err = find_latest(file, &record, contents);
    if (err == FC_OK && contents->last > contents->base.number &&
        contents->last - contents->base.number <= FC_JOURNAL_COMMITS_MAX)
        err = collect_changes(file, &record, contents);
    fc_buf_finish(&record);
    return err;
}

void fc_journal_left_finish(struct fc_journal_left *contents)
{
    for (size_t i = 0; i < FC_JOURNAL_COMMITS_MAX; i++)
        fc_buf_finish(&contents->changes[i]);
}
