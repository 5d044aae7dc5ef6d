#include "node/http/html/values.h"

#include <string.h>

#include "node/control/i18n/locale.h"
#include "node/http/html/page_layout.h"

void fc_html_updated(const struct fc_value_writer *writer, const char *date)
{
    const char *message = fc_word(writer->words, "card.modified");
    const char *placeholder = message ? strstr(message, "{date}") : nullptr;
    struct fc_buf day = {};
    if (!placeholder)
        return;
    fc_locale_append_date(writer->words, writer->languages, fc_span_str(date), &day);
    fc_markup(writer->out, nullptr, "%.*s%.*s%s", (int)(placeholder - message), message,
              FC_SPAN_ARGS(day), placeholder + strlen("{date}"));
    fc_buf_finish(&day);
}

void fc_html_size(const struct fc_value_writer *writer, uint64_t bytes)
{
    static const char *const units[] = {"B", "kB", "MB", "GB", "TB", "PB", "EB"};
    struct fc_buf number = {};
    uint64_t scale = 1;
    size_t unit = 0;
    for (; bytes / scale >= 1000; unit++)
        scale *= 1000;

    /* Compute the size in tenths of the unit. A size below 10 units is rounded to one decimal, and
     * a larger one to a whole number. Both formulas compute one digit more than they need, and
     * round it off with (x + 5) / 10. */
    uint64_t tenths;
    if (unit == 0)
        tenths = bytes * 10;
    else if (bytes / scale < 10)
        tenths = (bytes / (scale / 100) + 5) / 10;
    else
        tenths = (bytes / (scale / 10) + 5) / 10 * 10;
    fc_locale_append_number(writer->words, (double)tenths / 10, &number);
    fc_markup(writer->out, nullptr, "%.*s\u00a0%s", FC_SPAN_ARGS(number), units[unit]);
    fc_buf_finish(&number);
}
