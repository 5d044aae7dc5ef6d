/* Telling that a value is written as fc_json_dump would write it, as nearly all are that programs
 * keep: then it need not be read and written again. */
#include <string.h>

#include "store/base/pack.h"
#include "store/json/inside.h"
#include "store/json/scan.h"

enum { DEPTH_MAX = 16, NAMES_MAX = 64 }; /* beyond them it is not worth the while */

struct scan {
    const uint8_t *at, *end;
    unsigned depth;
};

static bool take(struct scan *scan, char c)
{
    bool is = scan->at < scan->end && *scan->at == (uint8_t)c;
    scan->at += is;
    return is;
}

static bool take_word(struct scan *scan, const char *word)
{
    size_t len = strlen(word);
    bool is = (size_t)(scan->end - scan->at) >= len && memcmp(scan->at, word, len) == 0;
    scan->at += is ? len : 0;
    return is;
}

/* With the escapes that fc_json_quote has, but for those by number. */
static bool take_text(struct scan *scan, struct fc_span *text)
{
    if (!take(scan, '"'))
        return false;
    const uint8_t *start = scan->at;
    for (;;) {
        const uint8_t *mark = fc_json_mark(scan->at, scan->end);
        if (mark == scan->end || *mark < ' ')
            return false;
        scan->at = mark + 1;
        if (*mark == '"') {
            *text = fc_span(start, (size_t)(mark - start));
            return true;
        }
        if (scan->at == scan->end || !*scan->at || !strchr("\"\\bfnrt", *scan->at))
            return false;
        scan->at++;
    }
}

static bool take_value(struct scan *scan);

static bool take_list(struct scan *scan)
{
    if (take(scan, ']'))
        return true;
    do {
        if (!take_value(scan))
            return false;
    } while (take(scan, ','));
    return take(scan, ']');
}

/* Of a name that is there twice only the last value would be kept. */
static bool take_members(struct scan *scan)
{
    struct fc_span names[NAMES_MAX];
    size_t count = 0;
    if (take(scan, '}'))
        return true;
    do {
        if (count == NAMES_MAX || !take_text(scan, &names[count]) || !take(scan, ':') ||
            !take_value(scan))
            return false;
        for (size_t i = 0; i < count; i++)
            if (fc_span_eq(names[i], names[count]))
                return false;
        count++;
    } while (take(scan, ','));
    return take(scan, '}');
}

/* But for numbers, which may be written in many ways. */
static bool take_value(struct scan *scan)
{
    struct fc_span text;
    bool object = take(scan, '{');
    if (object || take(scan, '[')) {
        bool is = ++scan->depth <= DEPTH_MAX && (object ? take_members(scan) : take_list(scan));
        scan->depth--;
        return is;
    }
    if (scan->at < scan->end && *scan->at == '"')
        return take_text(scan, &text);
    return take_word(scan, "true") || take_word(scan, "false") || take_word(scan, "null");
}

size_t fc_json_is_compact(struct fc_span bytes)
{
    struct scan scan = {bytes.data, bytes.data + bytes.len, 0};
    if (bytes.len == 0 || !take_value(&scan))
        return 0;
    size_t len = (size_t)(scan.at - bytes.data);
    while (scan.at < scan.end && memchr(" \t\r\n", *scan.at, 4))
        scan.at++;
    return scan.at == scan.end && fc_utf8_valid(bytes) ? len : 0;
}
