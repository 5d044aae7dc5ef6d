/* Splits the lists in a service's cells. Strong separators (semicolons, bars and line breaks)
 * always end an item. Weak ones (commas, slashes, "&", "+" and "and") do so only between known
 * items: listed certification schemes, countries, or companies with a country. So "DE, FR and IT"
 * is three items. But "ISO 27001, in progress" must not become a claim to that certificate, nor
 * "Acme, Inc." two companies. */
#include "node/formats/sheet/service.h"
#include "node/formats/sheet/words/site_text.h"
#include "store/util/ascii.h"

enum {
    WEAK_LIST_BYTES = 2000, /* the longest weakly separated list, or text in brackets */
    COUNTRY_BYTES = 64,
};

/* Returns the position after the character at `at`. If that is "(" and has a matching ")", returns
 * the position after the ")". */
static size_t skip_char_or_brackets(struct fc_span text, size_t at)
{
    if (text.data[at] != '(')
        return at + 1;
    const size_t end = text.len - at > WEAK_LIST_BYTES ? at + WEAK_LIST_BYTES : text.len;
    size_t depth = 0;
    for (size_t i = at; i < end; i++) {
        if (text.data[i] == '(')
            depth++;
        else if (text.data[i] == ')')
            depth--;
        if (depth == 0)
            return i + 1;
    }
    return at + 1;
}

bool fc_sheet_split_brackets(struct fc_span text, struct fc_span *name, struct fc_span *details)
{
    for (size_t at = 0, next; at < text.len; at = next) {
        next = skip_char_or_brackets(text, at);
        if (next == text.len && next > at + 1) {
            *name = fc_ascii_strip(fc_span(text.data, at));
            *details = fc_ascii_strip(fc_span(text.data + at + 1, next - at - 2));
            return true;
        }
    }
    return false;
}

static bool is_certificate(struct fc_span text)
{
    struct fc_span name, inside;
    return fc_code_find(FC_CODES_SCHEME, text) ||
           (fc_sheet_split_brackets(text, &name, &inside) && fc_code_find(FC_CODES_SCHEME, name));
}

bool fc_sheet_is_legal_form(struct fc_span text)
{
    static const char *const forms[] = {"Inc", "Ltd", "LLC", "LLP", "plc", "Corp", "GmbH",
                                        "SA",  "SL",  "SAS", "Lda", "AG",  "SE",   nullptr};
    enum { ABBREVIATION_BYTES = 12 }; /* "s.r.o.", "S.L.U." */
    text = fc_ascii_trim(text);
    return fc_ascii_is_one_of(text, forms) ||
           (text.len <= ABBREVIATION_BYTES && fc_span_ends(text, ".") &&
            !fc_ascii_digit(text.data[0]));
}

static bool are_countries(struct fc_span text)
{
    for (struct fc_span rest = text; rest.len > 0;)
        if (!fc_sheet_find_country(fc_ascii_trim(fc_span_take(&rest, ','))))
            return false;
    return text.len > 0;
}

/* Splits "Acme (US, DE)" or "Acme, Germany" into the name and the countries. After a comma, a
 * two-letter code does not count as a country: "Acme, SA" is not in Saudi Arabia. */
struct fc_sheet_company fc_sheet_split_company(struct fc_span text)
{
    struct fc_sheet_company company = {};
    if (fc_sheet_find_country(text))
        return (struct fc_sheet_company){.countries = text};
    if (fc_sheet_split_brackets(text, &company.name, &company.countries) &&
        are_countries(company.countries))
        return company;
    const uint8_t *comma = text.len > 0 ? memrchr(text.data, ',', text.len) : nullptr;
    if (comma) {
        company.name = fc_ascii_trim(fc_span(text.data, (size_t)(comma - text.data)));
        company.countries = fc_ascii_trim(fc_span_from(text, (size_t)(comma - text.data) + 1));
        if (company.countries.len > 2 && !fc_sheet_is_legal_form(company.countries) &&
            fc_sheet_find_country(company.countries))
            return company;
    }
    return (struct fc_sheet_company){.name = text};
}

/* Returns the length of the weak separator that the text starts with, or 0. */
static size_t weak_separator_length(struct fc_span text)
{
    if (strchr(",/&+", text.data[0]))
        return 1;
    if (text.data[0] != ' ')
        return 0;
    struct fc_span rest = fc_span_from(text, 1);
    const struct fc_span word = fc_span_take(&rest, ' ');
    return rest.len > 0 && fc_service_word_is_and(word) ? word.len + 2 : 0; /* with both spaces */
}

bool fc_sheet_is_known_item(enum fc_sheet_value_type type, struct fc_span item)
{
    item = fc_ascii_trim(item);
    if (type == FC_VALUE_CERTIFICATE)
        return is_certificate(item);
    if (type == FC_VALUE_COMPANY)
        return fc_sheet_split_company(item).countries.len > 0;
    return type == FC_VALUE_COUNTRY && fc_sheet_read_site(item).country;
}

/* Returns the length of the known item that the text starts with, or 0 if there is none. Sets
 * `*separator_len` to the length of the weak separator after the item, or to 0.
 *
 * For certificates and companies, the shortest match wins. For countries the longest wins, because
 * "Bosnia" and "Bosnia and Herzegovina" are both known. */
static size_t known_length(enum fc_sheet_value_type type, struct fc_span text,
                           size_t *separator_len)
{
    size_t item_len = 0;
    *separator_len = 0;
    if (type == FC_VALUE_COUNTRY && text.len <= COUNTRY_BYTES && fc_sheet_is_known_item(type, text))
        return text.len;
    for (size_t at = 0; at < text.len; at = skip_char_or_brackets(text, at)) {
        const bool is_done = type == FC_VALUE_COUNTRY ? at > COUNTRY_BYTES : item_len > 0;
        if (is_done)
            break;
        /* Try the text before each weak separator, except within the separator that was found
         * last. */
        const size_t len = weak_separator_length(fc_span_from(text, at));
        if (len == 0 || at < item_len + *separator_len ||
            !fc_sheet_is_known_item(type, fc_span(text.data, at)))
            continue;
        item_len = at;
        *separator_len = len;
        if (fc_span_has_at(text, at, ", ")) /* "A, B, and C" */
            *separator_len += weak_separator_length(fc_span_from(text, at + 1));
    }
    return item_len == 0 && fc_sheet_is_known_item(type, text) ? text.len : item_len;
}

static bool are_all_known(enum fc_sheet_value_type type, struct fc_span text)
{
    while (fc_ascii_trim(text).len > 0) {
        size_t separator;
        const size_t len = known_length(type, text, &separator);
        if (len == 0)
            return false;
        text = fc_span_from(text, len + separator);
    }
    return true;
}

/* The text before the first semicolon, bar or line break that is not in brackets. */
static struct fc_span before_strong_separator(const char *text)
{
    size_t len = strcspn(text, ";|\n(");
    while (text[len] == '(') {
        len += skip_char_or_brackets(fc_span(text + len, strnlen(text + len, WEAK_LIST_BYTES)), 0);
        len += strcspn(text + len, ";|\n(");
    }
    return fc_span(text, len);
}

/* Returns the length of the item that starts at `items->at`, and sets `*separator` to the length of
 * the separator after it. By default, the item is all of `text`, which runs up to the next strong
 * separator. It is shorter only if `text` is a weakly separated list of known items. For "DE and
 * FR; IT", the result is 2, and the separator is " and ". */
size_t fc_sheet_item_length(struct fc_sheet_items *items, size_t *separator)
{
    const struct fc_span text = before_strong_separator(items->at);
    const bool is_company = items->type == FC_VALUE_COMPANY;
    size_t weak_len = 0;
    *separator = 1;
    /* Text that is known as a whole is one item. That test does not work for companies, because "A
     * (US), B (DE)" also looks like one name with a country. */
    if (text.len > WEAK_LIST_BYTES || (!is_company && fc_sheet_is_known_item(items->type, text)))
        return text.len;
    const size_t first_len = known_length(items->type, text, &weak_len);
    if (weak_len == 0)
        return text.len;

    /* A company ends with its country in brackets, whatever follows. Any other item ends here only
     * if the rest of the list is known too. `known_end` remembers that result for the following
     * items. */
    const bool ends_with_country = is_company && memchr(text.data, ')', first_len);
    if (!ends_with_country && items->at >= items->known_end) {
        if (!are_all_known(items->type, text))
            return text.len;
        items->known_end = items->at + text.len;
    }
    *separator = weak_len;
    return first_len;
}
