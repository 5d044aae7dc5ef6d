#include "store/json/plain.h"

#include <string.h>

#include "store/base/simd.h"

#include "store/base/pack.h"

enum {
    DEPTH_MAX = 64,
    NAMES_MAX = 512, /* of all objects that are open */
    DIGITS_MAX = 15, /* before a point, and behind it: a double has them */
};

struct reading {
    const uint8_t *at, *end;
    uint32_t names[NAMES_MAX]; /* hashes */
    unsigned name_count, depth;
};

static bool read_value(struct reading *r);

/* The next byte that is no white space; 0 at the end. */
static uint8_t next(struct reading *r)
{
    while (r->at < r->end && (*r->at == ' ' || *r->at == '\n' || *r->at == '\r' || *r->at == '\t'))
        r->at++;
    return r->at < r->end ? *r->at : 0;
}

static bool take(struct reading *r, uint8_t c)
{
    bool is = next(r) == c;
    r->at += is;
    return is;
}

/* From its quote on. */
static bool read_text(struct reading *r)
{
    const uint8_t *at = fc_simd_skip_plain(r->at + 1, r->end);
    for (; at < r->end && *at != '"' && *at >= ' '; at = fc_simd_skip_plain(at + 1, r->end))
        if (*at == '\\' && (++at == r->end || !*at || !strchr("\"\\/bfnrt", *at)))
            return false;
    r->at = at + 1;
    return at < r->end && *at == '"';
}

static bool read_digits(struct reading *r)
{
    const uint8_t *start = r->at;
    while (r->at < r->end && *r->at >= '0' && *r->at <= '9')
        r->at++;
    return r->at > start && r->at - start <= DIGITS_MAX;
}

static bool read_number(struct reading *r)
{
    r->at += *r->at == '-';
    const uint8_t *start = r->at;
    if (!read_digits(r) || (*start == '0' && r->at - start > 1))
        return false;
    if (r->at == r->end || *r->at != '.')
        return r->at == r->end || (*r->at != 'e' && *r->at != 'E');
    r->at++;
    return read_digits(r) && (r->at == r->end || (*r->at != 'e' && *r->at != 'E'));
}

static bool read_word(struct reading *r)
{
    static const char *const words[] = {"true", "false", "null"};
    for (size_t i = 0; i < sizeof words / sizeof words[0]; i++) {
        size_t len = strlen(words[i]);
        if ((size_t)(r->end - r->at) >= len && memcmp(r->at, words[i], len) == 0) {
            r->at += len;
            return true;
        }
    }
    return false;
}

/* A member's name, which is none of those from `first` on. */
static bool read_name(struct reading *r, unsigned first)
{
    uint32_t hash = 0;
    bool text = next(r) == '"';
    const uint8_t *start = r->at + 1;
    if (!text || !read_text(r) || r->name_count == NAMES_MAX)
        return false;
    for (const uint8_t *at = start; at < r->at - 1; at++) {
        hash = (hash ^ *at) * 0x01000193u;
        if (*at == '\\') /* one name may be written in several ways */
            return false;
    }
    for (unsigned i = first; i < r->name_count; i++)
        if (r->names[i] == hash)
            return false;
    r->names[r->name_count++] = hash;
    return true;
}

static bool read_object(struct reading *r)
{
    unsigned first = r->name_count;
    r->at++;
    if (take(r, '}'))
        return true;
    do {
        if (!read_name(r, first) || !take(r, ':') || !read_value(r))
            return false;
    } while (take(r, ','));
    r->name_count = first;
    return take(r, '}');
}

static bool read_array(struct reading *r)
{
    r->at++;
    if (take(r, ']'))
        return true;
    do {
        if (!read_value(r))
            return false;
    } while (take(r, ','));
    return take(r, ']');
}

static bool read_value(struct reading *r)
{
    switch (next(r)) {
    case '"':
        return read_text(r);
    case '{':
    case '[':
        if (r->depth == DEPTH_MAX)
            return false;
        r->depth++;
        bool read = *r->at == '{' ? read_object(r) : read_array(r);
        r->depth--;
        return read;
    case 't':
    case 'f':
    case 'n':
        return read_word(r);
    default:
        return r->at < r->end && read_number(r);
    }
}

bool fc_plain_json(struct fc_span text)
{
    if (text.len == 0)
        return false;
    struct reading r = {.at = text.data, .end = text.data + text.len};
    uint8_t first = next(&r);
    return (first == '{' || first == '[') && read_value(&r) && next(&r) == 0 && r.at == r.end &&
           fc_utf8_valid(text);
}
