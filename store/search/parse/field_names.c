/* Localised names of filters and of states, as the web page shows them. */
#include <string.h>

#include "store/search/parse/fields.h"
#include "store/util/text/name_list.h"

struct row {
    const char *code, *names;
};

static const struct row fields[] = {
#include "field_names.inc"
};

static const struct row states[] = {
#include "state_names.inc"
};

static const char *find_code(const struct row *rows, size_t count, struct fc_span text)
{
    char name[FC_LISTED_NAME_BYTES];
    if (!fc_listed_name(text, name))
        return nullptr;
    for (size_t i = 0; i < count; i++)
        if (strstr(rows[i].names, name))
            return rows[i].code;
    return nullptr;
}

enum fc_err fc_field_named(struct fc_span name, enum fc_query_field *field)
{
    const char *code = find_code(fields, sizeof fields / sizeof fields[0], name);
    if (!code)
        return FC_E_MISSING;
    return fc_query_field_find(fc_span_str(code), field);
}

const char *fc_state_named(struct fc_span text)
{
    return find_code(states, sizeof states / sizeof states[0], text);
}
