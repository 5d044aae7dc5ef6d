#include "node/http/i18n/locale.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "store/util/append.h"
#include <strings.h>

#include "store/util/date.h"

static struct fc_span name_of(const struct fc_words *words, const char *kind, struct fc_span code)
{
    char key[4] = "";
    if (code.len != 2)
        return code;
    memcpy(key, code.data, 2);
    const char *name = fc_json_get_text(fc_json_get(fc_words_names(words), kind), key);
    return name ? fc_span_str(name) : code;
}

struct fc_span fc_name_of_country(const struct fc_words *words, struct fc_span code)
{
    return name_of(words, "countries", code);
}

struct fc_span fc_name_of_language(const struct fc_words *words, struct fc_span code)
{
    return name_of(words, "languages", code);
}

const char *fc_name_and(const struct fc_words *words)
{
    const char *text = fc_json_get_text(fc_words_names(words), "and");
    return text ? text : ", ";
}

/* names/make.mjs lists a unit's forms for 1, 2, 3 or 4, 5 to 9, and more. */
static size_t plural_form(unsigned long count)
{
    if (count <= 3)
        return count > 0 ? count - 1 : 4;
    return count < 10 ? 2 + (count > 4) : 4;
}

void fc_name_duration(const struct fc_words *words, const char *text, struct fc_buf *out)
{
    const bool is_time = text[0] == 'P' && text[1] == 'T';
    const char *number = text + (text[0] == 'P') + is_time;
    const size_t digits = text[0] == 'P' ? strspn(number, "0123456789") : 0;
    const char *unit = number + digits;
    const struct fc_json_value *units = fc_json_get(fc_words_names(words), "durations");
    const char *form = NULL;
    if (digits > 0 && is_time == (unit[0] == 'H'))
        form = fc_json_as_text(
            fc_json_at(fc_json_get(units, unit), plural_form(strtoul(number, NULL, 10))));
    const char *gap = form ? strchr(form, '#') : NULL;
    if (gap) {
        fc_buf_append(out, form, (size_t)(gap - form));
        fc_buf_append(out, number, digits);
    }
    fc_buf_text(out, gap ? gap + 1 : form ? form : text);
}

/* -- dates ------------------------------------------------------------------------------------- */

/* The date format for the reader's region: that of a tag in the page's language, else of any. */
static const struct fc_json_value *date_names(const struct fc_words *words, const char *languages)
{
    const struct fc_json_value *names = fc_words_names(words),
                               *regional = fc_json_get(names, "regional");
    char region[3] = "";
    for (const char *tag = languages; *tag; tag += *tag == ',') {
        bool own = strncasecmp(tag, fc_words_language(words), 2) == 0 && tag[2] == '-';
        size_t len = strcspn(tag, ",");
        tag += len;
        if (len < 5 || tag[-3] != '-' || (region[0] && !own))
            continue;
        region[0] = (char)toupper((unsigned char)tag[-2]);
        region[1] = (char)toupper((unsigned char)tag[-1]);
        if (own)
            break;
    }
    for (size_t i = 0; region[0] && i < fc_json_count(regional); i++)
        if (strstr(fc_json_get_text(fc_json_at(regional, i), "regions"), region))
            return fc_json_at(regional, i);
    return names;
}

void fc_name_day(const struct fc_words *words, const char *languages, struct fc_span time,
                 struct fc_buf *out)
{
    struct fc_date date;
    const struct fc_json_value *names = date_names(words, languages);
    const char *form = fc_json_get_text(names, "date");
    if (!form || (time.len > 10 && time.data[10] != 'T') ||
        !fc_date_parse(time, FC_DATE_PREFIX, &date)) {
        fc_buf_append(out, time.data, time.len);
        return;
    }
    const char *name = fc_json_as_text(fc_json_at(fc_json_get(names, "months"), date.month - 1));
    while (*form) { /* "{day}. {month} {year}" */
        char part[16];
        size_t plain = strcspn(form, "{");
        fc_buf_append(out, form, plain);
        form += plain;
        if (*form == '\0')
            break;
        snprintf(part, sizeof part, "%u", form[1] == 'd' ? date.day : date.year);
        const char *text = form[1] == 'm' && name ? name : part;
        fc_buf_append(out, text, strlen(text));
        form += strcspn(form, "}") + 1;
    }
}

/* -- amounts ----------------------------------------------------------------------------------- */

/* "0.0120" is 0.012, but 2.4 is 2.40. */
static void write_amount(double amount, char out[48])
{
    bool whole = amount == (double)(uint64_t)amount;
    int len = snprintf(out, 48, "%.*f", whole ? 0 : amount < 1 ? 8 : 4, amount);
    const char *point = strchr(out, '.');
    while (point && out + len - point > 3 && out[len - 1] == '0')
        out[--len] = '\0';
}

static void put_digits(const struct fc_json_value *money, const char *text, struct fc_buf *out)
{
    uint64_t from = 0;
    const char *group = fc_json_get_text(money, "group"),
               *decimal = fc_json_get_text(money, "decimal");
    size_t digits = strcspn(text, ".");
    bool parted = fc_json_get_uint(money, "from", &from) == FC_OK && digits >= from && group;
    for (const char *at = text; *at; at++) {
        size_t left = digits - (size_t)(at - text);
        if (*at == '.' && decimal) {
            fc_buf_append(out, decimal, strlen(decimal));
            continue;
        }
        if (parted && at > text && at < text + digits && left % 3 == 0)
            fc_buf_append(out, group, strlen(group));
        fc_buf_append(out, at, 1);
    }
}

static void put_amount(const struct fc_json_value *money, double amount, struct fc_buf *out)
{
    char text[48];
    write_amount(amount, text);
    put_digits(money, text, out);
}

void fc_name_number(const struct fc_words *words, double number, struct fc_buf *out)
{
    char text[48];
    (void)snprintf(text, sizeof text, "%.6g", number);
    put_digits(fc_json_get(fc_words_names(words), "money"), text, out);
}

void fc_name_sum(const struct fc_words *words, double amount, const char *currency,
                 struct fc_buf *out)
{
    const struct fc_json_value *money = fc_json_get(fc_words_names(words), "money");
    const char *form = currency ? fc_json_get_text(money, "form") : NULL;
    bool euro = currency && strcmp(currency, "EUR") == 0;
    const char *sign = euro ? fc_json_get_text(money, "euro") : currency;
    if (!form || !sign) {
        put_amount(money, amount, out);
        return;
    }
    while (*form) { /* "{amount} {currency}" */
        size_t plain = strcspn(form, "{");
        fc_buf_append(out, form, plain);
        form += plain;
        if (*form == '{' && form[1] == 'a') {
            put_amount(money, amount, out);
        } else if (*form == '{') {
            fc_buf_append(out, sign, strlen(sign));
            const char *gap = !euro && strncmp(form, "{currency}{", 11) == 0 ? "\u00a0" : "";
            fc_buf_append(out, gap, strlen(gap)); /* "€20", but "CHF 20" */
        }
        form += strcspn(form, "}") + (*form != '\0');
    }
}
