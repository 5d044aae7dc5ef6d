#include "node/http/mcp/remarks.h"

#include "node/control/i18n/stated_by.h"
#include "store/util/append.h"

void fc_mcp_remark_copier(const struct fc_json_value *offer, struct fc_buf *out)
{
    const char *origin = fc_json_get_text(offer, "origin");
    if (!origin || strcmp(origin, fc_offer_origin_name(FC_OFFER_COPY)) != 0)
        return;
    const char *signer = fc_json_get_text(offer, "copied_by");
    if (!signer)
        signer = fc_json_get_text(offer, "participant_name");
    fc_stated_by_append(fc_words_choose("en"), FC_OFFER_COPY, fc_span_str(signer ? signer : ""),
                        out);
}

void fc_mcp_remark_disk(const struct fc_json_value *offer, struct fc_buf *out)
{
    const struct fc_json_value *disk = fc_json_get(fc_json_get(offer, "attributes"), "disk");
    if (fc_json_kind(disk) == FC_JSON_INT && fc_json_as_int(disk) == 0)
        fc_buf_text(out, fc_word(fc_words_choose("en"), "machines.no_disk"));
}
