#include "node/control/search/parameters.h"

#include "store/util/append.h"
#include "store/util/url.h"

enum { LENGTH_BYTES = 4 };

static void put_text(struct fc_buf *pairs, struct fc_span text)
{
    uint8_t len[LENGTH_BYTES];
    fc_put_be32(len, (uint32_t)text.len);
    fc_buf_append(pairs, len, sizeof len);
    fc_buf_put(pairs, text);
}

static struct fc_span take_text(struct fc_span *rest)
{
    const struct fc_span text = fc_span(rest->data + LENGTH_BYTES, fc_get_be32(rest->data));
    *rest = fc_span_from(*rest, LENGTH_BYTES + text.len);
    return text;
}

void fc_search_parameters_add(struct fc_search_parameters *parameters, struct fc_span query_string)
{
    while (query_string.len > 0) {
        struct fc_buf decoded = {};
        struct fc_span value = fc_span_take(&query_string, '&');
        put_text(&parameters->pairs, fc_span_take(&value, '='));
        if (fc_percent_decode(value, true, &decoded) != FC_OK)
            parameters->pairs.failed = true;
        put_text(&parameters->pairs, fc_buf_span(&decoded));
        fc_buf_finish(&decoded);
    }
}

bool fc_search_parameter_at(const void *list, const char *name, size_t index, struct fc_span *value)
{
    const struct fc_search_parameters *parameters = list;
    if (parameters->pairs.failed)
        return false;
    for (struct fc_span rest = fc_buf_span(&parameters->pairs); rest.len > 0;) {
        const bool is_wanted = fc_span_eq(take_text(&rest), fc_span_str(name));
        const struct fc_span text = take_text(&rest);
        if (!is_wanted)
            continue;
        if (index == 0) {
            *value = text;
            return true;
        }
        index--;
    }
    return false;
}

void fc_search_parameters_finish(struct fc_search_parameters *parameters)
{
    fc_buf_finish(&parameters->pairs);
}
