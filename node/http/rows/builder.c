#include "node/http/rows/builder.h"

#include <string.h>

#include "node/control/render/dataset_files.h"
#include "node/http/i18n/locale.h"
#include "store/core/record/entry.h"
#include "store/util/append.h"
#include "store/util/text.h"

const char *fc_row_keep(struct fc_row_builder *b, struct fc_span text)
{
    const char *copy = fc_arena_copy(b->arena, text);
    b->failed |= !copy;
    return copy ? copy : "";
}

const char *fc_row_keep_buf(struct fc_row_builder *b, struct fc_buf *text)
{
    const char *copy = fc_row_keep(b, fc_buf_span(text));
    b->failed |= text->failed;
    fc_buf_finish(text);
    return copy;
}

const char *fc_row_word(const struct fc_row_builder *b, const char *prefix, const char *code)
{
    char key[80];
    (void)snprintf(key, sizeof key, "%s.%s", prefix, code);
    return fc_word(b->reader->words, key);
}

const char *fc_row_fill(struct fc_row_builder *b, const char *key, const char *text)
{
    const char *form = fc_word(b->reader->words, key);
    const char *open = form ? strchr(form, '{') : NULL;
    const char *close = open ? strchr(open, '}') : NULL;
    struct fc_buf out = {0};
    if (!close)
        return form ? form : text;
    fc_buf_append(&out, form, (size_t)(open - form));
    fc_buf_text(&out, text);
    fc_buf_text(&out, close + 1);
    return fc_row_keep_buf(b, &out);
}

const char *fc_row_join(struct fc_row_builder *b, const char *first, const char *separator,
                        const char *second)
{
    struct fc_buf out = {0};
    if (!first || !second)
        return first ? first : second;
    fc_buf_text(&out, first);
    fc_buf_text(&out, separator);
    fc_buf_text(&out, second);
    return fc_row_keep_buf(b, &out);
}

const char *fc_row_day(struct fc_row_builder *b, const char *date)
{
    struct fc_buf out = {0};
    if (!date)
        return NULL;
    fc_name_day(b->reader->words, b->reader->languages, fc_span_str(date), &out);
    return fc_row_keep_buf(b, &out);
}

const char *fc_row_places(struct fc_row_builder *b, struct fc_desc_strings places)
{
    struct fc_buf out = {0};
    for (uint32_t i = 0; i < places.count; i++) {
        const char *message = fc_row_word(b, "place", places.items[i]);
        const struct fc_span name =
            message ? fc_span_str(message)
                    : fc_name_of_country(b->reader->words, fc_span_str(places.items[i]));
        if (i > 0)
            fc_buf_text(&out, i + 1 < places.count ? ", " : fc_name_and(b->reader->words));
        fc_buf_append(&out, name.data, name.len);
    }
    return fc_row_keep_buf(b, &out);
}

const char *fc_row_entry_path(struct fc_row_builder *b, const struct fc_hash *participant,
                              const char *key)
{
    char path[sizeof "/entry//" + 4 * sizeof participant->b];
    const struct fc_hash key_hash = fc_key_hash(fc_span_str(key));
    (void)snprintf(path, sizeof path, "/entry/%s/%s", fc_hex_of(participant), fc_hex_of(&key_hash));
    return fc_row_keep(b, fc_span_str(path));
}

void fc_row_add(struct fc_row_builder *b, struct fc_row_item item)
{
    fc_buf_append(&b->items, &item, sizeof item);
}

void fc_row_add_text(struct fc_row_builder *b, const char *text)
{
    if (text && text[0])
        fc_row_add(
            b, (struct fc_row_item){.text = text, .href = fc_files_is_link(text) ? text : NULL});
}

const char *fc_row_card_text(struct fc_row_builder *b, const char *text, uint32_t more)
{
    enum { CARD_TEXT_BYTES = 160 };
    char count[16];
    const struct fc_span whole = fc_span_str(text);
    if (whole.len > CARD_TEXT_BYTES)
        text = fc_row_join(b, fc_row_keep(b, fc_span(text, fc_utf8_fit(whole, CARD_TEXT_BYTES))),
                           "", "…");
    (void)snprintf(count, sizeof count, "+%u", (unsigned)more);
    return more > 0 ? fc_row_join(b, text, " ", count) : text;
}

void fc_row_add_card(struct fc_row_builder *b, const char *text, uint32_t more)
{
    text = fc_row_card_text(b, text, more);
    fc_buf_append(&b->card, (const void *)&text, sizeof text);
}
