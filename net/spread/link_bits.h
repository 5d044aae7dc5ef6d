/* Bit sets of links, for the broadcast module's tables. Each row of such a table ends in bit sets
 * with one bit per link. The rows are widened when the number of links grows, so a node with few
 * links needs little memory. */
#ifndef FC_NET_SPREAD_LINK_BITS_H
#define FC_NET_SPREAD_LINK_BITS_H

#include <stdint.h>
#include <stdlib.h>
#include <string.h>

enum { FC_LINK_WORD_BITS = 32 };

static inline uint32_t fc_link_word(uint32_t link)
{
    return link / FC_LINK_WORD_BITS;
}

static inline uint32_t fc_link_bit(uint32_t link)
{
    return 1u << link % FC_LINK_WORD_BITS;
}

/* Copies `count` rows into a new table of `cap` longer rows, padded with zeros, and frees the old
 * table. Returns NULL, and leaves the old table unchanged, if out of memory. */
static inline void *fc_link_rows_widen(void *rows, size_t count, size_t cap, size_t old_bytes,
                                       size_t new_bytes)
{
    uint8_t *wider = calloc(cap ? cap : 1, new_bytes);
    if (!wider)
        return nullptr;
    for (size_t i = 0; i < count; i++)
        memcpy(wider + i * new_bytes, (const uint8_t *)rows + i * old_bytes, old_bytes);
    free(rows);
    return wider;
}

#endif
