#include "node/http/syntax/forwarded.h"

#include <string.h>
#include <strings.h>

#include "store/util/ascii.h"

struct fc_span fc_forwarded_last(struct fc_span list)
{
    const uint8_t *comma = list.len ? memrchr(list.data, ',', list.len) : nullptr;
    if (comma)
        list = fc_span(comma + 1, (size_t)(list.data + list.len - comma) - 1);
    return fc_ascii_trim(list);
}

bool fc_forwarded_value(struct fc_span header, const char *name, struct fc_span *value)
{
    struct fc_span rest = fc_forwarded_last(header);
    size_t name_len = strlen(name);
    while (rest.len > 0) {
        const uint8_t *end = memchr(rest.data, ';', rest.len);
        size_t len = end ? (size_t)(end - rest.data) : rest.len;
        struct fc_span pair = fc_ascii_trim(fc_span(rest.data, len));
        size_t consumed = end ? len + 1 : len;
        rest = fc_span(rest.data + consumed, rest.len - consumed);
        if (pair.len <= name_len || pair.data[name_len] != '=' ||
            strncasecmp((const char *)pair.data, name, name_len) != 0) {
            continue;
        }

        pair = fc_span(pair.data + name_len + 1, pair.len - name_len - 1);
        if (pair.len >= 2 && pair.data[0] == '"' && pair.data[pair.len - 1] == '"')
            pair = fc_span(pair.data + 1, pair.len - 2);
        *value = pair;
        return pair.len > 0;
    }
    return false;
}
