#include "node/control/rows/builder.h"

#include <string.h>

#include "node/control/i18n/locale.h"
#include "node/control/render/dataset_files.h"
#include "store/core/record/entry.h"
#include "store/util/append.h"
#include "store/util/text.h"

const char *fc_row_copy_text(struct fc_row_builder *builder, struct fc_span text)
{
    const char *copy = fc_arena_copy(builder->arena, text);
    builder->failed |= !copy;
    return copy ? copy : "";
}

const char *fc_row_take_buf(struct fc_row_builder *builder, struct fc_buf *text)
{
    const char *copy = fc_row_copy_text(builder, fc_buf_span(text));
    builder->failed |= text->failed;
    fc_buf_finish(text);
    return copy;
}

const char *fc_row_message(const struct fc_row_builder *builder, const char *prefix,
                           const char *code)
{
    char key[80];
    if (!code || strlen(prefix) + 1 + strlen(code) >= sizeof key)
        return nullptr;
    (void)stpcpy(stpcpy(stpcpy(key, prefix), "."), code);
    return fc_word(builder->reader->words, key);
}

const char *fc_row_format_message(struct fc_row_builder *builder, const char *key, const char *text)
{
    const char *message = fc_word(builder->reader->words, key);
    const char *open = message ? strchr(message, '{') : nullptr;
    const char *close = open ? strchr(open, '}') : nullptr;
    struct fc_buf out = {};
    if (!close)
        return message ? message : text;
    fc_buf_append(&out, message, (size_t)(open - message));
    fc_buf_text(&out, text);
    fc_buf_text(&out, close + 1);
    return fc_row_take_buf(builder, &out);
}

const char *fc_row_join(struct fc_row_builder *builder, const char *first, const char *separator,
                        const char *second)
{
    if (!first || !second)
        return first ? first : second;
    char *joined =
        fc_arena_alloc(builder->arena, strlen(first) + strlen(separator) + strlen(second) + 1);
    builder->failed |= !joined;
    if (!joined)
        return "";
    (void)stpcpy(stpcpy(stpcpy(joined, first), separator), second);
    return joined;
}

const char *fc_row_format_date(struct fc_row_builder *builder, const char *date)
{
    struct fc_buf out = {};
    if (!date)
        return nullptr;
    fc_locale_append_date(builder->reader->words, builder->reader->languages, fc_span_str(date),
                          &out);
    return fc_row_take_buf(builder, &out);
}

const char *fc_row_format_places(struct fc_row_builder *builder, struct fc_desc_strings places)
{
    struct fc_buf out = {};
    for (uint32_t i = 0; i < places.count; i++) {
        const char *message = fc_row_message(builder, "place", places.items[i]);
        const struct fc_span name =
            message ? fc_span_str(message)
                    : fc_locale_country_name(builder->reader->words, fc_span_str(places.items[i]));
        if (i > 0)
            fc_buf_text(&out, i + 1 < places.count ? ", "
                                                   : fc_locale_conjunction(builder->reader->words));
        fc_buf_append(&out, name.data, name.len);
    }
    return fc_row_take_buf(builder, &out);
}

const char *fc_row_entry_path(struct fc_row_builder *builder, const struct fc_hash *participant,
                              const char *key)
{
    /* The path contains two hashes, with two hex digits for each byte. */
    char path[sizeof "/entry//" + 4 * sizeof participant->b];
    const struct fc_hash key_hash = fc_key_hash(fc_span_str(key));
    (void)snprintf(path, sizeof path, "/entry/%s/%s", fc_hex_of(participant), fc_hex_of(&key_hash));
    return fc_row_copy_text(builder, fc_span_str(path));
}

void fc_row_add(struct fc_row_builder *builder, struct fc_row_item item)
{
    fc_buf_append(&builder->items, &item, sizeof item);
}

void fc_row_add_text(struct fc_row_builder *builder, const char *text)
{
    if (text && text[0])
        fc_row_add(builder, (struct fc_row_item){.text = text,
                                                 .href = fc_files_is_link(text) ? text : nullptr});
}

const char *fc_row_card_text(struct fc_row_builder *builder, const char *text, uint32_t more_count)
{
    enum { CARD_TEXT_BYTES = 160 };
    char count[16];
    const struct fc_span full_text = fc_span_str(text);
    if (full_text.len > CARD_TEXT_BYTES) {
        const struct fc_span start = fc_span(text, fc_utf8_fit(full_text, CARD_TEXT_BYTES));
        text = fc_row_join(builder, fc_row_copy_text(builder, start), "", "…");
    }
    if (more_count == 0)
        return text;
    (void)snprintf(count, sizeof count, "+%u", (unsigned)more_count);
    return fc_row_join(builder, text, " ", count);
}

void fc_row_add_card(struct fc_row_builder *builder, const char *text, uint32_t more_count)
{
    text = fc_row_card_text(builder, text, more_count);
    fc_buf_append(&builder->card, (const void *)&text, sizeof text);
}

void fc_row_add_mark(struct fc_row_builder *builder, struct fc_row_item mark)
{
    if (mark.text || mark.warning)
        fc_buf_append(&builder->marks, &mark, sizeof mark);
}

void fc_row_add_remark(struct fc_row_builder *builder, const char *text)
{
    if (text)
        fc_buf_append(&builder->remarks, (const void *)&text, sizeof text);
}
