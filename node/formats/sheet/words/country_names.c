#include "node/formats/sheet/words/country_names.h"

#include <stdio.h>

#include "node/formats/sheet/words/service_words.h"
#include "store/model/document/country.h"
#include "store/util/ascii.h"

enum { COUNTRY_BYTES = 64 };

const char *fc_sheet_find_country(struct fc_span text)
{
    if (text.len == 0)
        return nullptr;
    const char *code = fc_country_of_site(text);
    if (code)
        return code;
    const uint8_t *word = memmem(text.data, text.len, " and ", strlen(" and "));
    if (word && text.len < COUNTRY_BYTES) { /* the table has "Bosnia & Herzegovina" */
        char name[COUNTRY_BYTES];
        const struct fc_span rest = fc_span_from(text, (size_t)(word - text.data) + strlen(" and"));
        (void)snprintf(name, sizeof name, "%.*s &%.*s", (int)(word - text.data), text.data,
                       (int)rest.len, rest.data);
        code = fc_country_find_by_name(fc_span_str(name));
    }
    if (code)
        return code;
    if (fc_service_word_is(text, "EU"))
        return "EU";
    return fc_service_word_is(text, "EEA") ? "EEA" : nullptr;
}

bool fc_sheet_has_country(const struct fc_sheet_countries *set, const char *code)
{
    for (size_t i = 0; i < set->count; i++)
        if (strcmp(set->codes[i], code) == 0)
            return true;
    return false;
}

static bool add_country(struct fc_sheet_countries *set, struct fc_span text)
{
    const char *code = fc_sheet_find_country(fc_ascii_strip(text));
    if (code && !fc_sheet_has_country(set, code))
        set->codes[set->count++] = code;
    return code != nullptr;
}

bool fc_sheet_add_countries(struct fc_sheet_countries *set, struct fc_span text)
{
    /* Try the whole text first, because a name may contain a comma: "Korea, Republic of". */
    if (add_country(set, text))
        return true;
    bool has_only_countries = text.len > 0;
    while (text.len > 0)
        if (!add_country(set, fc_span_take(&text, ',')))
            has_only_countries = false;
    return has_only_countries;
}

bool fc_sheet_next_brackets(struct fc_span *rest, struct fc_span *inside)
{
    size_t start = 0;
    while (start < rest->len && rest->data[start] != '(' && rest->data[start] != '[')
        start++;
    if (start == rest->len)
        return false;
    /* An inner bracket ends this text too, and is found by the next call. */
    size_t end = ++start;
    while (end < rest->len && !strchr("()[]", rest->data[end]))
        end++;
    *inside = fc_ascii_strip(fc_span(rest->data + start, end - start));
    const bool is_closed = end < rest->len && strchr(")]", rest->data[end]);
    *rest = fc_span_from(*rest, is_closed ? end + 1 : end);
    return true;
}
