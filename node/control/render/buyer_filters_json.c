#include "node/control/render/buyer_filters_json.h"

#include "store/model/description/buyer_filters.h"

static void put_not_understood(struct fc_json *json, struct fc_desc_unreads list)
{
    if (list.count == 0)
        return;
    fc_json_array(json, "not_understood");
    for (uint32_t i = 0; i < list.count; i++) {
        fc_json_object(json, nullptr);
        fc_json_text(json, "fact", fc_unread_fact_name(list.items[i].fact));
        fc_json_text(json, "path", list.items[i].path);
        fc_json_text(json, "text", list.items[i].text);
        fc_json_end(json);
    }
    fc_json_end(json);
}

enum fc_err fc_buyer_filters_json(struct fc_json *json, const struct fc_description *about,
                                  enum fc_status status, uint64_t now_ms)
{
    struct fc_buf filters = {};
    put_not_understood(json, about->not_understood);
    if (!fc_desc_has_buyer_filters(about))
        return FC_OK;
    fc_desc_buyer_filters(about, status, now_ms, &filters);
    fc_json_array(json, "passes");
    for (struct fc_span rest = fc_buf_span(&filters); rest.len > 0;)
        fc_json_span(json, nullptr, fc_span_take(&rest, ' '));
    fc_json_end(json);
    const enum fc_err err = fc_buf_check(&filters);
    fc_buf_finish(&filters);
    return err;
}
