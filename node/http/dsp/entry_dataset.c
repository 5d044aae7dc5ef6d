#include "node/http/dsp/entry_dataset.h"

#include <string.h>

#include "node/http/interop/dcat_lookup.h"
#include "store/core/record/restricted.h"

/* -- other entries ----------------------------------------------------------------------------- */

/* The context of the three callbacks below, through which the converter asks about other entries.
 * References are resolved in the same feed only, so that no participant can redefine another's. */
struct resolver {
    const struct fc_dsp_look *options;
    const struct fc_hash *participant;
    const struct fc_entry *entry; /* the entry that is being converted */
};

/* Reads the document of the entry whose key is `id`. Returns FC_E_MISSING if the entry is absent,
 * damaged or not on offer. fc_dcat_http_shows tests the last of these: the entry must be active or
 * deprecated, not hidden, and have its content at this node. */
static enum fc_err find_content(void *ctx, const char *id, struct fc_buf *content)
{
    const struct resolver *resolver = ctx;
    const struct fc_readable single_replica = {.replica = resolver->options->replica};
    const struct fc_readable *readable =
        resolver->options->readable ? resolver->options->readable : &single_replica;
    struct fc_replica *replica;
    const struct fc_hash key_hash = fc_key_hash(fc_span_str(id));
    struct fc_buf entry_buf = {};
    struct fc_entry entry;
    if (resolver->options->refers)
        resolver->options->refers(resolver->options->refers_ctx, resolver->entry, &key_hash);

    enum fc_err err =
        fc_readable_entry(readable, resolver->participant, &key_hash, &entry_buf, &entry, &replica);
    if (err == FC_OK && !fc_dcat_http_shows(replica, resolver->participant, &entry))
        err = FC_E_MISSING;
    if (err == FC_OK)
        err = fc_replica_content(replica, resolver->participant, &key_hash, content);
    if (resolver->options->parsed && err == FC_OK)
        *resolver->options->parsed += content->len;
    fc_buf_finish(&entry_buf);
    if (err == FC_OK || err == FC_E_NOMEM || err == FC_E_IO)
        return err;
    return FC_E_MISSING;
}

/* Appends the endpoint URL of the service whose key is `id`, or returns FC_E_MISSING. */
static enum fc_err find_endpoint(void *ctx, const char *id, struct fc_buf *endpoint)
{
    struct fc_buf content = {};
    struct fc_document document = {.key = nullptr};
    enum fc_err err = find_content(ctx, id, &content);
    if (err == FC_OK) {
        err = fc_document_read(fc_buf_span(&content), &document, nullptr);
        if (err != FC_E_NOMEM)
            err = document.endpoint ? FC_OK : FC_E_MISSING;
    }
    if (err == FC_OK)
        fc_buf_append(endpoint, document.endpoint, strlen(document.endpoint));
    fc_document_finish(&document);
    fc_buf_finish(&content);
    return err;
}

static bool shares_policy(void *ctx, const char *policy, bool kept)
{
    const struct resolver *resolver = ctx;
    const struct fc_dsp_look *options = resolver->options;
    return options->shares && options->shares(options->ctx, resolver->entry, policy, kept);
}

/* -- conversion -------------------------------------------------------------------------------- */

enum fc_err fc_dsp_convert_content(const struct fc_dsp_look *options,
                                   const struct fc_hash *participant, const struct fc_entry *entry,
                                   struct fc_span content, struct fc_buf *out,
                                   enum fc_dsp_outcome *outcome)
{
    struct resolver resolver = {options, participant, entry};
    const struct fc_dsp_entries entries = {find_endpoint, find_content, shares_policy, &resolver};
    struct fc_dsp_offer offer;
    *outcome = FC_DSP_OTHER;
    /* Try to rule the entry out by its raw bytes, which is cheaper than parsing it. */
    if (options->query &&
        !fc_dsp_query_may_match_bytes(options->query, content, options->filter_ns))
        return FC_OK;
    if (options->parsed)
        *options->parsed += content.len;

    enum fc_err err = fc_dsp_offer_read(entry->key, participant, content, &offer, outcome);
    offer.entries = &entries;
    offer.services = options->services;
    offer.reason = options->reason;
    /* So far, FC_DSP_DATASET means only that the entry may be a dataset. Writing it decides the
     * outcome. */
    if (err == FC_OK && *outcome == FC_DSP_DATASET) {
        if (options->query && !fc_dsp_query_matches(options->query, &offer, options->filter_ns))
            *outcome = FC_DSP_OTHER;
        else
            err =
                fc_dsp_dataset_write(&offer, options->default_policy, options->root, out, outcome);
    }
    fc_dsp_offer_finish(&offer);
    return err;
}

enum fc_err fc_dsp_look_at(const struct fc_dsp_look *options, const struct fc_hash *participant,
                           const struct fc_entry *entry, struct fc_buf *content, struct fc_buf *out,
                           enum fc_dsp_outcome *outcome)
{
    *outcome = FC_DSP_OTHER;
    fc_buf_clear(content);
    if (!fc_dcat_http_shows(options->replica, participant, entry))
        return FC_OK;
    enum fc_err err = fc_replica_content(options->replica, participant, &entry->key_hash, content);
    if (err == FC_E_MISSING || err == FC_E_WITHHELD || err == FC_E_CORRUPT)
        return FC_OK; /* one damaged entry must not fail the rest */
    if (err != FC_OK)
        return err;
    return fc_dsp_convert_content(options, participant, entry, fc_buf_span(content), out, outcome);
}
