#include "store/util/bytes.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

bool fc_span_begins(struct fc_span bytes, struct fc_span prefix)
{
    return bytes.len >= prefix.len && fc_span_eq(fc_span(bytes.data, prefix.len), prefix);
}

int fc_span_cmp(struct fc_span a, struct fc_span b)
{
    size_t len = a.len < b.len ? a.len : b.len;
    int order = len ? memcmp(a.data, b.data, len) : 0;
    if (order != 0)
        return order;
    return (a.len > b.len) - (a.len < b.len);
}

struct fc_span fc_span_take(struct fc_span *rest, char separator)
{
    if (rest->len == 0)
        return *rest;
    const uint8_t *found = memchr(rest->data, separator, rest->len);
    struct fc_span taken = fc_span(rest->data, found ? (size_t)(found - rest->data) : rest->len);
    size_t used = taken.len + (found != NULL);
    *rest = fc_span(rest->data + used, rest->len - used);
    return taken;
}

bool fc_span_contains(struct fc_span text, const char *part)
{
    return text.len > 0 && memmem(text.data, text.len, part, strlen(part));
}

bool fc_span_contains_short(struct fc_span text, const char *part, char rare)
{
    const size_t before = (size_t)(strchr(part, rare) - part);
    for (size_t at = before; at < text.len; at++) {
        const uint8_t *found = memchr(text.data + at, rare, text.len - at);
        if (!found)
            return false;
        at = (size_t)(found - text.data);
        if (fc_span_has_at(text, at - before, part))
            return true;
    }
    return false;
}

bool fc_span_has_at(struct fc_span text, size_t at, const char *part)
{
    return at <= text.len && fc_span_begins(fc_span_from(text, at), fc_span_str(part));
}

bool fc_span_ends(struct fc_span text, const char *suffix)
{
    size_t len = strlen(suffix);
    return len <= text.len && fc_span_has_at(text, text.len - len, suffix);
}

bool fc_span_is_made_of(struct fc_span text, const char *set)
{
    for (size_t i = 0; i < text.len; i++)
        if (text.data[i] == 0 || !strchr(set, text.data[i]))
            return false;
    return true;
}

int fc_span_index(struct fc_span text, const char *const *words)
{
    for (int i = 0; words[i]; i++)
        if (fc_span_eq(text, fc_span_str(words[i])))
            return i;
    return -1;
}

bool fc_is_one_of(const char *text, const char *const *words)
{
    for (; text && *words; words++)
        if (text[0] == (*words)[0] && strcmp(text, *words) == 0)
            return true;
    return false;
}

bool fc_span_uint(struct fc_span text, uint64_t max, uint64_t *out)
{
    uint64_t value = 0;
    for (size_t i = 0; i < text.len; i++) {
        unsigned next = (unsigned)text.data[i] - '0';
        if (next > 9 || next > max || value > (max - next) / 10)
            return false;
        value = value * 10 + next;
    }
    if (text.len > 0)
        *out = value;
    return text.len > 0;
}

void fc_buf_finish(struct fc_buf *buf)
{
    free(buf->data);
    *buf = (struct fc_buf){0};
}

void fc_buf_clear(struct fc_buf *buf)
{
    buf->len = 0;
    buf->failed = false;
}

uint8_t *fc_buf_extend(struct fc_buf *buf, size_t len)
{
    if (buf->failed)
        return NULL;
    if (!buf->data || len > buf->cap - buf->len) {
        size_t cap = buf->cap ? buf->cap : 256;
        while (cap - buf->len < len) {
            if (cap > SIZE_MAX / 2) {
                buf->failed = true;
                return NULL;
            }
            cap *= 2;
        }
        uint8_t *data = realloc(buf->data, cap);
        if (!data) {
            buf->failed = true;
            return NULL;
        }
        buf->data = data;
        buf->cap = cap;
    }
    uint8_t *room = buf->data + buf->len;
    buf->len += len;
    return room;
}

void fc_buf_append_any(struct fc_buf *buf, const void *data, size_t len)
{
    if (len == 0)
        return;
    uint8_t *room = fc_buf_extend(buf, len);
    if (room)
        memcpy(room, data, len);
}

void fc_buf_format(struct fc_buf *buf, const char *format, ...)
{
    char text[256];
    va_list args;
    va_start(args, format);
    int len = vsnprintf(text, sizeof text, format, args);
    va_end(args);
    if (len < 0) {
        buf->failed = true;
    } else if ((size_t)len < sizeof text) {
        fc_buf_append(buf, text, (size_t)len);
    } else {
        char *to = (char *)fc_buf_extend(buf, (size_t)len + 1);
        if (!to)
            return;
        va_start(args, format);
        (void)vsnprintf(to, (size_t)len + 1, format, args);
        va_end(args);
        buf->len--; /* the NUL */
    }
}

enum fc_err fc_buf_check(const struct fc_buf *buf)
{
    return buf->failed ? FC_E_NOMEM : FC_OK;
}

uint8_t *fc_span_dup(struct fc_span span)
{
    uint8_t *copy = malloc(span.len + 1);
    if (!copy)
        return NULL;
    if (span.len)
        memcpy(copy, span.data, span.len);
    copy[span.len] = 0;
    return copy;
}

static char hex_digit(uint8_t value)
{
    return (char)(value + '0' + (value > 9 ? 'a' - '9' - 1 : 0));
}

void fc_hex(const uint8_t *data, size_t len, char *out)
{
    enum { STEP = 16 }; /* a fixed count, so that compilers convert them at once */
    size_t at = 0;
    for (; len - at >= STEP; at += STEP) {
        char digits[2 * STEP];
        for (size_t i = 0; i < STEP; i++) {
            digits[2 * i] = hex_digit(data[at + i] >> 4);
            digits[2 * i + 1] = hex_digit(data[at + i] & 15);
        }
        memcpy(out + 2 * at, digits, sizeof digits);
    }
    for (; at < len; at++) {
        out[2 * at] = hex_digit(data[at] >> 4);
        out[2 * at + 1] = hex_digit(data[at] & 15);
    }
    out[2 * len] = '\0';
}

static int digit(char c)
{
    if (c >= '0' && c <= '9')
        return c - '0';
    if (c >= 'a' && c <= 'f')
        return c - 'a' + 10;
    return -1;
}

bool fc_span_unhex(struct fc_span text, uint8_t *out, size_t len)
{
    if (text.len != 2 * len)
        return false;
    for (size_t i = 0; i < len; i++) {
        int high = digit((char)text.data[2 * i]);
        int low = digit((char)text.data[2 * i + 1]);
        if (high < 0 || low < 0)
            return false;
        out[i] = (uint8_t)(high << 4 | low);
    }
    return true;
}

enum fc_err fc_unhex(const char *text, uint8_t *out, size_t len)
{
    return fc_span_unhex(fc_span_str(text), out, len) ? FC_OK : FC_E_FORMAT;
}
