#include "node/http/html/values.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

#include "node/control/render/dataset_files.h"
#include "node/http/html/layout.h"
#include "node/http/i18n/locale.h"
#include "store/model/document/text.h"
#include "store/util/ascii.h"

void fc_html_link(struct fc_buf *out, const char *url, const char *text)
{
    if (fc_files_is_link(url))
        fc_markup(out, NULL, "<a rel=\"nofollow ugc noreferrer noopener\" href=\"%s\">%s</a>", url,
                  text);
    else
        fc_markup(out, NULL, "%s", text);
}

static const char *last_segment(const char *text)
{
    const char *last = fc_files_is_link(text) ? strrchr(text, '/') : NULL;
    const char *fragment = last ? strrchr(last, '#') : NULL;
    return fragment ? fragment + 1 : last ? last + 1 : text;
}

/* The translation of a code, or of an IRI's last segment; NULL: there is none. */
static const char *message_of(const struct fc_value_writer *to, const char *prefix,
                              const struct fc_desc_value *value, const char *name)
{
    char key[64];
    const char *code = value->code ? value->code->code : value->iri ? value->iri : name;
    snprintf(key, sizeof key, "%s.%s", prefix, last_segment(code));
    return fc_word(to->words, key);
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

struct fc_span fc_html_place_name(const struct fc_words *words, struct fc_span place)
{
    char key[64];
    snprintf(key, sizeof key, "place.%.*s", TEXT(place));
    const char *continent = fc_word(words, key);
    struct fc_span name = continent ? fc_span_str(continent) : fc_name_of_country(words, place);
    return is_code(name) ? fc_span_str("") : name;
}

/* Registers of places often end an IRI with the name: ".../Provincia/Alicante". */
static struct fc_span place_of(const struct fc_value_writer *to, const struct fc_desc_value *place,
                               const char *name)
{
    const char *first = place->labels.count > 0 ? place->labels.items[0].text : NULL;
    if (first && strlen(first) == 2 && fc_ascii_upper(first[0]) && fc_ascii_upper(first[1]))
        name = first;
    else if (fc_files_is_link(name))
        name = islower((unsigned char)*last_segment(name)) ? "" : last_segment(name);
    return fc_html_place_name(to->words, fc_span_str(name));
}

static const char *theme_of(const struct fc_value_writer *to, const struct fc_desc_value *theme,
                            const char *name)
{
    char key[16];
    const char *message = message_of(to, "theme", theme, name), *code = fc_desc_data_theme(theme);
    bool foreign = theme->iri && strlen(last_segment(theme->iri)) == 2 &&
                   !strstr(theme->iri, "inspire"); /* only INSPIRE's "ad" means addresses */
    if (!code)
        return message && !foreign ? message : fc_iri_ok(name) ? "" : name;
    snprintf(key, sizeof key, "theme.%c%c%c%c", toupper(code[0]), toupper(code[1]),
             toupper(code[2]), toupper(code[3]));
    return fc_word(to->words, key);
}

static void put_value(const struct fc_value_writer *to, const struct fc_desc_value *value,
                      enum fc_value_form form, const char *prefix)
{
    const char *name = fc_desc_value_name(value, to->reader, to->language);
    const char *message = prefix ? message_of(to, prefix, value, name) : NULL;
    const char *iri = value->code && !fc_files_is_link(value->iri) ? value->code->iri : value->iri;
    struct fc_span known = {0};
    if (form == FC_VALUE_TONGUE && value->code)
        known = fc_name_of_language(to->words, fc_span_str(value->code->code));
    if (form == FC_VALUE_THEME)
        message = theme_of(to, value, name);
    if (form == FC_VALUE_PLACE)
        fc_markup_text(to->out, place_of(to, value, name));
    else if (known.len > 3) /* not just the code again */
        fc_markup_text(to->out, known);
    else if (form == FC_VALUE_LINK)
        fc_html_link(to->out, iri, message && value->code ? message : name);
    else if (message)
        fc_markup(to->out, NULL, "%s", message);
    else if (form == FC_VALUE_FORMAT || !fc_files_is_link(name))
        fc_markup(to->out, NULL, "%s", last_segment(name));
}

/* Only the beginning of the list is searched, so that a long list takes linear time. */
static bool is_listed(const struct fc_buf *out, size_t start, const struct fc_buf *item)
{
    for (size_t at = start; at + item->len <= out->len && at < start + 1024; at++)
        if ((at == start || (at > start + 1 && out->data[at - 2] == ',')) &&
            (at + item->len == out->len || out->data[at + item->len] == ',') &&
            memcmp(out->data + at, item->data, item->len) == 0)
            return true;
    return false;
}

/* Moves `item`, unless it is empty or a repeat, to the end of the list that began at `start`. */
static void add_item(struct fc_buf *out, size_t start, struct fc_buf *item)
{
    if (item->len > 0 && !is_listed(out, start, item)) {
        fc_markup(out, NULL, "%s", out->len > start ? ", " : "");
        fc_buf_append(out, item->data, item->len);
    }
    out->failed |= item->failed;
    fc_buf_finish(item);
}

void fc_html_values(const struct fc_value_writer *to, struct fc_desc_values values,
                    enum fc_value_form form, const char *prefix)
{
    size_t start = to->out->len;
    for (uint32_t i = 0; i < values.count; i++) {
        struct fc_buf item = {0};
        put_value(&(struct fc_value_writer){&item, to->words, to->reader, to->language},
                  &values.items[i], form, prefix);
        add_item(to->out, start, &item);
    }
}

void fc_html_places(const struct fc_value_writer *to, struct fc_desc_strings places)
{
    for (uint32_t i = 0; i < places.count; i++) {
        const char *before = i == 0 ? "" : i + 1 < places.count ? ", " : fc_name_and(to->words);
        struct fc_span name =
            fc_name_of_country(to->words, fc_span_str(last_segment(places.items[i])));
        fc_markup(to->out, NULL, "%s%.*s", before, TEXT(name));
    }
}

/* -- usage rules ------------------------------------------------------------------------------- */

/* "FR,BE" */
static void put_codes(struct fc_buf *out, const struct fc_words *words, const char *codes)
{
    while (*codes) {
        size_t len = strcspn(codes, ",");
        fc_markup(out, NULL, "%.*s%s", TEXT(fc_name_of_country(words, fc_span(codes, len))),
                  codes[len] ? ", " : "");
        codes += len + (codes[len] != '\0');
    }
}

/* "prohibition sell", "permission use spatial isPartOf EU" */
static void put_rule(struct fc_buf *out, const struct fc_words *words, const char *rule)
{
    static const char spatial[] = "permission use spatial ";
    char key[64];
    const char *blank = strchr(rule, ' ');
    if (strncmp(rule, spatial, sizeof spatial - 1) == 0) {
        const char *form = fc_word(words, "rule.spatial");
        const char *places = strchr(rule + sizeof spatial - 1, ' ');
        const char *mark = form ? strstr(form, "{places}") : NULL;
        if (places && mark) {
            fc_markup(out, NULL, "%.*s", (int)(mark - form), form);
            put_codes(out, words, places + 1);
            fc_markup(out, NULL, "%s", mark + strlen("{places}"));
        }
    } else if (blank && !strchr(blank + 1, ' ')) {
        snprintf(key, sizeof key, "rule.%.*s.%s", (int)(blank - rule), rule, blank + 1);
        const char *text = fc_word(words, key);
        fc_markup(out, NULL, "%s", text ? text : "");
    }
}

void fc_html_rules(const struct fc_value_writer *to, struct fc_desc_strings rules)
{
    size_t start = to->out->len;
    for (uint32_t i = 0; i < rules.count; i++) {
        struct fc_buf item = {0};
        put_rule(&item, to->words, rules.items[i]);
        add_item(to->out, start, &item);
    }
}

/* -- dates and sizes --------------------------------------------------------------------------- */

void fc_html_day(const struct fc_value_writer *to, const char *date)
{
    struct fc_buf day = {0};
    if (!date)
        return;
    fc_name_day(to->words, to->reader, fc_span_str(date), &day);
    fc_markup(to->out, NULL, "%.*s", TEXT(day));
    fc_buf_finish(&day);
}

void fc_html_updated(const struct fc_value_writer *to, const char *date)
{
    const char *form = fc_word(to->words, "card.modified");
    const char *mark = form ? strstr(form, "{date}") : NULL;
    if (!mark)
        return;
    fc_markup(to->out, NULL, "%.*s", (int)(mark - form), form);
    fc_html_day(to, date);
    fc_markup(to->out, NULL, "%s", mark + strlen("{date}"));
}

void fc_html_size(const struct fc_value_writer *to, uint64_t bytes)
{
    static const char *const units[] = {"B", "kB", "MB", "GB", "TB", "PB", "EB"};
    struct fc_buf number = {0};
    uint64_t scale = 1;
    size_t unit = 0;
    for (; bytes / scale >= 1000; unit++)
        scale *= 1000;
    uint64_t tenths = unit == 0 ? bytes * 10 : (bytes / (scale / 100) + 5) / 10;
    if (tenths >= 100)
        tenths = (tenths + 5) / 10 * 10;
    fc_name_sum(to->words, (double)tenths / 10, NULL, &number);
    if (tenths % 10 != 0 && number.len > 0)
        number.len--; /* it writes two decimals */
    fc_markup(to->out, NULL, "%.*s\u00a0%s", TEXT(number), units[unit]);
    fc_buf_finish(&number);
}

/* -- times ------------------------------------------------------------------------------------- */

uint64_t fc_entry_changed_ms(struct fc_entry_times *times, struct fc_replica *replica,
                             const struct fc_hash *participant, fc_version version)
{
    struct fc_feed_times *heads = &times->heads;
    if (!times->known || !fc_hash_eq(participant, &times->participant)) {
        heads->count = 0;
        times->participant = *participant;
        times->known = fc_feed_times_read(heads, replica, participant) == FC_OK;
    }
    /* An entry older than the oldest stored head would get that head's time, and would seem newer
     * each time a head is dropped. */
    bool kept = times->known && heads->count > 0 && version >= heads->versions[heads->count - 1];
    return kept ? fc_feed_times_of(heads, version) : 0;
}
