/* How texts of JSON are gone through: sixteen bytes at a time. */
#ifndef FC_STORE_JSON_SCAN_H
#define FC_STORE_JSON_SCAN_H

#include <endian.h>
#include <string.h>

#include "store/base/bytes.h"

/* The first of sixteen bytes that is a quote, a backslash or a control character; 16: none is. */
static inline unsigned fc_json_mark_in(const uint8_t *at)
{
    typedef uint8_t bytes __attribute__((vector_size(16)));
    bytes text;
    uint64_t found[2];
    memcpy(&text, at, sizeof text);
    const bytes marks = (bytes)((text == '"') | (text == '\\') | (text < ' '));
    memcpy(found, &marks, sizeof found);
    if (found[0])
        return (unsigned)__builtin_ctzll(le64toh(found[0])) / 8;
    return found[1] ? 8 + (unsigned)__builtin_ctzll(le64toh(found[1])) / 8 : 16;
}

/* The next such byte; `end`: there is none. */
static inline const uint8_t *fc_json_mark(const uint8_t *at, const uint8_t *end)
{
    for (unsigned mark; end - at >= 16; at += 16)
        if ((mark = fc_json_mark_in(at)) < 16)
            return at + mark;
    while (at < end && *at != '"' && *at != '\\' && *at >= ' ')
        at++;
    return at;
}

#endif
