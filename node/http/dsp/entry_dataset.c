#include "node/http/dsp/entry_dataset.h"

#include <string.h>

#include "node/http/interop/dcat_lookup.h"
#include "store/core/record/restricted.h"

/* -- other entries ----------------------------------------------------------------------------- */

/* References are resolved in the same feed only, so that no participant can redefine another's. */
struct around {
    const struct fc_dsp_look *look;
    const struct fc_hash *participant;
    const struct fc_entry *entry;
};

static enum fc_err find_content(void *ctx, const char *id, struct fc_buf *content)
{
    const struct around *around = ctx;
    const struct fc_readable own = {.replica = around->look->replica};
    const struct fc_readable *readable = around->look->readable ? around->look->readable : &own;
    struct fc_replica *replica;
    const struct fc_hash key_hash = fc_key_hash(fc_span_str(id));
    struct fc_buf hold = {0};
    struct fc_entry entry;
    if (around->look->refers)
        around->look->refers(around->look->refers_ctx, around->entry, &key_hash);
    enum fc_err err =
        fc_readable_entry(readable, around->participant, &key_hash, &hold, &entry, &replica);
    if (err == FC_OK) {
        err = fc_dcat_http_shows(replica, around->participant, &entry)
                  ? fc_replica_content(replica, around->participant, &key_hash, content)
                  : FC_E_MISSING;
    }
    if (around->look->parsed && err == FC_OK)
        *around->look->parsed += content->len;
    fc_buf_finish(&hold);
    return err == FC_OK || err == FC_E_NOMEM || err == FC_E_IO ? err : FC_E_MISSING;
}

static enum fc_err find_endpoint(void *ctx, const char *id, struct fc_buf *endpoint)
{
    struct fc_buf content = {0};
    struct fc_document document = {.key = NULL};
    enum fc_err err = find_content(ctx, id, &content);
    if (err == FC_OK) {
        err = fc_document_read(fc_buf_span(&content), &document, NULL);
        err = err == FC_E_NOMEM ? err : document.endpoint ? FC_OK : FC_E_MISSING;
    }
    if (err == FC_OK)
        fc_buf_append(endpoint, document.endpoint, strlen(document.endpoint));
    fc_document_finish(&document);
    fc_buf_finish(&content);
    return err;
}

static bool shares_policy(void *ctx, const char *policy, bool kept)
{
    const struct around *around = ctx;
    const struct fc_dsp_look *look = around->look;
    return look->shares && look->shares(look->ctx, around->entry, policy, kept);
}

/* -- conversion -------------------------------------------------------------------------------- */

enum fc_err fc_dsp_look_into(const struct fc_dsp_look *look, const struct fc_hash *participant,
                             const struct fc_entry *entry, struct fc_span content,
                             struct fc_buf *out, enum fc_dsp_outcome *outcome)
{
    struct around around = {look, participant, entry};
    const struct fc_dsp_entries entries = {find_endpoint, find_content, shares_policy, &around};
    struct fc_dsp_offer offer;
    *outcome = FC_DSP_OTHER;
    if (look->query && !fc_dsp_query_may_match_bytes(look->query, content, look->filter_ns))
        return FC_OK;
    if (look->parsed)
        *look->parsed += content.len;
    enum fc_err err = fc_dsp_offer_read(entry->key, participant, content, &offer, outcome);
    offer.entries = &entries;
    offer.services = look->services;
    offer.reason = look->reason;
    if (err == FC_OK && *outcome == FC_DSP_DATASET) {
        if (look->query && !fc_dsp_query_matches(look->query, &offer, look->filter_ns))
            *outcome = FC_DSP_OTHER;
        else
            err = fc_dsp_dataset_write(&offer, look->default_policy, look->root, out, outcome);
    }
    fc_dsp_offer_finish(&offer);
    return err;
}

enum fc_err fc_dsp_look_at(const struct fc_dsp_look *look, const struct fc_hash *participant,
                           const struct fc_entry *entry, struct fc_buf *content, struct fc_buf *out,
                           enum fc_dsp_outcome *outcome)
{
    *outcome = FC_DSP_OTHER;
    fc_buf_clear(content);
    if (!fc_dcat_http_shows(look->replica, participant, entry))
        return FC_OK;
    enum fc_err err = fc_replica_content(look->replica, participant, &entry->key_hash, content);
    if (err == FC_E_MISSING || err == FC_E_WITHHELD || err == FC_E_CORRUPT)
        return FC_OK; /* one damaged entry must not fail the rest */
    return err == FC_OK
               ? fc_dsp_look_into(look, participant, entry, fc_buf_span(content), out, outcome)
               : err;
}
