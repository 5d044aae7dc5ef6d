#include "node/ingest/publish/spool.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "store/core/record/part.h"
#include "store/util/list.h"
#include "store/util/os/resident_budget.h"
#include "store/util/os/spill.h"

/* The first block is small and in memory; later ones are file-backed (store/util/os/spill.h). */
enum { BLOCK_BYTES = 8 * 1024 * 1024, BLOCKS_SMALL = 1, BLOCK_BYTES_LARGE = 2 * FC_SPILL_BYTES };

/* The index has one row per document, and only the rows are sorted. The document lies in block
 * number `block` at offset `at`. It consists of a `struct header`, its place, key and media type as
 * C strings, and its bytes. */
struct row {
    uint64_t order; /* see sort_key_of */
    uint32_t at;
    uint16_t block;
    uint8_t stage;
};

struct header {
    uint64_t number;
    struct fc_hash key_hash;
    size_t len;
    enum fc_status status;
    unsigned effects;
};

struct block {
    uint8_t *bytes;
    size_t len, cap;
};

struct fc_spool {
    struct block *blocks; /* kept for the spool's lifetime */
    size_t block_count, block_cap;
    size_t current_block; /* index of the current block */
    size_t bytes;         /* total */
    struct row *rows;
    size_t count, cap, next; /* of `rows`; `next` is the next one to read */
};

enum fc_err fc_spool_create(struct fc_spool **spool)
{
    *spool = calloc(1, sizeof **spool);
    return *spool ? FC_OK : FC_E_NOMEM;
}

void fc_spool_destroy(struct fc_spool *spool)
{
    if (!spool)
        return;
    for (size_t i = 0; i < spool->block_count; i++)
        fc_spill_free(spool->blocks[i].bytes, spool->blocks[i].cap);
    free(spool->blocks);
    fc_spill_free(spool->rows, spool->cap * sizeof *spool->rows);
    free(spool);
}

/* Finds a block with `len` free bytes; NULL: out of memory. A document may exceed the usual block
 * size. */
static struct block *find_or_add_block(struct fc_spool *spool, size_t len)
{
    while (spool->current_block < spool->block_count &&
           spool->blocks[spool->current_block].cap - spool->blocks[spool->current_block].len <
               len) {
        spool->current_block++;
    }
    if (spool->current_block < spool->block_count)
        return &spool->blocks[spool->current_block];

    struct block block = {.cap =
                              spool->block_count < BLOCKS_SMALL ? BLOCK_BYTES : BLOCK_BYTES_LARGE};
    if (len > block.cap)
        block.cap = len;
    if (!fc_list_room(spool->blocks, spool->block_count, spool->block_cap))
        return nullptr;
    block.bytes = fc_spill_alloc(block.cap);
    if (!block.bytes)
        return nullptr;
    spool->blocks[spool->block_count] = block;
    return &spool->blocks[spool->block_count++];
}

static void append_bytes(struct block *block, const void *bytes, size_t len)
{
    if (len > 0)
        memcpy(block->bytes + block->len, bytes, len);
    block->len += len;
}

/* Returns a number that sorts documents as spool.h describes. Its bits are, from the highest:
 *
 * - for an ordinary entry: 0, then 63 bits of its key's hash;
 * - for a part: 1, then 62 bits of the hash of its dataset's key, then 0;
 * - for a dataset with parts: 1, then the same 62 bits, then 1.
 *
 * So ordinary entries come first, and each dataset directly follows its parts. */
static uint64_t sort_key_of(const struct fc_spooled *document)
{
    const uint64_t upper_half = 1ULL << 63;
    const struct fc_span key = fc_span_str(document->key);
    if (fc_part_is(key)) {
        const struct fc_hash dataset = fc_key_hash(fc_part_whole(key));
        return (fc_get_be64(dataset.b) | upper_half) & ~1ULL;
    }
    const uint64_t prefix = fc_get_be64(document->key_hash.b);
    return fc_part_has(key, document->bytes) ? prefix | upper_half | 1 : prefix >> 1;
}

enum fc_err fc_spool_add(struct fc_spool *spool, const struct fc_spooled *document)
{
    const char *const texts[] = {document->place, document->key, document->media_type};
    const struct header header = {document->number, document->key_hash, document->bytes.len,
                                  document->status, document->effects};
    size_t lens[3], len = sizeof header + document->bytes.len;
    assert(spool->next == 0);
    for (size_t i = 0; i < 3; i++) {
        lens[i] = strlen(texts[i]) + 1;
        len += lens[i];
    }

    struct block *block = find_or_add_block(spool, len);
    if (!block || !fc_spill_room(spool->rows, spool->count, spool->cap))
        return FC_E_NOMEM;
    spool->rows[spool->count++] = (struct row){.order = sort_key_of(document),
                                               .at = (uint32_t)block->len,
                                               .block = (uint16_t)(block - spool->blocks),
                                               .stage = document->stage};
    append_bytes(block, &header, sizeof header);
    for (size_t i = 0; i < 3; i++)
        append_bytes(block, texts[i], lens[i]);
    append_bytes(block, document->bytes.data, document->bytes.len);
    spool->bytes += len;
    return FC_OK;
}

size_t fc_spool_bytes(const struct fc_spool *spool)
{
    return spool->bytes;
}

static int compare_rows(const void *a, const void *b)
{
    const struct row *left = a, *right = b;
    if (left->stage != right->stage)
        return left->stage < right->stage ? -1 : 1;
    if (left->order != right->order)
        return left->order < right->order ? -1 : 1;
    if (left->block != right->block)
        return left->block < right->block ? -1 : 1;
    return left->at < right->at ? -1 : left->at > right->at;
}

void fc_spool_sort(struct fc_spool *spool)
{
    if (spool->count > 0)
        qsort(spool->rows, spool->count, sizeof *spool->rows, compare_rows);
}

static const char *read_string(const uint8_t **at)
{
    const char *text = (const char *)*at;
    *at += strlen(text) + 1;
    return text;
}

bool fc_spool_front(const struct fc_spool *spool, struct fc_spooled *out)
{
    struct header header;
    if (spool->next == spool->count)
        return false;
    const struct row *row = &spool->rows[spool->next];
    const uint8_t *at = spool->blocks[row->block].bytes + row->at;
    memcpy(&header, at, sizeof header);
    at += sizeof header;
    out->number = header.number;
    out->stage = row->stage;
    out->key_hash = header.key_hash;
    out->status = header.status;
    out->effects = header.effects;
    out->place = read_string(&at);
    out->key = read_string(&at);
    out->media_type = read_string(&at);
    out->bytes = fc_span(at, header.len);
    return true;
}

void fc_spool_take(struct fc_spool *spool)
{
    assert(spool->next < spool->count);
    spool->next++;
    /* Reading maps pages of the blocks, so enforce the process's memory budget. */
    fc_resident_step();
}

void fc_spool_put_back(struct fc_spool *spool, size_t count)
{
    assert(count <= spool->next);
    spool->next -= count;
}

void fc_spool_clear(struct fc_spool *spool)
{
    for (size_t i = 0; i < spool->block_count; i++) {
        spool->blocks[i].len = 0;
        /* lets its pages leave memory */
        fc_spill_rest(spool->blocks[i].bytes, spool->blocks[i].cap);
    }
    spool->current_block = spool->bytes = 0;
    spool->count = spool->next = 0;
}
