#include "node/http/rows/value_names.h"

#include <ctype.h>
#include <string.h>

#include "node/control/render/dataset_files.h"
#include "node/http/i18n/locale.h"
#include "store/model/document/text.h"
#include "store/util/ascii.h"

static const char *last_segment(const char *text)
{
    const char *last = fc_files_is_link(text) ? strrchr(text, '/') : NULL;
    const char *fragment = last ? strrchr(last, '#') : NULL;
    if (fragment)
        return fragment + 1;
    return last ? last + 1 : text;
}

/* The translation of a code, or of an IRI's last segment; NULL: there is none. */
static const char *message_of(const struct fc_words *words, const char *prefix,
                              const struct fc_desc_value *value, const char *name)
{
    char key[64];
    const char *code = value->iri ? value->iri : name;
    if (value->code)
        code = value->code->code;
    snprintf(key, sizeof key, "%s.%s", prefix, last_segment(code));
    return fc_word(words, key);
}

static bool is_code(struct fc_span text)
{
    size_t capitals = 0, digits = 0, underscores = 0;
    for (size_t i = 0; i < text.len; i++) {
        if (text.data[i] == ' ')
            return false;
        capitals += fc_ascii_upper(text.data[i]);
        digits += fc_ascii_digit((char)text.data[i]) || text.data[i] == ':';
        underscores += text.data[i] == '_';
    }
    return digits > 0 || (capitals + underscores == text.len && (text.len <= 3 || underscores > 0));
}

struct fc_span fc_place_name(const struct fc_words *words, struct fc_span place)
{
    char key[64];
    snprintf(key, sizeof key, "place.%.*s", (int)place.len, (const char *)place.data);
    const char *continent = fc_word(words, key);
    struct fc_span name = continent ? fc_span_str(continent) : fc_name_of_country(words, place);
    return is_code(name) ? fc_span_str("") : name;
}

/* Registers of places often end an IRI with the name: ".../Provincia/Alicante". */
static struct fc_span place_of(const struct fc_words *words, const struct fc_desc_value *place,
                               const char *name)
{
    const char *first = place->labels.count > 0 ? place->labels.items[0].text : NULL;
    if (first && strlen(first) == 2 && fc_ascii_upper(first[0]) && fc_ascii_upper(first[1]))
        name = first;
    else if (fc_files_is_link(name))
        name = islower((unsigned char)*last_segment(name)) ? "" : last_segment(name);
    return fc_place_name(words, fc_span_str(name));
}

static const char *theme_of(const struct fc_words *words, const struct fc_desc_value *theme,
                            const char *name)
{
    char key[16];
    const char *message = message_of(words, "theme", theme, name),
               *code = fc_desc_data_theme(theme);
    bool foreign = theme->iri && strlen(last_segment(theme->iri)) == 2 &&
                   !strstr(theme->iri, "inspire"); /* only INSPIRE's "ad" means addresses */
    if (!code && message && !foreign)
        return message;
    if (!code)
        return fc_iri_ok(name) ? "" : name;
    snprintf(key, sizeof key, "theme.%c%c%c%c", toupper(code[0]), toupper(code[1]),
             toupper(code[2]), toupper(code[3]));
    return fc_word(words, key);
}

struct fc_span fc_value_name(const struct fc_row_reader *reader, const char *language,
                             const struct fc_desc_value *value, enum fc_value_form form,
                             const char *prefix)
{
    const struct fc_words *words = reader->words;
    const char *name = fc_desc_value_name(value, reader->languages, language);
    if (!name)
        return fc_span_str("");
    const char *message = prefix ? message_of(words, prefix, value, name) : NULL;
    if (form == FC_VALUE_PLACE)
        return place_of(words, value, name);
    if (form == FC_VALUE_LINK)
        return fc_span_str(message && value->code ? message : name);
    if (form == FC_VALUE_LANGUAGE && value->code) {
        const struct fc_span known = fc_name_of_language(words, fc_span_str(value->code->code));
        if (known.len > 3) /* not just the code again */
            return known;
    }
    if (form == FC_VALUE_THEME)
        message = theme_of(words, value, name);
    if (message)
        return fc_span_str(message);
    return fc_span_str(form == FC_VALUE_FORMAT || !fc_files_is_link(name) ? last_segment(name)
                                                                          : "");
}
