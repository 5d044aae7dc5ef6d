#include "store/util/text/value_name.h"

#include <string.h>

#include "store/util/text/name_list.h"

struct value {
    const char *code, *names;
};

static const struct value languages[] = {
#include "language_names.inc"
};

static const struct value kinds[] = {
#include "kind_names.inc"
};

enum {
    LANGUAGES = sizeof languages / sizeof languages[0],
    KINDS = sizeof kinds / sizeof kinds[0],
};

static const char *find_code(const struct value *list, size_t count, struct fc_span text)
{
    char name[FC_LISTED_NAME_BYTES];
    if (!fc_listed_name(text, name))
        return nullptr;
    for (size_t i = 0; i < count; i++)
        if (strstr(list[i].names, name))
            return list[i].code;
    return nullptr;
}

const char *fc_language_named(struct fc_span text)
{
    return find_code(languages, LANGUAGES, text);
}

const char *fc_kind_named(struct fc_span text)
{
    return find_code(kinds, KINDS, text);
}

const char *fc_value_names(size_t number)
{
    if (number < LANGUAGES)
        return languages[number].names;
    return number < LANGUAGES + KINDS ? kinds[number - LANGUAGES].names : nullptr;
}
