/* GET /assets/{id}: an asset's metadata and document. */
#include <stdio.h>
#include <string.h>

#include "node/http/xfsc/xfsc_versions.h"

/* Several entries may have the same id: the first is the response, and the rest are listed as
 * alternatives. An entry whose content was taken down is never returned on its own. */
struct holders {
    struct fc_replica *replica;
    struct fc_json *json;
    struct fc_span id;
    struct fc_buf hold;
    unsigned count, shown;
    char lack[FC_WITHHELD_BYTES]; /* why the first has no content */
};
enum { HOLDERS_MAX = 100 };

static enum fc_err add_holder(void *ctx, const struct fc_hash *participant,
                              const struct fc_entry *entry)
{
    struct holders *holders = ctx;
    struct fc_xfsc_asset asset;
    if (holders->count == HOLDERS_MAX)
        return FC_E_BOUND;
    enum fc_err err =
        fc_xfsc_asset_load(holders->replica, participant, entry, &holders->hold, &asset);
    if (err != FC_OK)
        return err;
    asset.asked = holders->id;
    if (holders->count == 1)
        fc_json_array(holders->json, "alternatives");
    if (holders->count > 0)
        fc_json_object(holders->json, NULL);
    else
        memcpy(holders->lack, asset.lack, sizeof asset.lack);
    fc_xfsc_asset_members(holders->json, &asset);
    if (holders->count > 0) {
        fc_xfsc_warnings(holders->json, asset.lack, NULL);
        fc_json_end(holders->json);
    } else if (asset.content.len > 0) {
        fc_json_span(holders->json, "rawContent", asset.content);
    }
    holders->shown += entry->state != FC_CONTENT_REFUSED;
    holders->count++;
    return FC_OK;
}

static void reply_holders(struct fc_http_call *call, struct holders *holders,
                          const struct fc_xfsc_found *found)
{
    bool about = found->about;
    char several[160] = "";
    if (holders->count > 1) {
        fc_json_end(holders->json);
        (void)snprintf(several, sizeof several,
                       "%s%u %s; the others%s are in alternatives%s, and in /assets?ids=",
                       found->truncated ? "More than " : "", holders->count,
                       about ? "assets have this subject" : "participants publish this id",
                       about ? "" : "'", found->truncated ? " up to that limit" : "");
    }
    fc_xfsc_warnings(holders->json, several, holders->lack);
    fc_json_end(holders->json);
    fc_http_reply_json(call, 200, holders->json);
    holders->json = NULL;
}

void fc_xfsc_get(struct fc_http_call *call)
{
    struct holders holders = {.replica = fc_http_replica(call), .id = fc_http_param(call, "id")};
    struct fc_xfsc_found found;
    if (!holders.replica || !fc_xfsc_is_current(call, fc_xfsc_get))
        return;
    holders.json = fc_json_create();
    fc_json_object(holders.json, NULL);
    if (fc_xfsc_find(call, holders.replica, fc_xfsc_get, add_holder, &holders, &found)) {
        if (holders.count == 0)
            fc_xfsc_refuse(call, 404, "not_found_error", "No feed has an asset with this id.");
        else if (holders.shown == 0)
            fc_xfsc_refuse(call, 451, "withheld", "%s", holders.lack);
        else
            reply_holders(call, &holders, &found);
    }
    fc_json_destroy(holders.json);
    fc_buf_finish(&holders.hold);
}
