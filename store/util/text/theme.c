#include "store/util/text/theme.h"

#include <string.h>

#include "store/util/text/name_list.h"

static const struct {
    char code[5];
    const char *english, *names;
} themes[] = {
#include "themes.inc"
};

enum { THEMES = sizeof themes / sizeof themes[0] };

static int find_code(struct fc_span code)
{
    for (int i = 0; i < THEMES; i++)
        if (fc_span_eq(code, fc_span_str(themes[i].code)))
            return i;
    return -1;
}

const char *fc_theme_english(struct fc_span code)
{
    int index = find_code(code);
    return index < 0 ? nullptr : themes[index].english;
}

bool fc_theme_names(size_t number, const char **code, const char **names)
{
    if (number >= THEMES)
        return false;
    *code = themes[number].code;
    *names = themes[number].names;
    return true;
}

const char *fc_theme_find(struct fc_span text)
{
    char name[FC_LISTED_NAME_BYTES];
    if (!fc_listed_name(text, name))
        return nullptr;
    int index = find_code(fc_span(name + 1, strlen(name) - 2)); /* without the bars */
    for (int i = 0; index < 0 && i < THEMES; i++)
        if (strstr(themes[i].names, name))
            index = i;
    return index < 0 ? nullptr : themes[index].code;
}
