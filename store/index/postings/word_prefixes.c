#include "store/index/postings/word_prefixes.h"

#include <string.h>

#include "store/index/postings/tails.h"

enum {
    STATE_BYTES = 13,          /* see struct state */
    TERM_AT = 4,               /* in keys of postings and of prefixes: past kind, chunk, tier */
    WRITE_BYTES = 1024 * 1024, /* that wait to be written */
    ROWS_PER_PREFIX = 8,       /* writing a prefix takes about as long as reading so many rows */
};

/* -- keys -------------------------------------------------------------------------------------- */

struct fc_index_key fc_word_prefixes_key(uint32_t chunk)
{
    struct fc_index_key key = {.len = 3,
                               .b = {FC_INDEX_PREFIXES, (uint8_t)(chunk >> 8), (uint8_t)chunk}};
    return key;
}

struct fc_index_key fc_word_prefixes_key_from(uint32_t chunk, uint8_t tier, struct fc_span prefix)
{
    struct fc_index_key key = fc_word_prefixes_key(chunk);
    key.b[key.len++] = tier;
    if (prefix.len > 0)
        memcpy(key.b + key.len, prefix.data, prefix.len);
    key.len += prefix.len;
    return key;
}

static struct fc_span prefix_of(struct fc_span term)
{
    return fc_span_head(term, FC_WORD_PREFIX_BYTES);
}

/* -- state ------------------------------------------------------------------------------------- */

struct state {
    bool written;
    uint32_t since; /* documents merged since then */
    uint32_t live;  /* documents that the chunk has */
    uint32_t purged; /* documents that the rows may still list */
};

static enum fc_err parse_state(struct fc_span row, struct state *state)
{
    if (row.len != STATE_BYTES || row.data[0] > 1)
        return FC_E_CORRUPT;
    *state = (struct state){row.data[0] == 1, fc_get_be32(row.data + 1), fc_get_be32(row.data + 5), fc_get_be32(row.data + 9)};
    return FC_OK;
}

bool fc_word_prefixes_whole(struct fc_span row)
{
    struct state state;
    return parse_state(row, &state) == FC_OK && state.written && state.since == 0;
}

static enum fc_err get_state(struct fc_txn *txn, uint32_t chunk, struct state *state)
{
    struct fc_index_key key = fc_word_prefixes_key(chunk);
    struct fc_span row;
    *state = (struct state){0};
    enum fc_err err = fc_index_row_get(txn, &key, &row);
    if (err == FC_E_MISSING)
        return FC_OK;
    return err == FC_OK ? parse_state(row, state) : err;
}

static enum fc_err put_state(struct fc_index *index, uint32_t chunk, const struct state *state)
{
    struct fc_index_key key = fc_word_prefixes_key(chunk);
    uint8_t row[STATE_BYTES] = {state->written};
    fc_put_be32(row + 1, state->since);
    fc_put_be32(row + 5, state->live);
    fc_put_be32(row + 9, state->purged);
    return fc_index_row_put(index, &key, fc_span(row, sizeof row));
}

static enum fc_err delete_all(struct fc_index *index, uint32_t chunk)
{
    struct fc_index_key from = fc_word_prefixes_key(chunk);
    struct fc_kv_scan scan = fc_kv_scan(index->txn, FC_TABLE_INDEX, fc_index_span(&from));
    while (fc_kv_scan_next(&scan))
        fc_kv_scan_del(&scan);
    return fc_kv_scan_end(&scan);
}

/* Deletes the chunk's rows, so that all its `live` documents are new to the prefixes. */
static enum fc_err start_over(struct fc_index *index, uint32_t chunk, uint32_t live)
{
    const enum fc_err err = delete_all(index, chunk);
    if (err != FC_OK || live == 0)
        return err;
    return put_state(index, chunk, &(struct state){.since = live, .live = live});
}

enum fc_err fc_word_prefixes_note(struct fc_index *index, uint32_t chunk, uint32_t merged,
                                  uint32_t purged)
{
    struct state state;
    enum fc_err err = get_state(index->txn, chunk, &state);
    if (err != FC_OK)
        return err;
    state.since += merged;
    state.live = state.live + merged > purged ? state.live + merged - purged : 0;
    state.purged += state.written ? purged : 0;
    if (purged > 0 && (!state.written || state.purged >= state.live))
        return start_over(index, chunk, state.live);
    return put_state(index, chunk, &state);
}

/* -- the words of a chunk ---------------------------------------------------------------------- */

/* Words of one tier of a chunk that begin alike, one such group after another. */
struct groups {
    struct fc_txn *txn;
    struct fc_kv_cursor *cursor;
    struct fc_index_key from;
    struct fc_span key, value; /* the next word */
    enum fc_err err;
    uint8_t prefix[FC_WORD_PREFIX_BYTES];
    size_t prefix_len;
    uint64_t rows;            /* read so far */
    struct fc_docs_bits bits; /* documents of the group */
};

static bool is_within(const struct groups *groups)
{
    return groups->err == FC_OK && fc_span_begins(groups->key, fc_index_span(&groups->from));
}

/* Of those whose words begin with `prefix`, or all. */
static void begin_groups(struct groups *groups, uint32_t chunk, uint8_t tier, struct fc_span prefix)
{
    groups->from = fc_index_key_item(tier, chunk, prefix);
    groups->err =
        fc_kv_seek(groups->cursor, fc_index_span(&groups->from), &groups->key, &groups->value);
    while (is_within(groups) && !fc_term_is_word(fc_span(groups->key.data + TERM_AT, 1)))
        groups->err = fc_kv_next(groups->cursor, &groups->key, &groups->value);
}

static enum fc_err add_word(struct groups *groups)
{
    struct fc_span tail;
    enum fc_err err = fc_tail_get(groups->txn, groups->key, groups->value, &tail);
    if (err == FC_OK && tail.len > 0)
        err = fc_docs_bits_add(&groups->bits, tail);
    return err == FC_OK ? fc_docs_bits_add(&groups->bits, groups->value) : err;
}

static bool next_group(struct groups *groups)
{
    if (!is_within(groups))
        return false;
    struct fc_span prefix =
        prefix_of(fc_span(groups->key.data + TERM_AT, groups->key.len - TERM_AT));
    groups->prefix_len = prefix.len;
    memcpy(groups->prefix, prefix.data, prefix.len);
    memset(&groups->bits, 0, sizeof groups->bits);
    prefix.data = groups->prefix;
    while (is_within(groups) &&
           fc_span_eq(prefix_of(fc_span(groups->key.data + TERM_AT, groups->key.len - TERM_AT)),
                      prefix)) {
        groups->rows++;
        groups->err = add_word(groups);
        if (groups->err == FC_OK)
            groups->err = fc_kv_next(groups->cursor, &groups->key, &groups->value);
    }
    return groups->err == FC_OK || groups->err == FC_E_MISSING;
}

static enum fc_err end_groups(const struct groups *groups)
{
    return groups->err == FC_E_MISSING ? FC_OK : groups->err;
}

/* -- writing ----------------------------------------------------------------------------------- */

/* Rows that were worked out: length of prefix, prefix, length of value, value. */
static enum fc_err keep_row(const struct groups *groups, struct fc_buf *rows)
{
    uint8_t bytes[1 + FC_WORD_PREFIX_BYTES + 4] = {(uint8_t)groups->prefix_len};
    memcpy(bytes + 1, groups->prefix, groups->prefix_len);
    size_t at = rows->len, before = 1 + groups->prefix_len + 4;
    fc_buf_append(rows, bytes, before);
    if (fc_buf_check(rows) != FC_OK)
        return FC_E_NOMEM;
    enum fc_err err = fc_docs_pack_bits(&groups->bits, rows);
    if (err == FC_OK)
        fc_put_be32(rows->data + at + before - 4, (uint32_t)(rows->len - at - before));
    return err;
}

static enum fc_err put_rows(struct fc_index *index, uint32_t chunk, uint8_t tier,
                            struct fc_buf *rows)
{
    enum fc_err err = FC_OK;
    const uint8_t *at = rows->data, *end = rows->len > 0 ? at + rows->len : at;
    while (at < end && err == FC_OK) {
        struct fc_index_key key = fc_word_prefixes_key_from(chunk, tier, fc_span(at + 1, at[0]));
        at += 1 + at[0];
        struct fc_span value = fc_span(at + 4, fc_get_be32(at));
        err = fc_index_row_put(index, &key, value);
        at = value.data + value.len;
    }
    fc_buf_clear(rows);
    return err;
}

/* Continues the writer's tier until `*left` rows or the buffer are used up. */
static enum fc_err write_groups(struct fc_index *index, struct fc_word_prefixes_writer *writer,
                                uint32_t *left, struct fc_buf *rows)
{
    const uint8_t tier = writer->tier;
    struct groups groups = {.txn = index->txn};
    enum fc_err err = fc_kv_cursor_open(index->txn, FC_TABLE_INDEX, &groups.cursor);
    if (err != FC_OK)
        return err;
    if (writer->next.len == 0) {
        begin_groups(&groups, writer->chunk, tier, (struct fc_span){0});
    } else {
        groups.from = fc_index_key_item(tier, writer->chunk, (struct fc_span){0});
        groups.err =
            fc_kv_seek(groups.cursor, fc_index_span(&writer->next), &groups.key, &groups.value);
    }
    while (err == FC_OK && groups.rows < *left && rows->len <= WRITE_BYTES && next_group(&groups)) {
        err = keep_row(&groups, rows);
        groups.rows += ROWS_PER_PREFIX;
    }
    *left -= groups.rows < *left ? (uint32_t)groups.rows : *left;
    writer->next.len = is_within(&groups) ? groups.key.len : 0;
    if (writer->next.len > 0)
        memcpy(writer->next.b, groups.key.data, groups.key.len);
    else
        writer->tier++;
    if (err == FC_OK)
        err = end_groups(&groups);
    fc_kv_cursor_close(groups.cursor);
    return err == FC_OK ? put_rows(index, writer->chunk, tier, rows) : err;
}

enum fc_err fc_word_prefixes_write_some(struct fc_index *index,
                                        struct fc_word_prefixes_writer *writer, uint32_t rows_max,
                                        bool *more)
{
    struct fc_buf rows = {0};
    struct state state;
    *more = writer->tier < FC_TIERS;
    if (!*more)
        return FC_OK;
    enum fc_err err = get_state(index->txn, writer->chunk, &state);
    while (err == FC_OK && writer->tier < FC_TIERS && rows_max > 0)
        err = write_groups(index, writer, &rows_max, &rows);
    fc_buf_finish(&rows);
    if (err != FC_OK)
        return err;
    /* The rows count as incomplete until the end, and also then if more documents were merged. */
    *more = writer->tier < FC_TIERS;
    state.written = true;
    state.since -= *more ? 0 : writer->covered;
    return put_state(index, writer->chunk, &state);
}

static enum fc_err write_chunk(struct fc_index *index, uint32_t chunk)
{
    struct state state;
    enum fc_err err = get_state(index->txn, chunk, &state);
    struct fc_word_prefixes_writer writer = {.chunk = chunk, .covered = state.live};
    if (err == FC_OK)
        err = start_over(index, chunk, state.live);
    for (bool more = state.live > 0; err == FC_OK && more;)
        err = fc_word_prefixes_write_some(index, &writer, UINT32_MAX, &more);
    return err;
}

enum fc_err fc_word_prefixes_refresh(struct fc_index *index, uint32_t chunk)
{
    struct state state;
    enum fc_err err = get_state(index->txn, chunk, &state);
    return err == FC_OK && state.written ? write_chunk(index, chunk) : err;
}

/* The first document that has not been merged. */
static enum fc_err first_waiting(struct fc_index *index, uint64_t *first)
{
    static const uint8_t kinds[] = {FC_INDEX_PENDING, FC_INDEX_STAGED};
    struct fc_kv_cursor *cursor = NULL;
    struct fc_span key, value;
    enum fc_err err = fc_kv_cursor_open(index->txn, FC_TABLE_INDEX, &cursor);
    *first = index->next_doc;
    for (size_t i = 0; i < sizeof kinds && err == FC_OK; i++) {
        err = fc_kv_seek(cursor, fc_span(&kinds[i], 1), &key, &value);
        if (err == FC_OK && key.len == 5 && key.data[0] == kinds[i] &&
            fc_get_be32(key.data + 1) < *first)
            *first = fc_get_be32(key.data + 1);
        if (err == FC_E_MISSING)
            err = FC_OK;
    }
    if (cursor)
        fc_kv_cursor_close(cursor);
    return err;
}

enum fc_err fc_word_prefixes_begin(struct fc_index *index, uint32_t chunk,
                                   struct fc_word_prefixes_writer *writer)
{
    struct state state;
    uint64_t first = 0;
    enum fc_err err = get_state(index->txn, chunk, &state);
    *writer = (struct fc_word_prefixes_writer){.chunk = chunk, .tier = FC_TIERS};
    if (err != FC_OK || state.since == 0)
        return err;
    bool many = state.since >= index->word_prefixes_after;
    err = many ? FC_OK : first_waiting(index, &first);
    bool is_full = first >> FC_DOCS_CHUNK_BITS > chunk;
    if (err == FC_OK && (many || is_full))
        *writer = (struct fc_word_prefixes_writer){.chunk = chunk, .covered = state.since};
    return err;
}

enum fc_err fc_word_prefixes_settle(struct fc_index *index, uint32_t chunk)
{
    struct fc_word_prefixes_writer writer;
    if (index->held_from < index->held_to && chunk == index->held_from >> FC_DOCS_CHUNK_BITS)
        return FC_OK; /* words are still to come */
    enum fc_err err = fc_word_prefixes_begin(index, chunk, &writer);
    return err == FC_OK && writer.tier < FC_TIERS ? write_chunk(index, chunk) : err;
}

/* -- checking ---------------------------------------------------------------------------------- */

struct checking {
    struct groups groups;
    bool (*gone)(const void *ctx, uint32_t doc);
    const void *ctx;
    struct fc_docs_bits terms; /* by the row at hand */
};

static enum fc_err compare(const struct checking *checking, uint32_t chunk, bool whole)
{
    for (uint32_t i = 0; i < FC_DOCS_CHUNK / 64; i++) {
        uint64_t more = checking->terms.words[i] & ~checking->groups.bits.words[i];
        if (whole && checking->groups.bits.words[i] & ~checking->terms.words[i])
            return FC_E_CORRUPT;
        for (; more; more &= more - 1)
            if (!checking->gone(checking->ctx, chunk << FC_DOCS_CHUNK_BITS | i * 64 |
                                                   (uint32_t)__builtin_ctzll(more)))
                return FC_E_CORRUPT;
    }
    return FC_OK;
}

static enum fc_err check_row(struct checking *checking, struct fc_span key, struct fc_span value,
                             bool whole, uint32_t *found)
{
    struct groups *groups = &checking->groups;
    uint32_t chunk = (uint32_t)key.data[1] << 8 | key.data[2];
    struct fc_span prefix = fc_span(key.data + TERM_AT, key.len - TERM_AT);
    if (prefix.len > FC_WORD_PREFIX_BYTES || key.data[3] >= FC_TIERS)
        return FC_E_CORRUPT;
    memset(&checking->terms, 0, sizeof checking->terms);
    memset(&groups->bits, 0, sizeof groups->bits);
    enum fc_err err = fc_docs_bits_add(&checking->terms, value);
    if (err != FC_OK)
        return err;
    begin_groups(groups, chunk, key.data[3], prefix);
    /* A shorter word is alone, and comes first. */
    if (next_group(groups) && groups->prefix_len == prefix.len)
        ++*found;
    else
        memset(&groups->bits, 0, sizeof groups->bits);
    err = end_groups(groups);
    return err == FC_OK ? compare(checking, chunk, whole) : err;
}

static enum fc_err count_groups(struct checking *checking, uint32_t chunk, uint32_t *count)
{
    struct groups *groups = &checking->groups;
    enum fc_err err = FC_OK;
    *count = 0;
    for (uint8_t tier = 0; tier < FC_TIERS && err == FC_OK; tier++) {
        begin_groups(groups, chunk, tier, (struct fc_span){0});
        while (next_group(groups))
            ++*count;
        err = end_groups(groups);
    }
    return err;
}

/* All rows of a chunk, from its state on, which the cursor stands at. */
static enum fc_err check_chunk(struct checking *checking, struct fc_kv_cursor *cursor,
                               struct fc_span *key, struct fc_span *value)
{
    struct state state;
    uint32_t chunk = (uint32_t)key->data[1] << 8 | key->data[2], found = 0, count = 0;
    enum fc_err err = key->len == 3 ? parse_state(*value, &state) : FC_E_CORRUPT;
    if (err != FC_OK)
        return err;
    struct fc_index_key from = fc_word_prefixes_key(chunk);
    bool whole = state.written && state.since == 0;
    err = whole ? count_groups(checking, chunk, &count) : FC_OK;
    if (err == FC_OK)
        err = fc_kv_next(cursor, key, value);
    while (err == FC_OK && fc_span_begins(*key, fc_index_span(&from))) {
        err = state.written ? check_row(checking, *key, *value, whole, &found) : FC_E_CORRUPT;
        if (err == FC_OK)
            err = fc_kv_next(cursor, key, value);
    }
    if ((err == FC_OK || err == FC_E_MISSING) && whole && found != count)
        return FC_E_CORRUPT;
    return err;
}

enum fc_err fc_word_prefixes_check(struct fc_txn *txn, bool (*gone)(const void *ctx, uint32_t doc),
                                   const void *ctx)
{
    struct checking checking = {.groups.txn = txn, .gone = gone, .ctx = ctx};
    static const uint8_t from = FC_INDEX_PREFIXES;
    struct fc_kv_cursor *cursor = NULL;
    struct fc_span key, value;
    enum fc_err err = fc_kv_cursor_open(txn, FC_TABLE_INDEX, &cursor);
    if (err == FC_OK)
        err = fc_kv_cursor_open(txn, FC_TABLE_INDEX, &checking.groups.cursor);
    if (err == FC_OK)
        err = fc_kv_seek(cursor, fc_span(&from, 1), &key, &value);
    while (err == FC_OK && key.data[0] == from)
        err = check_chunk(&checking, cursor, &key, &value);
    if (cursor)
        fc_kv_cursor_close(cursor);
    if (checking.groups.cursor)
        fc_kv_cursor_close(checking.groups.cursor);
    return err == FC_E_MISSING ? FC_OK : err;
}
