#include "store/index/analyser/machine_values.h"

#include "store/util/crypto.h"
#include "store/util/pack.h"

/* Each known value is its attribute's place in the table, and then its steps or its code with a
 * final zero. One that does not fit any more is left out, and so is unknown. */
struct fc_filter_item fc_flavour_item(const struct fc_attribute_values *values)
{
    struct fc_filter_item item = {1, {FC_FILTER_FLAVOUR}};
    for (unsigned i = 0; i < FC_ATTRIBUTES; i++) {
        const struct fc_attribute_value *value = &values->of[i];
        const bool is_quantity = fc_attributes[i].type == FC_ATTRIBUTE_QUANTITY;
        const size_t len = is_quantity ? sizeof value->steps : strlen(value->code) + 1;
        if (!value->is_known || item.len + 1 + len > sizeof item.bytes)
            continue;
        item.bytes[item.len++] = (uint8_t)i;
        if (is_quantity)
            fc_put_be32(item.bytes + item.len, value->steps);
        else
            memcpy(item.bytes + item.len, value->code, len);
        item.len += len;
    }
    return item;
}

void fc_flavour_read(struct fc_span value, struct fc_attribute_values *out)
{
    *out = (struct fc_attribute_values){};
    while (value.len > 1 && value.data[0] < FC_ATTRIBUTES) {
        struct fc_attribute_value *to = &out->of[value.data[0]];
        const bool is_quantity = fc_attributes[value.data[0]].type == FC_ATTRIBUTE_QUANTITY;
        value = fc_span_from(value, 1);
        const size_t len =
            is_quantity ? sizeof to->steps : strnlen((const char *)value.data, value.len) + 1;
        if (len > value.len || len > sizeof to->code)
            return;
        to->is_known = true;
        if (is_quantity)
            to->steps = fc_get_be32(value.data);
        else
            memcpy(to->code, value.data, len);
        value = fc_span_from(value, len);
    }
}

enum { POINT_BYTES = 8 };

struct fc_filter_item fc_point_item(struct fc_point point)
{
    uint8_t bytes[POINT_BYTES];
    fc_put_be32(bytes, fc_column_of_degrees(point.latitude));
    fc_put_be32(bytes + 4, fc_column_of_degrees(point.longitude));
    return fc_filter_item(FC_FILTER_POINT, fc_span(bytes, sizeof bytes));
}

static double degrees_of(const uint8_t *bytes)
{
    return ((double)fc_get_be32(bytes) - fc_column_of_degrees(0)) * 360 / FC_COLUMN_TURN;
}

bool fc_point_read(struct fc_span value, struct fc_point *out)
{
    if (value.len != POINT_BYTES)
        return false;
    *out = (struct fc_point){degrees_of(value.data), degrees_of(value.data + 4)};
    return true;
}

struct fc_filter_item fc_variant_item(struct fc_span service)
{
    enum { HASH_BYTES = 16 };
    const struct fc_hash hash = fc_hash("fedcat.variant.1", service);
    return fc_filter_item(FC_FILTER_VARIANT_OF, fc_span(hash.b, HASH_BYTES));
}
