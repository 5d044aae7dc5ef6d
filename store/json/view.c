#include "store/json/view.h"

#include <stdlib.h>
#include <string.h>

#include "store/base/pack.h"
#include "store/json/scan.h"
#include "store/json/strict.h"

struct reading {
    struct fc_arena *arena;
    const uint8_t *at, *end;
    unsigned depth;
    enum fc_err err;
    const char *wrong; /* with FC_E_JSON and FC_E_BOUND */
};

static bool refuse(struct reading *r, const char *wrong)
{
    r->err = FC_E_JSON;
    r->wrong = wrong;
    return false;
}

static void *take(struct reading *r, size_t size)
{
    void *taken = fc_arena_take(r->arena, size);
    if (!taken)
        r->err = fc_arena_fault(r->arena);
    return taken;
}

/* The next byte that is no white space; 0 at the end. */
static uint8_t next(struct reading *r)
{
    for (; r->at < r->end; r->at++)
        if (*r->at > ' ' || !(*r->at == ' ' || *r->at == '\n' || *r->at == '\r' || *r->at == '\t'))
            return *r->at;
    return 0;
}

/* -- texts ------------------------------------------------------------------------------------- */

uint32_t fc_json_view_hash(struct fc_span name)
{
    uint64_t hash = name.len * 0x9e3779b97f4a7c15u;
    size_t at = 0;
    for (; name.len - at >= 8; at += 8) {
        hash = (hash ^ fc_bytes_word(name.data + at, 8)) * 0xbf58476d1ce4e5b9u;
        hash ^= hash >> 31;
    }
    uint64_t rest = name.len > at ? fc_bytes_word(name.data + at, name.len - at) : 0;
    hash = (hash ^ rest) * 0x94d049bb133111ebu;
    return (uint32_t)(hash ^ hash >> 32);
}

/* The number behind \u; UINT32_MAX: it is none. */
static uint32_t read_hex(struct reading *r)
{
    uint32_t code = 0;
    for (int i = 0; i < 4; i++, r->at++) {
        uint8_t c = r->at < r->end ? *r->at : 0, letter = c | 0x20;
        if (c >= '0' && c <= '9')
            code = code << 4 | (uint32_t)(c - '0');
        else if (letter >= 'a' && letter <= 'f')
            code = code << 4 | (uint32_t)(letter - 'a' + 10);
        else
            return UINT32_MAX;
    }
    return code;
}

/* The character that \uXXXX is, with its second half where it needs one; UINT32_MAX: it is none. */
static uint32_t read_code(struct reading *r)
{
    uint32_t code = read_hex(r);
    if (code >= 0xd800 && code < 0xdc00 && r->end - r->at >= 6 && memcmp(r->at, "\\u", 2) == 0) {
        r->at += 2;
        uint32_t second = read_hex(r);
        return second >= 0xdc00 && second < 0xe000
                   ? 0x10000 + ((code - 0xd800) << 10) + (second - 0xdc00)
                   : UINT32_MAX;
    }
    return code >= 0xd800 && code < 0xe000 ? UINT32_MAX : code;
}

static uint8_t *put_code(uint8_t *out, uint32_t code)
{
    if (code < 0x80) {
        *out++ = (uint8_t)code;
    } else if (code < 0x800) {
        *out++ = (uint8_t)(0xc0 | code >> 6);
    } else if (code < 0x10000) {
        *out++ = (uint8_t)(0xe0 | code >> 12);
        *out++ = (uint8_t)(0x80 | (code >> 6 & 0x3f));
    } else {
        *out++ = (uint8_t)(0xf0 | code >> 18);
        *out++ = (uint8_t)(0x80 | (code >> 12 & 0x3f));
        *out++ = (uint8_t)(0x80 | (code >> 6 & 0x3f));
    }
    if (code >= 0x80)
        *out++ = (uint8_t)(0x80 | (code & 0x3f));
    return out;
}

static bool read_escape(struct reading *r, uint8_t **out)
{
    static const char names[] = "\"\\/bfnrt", means[] = "\"\\/\b\f\n\r\t";
    uint8_t name = r->at + 1 < r->end ? r->at[1] : 0;
    const char *found = name ? strchr(names, name) : NULL;
    r->at += 2;
    uint32_t code = found ? (uint8_t)means[found - names] : name == 'u' ? read_code(r) : UINT32_MAX;
    if (code == UINT32_MAX)
        return refuse(r, "a backslash that begins no character");
    *out = put_code(*out, code);
    return true;
}

/* A text with escapes, from behind its quote on: never longer than what is written. */
__attribute__((cold)) static bool read_escaped(struct reading *r, struct fc_span *text)
{
    const uint8_t *end = r->at;
    while (end < r->end && *end != '"')
        end += *end == '\\' ? 2 : 1;
    uint8_t *out = end < r->end ? take(r, (size_t)(end - r->at)) : NULL;
    *text = fc_span(out, 0);
    if (!out)
        return end < r->end ? false : refuse(r, "a text that does not end");
    while (r->at < r->end && *r->at != '"') {
        const uint8_t *mark = fc_json_mark(r->at, r->end);
        if (mark > r->at)
            memcpy(out, r->at, (size_t)(mark - r->at));
        out += mark - r->at;
        r->at = mark;
        if (mark < r->end && *mark < ' ')
            return refuse(r, "a control character in a text: write it as \\n, \\t or \\u001f");
        if (mark < r->end && *mark == '\\' && !read_escape(r, &out))
            return false;
    }
    text->len = (size_t)(out - text->data);
    r->at++;
    return true;
}

static bool read_text(struct reading *r, struct fc_span *text)
{
    const uint8_t *start = ++r->at, *mark = fc_json_mark(start, r->end);
    if (mark == r->end || *mark != '"')
        return read_escaped(r, text);
    *text = fc_span(start, (size_t)(mark - start));
    r->at = mark + 1;
    return true;
}

/* -- numbers and words ------------------------------------------------------------------------- */

static bool read_digits(struct reading *r)
{
    const uint8_t *start = r->at;
    while (r->at < r->end && *r->at >= '0' && *r->at <= '9')
        r->at++;
    return r->at > start;
}

static bool skip(struct reading *r, const char *any)
{
    bool is = r->at < r->end && *r->at && strchr(any, *r->at);
    r->at += is;
    return is;
}

static bool read_number(struct reading *r, struct fc_json_view *value)
{
    const uint8_t *start = r->at;
    value->kind = FC_JSON_INT;
    (void)skip(r, "-");
    bool whole = skip(r, "0") || read_digits(r);
    if (whole && skip(r, ".")) {
        value->kind = FC_JSON_REAL;
        whole = read_digits(r);
    }
    if (whole && skip(r, "eE")) {
        value->kind = FC_JSON_REAL;
        (void)skip(r, "+-");
        whole = read_digits(r);
    }
    value->text = fc_span(start, (size_t)(r->at - start));
    return whole || refuse(r, "a number that is none");
}

static bool read_word(struct reading *r, struct fc_json_view *value)
{
    static const struct {
        const char *word;
        enum fc_json_kind kind;
        bool truth;
    } words[] = {{"true", FC_JSON_BOOL, true},
                 {"false", FC_JSON_BOOL, false},
                 {"null", FC_JSON_NULL, false}};
    for (size_t i = 0; i < sizeof words / sizeof words[0]; i++) {
        size_t len = strlen(words[i].word);
        if ((size_t)(r->end - r->at) < len || memcmp(r->at, words[i].word, len) != 0)
            continue;
        value->kind = words[i].kind;
        value->truth = words[i].truth;
        r->at += len;
        return true;
    }
    return refuse(r, "no value where there must be one");
}

/* -- arrays and objects ------------------------------------------------------------------------ */

static int by_name(const void *a, const void *b)
{
    const struct fc_json_view *x = *(const struct fc_json_view *const *)a;
    const struct fc_json_view *y = *(const struct fc_json_view *const *)b;
    return fc_span_cmp(x->name, y->name);
}

static bool same_name(const struct fc_json_view *a, const struct fc_json_view *b)
{
    return a->hash == b->hash && fc_span_eq(a->name, b->name);
}

/* Whether no name is there twice. Names whose hashes were made to meet are put in order instead. */
static bool check_many(struct reading *r, const struct fc_json_view *object)
{
    size_t cap = 1, steps = 0, count = 0;
    while (cap < 2 * (size_t)object->count)
        cap *= 2;
    const struct fc_json_view **slots = take(r, cap * sizeof *slots);
    if (!slots)
        return false;
    memset(slots, 0, cap * sizeof *slots);
    for (const struct fc_json_view *m = object->first; m && steps < 16 * cap; m = m->next) {
        size_t at = m->hash & (cap - 1);
        for (; slots[at]; at = (at + 1) & (cap - 1), steps++)
            if (same_name(slots[at], m))
                return refuse(r, "a name that is there twice in one object");
        slots[at] = m;
    }
    if (steps < 16 * cap)
        return true;
    for (const struct fc_json_view *m = object->first; m; m = m->next)
        slots[count++] = m;
    qsort(slots, count, sizeof *slots, by_name);
    for (size_t i = 1; i < count; i++)
        if (fc_span_eq(slots[i]->name, slots[i - 1]->name))
            return refuse(r, "a name that is there twice in one object");
    return true;
}

static bool check_names(struct reading *r, const struct fc_json_view *object)
{
    enum { FEW = 12 };
    if (object->count > FEW)
        return check_many(r, object);
    for (const struct fc_json_view *a = object->first; a; a = a->next)
        for (const struct fc_json_view *b = a->next; b; b = b->next)
            if (same_name(a, b))
                return refuse(r, "a name that is there twice in one object");
    return true;
}

static bool read_value(struct reading *r, struct fc_json_view *value);

static bool read_name(struct reading *r, struct fc_json_view *member)
{
    if (next(r) != '"')
        return refuse(r, "no name where there must be one");
    if (!read_text(r, &member->name))
        return false;
    member->hash = fc_json_view_hash(member->name);
    if (next(r) != ':')
        return refuse(r, "no colon behind a name");
    r->at++;
    return true;
}

/* Items or members up to the bracket that ends them. */
static bool read_within(struct reading *r, struct fc_json_view *value, uint8_t end)
{
    const struct fc_json_view **link = &value->first;
    value->first = NULL;
    value->count = 0;
    r->at++;
    if (next(r) == end) {
        r->at++;
        return true;
    }
    for (;;) {
        struct fc_json_view *one = take(r, sizeof *one);
        if (one)
            *one = (struct fc_json_view){0};
        if (!one || (end == '}' && !read_name(r, one)) || !read_value(r, one))
            return false;
        *link = one;
        link = &one->next;
        value->count++;
        uint8_t mark = next(r);
        if (mark != ',' && mark != end)
            return refuse(r, "neither a comma nor a bracket behind a value");
        r->at++;
        if (mark == end)
            return end != '}' || check_names(r, value);
    }
}

static bool read_value(struct reading *r, struct fc_json_view *value)
{
    uint8_t begins = next(r);
    value->at = r->at;
    if (begins == '"') {
        value->kind = FC_JSON_TEXT;
        return read_text(r, &value->text);
    }
    if (begins == '-' || (begins >= '0' && begins <= '9'))
        return read_number(r, value);
    if (begins != '{' && begins != '[')
        return read_word(r, value);
    if (r->depth == FC_JSON_VIEW_DEPTH_MAX) {
        r->err = FC_E_BOUND;
        r->wrong = "nested too deeply: the limit is 128 levels";
        return false;
    }
    r->depth++;
    value->kind = begins == '{' ? FC_JSON_OBJECT : FC_JSON_ARRAY;
    bool whole = read_within(r, value, begins == '{' ? '}' : ']');
    r->depth--;
    return whole;
}

/* -- the face ---------------------------------------------------------------------------------- */

void fc_json_view_place(struct fc_span text, const uint8_t *at, unsigned *line, unsigned *column)
{
    const uint8_t *start = text.data;
    *line = *column = 0;
    if ((uintptr_t)at < (uintptr_t)text.data || (uintptr_t)at > (uintptr_t)text.data + text.len)
        return;
    *line = 1;
    for (const uint8_t *c = text.data; c < at; c++)
        if (*c == '\n') {
            ++*line;
            start = c + 1;
        }
    *column = 1;
    for (const uint8_t *c = start; c < at; c++)
        *column += (*c & 0xc0) != 0x80;
}

/* Says what is wrong, in the words of the other reader where it finds the same. */
static void say(const struct reading *r, struct fc_span text, struct fc_json_fault *fault)
{
    struct fc_strict_fault said = {0};
    *fault = (struct fc_json_fault){0};
    if (r->err == FC_E_JSON && fc_strict_check(text, &said) == FC_E_JSON) {
        *fault = (struct fc_json_fault){.line = said.line, .column = said.column};
        snprintf(fault->text, sizeof fault->text, "%s", said.text);
    } else if (r->wrong) {
        fc_json_view_place(text, r->at < r->end ? r->at : r->end, &fault->line, &fault->column);
        snprintf(fault->text, sizeof fault->text, "%s", r->wrong);
    }
}

/* `whole`: nothing may follow the value. */
static enum fc_err read_top(struct fc_arena *arena, struct fc_span text, bool utf8, bool whole,
                            size_t *used, const struct fc_json_view **value,
                            struct fc_json_fault *fault)
{
    if (text.len == 0)
        text = fc_span_str("");
    struct reading r = {.arena = arena, .at = text.data, .end = text.data + text.len};
    struct fc_json_view *top = take(&r, sizeof *top);
    *fault = (struct fc_json_fault){0};
    *value = top;
    if (!top)
        return r.err;
    *top = (struct fc_json_view){0};
    if (!utf8 && !fc_utf8_valid(text))
        (void)refuse(&r, "not UTF-8: save it as UTF-8");
    else if (next(&r) != '{' && next(&r) != '[')
        (void)refuse(&r, "neither an object nor an array");
    else if (read_value(&r, top) && next(&r) && whole)
        (void)refuse(&r, "something behind the end");
    *used = (size_t)(r.at - text.data);
    if (r.err == FC_E_JSON || r.err == FC_E_BOUND)
        say(&r, text, fault);
    return r.err;
}

enum fc_err fc_json_view_read(struct fc_arena *arena, struct fc_span text, size_t *used,
                              const struct fc_json_view **value, struct fc_json_fault *fault)
{
    size_t end;
    return read_top(arena, text, false, !used, used ? used : &end, value, fault);
}

enum fc_err fc_json_view_next(struct fc_arena *arena, struct fc_span text, size_t *used,
                              const struct fc_json_view **value, struct fc_json_fault *fault)
{
    return read_top(arena, text, true, false, used, value, fault);
}

const struct fc_json_view *fc_json_view_get(const struct fc_json_view *object, const char *name)
{
    struct fc_span sought = fc_span_str(name);
    if (!object || object->kind != FC_JSON_OBJECT)
        return NULL;
    const struct fc_json_view *member = object->first;
    while (member && !fc_span_eq(member->name, sought))
        member = member->next;
    return member;
}

bool fc_json_view_is(const struct fc_json_view *value, const char *text)
{
    return value && value->kind == FC_JSON_TEXT && fc_span_eq(value->text, fc_span_str(text));
}

double fc_json_view_real(const struct fc_json_view *number)
{
    return strtod((const char *)number->text.data, NULL); /* a comma or bracket follows it */
}
