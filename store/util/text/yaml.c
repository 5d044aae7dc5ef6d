#include "store/util/text/yaml.h"

#include <string.h>

#include "store/util/ascii.h"

enum { SAMPLE_BYTES = 16 * 1024 };

/* Whether the byte at `at` can belong to a key. A colon ends the key only before a space or at the
 * end of the line, which tells YAML from the prefixed names of Turtle. */
static bool is_key_char(struct fc_span line, size_t at)
{
    const uint8_t c = line.data[at];
    if (c == ':')
        return at + 1 < line.len && line.data[at + 1] != ' ';
    return fc_ascii_alnum(c) || (c && strchr("_-.$@/\"'", c));
}

/* Whether the line has the form "name: value", "name:" or "- name: value". */
static bool is_mapping_line(struct fc_span line)
{
    size_t len = 0;
    if (fc_ascii_begins(line, "- "))
        line = fc_span_from(line, 2);
    while (len < line.len && is_key_char(line, len))
        len++;
    return len > 0 && len < line.len && line.data[len] == ':';
}

bool fc_yaml_detect(struct fc_span text)
{
    unsigned mapping_lines = 0;
    text = fc_span_head(text, SAMPLE_BYTES);
    while (text.len > 0 && mapping_lines < 2) {
        const struct fc_span line = fc_ascii_strip(fc_span_take(&text, '\n'));
        if (line.len == 0 || line.data[0] == '#')
            continue;
        if (mapping_lines == 0 && (fc_ascii_eq(line, "---") || fc_ascii_begins(line, "%YAML")))
            return true;
        if (is_mapping_line(line))
            mapping_lines++;
        else if (mapping_lines == 0)
            return false;
    }
    return mapping_lines == 2;
}
