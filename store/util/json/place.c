/* The line and column of a position in a text, for messages. */
#include "store/util/json/view.h"

void fc_json_view_place(struct fc_span text, const uint8_t *at, unsigned *line, unsigned *column)
{
    const uint8_t *line_start = text.data;
    *line = *column = 0;
    if ((uintptr_t)at < (uintptr_t)text.data || (uintptr_t)at > (uintptr_t)text.data + text.len)
        return;
    *line = 1;
    for (const uint8_t *c = text.data; c < at; c++)
        if (*c == '\n') {
            ++*line;
            line_start = c + 1;
        }
    *column = 1;
    for (const uint8_t *c = line_start; c < at; c++)
        if ((*c & 0xc0) != 0x80) /* not a UTF-8 continuation byte */
            ++*column;
}
