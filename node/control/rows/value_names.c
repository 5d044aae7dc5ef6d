/* A value has up to three parts: its entry in a code list, its IRI, and the document's labels.
 * fc_desc_value_name picks a default from those, called `name` below, which may be a bare IRI. This
 * file replaces it with a translation where there is one, and with an empty string where it would
 * mean nothing to a reader. */
#include "node/control/rows/value_names.h"

#include <ctype.h>
#include <string.h>

#include "node/control/i18n/locale.h"
#include "node/control/render/dataset_files.h"
#include "store/model/document/text.h"
#include "store/util/ascii.h"

/* Returns a URL's fragment or last path segment, and any other text unchanged. */
static const char *last_segment(const char *text)
{
    const char *last = fc_files_is_link(text) ? strrchr(text, '/') : nullptr;
    const char *fragment = last ? strrchr(last, '#') : nullptr;
    if (fragment)
        return fragment + 1;
    return last ? last + 1 : text;
}

/* Returns the translation of a code or of an IRI's last segment, or NULL if there is none. */
static const char *translate_code(const struct fc_words *words, const char *prefix,
                                  const struct fc_desc_value *value, const char *name)
{
    char key[64];
    const char *code = value->iri ? value->iri : name;
    if (value->code)
        code = value->code->code;
    snprintf(key, sizeof key, "%s.%s", prefix, last_segment(code));
    return fc_word(words, key);
}

/* Whether the text is an identifier such as "DE212", "DEU" or "OP_DATPRO", and not a name. */
static bool looks_like_code(struct fc_span text)
{
    size_t capitals = 0, underscores = 0;
    bool has_digit_or_colon = false;
    for (size_t i = 0; i < text.len; i++) {
        if (text.data[i] == ' ')
            return false;
        if (fc_ascii_upper(text.data[i]))
            capitals++;
        else if (text.data[i] == '_')
            underscores++;
        else if (fc_ascii_digit((char)text.data[i]) || text.data[i] == ':')
            has_digit_or_colon = true;
    }
    if (has_digit_or_colon)
        return true;
    const bool is_upper_case = capitals + underscores == text.len;
    return is_upper_case && (text.len <= 3 || underscores > 0);
}

struct fc_span fc_value_place_name(const struct fc_words *words, struct fc_span place)
{
    char key[64];
    snprintf(key, sizeof key, "place.%.*s", (int)place.len, (const char *)place.data);
    const char *continent = fc_word(words, key);
    struct fc_span name = continent ? fc_span_str(continent) : fc_locale_country_name(words, place);
    return looks_like_code(name) ? fc_span_str("") : name;
}

/* Names a place. If its first label is a two-letter country code, that is translated. If `name` is
 * a URL, its last segment is used unless that starts in lower case, because registers of places
 * often end an IRI with the name: ".../Provincia/Alicante". */
static struct fc_span place_name(const struct fc_words *words, const struct fc_desc_value *place,
                                 const char *name)
{
    const char *first_label = place->labels.count > 0 ? place->labels.items[0].text : nullptr;
    if (first_label && strlen(first_label) == 2 && fc_ascii_upper(first_label[0]) &&
        fc_ascii_upper(first_label[1]))
        name = first_label;
    else if (fc_files_is_link(name))
        name = islower((unsigned char)*last_segment(name)) ? "" : last_segment(name);
    return fc_value_place_name(words, fc_span_str(name));
}

/* Names a theme. An EU data theme, such as "ENVI", is always translated. Any other theme gets its
 * translation if there is one, and otherwise its label, but never its IRI. */
static const char *theme_name(const struct fc_words *words, const struct fc_desc_value *theme,
                              const char *name)
{
    char key[16];
    const char *message = translate_code(words, "theme", theme, name),
               *code = fc_desc_data_theme(theme);
    /* The messages with two-letter codes are for INSPIRE's themes, such as "ad" for addresses. The
     * same code means something else in another vocabulary. */
    bool is_other_vocabulary =
        theme->iri && strlen(last_segment(theme->iri)) == 2 && !strstr(theme->iri, "inspire");
    /* `code` is set only for an EU data theme. */
    if (!code && message && !is_other_vocabulary)
        return message;
    if (!code)
        return fc_iri_ok(name) ? "" : name;
    /* An EU data theme has a code of four letters. */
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
    const char *message = prefix ? translate_code(words, prefix, value, name) : nullptr;

    if (form == FC_VALUE_PLACE)
        return place_name(words, value, name);
    /* A link's text is translated only if the value is in a code list. */
    if (form == FC_VALUE_LINK)
        return fc_span_str(message && value->code ? message : name);
    if (form == FC_VALUE_LANGUAGE && value->code) {
        const struct fc_span language_name =
            fc_locale_language_name(words, fc_span_str(value->code->code));
        if (language_name.len > 3) /* up to three letters would be just the ISO 639 code */
            return language_name;
    }

    if (form == FC_VALUE_THEME)
        message = theme_name(words, value, name);
    if (message)
        return fc_span_str(message);
    /* A URL is not a name, except that a format's last segment, such as "CSV", will do. */
    if (form != FC_VALUE_FORMAT && fc_files_is_link(name))
        return fc_span_str("");
    return fc_span_str(last_segment(name));
}
