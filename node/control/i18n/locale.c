#include "node/control/i18n/locale.h"

#include <ctype.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <strings.h>

#include "store/util/append.h"
#include "store/util/date.h"

/* Looks up a two-letter code in the table `kind` of the locale data. Returns `code` if it is not
 * there. */
static struct fc_span look_up_name(const struct fc_words *words, const char *kind,
                                   struct fc_span code)
{
    char key[4] = "";
    if (code.len != 2)
        return code;
    memcpy(key, code.data, 2);
    const char *name = fc_json_get_text(fc_json_get(fc_words_locale_data(words), kind), key);
    return name ? fc_span_str(name) : code;
}

struct fc_span fc_locale_country_name(const struct fc_words *words, struct fc_span code)
{
    return look_up_name(words, "countries", code);
}

struct fc_span fc_locale_language_name(const struct fc_words *words, struct fc_span code)
{
    return look_up_name(words, "languages", code);
}

const char *fc_locale_conjunction(const struct fc_words *words)
{
    const char *text = fc_json_get_text(fc_words_locale_data(words), "and");
    return text ? text : ", ";
}

/* Returns the index of the plural form for `count`. names/make.mjs lists five forms of each unit:
 * for 1, for 2, for 3 or 4, for 5 to 9, and for all other numbers. */
static size_t plural_form(unsigned long count)
{
    if (count == 1)
        return 0;
    if (count == 2)
        return 1;
    if (count == 3 || count == 4)
        return 2;
    if (count >= 5 && count <= 9)
        return 3;
    return 4;
}

void fc_locale_append_duration(const struct fc_words *words, const char *text, struct fc_buf *out)
{
    if (text[0] != 'P') {
        fc_buf_text(out, text);
        return;
    }

    /* A duration is "P<number><unit>" or, for units below a day, "PT<number><unit>". After "PT"
     * only hours are supported, because "M" there means minutes and would be mistaken for months.
     * So the unit must be "H" exactly if there is a "T". */
    const bool is_time = text[1] == 'T';
    const char *number = text + (is_time ? 2 : 1);
    const size_t digits = strspn(number, "0123456789");
    const char *unit = number + digits;
    const bool is_hours = unit[0] == 'H';
    const struct fc_json_value *units = fc_json_get(fc_words_locale_data(words), "durations");
    const char *pattern = nullptr; /* such as "# months" */
    if (digits > 0 && is_time == is_hours)
        pattern = fc_json_as_text(
            fc_json_at(fc_json_get(units, unit), plural_form(strtoul(number, nullptr, 10))));

    const char *placeholder = pattern ? strchr(pattern, '#') : nullptr;
    if (!placeholder) {
        fc_buf_text(out, pattern ? pattern : text);
        return;
    }
    fc_buf_append(out, pattern, (size_t)(placeholder - pattern));
    fc_buf_append(out, number, digits);
    fc_buf_text(out, placeholder + 1);
}

const char *fc_locale_own_name(const struct fc_words *words)
{
    const char *name = fc_json_get_text(fc_words_locale_data(words), "own_name");
    return name ? name : fc_words_language(words);
}

/* -- counts ------------------------------------------------------------------------------------ */

/* Returns the letter by which names/make.mjs lists the number's plural category. */
static char plural_letter(const struct fc_words *words, uint64_t count)
{
    const char *letters = fc_json_get_text(fc_words_locale_data(words), "plurals");
    if (!letters)
        return 'x';
    return letters[count < 100 ? count : 100 + (count % 100)];
}

const char *fc_locale_plural(const struct fc_words *words, uint64_t count)
{
    static const char *const categories[] = {"zero", "one", "two", "few", "many"};
    for (size_t i = 0; i < sizeof categories / sizeof categories[0]; i++)
        if (categories[i][0] == plural_letter(words, count))
            return categories[i];
    return "other";
}

void fc_locale_append_age(const struct fc_words *words, uint64_t seconds, struct fc_buf *out)
{
    static const struct {
        const char *name;
        uint64_t seconds;
    } units[] = {{"year", 31557600}, {"month", 2629800}, {"week", 604800}, {"day", 86400},
                 {"hour", 3600},     {"minute", 60},     {"second", 1}};
    size_t i = 0;
    while (units[i].seconds > 1 && seconds < units[i].seconds)
        i++;
    const uint64_t count = (seconds + (units[i].seconds / 2)) / units[i].seconds;
    const struct fc_json_value *ages = fc_json_get(fc_words_locale_data(words), "ages");
    const char letter[] = {plural_letter(words, count), '\0'};
    const char *pattern = fc_json_get_text(fc_json_get(ages, units[i].name), letter);
    for (; pattern && *pattern; pattern++)
        if (*pattern == '#')
            fc_buf_format(out, "%" PRIu64, count);
        else
            fc_buf_append(out, pattern, 1);
}

/* -- dates ------------------------------------------------------------------------------------- */

/* Returns the object with the "date" pattern and the "months" for the reader's region. The region
 * comes from a tag in the page's language, such as "en-GB", or else from the first tag that has
 * one. */
static const struct fc_json_value *find_date_format(const struct fc_words *words,
                                                    const char *languages)
{
    const struct fc_json_value *names = fc_words_locale_data(words),
                               *regional = fc_json_get(names, "regional");
    char region[3] = "";
    for (const char *tag = languages; *tag;) {
        bool is_page_language = strncasecmp(tag, fc_words_language(words), 2) == 0 && tag[2] == '-';
        size_t len = strcspn(tag, ",");
        bool has_region = len >= 5 && tag[len - 3] == '-';
        if (has_region && (is_page_language || !region[0])) {
            region[0] = (char)toupper((unsigned char)tag[len - 2]);
            region[1] = (char)toupper((unsigned char)tag[len - 1]);
            if (is_page_language)
                break;
        }
        tag += len;
        if (*tag == ',')
            tag++;
    }

    /* Each element of "regional" is a format with the list of regions that use it. All other
     * regions use the language's default format, which is at the top level of the locale data. */
    for (size_t i = 0; region[0] && i < fc_json_count(regional); i++)
        if (strstr(fc_json_get_text(fc_json_at(regional, i), "regions"), region))
            return fc_json_at(regional, i);
    return names;
}

void fc_locale_append_date(const struct fc_words *words, const char *languages, struct fc_span time,
                           struct fc_buf *out)
{
    struct fc_date date;
    const struct fc_json_value *names = find_date_format(words, languages);
    const char *pattern = fc_json_get_text(names, "date");
    enum { DATE_LEN = 10 }; /* YYYY-MM-DD */
    const bool has_other_suffix = time.len > DATE_LEN && time.data[DATE_LEN] != 'T';
    if (!pattern || has_other_suffix || !fc_date_parse(time, FC_DATE_PREFIX, &date)) {
        fc_buf_append(out, time.data, time.len);
        return;
    }

    const char *month_name =
        fc_json_as_text(fc_json_at(fc_json_get(names, "months"), date.month - 1));
    while (*pattern) { /* "{day}. {month} {year}" */
        char number[16];
        size_t literal_len = strcspn(pattern, "{");
        fc_buf_append(out, pattern, literal_len);
        pattern += literal_len;
        if (*pattern == '\0')
            break;
        /* A placeholder is recognised by its first letter. */
        snprintf(number, sizeof number, "%u", pattern[1] == 'd' ? date.day : date.year);
        const char *text = pattern[1] == 'm' && month_name ? month_name : number;
        fc_buf_append(out, text, strlen(text));
        pattern += strcspn(pattern, "}") + 1;
    }
}

/* -- amounts ----------------------------------------------------------------------------------- */

/* Formats an integer without decimals, and any other amount with at least two: "2", "2.40",
 * "0.012". */
static void format_amount(double amount, char out[48])
{
    bool is_integer = amount == (double)(uint64_t)amount;
    int decimals = amount < 1 ? 8 : 4;
    int len = snprintf(out, 48, "%.*f", is_integer ? 0 : decimals, amount);
    const char *point = strchr(out, '.');
    /* Drop trailing zeros, but keep two decimals. */
    while (point && out + len - point > 3 && out[len - 1] == '0')
        out[--len] = '\0';
}

/* Appends a number such as "12345.6" with the locale's group and decimal separators. The locale's
 * "from" is the number of digits at which grouping starts. */
static void put_localised_number(const struct fc_json_value *money, const char *text,
                                 struct fc_buf *out)
{
    uint64_t min_grouped_digits = 0;
    const char *group = fc_json_get_text(money, "group"),
               *decimal = fc_json_get_text(money, "decimal");
    size_t digits = strcspn(text, ".");
    bool is_grouped = fc_json_get_uint(money, "from", &min_grouped_digits) == FC_OK &&
                      digits >= min_grouped_digits && group;
    for (const char *at = text; *at; at++) {
        size_t digits_left = digits - (size_t)(at - text);
        if (*at == '.' && decimal) {
            fc_buf_append(out, decimal, strlen(decimal));
            continue;
        }
        if (is_grouped && at > text && at < text + digits && digits_left % 3 == 0)
            fc_buf_append(out, group, strlen(group));
        fc_buf_append(out, at, 1);
    }
}

bool fc_locale_has_decimal_comma(const struct fc_words *words)
{
    const char *mark =
        fc_json_get_text(fc_json_get(fc_words_locale_data(words), "money"), "decimal");
    return mark && mark[0] == ',';
}

void fc_locale_append_number(const struct fc_words *words, double number, struct fc_buf *out)
{
    char text[48];
    (void)snprintf(text, sizeof text, "%.6g", number);
    put_localised_number(fc_json_get(fc_words_locale_data(words), "money"), text, out);
}

static void put_money(const struct fc_words *words, const char *digits, const char *currency,
                      struct fc_buf *out)
{
    const struct fc_json_value *money = fc_json_get(fc_words_locale_data(words), "money");
    const char *pattern = currency ? fc_json_get_text(money, "form") : nullptr;
    bool is_euro = currency && strcmp(currency, "EUR") == 0;
    const char *symbol = is_euro ? fc_json_get_text(money, "euro") : currency;
    if (!pattern || !symbol) {
        put_localised_number(money, digits, out);
        return;
    }

    /* Expand a pattern such as "{amount} {currency}". A placeholder is recognised by its first
     * letter. */
    while (*pattern) {
        size_t literal_len = strcspn(pattern, "{");
        fc_buf_append(out, pattern, literal_len);
        pattern += literal_len;
        if (*pattern == '{' && pattern[1] == 'a') {
            put_localised_number(money, digits, out);
        } else if (*pattern == '{') {
            fc_buf_append(out, symbol, strlen(symbol));
            const char *gap = !is_euro && strncmp(pattern, "{currency}{", 11) == 0 ? "\u00a0" : "";
            fc_buf_append(out, gap, strlen(gap)); /* "€20", but "CHF 20" */
        }
        if (*pattern != '\0')
            pattern += strcspn(pattern, "}") + 1;
    }
}

void fc_locale_append_money(const struct fc_words *words, double amount, const char *currency,
                            struct fc_buf *out)
{
    char digits[48];
    format_amount(amount, digits);
    put_money(words, digits, currency, out);
}

void fc_locale_append_aligned(const struct fc_words *words, double amount, int decimals,
                              const char *currency, struct fc_buf *out)
{
    char digits[48];
    (void)snprintf(digits, sizeof digits, "%.*f", decimals, amount);
    put_money(words, digits, currency, out);
}
