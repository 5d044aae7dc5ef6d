#include "node/formats/input/document_boundaries.h"

#include <string.h>

#include "store/util/ascii.h"
#include "store/util/json/scan.h"

size_t fc_elements_skip_blanks(struct fc_span text, size_t pos)
{
    static const char byte_order_mark[] = "\xef\xbb\xbf";
    while (pos < text.len)
        if (fc_ascii_space(text.data[pos]))
            pos++;
        else if (text.len - pos >= 3 && memcmp(text.data + pos, byte_order_mark, 3) == 0)
            pos += 3;
        else
            break;
    return pos;
}

struct fc_span fc_elements_trim(struct fc_span text)
{
    while (text.len > 0 && fc_ascii_space(text.data[text.len - 1]))
        text.len--;
    return text;
}

/* Skips a quoted string. An unterminated one ends at the line break, so that it breaks only its own
 * document. */
static size_t string_end(struct fc_span text, size_t pos)
{
    for (pos++; pos < text.len; pos++) {
        pos = (size_t)(fc_json_find_special(text.data + pos, text.data + text.len) - text.data);
        if (pos == text.len || text.data[pos] == '\n')
            return pos;
        if (text.data[pos] == '"')
            return pos + 1;
        if (text.data[pos] == '\\') /* skip the escaped character too */
            pos++;
    }
    return text.len;
}

size_t fc_elements_value_end(struct fc_span text, size_t pos)
{
    enum { OPEN_MAX = 64 };
    uint8_t closers[OPEN_MAX]; /* the expected closing brackets */
    size_t depth = 0;
    while (pos < text.len) {
        uint8_t c = text.data[pos];
        if (c == '"') {
            pos = string_end(text, pos);
            continue;
        }
        if (c == '{' || c == '[') {
            if (depth < OPEN_MAX)
                closers[depth] = c == '{' ? '}' : ']';
            depth++;
        } else if (c == '}' || c == ']') {
            /* Find the depth of the innermost bracket that this one closes; 0 if there is none.
             * Brackets deeper than OPEN_MAX were not recorded, and are assumed to match. */
            size_t matching = depth;
            while (matching > 0 && matching <= OPEN_MAX && closers[matching - 1] != c)
                matching--;
            if (matching == 0 && c == ']')
                return pos; /* closes an enclosing array */
            if (matching > 0)
                depth = matching - 1;
        }
        pos++;
        if (depth == 0)
            return pos;
    }
    return text.len;
}

struct fc_elements fc_elements_of(struct fc_span array)
{
    return (struct fc_elements){.text = array, .pos = fc_elements_skip_blanks(array, 0)};
}

bool fc_elements_next(struct fc_elements *elements, struct fc_span *element)
{
    struct fc_span text = elements->text;
    size_t start = fc_elements_skip_blanks(text, elements->pos + 1), pos = start;
    if (elements->ended || elements->pos >= text.len)
        return false;
    while (pos < text.len && text.data[pos] != ',' && text.data[pos] != ']') {
        uint8_t c = text.data[pos];
        if (c == '{' || c == '[')
            pos = fc_elements_value_end(text, pos);
        else if (c == '"')
            pos = string_end(text, pos);
        else
            pos++;
    }

    bool is_first = text.data[elements->pos] == '[';
    elements->pos = pos;
    elements->ended = pos < text.len && text.data[pos] == ']';
    *element = fc_elements_trim(fc_span(text.data + start, pos - start));
    if (element->len > 0)
        return true;

    /* Neither "[]" nor the end of a truncated array has an empty element. */
    if (elements->ended)
        return !is_first;
    return elements->pos != text.len;
}
