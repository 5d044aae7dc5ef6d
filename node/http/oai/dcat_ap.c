/* The dcat_ap format. Harvesters store records separately, so each is an export of its own. */
#include <stdlib.h>

#include "node/formats/dcat_import/origins.h"
#include "node/http/oai/metadata.h"
#include "node/http/server/http.h"
#include "store/rdf/write/write.h"

struct lookup {
    struct fc_dcat_others others;
    const struct fc_dcat_entry *entry;
};

/* The changelog has chosen whose entry represents this key; the export must not choose another. */
static enum fc_err find_holder(void *ctx, const char *key, struct fc_hash *participant)
{
    const struct lookup *lookup = ctx;
    if (!fc_span_eq(fc_span_str(key), lookup->entry->key))
        return lookup->others.holder(lookup->others.ctx, key, participant);
    *participant = lookup->entry->participant;
    return FC_OK;
}

static enum fc_err find_about(void *ctx, const char *iri, fc_dcat_other_entry *each, void *each_ctx)
{
    const struct lookup *lookup = ctx;
    return lookup->others.about(lookup->others.ctx, iri, each, each_ctx);
}

static enum fc_err find_content(void *ctx, const struct fc_hash *publisher, struct fc_span key,
                                struct fc_buf *content)
{
    struct fc_hash key_hash = fc_key_hash(key);
    return fc_replica_content(ctx, publisher, &key_hash, content);
}

enum fc_err fc_pmh_write_dcat(struct fc_dcat_http_others *others, const char *base,
                              const char *contexts, const struct fc_dcat_entry *entry,
                              struct fc_buf *out)
{
    char records[FC_HTTP_BASE_BYTES + 32], federation[FC_DCAT_ORIGIN_BYTES];
    struct fc_hash id = fc_replica_federation(others->replica);
    struct lookup lookup = {fc_dcat_http_others(others), entry};
    snprintf(records, sizeof records, "%s/v1/participants/", base);
    const struct fc_dcat_catalog catalog = {
        .record_base = records,
        .separator = "/entries/",
        .record_suffix = "/meta",
        .proof_suffix = "/proof",
        .federation = fc_dcat_origin(&id, federation),
        .contexts = {contexts, find_content, others->replica, {{0}}},
        .others = {lookup.others.members, find_holder, &lookup, find_about},
    };
    struct fc_dcat_piece piece = {0};
    enum fc_err err = fc_dcat_export_alone(FC_DCAT_RDF_XML, &catalog, entry, &piece);
    if (err == FC_OK)
        err = fc_rdf_xml_open(out);
    fc_buf_append(out, piece.text.data, piece.text.len);
    fc_buf_append(out, FC_RDF_XML_CLOSE, strlen(FC_RDF_XML_CLOSE));
    fc_dcat_piece_finish(&piece);
    return err == FC_OK ? fc_buf_check(out) : err;
}
