/* Texts and names stay where a copy of the document has them, and end in the place of their quotes.
 */
#include <stdlib.h>
#include <string.h>

#include "store/base/pack.h"
#include "store/base/simd.h"
#include "store/document/tree_priv.h"

enum {
    DIGITS_MAX = 64,        /* a longer number says nothing that is asked for */
    WHOLE_DIGITS = 20,      /* fewer fit an integer */
    STEP = sizeof(fc_simd), /* so many zeros follow the text */
};

struct reading {
    char *text, *at; /* at its end there are zeros, and nowhere else */
    struct fc_arena *arena;
    unsigned depth, marks; /* brackets and commas: no more values than these */
};
struct name {
    const char *key, *local;
    size_t len;
};

void fc_tree_set_number(struct fc_tree *value, const char *text, size_t len)
{
    char digits[DIGITS_MAX];
    bool whole = len < WHOLE_DIGITS && !memchr(text, '.', len) && !memchr(text, 'e', len) &&
                 !memchr(text, 'E', len);
    if (len >= sizeof digits)
        return;
    memcpy(digits, text, len);
    digits[len] = '\0';
    value->kind = whole ? FC_TREE_INTEGER : FC_TREE_REAL;
    if (whole)
        value->integer = strtoll(digits, NULL, 10);
    else
        value->real = strtod(digits, NULL);
}

bool fc_tree_list_items(struct fc_tree *array, struct fc_arena *arena)
{
    size_t at = 0;
    if (array->count == 0)
        return true;
    array->items = fc_arena_take(arena, array->count * sizeof *array->items);
    for (const struct fc_tree *item = array->items ? array->first : NULL; item; item = item->next)
        array->items[at++] = item;
    return array->items != NULL;
}

/* -- texts ------------------------------------------------------------------------------------- */

/* The next quote, backslash or control. */
static char *end_of_text(char *at)
{
    for (;; at += STEP) {
        fc_simd some = fc_simd_at(at);
        unsigned end =
            fc_simd_first((fc_simd)((some == '"') | (some == '\\') | (some < (fc_simd){0} + ' ')));
        if (end < STEP)
            return at + end;
    }
}

static int digit_of(char c)
{
    if (c >= '0' && c <= '9')
        return c - '0';
    c |= 0x20;
    return c >= 'a' && c <= 'f' ? c - 'a' + 10 : -1;
}

/* Behind "\u"; 0: it is none, or the end of the text. */
static uint32_t four_digits(const char *at)
{
    uint32_t number = 0;
    for (int i = 0; i < 4; i++) {
        int digit = digit_of(at[i]);
        if (digit < 0)
            return 0;
        number = number << 4 | (uint32_t)digit;
    }
    return number;
}

/* "\u00e4", or two for one character (RFC 8259, section 7). False: half a one, or none. */
static bool read_point(char **from, char **to)
{
    static const uint8_t leads[] = {0, 0, 0xc0, 0xe0, 0xf0};
    uint32_t point = four_digits(*from + 2);
    char *out = *to;
    if (point >= 0xd800 && point < 0xdc00 && (*from)[6] == '\\' && (*from)[7] == 'u') {
        uint32_t other = four_digits(*from + 8);
        if (other < 0xdc00 || other > 0xdfff)
            return false;
        point = 0x10000 + ((point - 0xd800) << 10 | (other - 0xdc00));
        *from += 6;
    }
    if (point == 0 || (point >= 0xd800 && point < 0xe000))
        return false;
    *from += 6;
    unsigned bytes = 1 + (point >= 0x80) + (point >= 0x800) + (point >= 0x10000);
    for (unsigned i = bytes; i-- > 1; point >>= 6)
        out[i] = (char)(0x80 | (point & 0x3f));
    out[0] = (char)(leads[bytes] | point);
    *to = out + bytes;
    return true;
}

static bool read_escape(char **from, char **to)
{
    static const char escapes[] = "\"\\/bfnrt", meant[] = "\"\\/\b\f\n\r\t";
    char c = (*from)[1];
    const char *escape = c ? strchr(escapes, c) : NULL;
    if (c == 'u')
        return read_point(from, to);
    if (!escape)
        return false;
    *(*to)++ = meant[escape - escapes];
    *from += 2;
    return true;
}

/* From its quote on: where it begins and, if it is one, ends. */
static char *read_text(struct reading *r, char **end)
{
    char *text = r->at + 1, *to = end_of_text(text), *from = to;
    while (*from == '\\') {
        if (!read_escape(&from, &to))
            return NULL;
        char *next = end_of_text(from);
        memmove(to, from, (size_t)(next - from));
        to += next - from;
        from = next;
    }
    if (*from != '"')
        return NULL;
    r->at = from + 1;
    *to = '\0';
    *end = to;
    return text;
}

/* As fc_iri_local has it. No letter comes before these marks in ASCII. */
static const char *local_of(const char *key, const char *end)
{
    const char *slash = NULL, *colon = NULL;
    for (const char *at = end; at > key; at--) {
        if ((uint8_t)at[-1] > ':')
            continue;
        if (at[-1] == '#')
            return at;
        if (at[-1] == '/' && !slash)
            slash = at;
        else if (at[-1] == ':' && !colon)
            colon = at;
    }
    return slash ? slash : colon ? colon : key;
}

/* -- values ------------------------------------------------------------------------------------ */

/* What comes next but for white space; 0 at the end. */
static char next(struct reading *r)
{
    while (*r->at == ' ' || *r->at == '\n' || *r->at == '\r' || *r->at == '\t')
        r->at++;
    return *r->at;
}

static const char *after_digits(const char *at)
{
    while (*at >= '0' && *at <= '9')
        at++;
    return at;
}

static bool read_number(struct reading *r, struct fc_tree *value)
{
    const char *start = r->at, *digits = start + (*start == '-'), *at = after_digits(digits);
    if (at == digits || (*digits == '0' && at > digits + 1))
        return false;
    if (*at == '.') {
        const char *fraction = at + 1;
        at = after_digits(fraction);
        if (at == fraction)
            return false;
    }
    if (*at == 'e' || *at == 'E') {
        const char *exponent = at + 1 + (at[1] == '+' || at[1] == '-');
        at = after_digits(exponent);
        if (at == exponent)
            return false;
    }
    fc_tree_set_number(value, start, (size_t)(at - start));
    r->at += at - start;
    return true;
}

static bool read_word(struct reading *r, const char *word, size_t len)
{
    bool is = strncmp(r->at, word, len) == 0;
    r->at += is ? len : 0;
    return is;
}

static bool read_value(struct reading *r, struct fc_tree *within, const struct name *name);

static bool read_name(struct reading *r, struct name *name)
{
    char *end;
    if (next(r) != '"' || !(name->key = read_text(r, &end)) || next(r) != ':')
        return false;
    name->local = local_of(name->key, end);
    name->len = (size_t)(end - name->key);
    r->at++;
    return true;
}

/* Past its bracket: what is in it, up to the one that closes it. */
static bool read_members(struct reading *r, struct fc_tree *object)
{
    struct name name;
    if (next(r) == '}')
        return true;
    while (read_name(r, &name) && read_value(r, object, &name)) {
        if (next(r) != ',')
            return *r->at == '}';
        r->at++;
        r->marks++;
    }
    return false;
}

static bool read_items(struct reading *r, struct fc_tree *array)
{
    if (next(r) == ']')
        return true;
    while (read_value(r, array, NULL)) {
        if (next(r) != ',')
            return *r->at == ']' && fc_tree_list_items(array, r->arena);
        r->at++;
        r->marks++;
    }
    return false;
}

static bool read_within(struct reading *r, struct fc_tree *value)
{
    bool object = *r->at == '{';
    uint32_t from = (uint32_t)(r->at - r->text);
    value->kind = object ? FC_TREE_OBJECT : FC_TREE_ARRAY;
    if (r->depth == FC_TREE_DEPTH_MAX)
        return false;
    r->depth++;
    r->marks++;
    r->at++;
    if (!(object ? read_members(r, value) : read_items(r, value)))
        return false;
    r->depth--;
    r->at++;
    if (object) {
        value->from = from;
        value->to = (uint32_t)(r->at - r->text);
    }
    return true;
}

static bool read_known(struct reading *r, struct fc_tree *value)
{
    char *end;
    switch (next(r)) {
    case '"':
        value->kind = FC_TREE_TEXT;
        value->text = read_text(r, &end);
        return value->text != NULL;
    case '{':
    case '[':
        return read_within(r, value);
    case 't':
        value->kind = FC_TREE_BOOL;
        value->integer = 1;
        return read_word(r, "true", 4);
    case 'f':
        value->kind = FC_TREE_BOOL;
        return read_word(r, "false", 5);
    case 'n':
        return read_word(r, "null", 4);
    default:
        return read_number(r, value);
    }
}

static bool read_value(struct reading *r, struct fc_tree *within, const struct name *name)
{
    struct fc_tree *value =
        r->marks < FC_TREE_VALUES_MAX ? fc_arena_take(r->arena, sizeof *value) : NULL;
    if (!value)
        return false;
    *value = (struct fc_tree){.arena = r->arena};
    if (name)
        fc_tree_set_name(value, name->key, name->len, name->local);
    fc_tree_put(within, value);
    return read_known(r, value);
}

bool fc_tree_read_plain(struct fc_span text, struct fc_tree **top)
{
    if (text.len == 0 || !fc_utf8_valid(text))
        return false;
    struct fc_tree_root *root = fc_tree_root_create(text.len + STEP);
    if (!root)
        return false;
    char *copy = (char *)(root + 1);
    memcpy(copy, text.data, text.len);
    memset(copy + text.len, 0, STEP);
    struct reading r = {.text = copy, .at = copy, .arena = &root->arena};
    struct fc_tree above = {.kind = FC_TREE_ARRAY};
    char first = next(&r);
    bool read = (first == '{' || first == '[') && read_value(&r, &above, NULL) && next(&r) == 0;
    *top = above.first;
    if (!read)
        fc_tree_root_destroy(root);
    return read;
}
