/* The rows of a service's attributes and flavours, and of the service that it is a size of. */
#include "node/control/i18n/locale.h"
#include "node/control/rows/charge_text.h"
#include "node/control/rows/gpu_name.h"
#include "store/util/append.h"

static bool is_without_disk(enum fc_attribute attribute, const struct fc_attribute_value *value)
{
    return attribute == FC_ATTRIBUTE_DISK && value->steps == 0;
}

static const char *quantity_text(struct fc_row_builder *builder, enum fc_attribute attribute,
                                 const struct fc_attribute_value *value)
{
    const char *symbol = fc_attribute_unit_symbol(attribute);
    const double amount = value->steps / fc_attribute_steps_per_unit(attribute);
    /* Half a GPU is 0.5, and not 0.50 as money would be. */
    if (attribute == FC_ATTRIBUTE_GPUS && amount < 1) {
        struct fc_buf out = {};
        fc_locale_append_number(builder->reader->words, amount, &out);
        return fc_row_take_buf(builder, &out);
    }
    return fc_row_join(builder, fc_row_money_text(builder, amount, nullptr), " ",
                       symbol[0] ? symbol : nullptr);
}

const char *fc_row_attribute_text(struct fc_row_builder *builder, enum fc_attribute attribute,
                                  const struct fc_attribute_value *value)
{
    if (fc_attributes[attribute].type == FC_ATTRIBUTE_FLAG)
        return fc_row_message(builder, "answer", value->code);
    if (attribute == FC_ATTRIBUTE_GPU) {
        struct fc_buf name = {};
        fc_gpu_name_append(fc_span_str(value->code), &name);
        return fc_row_take_buf(builder, &name);
    }
    if (fc_attributes[attribute].type == FC_ATTRIBUTE_CODE)
        return fc_row_copy_text(builder, fc_span_str(value->code));
    if (is_without_disk(attribute, value))
        return fc_word(builder->reader->words, "machines.no_disk");
    return quantity_text(builder, attribute, value);
}

void fc_row_append_attribute(const struct fc_row_reader *reader, enum fc_attribute attribute,
                             const struct fc_attribute_value *value, struct fc_buf *out)
{
    struct fc_arena arena = {};
    struct fc_row_builder builder = {.reader = reader, .arena = &arena};
    const char *text = fc_row_attribute_text(&builder, attribute, value);
    fc_buf_text(out, text ? text : "");
    out->failed |= builder.failed;
    fc_arena_finish(&arena);
}

static const char *labelled(struct fc_row_builder *builder, enum fc_attribute attribute,
                            const struct fc_attribute_value *value)
{
    if (is_without_disk(attribute, value))
        return fc_row_attribute_text(builder, attribute, value);
    return fc_row_join(builder, fc_row_message(builder, "field", fc_attributes[attribute].name),
                       ": ", fc_row_attribute_text(builder, attribute, value));
}

void fc_row_attribute(struct fc_row_builder *builder, enum fc_attribute attribute)
{
    const struct fc_attribute_values *values = builder->description->attributes;
    if (!values || !values->of[attribute].is_known)
        return;
    fc_row_add(builder, (struct fc_row_item){.text = fc_row_attribute_text(
                                                 builder, attribute, &values->of[attribute])});
    fc_row_add_card(builder, labelled(builder, attribute, &values->of[attribute]), 0);
}

void fc_row_flavours(struct fc_row_builder *builder)
{
    const struct fc_description *description = builder->description;
    for (uint32_t i = 0; i < description->flavour_count; i++) {
        const struct fc_desc_flavour *flavour = &description->flavours[i];
        const char *text = nullptr;
        for (unsigned k = 0; k < FC_ATTRIBUTES; k++)
            if (flavour->values.of[k].is_known)
                text = fc_row_join(builder, text, " · ",
                                   labelled(builder, (enum fc_attribute)k, &flavour->values.of[k]));
        if (text || flavour->name)
            fc_row_add(builder, (struct fc_row_item){.text = text ? text : flavour->name,
                                                     .note = text ? flavour->name : nullptr});
        if (i == 0 && text)
            fc_row_add_card(builder, text, description->flavour_count - 1);
    }
}

void fc_row_variant_of(struct fc_row_builder *builder)
{
    const struct fc_description *description = builder->description;
    const char *key = description->variant_of;
    const struct fc_desc_strings linked = description->assembled_from;
    if (!key)
        return;
    bool is_key = false;
    for (uint32_t i = 0; i < linked.count; i++)
        is_key |= strcmp(linked.items[i], key) == 0;
    struct fc_row_item item = {.text = description->service_name ? description->service_name : key};
    if (is_key && builder->feed)
        item.href = fc_row_entry_path(builder, builder->feed, key);
    fc_row_add(builder, item);
}
