#include "net/wire/riblt.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "store/util/list.h"
#include "store/util/splitmix.h"

static uint64_t hash_of(const struct fc_sip_key *key, const struct fc_riblt_item *item)
{
    return fc_sip(key, fc_span(item->b, sizeof item->b));
}

static uint32_t check_of(uint64_t hash)
{
    return (uint32_t)(hash >> 32);
}

/* The largest r with r * r <= value; the processor's root is a guess, put right here. */
static uint64_t root(uint64_t value)
{
    uint64_t r = (uint64_t)sqrt((double)value);
    while (r > UINT32_MAX || r * r > value)
        r--;
    while (r < UINT32_MAX && (r + 1) * (r + 1) <= value)
        r++;
    return r;
}

/* root(UINT64_MAX / n). The quotient of doubles is within 2^-19 of the real value, so it gives the
 * same integer unless it is close to one. */
static inline uint64_t inverse_root(uint32_t n)
{
    const double real = 0x1p32 / sqrt(n), fraction = real - (double)(int64_t)real;
    return fraction > 0x1p-16 && fraction < 1 - 0x1p-16 ? (uint64_t)(int64_t)real
                                                        : root(UINT64_MAX / n);
}

static struct fc_riblt_walk walk_from(uint64_t hash)
{
    return (struct fc_riblt_walk){.state = hash};
}

struct fc_riblt_walk fc_riblt_walk(const struct fc_sip_key *key, const struct fc_riblt_item *item)
{
    return walk_from(hash_of(key, item));
}

/* Symbol i holds an item with probability 1 / (1 + i / 2): from i on the gap to the next one is
 * (i + 3/2) (u^(-1/2) - 1), rounded up, for u uniform in (0, 1]. Here u = n / 2^24, and
 * s = 2^20 u^(-1/2). */
static inline void step(struct fc_riblt_walk *walk)
{
    if (walk->at >= 1u << 28) {
        walk->at = UINT32_MAX;
        return;
    }
    uint64_t n = (fc_splitmix_next(&walk->state) >> 40) + 1;
    uint64_t s = inverse_root((uint32_t)n) - (1u << 20);
    if (s > UINT32_MAX) /* below 2^20: u is 1 */
        s = 0;
    uint64_t gap = ((2 * (uint64_t)walk->at + 3) * s + (1u << 21) - 1) >> 21;
    uint64_t at = walk->at + (gap ? gap : 1);
    walk->at = at < UINT32_MAX ? (uint32_t)at : UINT32_MAX;
}

void fc_riblt_step(struct fc_riblt_walk *walk)
{
    step(walk);
}

static void flip(struct fc_riblt_cell *cell, const uint64_t sum[2], uint32_t check)
{
    cell->sum[0] ^= sum[0];
    cell->sum[1] ^= sum[1];
    cell->check ^= check;
}

/* Items take their steps side by side, so that the processor need not wait for each root. */
enum { ABREAST = 128 };

static void flip_some(const struct fc_sip_key *key, const struct fc_riblt_item *items,
                      uint32_t count, struct fc_riblt_cell *cells, uint32_t from, uint32_t to)
{
    struct fc_riblt_walk walks[ABREAST];
    uint32_t checks[ABREAST], walking[ABREAST];
    for (uint32_t i = 0; i < count; i++) {
        uint64_t hash = hash_of(key, &items[i]);
        walks[i] = walk_from(hash);
        checks[i] = check_of(hash);
        walking[i] = i;
    }
    while (count > 0) {
        uint32_t left = 0;
        for (uint32_t k = 0; k < count; k++) {
            const uint32_t i = walking[k];
            uint64_t sum[2];
            memcpy(sum, items[i].b, sizeof sum);
            if (walks[i].at >= from)
                flip(&cells[walks[i].at - from], sum, checks[i]);
            step(&walks[i]);
        }
        for (uint32_t k = 0; k < count; k++) {
            walking[left] = walking[k];
            left += walks[walking[k]].at < to;
        }
        count = left;
    }
}

/* Flips a set into cells, which are those of the symbols before `to` from `from` on. */
static void flip_all(const struct fc_sip_key *key, const struct fc_riblt_item *items,
                     uint32_t count, struct fc_riblt_cell *cells, uint32_t from, uint32_t to)
{
    for (uint32_t i = 0; i < count; i += ABREAST)
        flip_some(key, items + i, count - i < ABREAST ? count - i : ABREAST, cells, from, to);
}

void fc_riblt_encode(const struct fc_sip_key *key, const struct fc_riblt_item *items,
                     uint32_t count, uint32_t from, uint32_t to, struct fc_buf *out)
{
    struct fc_riblt_cell *cells = calloc(to > from ? to - from : 1, sizeof *cells);
    if (!cells) {
        out->failed = true;
        return;
    }
    if (to > from)
        flip_all(key, items, count, cells, from, to);
    for (uint32_t i = 0; i + from < to; i++) {
        uint8_t symbol[FC_RIBLT_SYMBOL_BYTES];
        memcpy(symbol, cells[i].sum, FC_RIBLT_ITEM_BYTES);
        fc_put_be32(symbol + FC_RIBLT_ITEM_BYTES, cells[i].check);
        fc_buf_append(out, symbol, sizeof symbol);
    }
    free(cells);
}

/* -- peeling ---------------------------------------------------------------------------------- */

static bool is_empty(const struct fc_riblt_cell *cell)
{
    return (cell->sum[0] | cell->sum[1] | cell->check) == 0;
}

static bool is_pure(const struct fc_riblt *riblt, const struct fc_riblt_cell *cell, uint64_t *hash)
{
    struct fc_riblt_item item;
    if (is_empty(cell))
        return false;
    memcpy(item.b, cell->sum, sizeof item.b);
    *hash = hash_of(&riblt->key, &item);
    return check_of(*hash) == cell->check;
}

static enum fc_err enqueue(struct fc_riblt *riblt, uint32_t at)
{
    if (!fc_list_room(riblt->queue, riblt->queue_count, riblt->queue_cap))
        return FC_E_NOMEM;
    riblt->queue[riblt->queue_count++] = at;
    return FC_OK;
}

static enum fc_err found(struct fc_riblt *riblt, const struct fc_riblt_cell *cell)
{
    if (riblt->item_count == riblt->cell_count)
        return FC_E_FORMAT;
    if (!fc_list_room(riblt->items, riblt->item_count, riblt->item_cap))
        return FC_E_NOMEM;
    memcpy(riblt->items[riblt->item_count++].b, cell->sum, FC_RIBLT_ITEM_BYTES);
    return FC_OK;
}

static enum fc_err peel(struct fc_riblt *riblt)
{
    uint64_t hash, other;
    while (riblt->queue_count != 0) {
        struct fc_riblt_cell cell = riblt->cells[riblt->queue[--riblt->queue_count]];
        if (!is_pure(riblt, &cell, &hash))
            continue;
        enum fc_err err = found(riblt, &cell);
        struct fc_riblt_walk walk = walk_from(hash);
        for (; err == FC_OK && walk.at < riblt->cell_count; fc_riblt_step(&walk)) {
            flip(&riblt->cells[walk.at], cell.sum, cell.check);
            if (is_pure(riblt, &riblt->cells[walk.at], &other))
                err = enqueue(riblt, walk.at);
        }
        if (err != FC_OK)
            return err;
    }
    return FC_OK;
}

enum fc_err fc_riblt_add(struct fc_riblt *riblt, const struct fc_riblt_item *own,
                         uint32_t own_count, struct fc_span symbols)
{
    uint64_t hash;
    uint32_t from = riblt->cell_count;
    size_t added = symbols.len / FC_RIBLT_SYMBOL_BYTES;
    if (added == 0)
        return FC_OK;
    if (added > FC_RIBLT_SYMBOLS_MAX - from)
        return FC_E_BOUND;
    uint32_t to = from + (uint32_t)added;
    struct fc_riblt_cell *cells = realloc(riblt->cells, to * sizeof *cells);
    if (!cells)
        return FC_E_NOMEM;
    riblt->cells = cells;
    riblt->cell_count = to;
    for (uint32_t i = 0; i < added; i++) {
        const uint8_t *symbol = symbols.data + (size_t)i * FC_RIBLT_SYMBOL_BYTES;
        memcpy(cells[from + i].sum, symbol, FC_RIBLT_ITEM_BYTES);
        cells[from + i].check = fc_get_be32(symbol + FC_RIBLT_ITEM_BYTES);
    }
    flip_all(&riblt->key, own, own_count, cells + from, from, to);
    flip_all(&riblt->key, riblt->items, riblt->item_count, cells + from, from, to);
    for (uint32_t i = from; i < to; i++)
        if (is_pure(riblt, &cells[i], &hash) && enqueue(riblt, i) != FC_OK)
            return FC_E_NOMEM;
    return peel(riblt);
}

/* Symbol 0 holds every item, so that it is the last to empty; symbols of no set leave others. */
bool fc_riblt_is_done(const struct fc_riblt *riblt)
{
    if (riblt->cell_count == 0)
        return false;
    for (uint32_t i = 0; i < riblt->cell_count; i++)
        if (!is_empty(&riblt->cells[i]))
            return false;
    return true;
}

void fc_riblt_finish(struct fc_riblt *riblt)
{
    free(riblt->cells);
    free(riblt->items);
    free(riblt->queue);
    *riblt = (struct fc_riblt){.key = riblt->key};
}

/* -- how much differs ------------------------------------------------------------------------- */

void fc_riblt_count(const struct fc_sip_key *key, const struct fc_riblt_item *items, uint32_t count,
                    struct fc_riblt_tally *out)
{
    uint32_t with_byte[FC_RIBLT_TALLIES / 8][256] = {{0}}; /* hashes, by each byte's value */
    *out = (struct fc_riblt_tally){.count = count};
    for (uint32_t i = 0; i < count; i++) {
        uint64_t hash = hash_of(key, &items[i]);
        for (int byte = 0; byte < FC_RIBLT_TALLIES / 8; byte++)
            with_byte[byte][hash >> 8 * byte & 255]++;
    }
    for (int j = 0; j < FC_RIBLT_TALLIES; j++)
        for (uint32_t value = 0; value < 256; value++)
            out->ones[j] += (value >> j % 8 & 1) * with_byte[j / 8][value];
}

/* With +1 for a bit that is set and -1 for one that is not, each sum over what differs has a square
 * that is on average the number of items that differ. */
uint32_t fc_riblt_estimate(const struct fc_riblt_tally *a, const struct fc_riblt_tally *b)
{
    const int64_t sum_max = 1 << 29;
    uint64_t squares = 0;
    uint32_t least = a->count > b->count ? a->count - b->count : b->count - a->count;
    for (int j = 0; j < FC_RIBLT_TALLIES; j++) {
        int64_t sum = 2 * ((int64_t)a->ones[j] - b->ones[j]) - ((int64_t)a->count - b->count);
        if (sum > sum_max || sum < -sum_max)
            return UINT32_MAX;
        squares += (uint64_t)(sum * sum);
    }
    uint64_t mean = squares / FC_RIBLT_TALLIES;
    uint32_t estimate = mean < UINT32_MAX ? (uint32_t)mean : UINT32_MAX;
    return estimate > least ? estimate : least;
}
