#include "node/http/html/text.h"

#include <stdio.h>
#include <stdlib.h>

#include "node/control/i18n/locale.h"
#include "store/util/date.h"
#include "store/util/url.h"

/* -- markup ------------------------------------------------------------------------------------ */

void fc_page_put(struct fc_html_page *page, const char *format, ...)
{
    va_list args;
    va_start(args, format);
    fc_markup_list(&page->main, page->words, format, args);
    va_end(args);
}

struct fc_page_block fc_page_block_begin(struct fc_html_page *page, const char *format, ...)
{
    const size_t start = page->main.len;
    va_list args;
    va_start(args, format);
    fc_markup_list(&page->main, page->words, format, args);
    va_end(args);
    return (struct fc_page_block){start, page->main.len};
}

bool fc_page_block_is_empty(const struct fc_html_page *page, struct fc_page_block block)
{
    return page->main.len == block.content;
}

bool fc_page_block_end(struct fc_html_page *page, struct fc_page_block block, const char *end_tags)
{
    if (fc_page_block_is_empty(page, block)) {
        page->main.len = block.start;
        return false;
    }
    fc_buf_text(&page->main, end_tags);
    return true;
}

/* -- texts ------------------------------------------------------------------------------------- */

const char *fc_page_copy(struct fc_html_page *page, struct fc_span text)
{
    const char *copy = fc_arena_copy(&page->texts, text);
    page->main.failed |= !copy;
    return copy ? copy : "";
}

const char *fc_page_take(struct fc_html_page *page, struct fc_buf *text)
{
    const char *copy = fc_page_copy(page, fc_buf_span(text));
    page->main.failed |= text->failed;
    fc_buf_finish(text);
    return copy;
}

const char *fc_page_format(struct fc_html_page *page, const char *format, ...)
{
    char *text;
    va_list args;
    va_start(args, format);
    const int len = vasprintf(&text, format, args);
    va_end(args);
    if (len < 0) {
        page->main.failed = true;
        return "";
    }
    const char *copy = fc_page_copy(page, fc_span(text, (size_t)len));
    free(text);
    return copy;
}

const char *fc_page_encoded(struct fc_html_page *page, struct fc_span text)
{
    struct fc_buf encoded = {};
    fc_percent_encode(text, &encoded);
    return fc_page_take(page, &encoded);
}

/* -- messages ---------------------------------------------------------------------------------- */

const char *fc_page_word(const struct fc_html_page *page, const char *prefix, const char *name)
{
    const char *message = fc_word_of(page->words, prefix, fc_span_str(name));
    return message ? message : name;
}

/* Returns NULL if the pairs lack the name. */
static const char *value_named(struct fc_span wanted, va_list pairs)
{
    const char *found = nullptr;
    va_list rest;
    va_copy(rest, pairs);
    for (const char *name; !found && (name = va_arg(rest, const char *));) {
        const char *value = va_arg(rest, const char *);
        if (fc_span_eq(wanted, fc_span_str(name)))
            found = value ? value : "";
    }
    va_end(rest);
    return found;
}

/* `count` stands for any placeholder that the pairs lack. */
static const char *fill(struct fc_html_page *page, const char *message, const char *count,
                        va_list pairs)
{
    struct fc_buf text = {};
    for (struct fc_span rest = fc_span_str(message ? message : ""); rest.len > 0;) {
        fc_buf_put(&text, fc_span_take(&rest, '{'));
        const struct fc_span name = fc_span_take(&rest, '}');
        const char *value = value_named(name, pairs);
        if (name.len > 0)
            fc_buf_text(&text, value ? value : count);
    }
    return fc_page_take(page, &text);
}

const char *fc_page_message(struct fc_html_page *page, const char *key, ...)
{
    va_list pairs;
    va_start(pairs, key);
    const char *text = fill(page, fc_word(page->words, key), "", pairs);
    va_end(pairs);
    return text;
}

const char *fc_page_filled(struct fc_html_page *page, const char *message, ...)
{
    va_list pairs;
    va_start(pairs, message);
    const char *text = fill(page, message, "", pairs);
    va_end(pairs);
    return text;
}

const char *fc_page_counted(struct fc_html_page *page, const char *key, uint64_t count, ...)
{
    const char *message = fc_word_counted(page->words, key, fc_locale_plural(page->words, count));
    va_list pairs;
    va_start(pairs, count);
    const char *text = fill(page, message, fc_page_number(page, count), pairs);
    va_end(pairs);
    return text;
}

struct fc_placeholder fc_page_placeholder(struct fc_html_page *page, const char *name,
                                          const char *format, ...)
{
    struct fc_buf markup = {};
    va_list args;
    va_start(args, format);
    fc_markup_list(&markup, page->words, format, args);
    va_end(args);
    return (struct fc_placeholder){name, fc_page_take(page, &markup)};
}

void fc_page_put_rich(struct fc_html_page *page, const char *key, struct fc_placeholder first,
                      struct fc_placeholder second)
{
    const char *message = fc_word(page->words, key);
    for (struct fc_span rest = fc_span_str(message ? message : ""); rest.len > 0;) {
        fc_markup_text(&page->main, fc_span_take(&rest, '{'));
        const struct fc_span name = fc_span_take(&rest, '}');
        if (fc_span_eq(name, fc_span_str(first.name)))
            fc_buf_text(&page->main, first.markup);
        else if (second.name && fc_span_eq(name, fc_span_str(second.name)))
            fc_buf_text(&page->main, second.markup);
    }
}

/* -- numbers and dates ------------------------------------------------------------------------- */

const char *fc_page_number(struct fc_html_page *page, uint64_t number)
{
    struct fc_buf text = {};
    fc_locale_append_aligned(page->words, (double)number, 0, nullptr, &text);
    return fc_page_take(page, &text);
}

const char *fc_page_bytes(struct fc_html_page *page, uint64_t bytes)
{
    static const char *const units[] = {"B", "kB", "MB", "GB", "TB", "PB", "EB"};
    struct fc_buf text = {};
    double size = (double)bytes;
    size_t unit = 0;
    for (; size >= 1000; unit++)
        size /= 1000;
    const double precision = size < 10 ? 10 : 1; /* one decimal, or none */
    fc_locale_append_number(page->words, (double)(uint64_t)((size * precision) + 0.5) / precision,
                            &text);
    fc_buf_format(&text, "\u00a0%s", units[unit]);
    return fc_page_take(page, &text);
}

const char *fc_page_country(struct fc_html_page *page, struct fc_span code)
{
    return fc_page_copy(page, fc_locale_country_name(page->words, code));
}

const char *fc_page_day(struct fc_html_page *page, const char *iso_date)
{
    struct fc_buf text = {};
    fc_locale_append_date(page->words, page->languages, fc_span_str(iso_date), &text);
    return fc_page_take(page, &text);
}

const char *fc_page_date(struct fc_html_page *page, uint64_t time_ms)
{
    char text[FC_DATE_TEXT_BYTES];
    return fc_page_day(page, fc_date_text(time_ms, text));
}

const char *fc_page_age(struct fc_html_page *page, uint64_t time_ms)
{
    const uint64_t now_ms = fc_http_now_ms(page->call);
    struct fc_buf text = {};
    fc_locale_append_age(page->words, now_ms > time_ms ? (now_ms - time_ms) / 1000 : 0, &text);
    return fc_page_take(page, &text);
}

const char *fc_page_time(struct fc_html_page *page, uint64_t time_ms)
{
    char text[FC_DATE_TEXT_BYTES];
    const char *clock = strchr(fc_date_text(time_ms, text), 'T');
    if (!clock)
        return fc_page_copy(page, fc_span_str(text));
    return fc_page_format(page, "%s, %.8s\u00a0UTC", fc_page_day(page, text), clock + 1);
}

void fc_page_put_time(struct fc_html_page *page, uint64_t time_ms, const char *text)
{
    char iso[FC_DATE_TEXT_BYTES];
    fc_page_put(page, "<time datetime=\"%s\">%s</time>", fc_date_text(time_ms, iso), text);
}
