/* Borrowed and owned runs of bytes. */
#ifndef FC_STORE_UTIL_BYTES_H
#define FC_STORE_UTIL_BYTES_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include "store/util/err.h"

/* Borrowed: valid as long as whoever lent it says. */
struct fc_span {
    const uint8_t *data;
    size_t len;
};

static inline struct fc_span fc_span(const void *data, size_t len)
{
    return (struct fc_span){(const uint8_t *)data, len};
}
static inline struct fc_span fc_span_str(const char *text) /* without the NUL */
{
    return fc_span(text, strlen(text));
}
static inline bool fc_span_eq(struct fc_span a, struct fc_span b)
{
    return a.len == b.len && (a.len == 0 || memcmp(a.data, b.data, a.len) == 0);
}
bool fc_span_begins(struct fc_span bytes, struct fc_span prefix);
/* Orders by bytes, a prefix first; <0, 0, >0. */
int fc_span_cmp(struct fc_span a, struct fc_span b);

/* What follows the first `at` bytes; empty if there are no more. */
static inline struct fc_span fc_span_from(struct fc_span text, size_t at)
{
    return at < text.len ? fc_span(text.data + at, text.len - at) : fc_span("", 0);
}
/* The first `len` bytes, or all if there are fewer. */
static inline struct fc_span fc_span_head(struct fc_span text, size_t len)
{
    return fc_span(text.data, text.len < len ? text.len : len);
}
/* Returns what precedes the first `separator`, or all, and moves `*rest` past both. */
struct fc_span fc_span_take(struct fc_span *rest, char separator);

bool fc_span_contains(struct fc_span text, const char *part);
/* The same for a part of a few bytes in a long text, where memmem is slow. `rare` is a byte of the
 * part that the text seldom has. */
bool fc_span_contains_short(struct fc_span text, const char *part, char rare);
bool fc_span_has_at(struct fc_span text, size_t at, const char *part);
bool fc_span_ends(struct fc_span text, const char *suffix);
/* Whether every byte is in `set`, which a NUL never is. True for an empty span. */
bool fc_span_is_made_of(struct fc_span text, const char *set);

/* The index of `text` in a list of words that ends with NULL, or -1. */
int fc_span_index(struct fc_span text, const char *const *words);
static inline bool fc_span_is_one_of(struct fc_span text, const char *const *words)
{
    return fc_span_index(text, words) >= 0;
}
bool fc_is_one_of(const char *text, const char *const *words); /* false if `text` is NULL */

/* Reads one or more decimal digits and nothing else. False, with `*out` unchanged, above `max`. */
bool fc_span_uint(struct fc_span text, uint64_t max, uint64_t *out);

/* Owned and growing; all zero is empty. A failed growth sets `failed` and later appends do
 * nothing, so a run of appends needs one check at its end. */
struct fc_buf {
    uint8_t *data;
    size_t len;
    size_t cap;
    bool failed;
};

void fc_buf_finish(struct fc_buf *buf);                 /* frees; buf is empty after */
void fc_buf_clear(struct fc_buf *buf);                  /* len 0, keeps the memory, clears failed */
uint8_t *fc_buf_extend(struct fc_buf *buf, size_t len); /* uninitialised room; NULL: no memory */
void fc_buf_append_any(struct fc_buf *buf, const void *data, size_t len);
/* Writers of texts append a byte or two at a time, which is less work than a call. */
static inline void fc_buf_append(struct fc_buf *buf, const void *data, size_t len)
{
    if (__builtin_constant_p(len) && len > 0 && len <= buf->cap - buf->len && !buf->failed) {
        memcpy(buf->data + buf->len, data, len);
        buf->len += len;
    } else {
        fc_buf_append_any(buf, data, len);
    }
}
/* Appends as printf writes, without a NUL. No argument may point into the buffer. */
void fc_buf_format(struct fc_buf *buf, const char *format, ...)
    __attribute__((format(printf, 2, 3)));
/* FC_OK or FC_E_NOMEM. */
enum fc_err fc_buf_check(const struct fc_buf *buf);
static inline struct fc_span fc_buf_span(const struct fc_buf *buf)
{
    return fc_span(buf->data, buf->len);
}
/* Up to eight bytes as a number, for hashes: equal for equal bytes of one length, and else
 * different. Its value depends on the machine. */
static inline uint64_t fc_bytes_word(const uint8_t *bytes, size_t len)
{
    uint32_t first, last;
    if (len >= 4) {
        memcpy(&first, bytes, sizeof first);
        memcpy(&last, bytes + len - sizeof last, sizeof last);
        return (uint64_t)last << 32 | first;
    }
    return len == 0 ? 0 : bytes[0] | (uint64_t)bytes[len / 2] << 8 | (uint64_t)bytes[len - 1] << 16;
}
/* A heap copy of the span with a NUL after it; NULL when out of memory. Free with free(). */
uint8_t *fc_span_dup(struct fc_span span);

/* Big-endian, for keys that must sort. */
static inline void fc_put_be32(uint8_t out[4], uint32_t value)
{
    out[0] = (uint8_t)(value >> 24);
    out[1] = (uint8_t)(value >> 16);
    out[2] = (uint8_t)(value >> 8);
    out[3] = (uint8_t)value;
}
static inline void fc_put_be64(uint8_t out[8], uint64_t value)
{
    fc_put_be32(out, (uint32_t)(value >> 32));
    fc_put_be32(out + 4, (uint32_t)value);
}
static inline uint32_t fc_get_be32(const uint8_t in[4])
{
    return (uint32_t)in[0] << 24 | (uint32_t)in[1] << 16 | (uint32_t)in[2] << 8 | in[3];
}
static inline uint64_t fc_get_be64(const uint8_t in[8])
{
    return (uint64_t)fc_get_be32(in) << 32 | fc_get_be32(in + 4);
}

/* Lower-case hexadecimal. `out` holds 2 * len + 1 bytes. */
void fc_hex(const uint8_t *data, size_t len, char *out);
/* Reads exactly 2 * len digits; FC_E_FORMAT otherwise. */
enum fc_err fc_unhex(const char *text, uint8_t *out, size_t len);
[[nodiscard]] bool fc_span_unhex(struct fc_span text, uint8_t *out, size_t len); /* false otherwise */
/* The 64 digits of a hash or a key, given by pointer. They last until the enclosing block ends. */
#define fc_hex_of(id) fc_hex_32((id)->b, (char[65]){0})
static inline const char *fc_hex_32(const uint8_t bytes[32], char out[65])
{
    fc_hex(bytes, 32, out);
    return out;
}

#endif
