/* Finds listed values by their names in any language, and translates cells for exports and back.
 *
 * Cells are first rendered in English, with countries as two-letter codes and with decimal points.
 * "Local" is the form in the export's language, such as "Deutschland" for "DE" or 12,5 for 12.5. A
 * cell is translated only if every item translates back to the original, so that importing an
 * unedited export changes nothing. */

#include "node/formats/sheet/translation.h"
#include "node/formats/sheet/service.h"
#include "node/formats/sheet/urls.h"
#include "store/model/document/country.h"
#include "store/model/document/text.h"
#include "store/util/ascii.h"
#include "store/util/text/theme.h"
#include "store/util/text/value_name.h"

static const struct fc_sheet_code_names code_names[] = {
#include "code_names.inc"
};

enum { CODE_NAMES = sizeof code_names / sizeof code_names[0] };

const struct fc_sheet_code_names *fc_sheet_code_names_at(size_t index)
{
    if (index >= CODE_NAMES)
        return nullptr;
    return &code_names[index];
}

/* Finds a code by the names in its list, or else by a translation in `code_names`. Licences and
 * formats are not translated. */
static const struct fc_code *find_code(enum fc_code_list list, const char *item)
{
    const struct fc_code *code = fc_code_find(list, fc_span_str(item));
    char name[FC_HEADING_BYTES];
    if (code || list == FC_CODES_LICENSE || list == FC_CODES_FORMAT)
        return code;
    (void)snprintf(name, sizeof name, "|%s|", item);
    for (size_t i = 0; i < CODE_NAMES && !code; i++)
        if (strcasestr(code_names[i].names, name))
            code = fc_code_find(list, fc_span_str(code_names[i].code));
    return code;
}

const char *fc_sheet_listed_iri(struct fc_sheet_model *model, const struct fc_sheet_field *field,
                                const char *item, const char **name)
{
    struct fc_span text = fc_span_str(item);
    if (field->type == FC_VALUE_CODE) {
        const struct fc_code *code = find_code(field->codes, item);
        *name = code ? code->name : nullptr;
        return code ? code->iri : nullptr;
    }
    if (field->type == FC_VALUE_THEME) {
        bool is_iri = fc_span_begins(text, fc_span_str(FC_SHEET_THEMES));
        const char *code = fc_theme_find(is_iri ? fc_span_str(fc_iri_local(item)) : text);
        *name = code ? fc_theme_english(fc_span_str(code)) : nullptr;
        if (!code)
            return nullptr;
        /* A theme's IRI ends with its code in upper case. */
        char upper[8] = "";
        for (size_t i = 0; code[i] && i < sizeof upper - 1; i++)
            upper[i] = (char)(code[i] & ~0x20);
        return fc_sheet_make_iri(model, FC_SHEET_THEMES, upper);
    }
    if (field->type != FC_VALUE_PLACE || fc_iri_ok(item))
        return nullptr;
    /* "DE" and "BRA" are country codes, but "Bra" is a town and "DE-BY" a region. */
    bool is_code = text.len == 2 || (text.len == 3 && fc_ascii_upper(text.data[2]));
    const char *country = is_code ? fc_country_find(text) : fc_country_find_by_name(text);
    const char *alpha3 = country ? fc_country_alpha3(country) : nullptr;
    return alpha3 ? fc_sheet_make_iri(model, FC_SHEET_COUNTRIES, alpha3) : nullptr;
}

static const char *with_decimal_mark(struct fc_sheet_model *model, const char *item, char mark)
{
    char text[FC_PRICE_TEXT_BYTES];
    struct fc_sheet_price price;
    double value;
    const bool has_conditions = fc_sheet_split_price(fc_span_str(item), &price) &&
                                fc_sheet_has_conditions(price.conditions);
    const char *amount = has_conditions ? price.amount : item;
    const char *start = strstr(item, amount);
    if (!start || !fc_local_parse_number(amount, &value, nullptr) || !strpbrk(amount, ".,") ||
        strlen(item) >= sizeof text)
        return item;
    memcpy(text, item, strlen(item) + 1);
    text[(size_t)(start - item) + strcspn(amount, ".,")] = mark;
    return fc_sheet_copy_text(model, fc_span_str(text));
}

/* Translates one item from any language back into the form that an English export has. Returns
 * `item` if it is not recognised. */
const char *fc_sheet_from_local(struct fc_sheet_model *model, enum fc_sheet_field_id field,
                                const char *item)
{
    const char *kind = field == FC_COL_TYPE ? fc_kind_named(fc_span_str(item)) : nullptr;
    if (kind && strcmp(kind, "dataset") == 0)
        return "Dataset";
    if (kind)
        return strcmp(kind, "service") == 0 ? "Service" : item;
    if (fc_sheet_fields[field].type == FC_VALUE_PRICE)
        return with_decimal_mark(model, item, '.');
    if (fc_sheet_is_service_value(field))
        return fc_sheet_service_value_from_local(model, field, item);
    const char *name = nullptr,
               *iri = fc_sheet_listed_iri(model, &fc_sheet_fields[field], item, &name);
    /* Only a country has an IRI but no name. English exports show its two-letter code. */
    if (iri && !name)
        name = fc_country_find(fc_span_str(iri));
    return name ? name : item;
}

/* Returns an item in the locale's language, or NULL if it has no translation. */
static const char *translate_item(struct fc_sheet_model *model,
                                  const struct fc_sheet_locale *locale, enum fc_sheet_field_id id,
                                  const char *item)
{
    const struct fc_sheet_field *field = &fc_sheet_fields[id];
    const char *language = locale->language, *name = nullptr;
    const char *iri = fc_sheet_listed_iri(model, field, item, &name);
    if (field->type == FC_VALUE_PRICE && fc_local_has_decimal_comma(language))
        return with_decimal_mark(model, item, ',');
    if (fc_sheet_is_service_value(id))
        return fc_sheet_service_value_to_local(model, locale, id, item);
    /* "API" stays the same in every language. */
    if (id == FC_COL_TYPE && strcmp(item, "API") != 0)
        return locale->name(language, "kind", fc_kind_named(fc_span_str(item)));
    if (iri && id == FC_COL_THEME)
        return locale->name(language, "theme", fc_iri_local(iri));
    if (iri && id == FC_COL_PLACE)
        return locale->name(language, "countries", item);

    /* What remains are codes from other lists, such as frequencies. `name` is the code's English
     * name, or NULL if the item is not listed. */
    const struct fc_code *code = name ? find_code(field->codes, name) : nullptr;
    if (code && id == FC_COL_LANGUAGE)
        return locale->name(language, "languages", code->code);
    for (size_t i = 0; code && i < CODE_NAMES; i++) {
        const char *first = code_names[i].names + 1;
        if (strcmp(code_names[i].code, code->code) == 0 &&
            strcmp(code_names[i].language, language) == 0)
            return fc_sheet_copy_text(model, fc_span(first, strcspn(first, "|")));
    }
    return nullptr;
}

const char *fc_sheet_to_local(struct fc_sheet_model *model, const struct fc_sheet_locale *locale,
                              enum fc_sheet_field_id field, const char *text)
{
    /* English needs no translation. Very long text is left alone too: a translation may be longer,
     * and must still fit the cell. */
    if (!locale->language || strcmp(locale->language, "en") == 0 ||
        strlen(text) > FC_SHEET_SHOWN_BYTES / 2)
        return text;
    struct fc_sheet_items items = fc_sheet_items(field, text);
    struct fc_buf local = {};
    bool has_translation = false, reversible = true;
    while (reversible) {
        const char *item = fc_sheet_next_item(model, &items);
        if (!item)
            break;
        const char *name = translate_item(model, locale, field, item);
        if (name)
            has_translation = true;
        else
            name = item;
        reversible = strcmp(fc_sheet_from_local(model, field, name), item) == 0;
        fc_sheet_append_item(model, field, name, &local);
    }
    const char *translated = fc_sheet_adopt_buf(model, &local);
    return has_translation && reversible ? translated : text;
}
