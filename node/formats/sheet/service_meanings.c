/* Recognises the fixed phrases in a service's cells in any language: "none", statuses such as
 * "retired", and usage rules such as "no resale". Also translates them for exports, and back.
 * service_words.txt lists each phrase under a meaning, which is an English keyword: "none", the
 * status's code, or the rule's ODRL action. */
#include "node/formats/sheet/service.h"
#include "store/util/ascii.h"

/* Whether the text is a word for "none". Two capitals are a country code instead: "NO" is
 * Norway. */
static bool means_none(const char *text)
{
    const bool is_code = strlen(text) == 2 && fc_span_is_made_of(fc_span_str(text), FC_ASCII_UPPER);
    return !is_code && fc_service_word_is(fc_span_str(text), "none");
}

bool fc_sheet_is_none(enum fc_sheet_field_id field, const char *text)
{
    return fc_sheet_takes_none(field) && means_none(text);
}

bool fc_sheet_service_value_is_empty(enum fc_sheet_field_id field, const char *item)
{
    const enum fc_sheet_value_type type = fc_sheet_fields[field].type;
    /* A word for "none" is a real answer in some fields (no subcontractors) and in free text (no
     * exit charges). */
    if (means_none(item) && (fc_sheet_takes_none(field) || type == FC_VALUE_NOTE))
        return false;
    /* Elsewhere it is the same as an empty cell. Columns of countries are an exception, and go on
     * to the general test. */
    if (means_none(item) && type != FC_VALUE_COUNTRY)
        return true;
    /* Where silence passes a filter, a question mark must not: it is an unknown value. */
    if (strcmp(item, "?") == 0 &&
        (type == FC_VALUE_COUNTRY || type == FC_VALUE_COMPANY || type == FC_VALUE_STATUS))
        return false;
    /* A placeholder such as "n/a" is empty. So is the status "active", which is not stored. */
    return fc_local_is_placeholder(item) ||
           (type == FC_VALUE_STATUS && fc_service_word_is(fc_span_str(item), "active"));
}

const struct fc_code *fc_sheet_find_status(const char *text)
{
    size_t at = 0;
    if (fc_service_word_is(fc_span_str(text), fc_service_sold_out.code))
        return &fc_service_sold_out;
    for (const struct fc_code *code = fc_code_each(FC_CODES_LIFECYCLE, &at); code;
         code = fc_code_each(FC_CODES_LIFECYCLE, &at))
        if (fc_service_word_is(fc_span_str(text), code->code))
            return code;
    return fc_code_find(FC_CODES_LIFECYCLE, fc_span_str(text));
}

const struct fc_service_rule *fc_sheet_find_rule(const char *text)
{
    for (size_t i = 0; fc_service_rule_at(i); i++) {
        const struct fc_service_rule *rule = fc_service_rule_at(i);
        if (fc_service_word_is(fc_span_str(text), rule->action))
            return rule;
    }
    return nullptr;
}

/* Returns the meaning under which service_words.txt lists an item in any language, or NULL. */
static const char *meaning_of(enum fc_sheet_field_id field, const char *item)
{
    const enum fc_sheet_value_type type = fc_sheet_fields[field].type;
    const struct fc_code *status = type == FC_VALUE_STATUS ? fc_sheet_find_status(item) : nullptr;
    const struct fc_service_rule *rule = type == FC_VALUE_RULE ? fc_sheet_find_rule(item) : nullptr;
    if (status)
        return status->code;
    if (rule)
        return rule->action;
    return fc_sheet_is_none(field, item) ? FC_SERVICE_NONE : nullptr;
}

const char *fc_sheet_service_value_to_local(struct fc_sheet_model *model,
                                            const struct fc_sheet_locale *locale,
                                            enum fc_sheet_field_id field, const char *item)
{
    const char *meaning = meaning_of(field, item);
    if (meaning)
        return fc_sheet_copy_text(model, fc_service_word(locale->language, meaning));
    /* An item of two letters is a country code. Anything else was kept as it was typed. */
    if (fc_sheet_fields[field].type == FC_VALUE_COUNTRY && strlen(item) == 2)
        return locale->name(locale->language, "countries", item);
    return nullptr;
}

const char *fc_sheet_service_value_from_local(struct fc_sheet_model *model,
                                              enum fc_sheet_field_id field, const char *item)
{
    const enum fc_sheet_value_type type = fc_sheet_fields[field].type;
    const char *meaning = meaning_of(field, item);
    /* An English export shows a status or "none" as the meaning itself, but a rule as a phrase: "no
     * resale" for the meaning "sell". */
    if (meaning && type == FC_VALUE_RULE)
        return fc_sheet_copy_text(model, fc_service_word("en", meaning));
    if (meaning)
        return meaning;
    const char *country =
        type == FC_VALUE_COUNTRY ? fc_sheet_find_country(fc_span_str(item)) : nullptr;
    return country ? country : item;
}

bool fc_sheet_is_unread_marker(enum fc_sheet_field_id field, const char *text)
{
    return (field == FC_COL_HOSTING || field == FC_COL_SUBCONTRACTORS) &&
           fc_span_begins(fc_span_str(text), fc_span_str(FC_SHEET_MARKER_START)) &&
           fc_span_ends(fc_span_str(text), "\"");
}
