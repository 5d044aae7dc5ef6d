#include "node/formats/table/ods_data_style.h"

#include <math.h>
#include <stdlib.h>

#include "node/formats/table/number_format.h"
#include "node/formats/table/zip_package.h"
#include "store/util/append.h"
#include "store/util/ascii.h"

enum { PLACES = 30 }; /* more placeholders than this change nothing */

static bool equals(const char *a, const char *b)
{
    return strcmp(a, b) == 0;
}

/* Appends text that is to be shown as it is. If `has_percent_sign` is given, the first % is the one
 * that scales. Nothing is added to a code that is too long already. */
static void put_literal(struct fc_buf *code, struct fc_span text, bool *has_percent_sign)
{
    fc_buf_text(code, "\"");
    for (size_t i = 0; i < text.len && code->len <= FC_FORMAT_CODE_BYTES_MAX; i++) {
        if (text.data[i] == '%' && has_percent_sign && !*has_percent_sign) {
            fc_buf_text(code, "\"%\"");
            *has_percent_sign = true;
        } else if (text.data[i] == '"') {
            fc_buf_text(code, "\"\\\"\"");
        } else {
            fc_buf_append(code, text.data + i, 1);
        }
    }
    fc_buf_text(code, "\"");
}

bool fc_ods_data_style_begin(struct fc_ods_data_style *style, const char *name)
{
    static const char *const kinds[][2] = {
        {"number-style", ""},   {"currency-style", ""},
        {"text-style", ""},     {"percentage-style", ""},
        {"date-style", "ymd"},  {"boolean-style", "\"TRUE\";\"TRUE\";\"FALSE\""},
        {"time-style", "h:mm"},
    };
    for (size_t i = 0; i < sizeof kinds / sizeof kinds[0]; i++) {
        if (!equals(name, kinds[i][0]))
            continue;
        *style = (struct fc_ods_data_style){.code = style->code,
                                            .is_percentage = equals(name, "percentage-style"),
                                            .is_complete = kinds[i][1][0] != '\0'};
        fc_buf_clear(&style->code);
        fc_buf_text(&style->code, kinds[i][1]);
        return true;
    }
    return false;
}

static unsigned count_attribute(const char **attributes, const char *name)
{
    const unsigned long count = strtoul(fc_package_attribute(attributes, name), nullptr, 10);
    return count < PLACES ? (unsigned)count : PLACES;
}

/* Returns the commas that stand for a display factor, which must be a power of a thousand. */
static const char *commas_of(const char *factor)
{
    static const char commas[] = ",,,,,,";
    double rest = factor[0] ? strtod(factor, nullptr) : 1;
    size_t count = 0;
    for (; rest >= 1000 && count < strlen(commas); count++)
        rest /= 1000;
    return rest == 1 ? commas + strlen(commas) - count : FC_FORMAT_UNDEFINED;
}

static void start_number(struct fc_ods_data_style *style, const char **attributes)
{
    static const char zeros[PLACES + 1] = "000000000000000000000000000000";
    const bool has_minimum = fc_package_attribute(attributes, "min-decimal-places")[0];
    const unsigned decimals =
        count_attribute(attributes, has_minimum ? "min-decimal-places" : "decimal-places");
    const bool is_grouped = equals(fc_package_attribute(attributes, "grouping"), "true");
    style->zeros = is_grouped ? 1 : count_attribute(attributes, "min-integer-digits");
    style->places = style->zeros > 0 ? style->zeros : 1;
    style->has_embedded_text = false;
    (void)snprintf(style->tail, sizeof style->tail, "%s%.*s%s", decimals > 0 ? "." : "",
                   (int)decimals, zeros,
                   commas_of(fc_package_attribute(attributes, "display-factor")));
}

static void put_places(struct fc_ods_data_style *style, unsigned left)
{
    for (; style->places > left; style->places--)
        fc_buf_text(&style->code, style->places > style->zeros ? "#" : "0");
}

/* The position counts the digits to the right of the text. Texts come from left to right. */
static void start_embedded_text(struct fc_ods_data_style *style, const char **attributes)
{
    const unsigned position = count_attribute(attributes, "position");
    if (position >= style->places && !style->has_embedded_text)
        style->places = position + 1;
    if (position > style->places || position == PLACES)
        fc_buf_text(&style->code, FC_FORMAT_UNDEFINED);
    put_places(style, position);
    style->has_embedded_text = true;
    style->inside = FC_ODS_IN_TEXT;
}

void fc_ods_data_style_start(struct fc_ods_data_style *style, const char *name,
                             const char **attributes)
{
    if (style->is_complete || style->code.len > FC_FORMAT_CODE_BYTES_MAX)
        return;
    if (equals(name, "number")) {
        start_number(style, attributes);
    } else if (equals(name, "embedded-text")) {
        start_embedded_text(style, attributes);
    } else if (equals(name, "fraction") || equals(name, "scientific-number")) {
        fc_buf_text(&style->code, "General");
    } else if (equals(name, "text-content")) {
        fc_buf_text(&style->code, "@");
    } else if (equals(name, "text")) {
        style->inside = FC_ODS_IN_TEXT;
    } else if (equals(name, "currency-symbol")) {
        style->inside = FC_ODS_IN_SYMBOL;
        fc_buf_text(&style->code, "[$");
        (void)snprintf(style->locale, sizeof style->locale, "-%.3s-%.3s",
                       fc_package_attribute(attributes, "language"),
                       fc_package_attribute(attributes, "country"));
    }
}

void fc_ods_data_style_text(struct fc_ods_data_style *style, struct fc_span text)
{
    if (style->code.len > FC_FORMAT_CODE_BYTES_MAX)
        return;
    if (style->inside == FC_ODS_IN_TEXT)
        put_literal(&style->code, text, style->is_percentage ? &style->has_percent_sign : nullptr);
    else if (style->inside == FC_ODS_IN_SYMBOL)
        fc_buf_put(&style->code, text);
}

void fc_ods_data_style_end(struct fc_ods_data_style *style, const char *name)
{
    if (style->inside == FC_ODS_IN_SYMBOL)
        fc_buf_format(&style->code, "%s]", style->locale);
    style->inside = FC_ODS_IN_OTHER;
    if (equals(name, "number")) {
        put_places(style, 0);
        fc_buf_text(&style->code, style->tail);
        style->tail[0] = '\0';
    }
}

/* An empty code would mean "General", whereas an empty style shows nothing. */
struct fc_span fc_ods_data_style_section(struct fc_ods_data_style *style)
{
    if (style->is_percentage && !style->has_percent_sign)
        fc_buf_text(&style->code, "%");
    if (style->code.len == 0)
        fc_buf_text(&style->code, "\"\"");
    return fc_buf_span(&style->code);
}

/* -- cells without a style --------------------------------------------------------------------- */

/* A displayed number, whose last point or comma may or may not be a decimal separator. */
struct digits {
    double all;        /* read as one integer */
    unsigned count;    /* all its digits */
    unsigned decimals; /* those after that mark */
    unsigned marks;    /* all other bytes */
};

static struct digits read_digits(struct fc_span text)
{
    struct digits digits = {};
    bool is_after_mark = false;
    for (size_t i = 0; i < text.len; i++) {
        if (fc_ascii_digit(text.data[i])) {
            digits.all = (10 * digits.all) + (text.data[i] - '0');
            digits.count++;
            digits.decimals += is_after_mark;
        } else {
            is_after_mark = text.data[i] == '.' || text.data[i] == ',';
            digits.decimals = 0;
            digits.marks++;
        }
    }
    return digits;
}

static bool rounds_to(double value, double shown)
{
    return fabs(fabs(value) - shown) <= 0.5 + (shown * 1e-13);
}

/* Appends the placeholders for a number, with the zeros of "007" or "1,10". */
static bool infer_number(struct fc_span text, double value, struct fc_buf *code)
{
    const struct digits digits = read_digits(text);
    const bool has_decimals = rounds_to(value * pow(10, digits.decimals), digits.all);
    if (!has_decimals || digits.marks != (digits.decimals > 0) || digits.count > PLACES) {
        fc_buf_text(code, "General");
        const bool is_other_notation = fc_span_contains(text, "/") || fc_span_contains(text, "E");
        return has_decimals || is_other_notation || rounds_to(value, digits.all);
    }
    for (unsigned left = digits.count; left > 0; left--) {
        const bool is_padding = left <= digits.decimals || text.data[0] == '0';
        if (left == digits.decimals)
            fc_buf_text(code, ".");
        fc_buf_text(code, is_padding ? "0" : "#");
    }
    return true;
}

/* Removes the first word, which is taken for a currency symbol. */
static struct fc_span without_symbol(struct fc_span text)
{
    text = fc_ascii_trim(text);
    while (text.len > 0 && text.data[0] != '/' && text.data[0] != ' ')
        text = fc_span_from(text, 1);
    return text;
}

bool fc_ods_data_style_infer(struct fc_span displayed, double value, bool is_percentage,
                             const char *currency, struct fc_buf *code)
{
    bool has_percent_sign = !is_percentage, agrees = true;
    size_t start = 0, end = displayed.len;
    while (start < displayed.len && !fc_ascii_digit(displayed.data[start]))
        start++;
    while (end > start && !fc_ascii_digit(displayed.data[end - 1]))
        end--;
    struct fc_span before = fc_span_head(displayed, start), after = fc_span_from(displayed, end);
    /* The cell's currency takes the place of the symbol on either side. */
    const bool is_currency = currency[0] && (start < end || displayed.len == 0);
    if (is_currency && (start == 0 || fc_span_is_made_of(before, " -(")))
        after = without_symbol(after);
    else if (is_currency)
        before = fc_span_head(before, 0);
    put_literal(code, before, &has_percent_sign);

    if (start < end)
        agrees = infer_number(fc_span(displayed.data + start, end - start),
                              is_percentage ? 100 * value : value, code);
    else if (displayed.len == 0)
        fc_buf_text(code, "General");
    if (is_currency)
        fc_buf_format(code, " [$%s]", currency);
    put_literal(code, after, &has_percent_sign);
    if (!has_percent_sign && (start < end || displayed.len == 0))
        fc_buf_text(code, "%");
    return agrees;
}
