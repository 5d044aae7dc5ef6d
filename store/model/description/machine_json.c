#include "store/model/description/machine_json.h"

#include <stdio.h>

#include "store/util/text.h"

enum { NAME_BYTES = 60 };

static void put_values(struct fc_json *json, const struct fc_attribute_values *values)
{
    char text[FC_ATTRIBUTE_TEXT_BYTES];
    fc_json_object(json, "attributes");
    for (unsigned i = 0; i < FC_ATTRIBUTES; i++) {
        const struct fc_attribute_value *value = &values->of[i];
        if (value->is_known && fc_attributes[i].type == FC_ATTRIBUTE_QUANTITY)
            fc_json_made(json, fc_attributes[i].name,
                         fc_span_str(fc_attribute_text((enum fc_attribute)i, value, text)));
        else if (value->is_known)
            fc_json_text(json, fc_attributes[i].name, value->code);
    }
    fc_json_end(json);
}

static void put_flavours(struct fc_json *json, const struct fc_description *about, uint32_t most)
{
    fc_json_array(json, "flavours");
    for (uint32_t i = 0; i < about->flavour_count && i < most; i++) {
        const struct fc_span name =
            fc_span_str(about->flavours[i].name ? about->flavours[i].name : "");
        fc_json_object(json, nullptr);
        if (name.len > 0)
            fc_json_span(json, "name", fc_span(name.data, fc_utf8_fit(name, NAME_BYTES)));
        put_values(json, &about->flavours[i].values);
        fc_json_end(json);
    }
    fc_json_end(json);
}

static void put_degrees(struct fc_json *json, const char *key, double degrees)
{
    char text[32];
    (void)snprintf(text, sizeof text, "%.8g", degrees);
    fc_json_made(json, key, fc_span_str(text));
}

static void put_sites(struct fc_json *json, const struct fc_description *about, uint32_t most)
{
    fc_json_array(json, "sites");
    for (uint32_t i = 0; i < about->site_count && i < most; i++) {
        const struct fc_desc_site *site = &about->sites[i];
        fc_json_object(json, nullptr);
        if (site->country)
            fc_json_text(json, "country", site->country);
        if (site->town)
            fc_json_text(json, "town", site->town);
        if (site->has_point) {
            put_degrees(json, "latitude", site->point.latitude);
            put_degrees(json, "longitude", site->point.longitude);
        }
        fc_json_end(json);
    }
    fc_json_end(json);
}

bool fc_machine_is_described(const struct fc_description *about)
{
    return about->attributes || about->flavour_count > 0 || about->site_count > 0 ||
           about->variant_of;
}

void fc_machine_json(struct fc_json *json, const struct fc_description *about, bool is_for_hit)
{
    if (about->attributes)
        put_values(json, about->attributes);
    if (about->flavour_count > 0)
        put_flavours(json, about, is_for_hit ? FC_HIT_FLAVOURS_MAX : UINT32_MAX);
    if (about->site_count > 0)
        put_sites(json, about, is_for_hit ? FC_HIT_SITES_MAX : UINT32_MAX);
    if (about->variant_of)
        fc_json_text(json, "variant_of", about->variant_of);
}
