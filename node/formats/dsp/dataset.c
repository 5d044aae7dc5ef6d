#include "node/formats/dsp/dataset.h"

#include <stdio.h>
#include <string.h>

#include "node/formats/dsp/compaction.h"
#include "node/formats/dsp/upstream_ids.h"
#include "node/formats/dsp/writing.h"
#include "store/core/record/part.h"
#include "store/model/document/text.h"
#include "store/rdf/graph/names.h"
#include "store/rdf/write/write.h"

enum { REST_BYTES_MAX = 32 * 1024 }; /* of what a dataset carries beside the protocol's own */

void fc_dsp_context(struct fc_json *json)
{
    fc_json_array(json, "@context");
    fc_json_text(json, NULL, "https://w3id.org/dspace/2025/1/context.jsonld");
    fc_json_end(json);
}

/* -- reading ----------------------------------------------------------------------------------- */

static bool is_offered(const char *kind)
{
    static const char *const kinds[] = {"service", "dataset", "data service", "resource", NULL};
    return fc_is_one_of(kind, kinds);
}

enum fc_err fc_dsp_offer_read(struct fc_span key, const struct fc_hash *participant,
                              struct fc_span content, struct fc_dsp_offer *out,
                              enum fc_dsp_outcome *outcome)
{
    *out = (struct fc_dsp_offer){.key = key, .participant = *participant};
    out->has_parts = fc_part_has(key, content);
    enum fc_err err = fc_document_read(content, &out->document, NULL);
    *outcome = err == FC_OK && is_offered(out->document.kind) ? FC_DSP_DATASET : FC_DSP_OTHER;
    if (*outcome == FC_DSP_DATASET)
        out->id = fc_dsp_upstream_id(out->document.about.node, key);
    return err == FC_E_NOMEM ? err : FC_OK;
}

void fc_dsp_offer_finish(struct fc_dsp_offer *offer)
{
    fc_document_finish(&offer->document);
}

/* -- what it is -------------------------------------------------------------------------------- */

/* What every dataset says of itself, whatever the document's vocabulary: as the document has it
 * under that very name, else from its description. */
struct known {
    const char *iri, *key;
    const char *text, *thing; /* from the summary: one value, in the document's own language */
};

static bool write_own(struct fc_dsp_writing *w, const struct known *known)
{
    for (const struct fc_dsp_property *p = w->node->properties; p; p = p->next)
        if (p->name && p->values && strcmp(p->name, known->iri) == 0)
            return fc_dsp_write_property(w, known->key, p);
    return false;
}

/* True when the document says it. */
static bool write_known(struct fc_dsp_writing *w, const struct known *known)
{
    if (write_own(w, known))
        return true;
    if (known->text && known->text[0]) {
        fc_json_text(w->json, known->key, known->text);
    } else if (known->thing && fc_iri_ok(known->thing) && fc_dsp_form_id_ok(known->thing)) {
        fc_json_object(w->json, known->key);
        fc_rdf_json_iri(w->json, "@id", known->thing);
        fc_json_end(w->json);
    }
    return false;
}

/* The dataset's own licences, else those of its distributions. */
static void write_licenses(struct fc_dsp_writing *w)
{
    const struct fc_description *about = &w->offer->document.about;
    const struct known license = {.iri = FC_DCT "license", .key = "dct:license"};
    struct fc_desc_values list =
        about->own_licenses.count > 0 ? about->own_licenses : about->licenses;
    struct fc_dsp_property property = {.name = license.iri};
    struct fc_dsp_value **end = &property.values;
    for (uint32_t i = 0; !fc_stmt_values(about->node, license.iri) && i < list.count; i++) {
        const struct fc_desc_value *one = &list.items[i];
        const char *iri = one->iri ? one->iri : one->code ? one->code->iri : NULL;
        if (iri && fc_iri_ok(iri) && (*end = fc_dsp_scratch_take(&w->scratch, sizeof **end))) {
            **end = (struct fc_dsp_value){.kind = FC_DSP_NODE, .id = iri};
            end = &(*end)->next;
        }
    }
    (void)(property.values ? fc_dsp_write_property(w, license.key, &property)
                           : write_own(w, &license));
}

static void write_keywords(struct fc_dsp_writing *w)
{
    const struct fc_document *document = &w->offer->document;
    const struct known keyword = {.iri = FC_DCAT "keyword", .key = "dcat:keyword"};
    if (!write_own(w, &keyword) && document->keyword_count > 0) {
        fc_json_array(w->json, keyword.key);
        for (uint32_t i = 0; i < document->keyword_count; i++)
            fc_json_text(w->json, NULL, document->keywords[i]);
        fc_json_end(w->json);
    }
}

/* From whose feed it is, and where else the document says that it is from. */
static void write_provenance(struct fc_dsp_writing *w)
{
    static const char name[] = FC_DCT "provenance";
    char urn[96] = "urn:fedcat:participant:";
    const struct fc_dsp_property *own = w->node->properties;
    struct fc_dsp_value from = {.kind = FC_DSP_NODE, .id = urn};
    fc_hex(w->offer->participant.b, 32, urn + strlen(urn));
    while (own && !(own->name && strcmp(own->name, name) == 0))
        own = own->next;
    from.next = own ? own->values : NULL;
    struct fc_dsp_property all = {.name = name, .local = "provenance", .values = &from};
    const struct fc_dsp_value whole = {.kind = FC_DSP_NODE, .properties = &all};
    from.next = fc_dsp_form_fault(&w->scratch, &whole) ? NULL : from.next;
    fc_dsp_form_write(w->json, "dct:provenance", &from, false);
}

static void write_about(struct fc_dsp_writing *w)
{
    const struct fc_document *document = &w->offer->document;
    const struct known title = {FC_DCT "title", "dct:title", document->name, NULL},
                       language = {FC_DCT "language", "dct:language", .text = document->language},
                       others[] = {
                           {FC_DCT "description", "dct:description", document->description, NULL},
                           {FC_DCT "publisher", "dct:publisher", .thing = document->provider},
                       };
    bool said = write_known(w, &title);
    for (size_t i = 0; i < sizeof others / sizeof others[0]; i++)
        write_known(w, &others[i]);
    write_licenses(w);
    if (!said) /* which language a plain title is in; texts of the document say it themselves */
        write_known(w, &language);
    else
        write_own(w, &language);
    write_keywords(w);
    write_provenance(w);
    fc_dsp_write_types(w, w->node, FC_DCAT "Dataset");
}

static void write_rest(struct fc_dsp_writing *w)
{
    static const char *const elsewhere[] = {
        FC_DCT "title",    FC_DCT "description", FC_DCT "publisher",
        FC_DCT "license",  FC_DCT "language",    FC_DCT "provenance",
        FC_DCAT "keyword", "hasPolicy",          "servicePolicy",
        "policy",          "distribution",       NULL};
    struct fc_buf left_out = {0};
    fc_dsp_write_rest(w, w->node, elsewhere);
    if (w->left_out) {
        fc_dsp_end_left_out(w);
        enum fc_err err = fc_json_write(w->left_out, &left_out);
        w->err = w->err == FC_OK ? err : w->err;
        fc_json_made(w->json, "urn:fedcat:propertyLeftOut", fc_buf_span(&left_out));
    }
    fc_buf_finish(&left_out);
}

/* -- all of it --------------------------------------------------------------------------------- */

static void give_reason(const struct fc_dsp_offer *offer, const char *text)
{
    if (offer->reason && text)
        snprintf(offer->reason, FC_DSP_REASON_BYTES, "%s", text);
}

static enum fc_dsp_outcome write_policies(struct fc_dsp_writing *w, struct fc_span default_policy)
{
    struct fc_dsp_policies policies;
    enum fc_dsp_outcome outcome = FC_DSP_DATASET;
    w->err = fc_dsp_policies_write(&w->scratch, w->node, &w->own, w->offer->key, &policies);
    if (policies.written > 0) {
        fc_json_made(w->json, "hasPolicy", fc_buf_span(&policies.offers));
    } else if (w->err == FC_OK && policies.count == 0 && default_policy.len > 0) {
        w->err = fc_dsp_policy_default_write(w->json, default_policy, w->offer->key);
    } else {
        outcome = policies.count == 0 ? FC_DSP_NO_POLICY : FC_DSP_FOREIGN;
        give_reason(w->offer, policies.why);
    }
    if (outcome == FC_DSP_DATASET && policies.left_out.len > 0)
        fc_json_made(w->json, "urn:fedcat:policyLeftOut", fc_buf_span(&policies.left_out));
    fc_dsp_policies_finish(&policies);
    return outcome;
}

static enum fc_dsp_outcome write_dataset(struct fc_dsp_writing *w, struct fc_span default_policy,
                                         bool root)
{
    if (!w->key || !fc_dsp_form_id_ok(w->key)) {
        give_reason(w->offer, "its identifier looks like a prefixed name");
        return FC_DSP_FOREIGN;
    }
    fc_json_object(w->json, NULL);
    if (root)
        fc_dsp_context(w->json);
    /* Negotiation needs a connector's own id exactly as it gave it. */
    (w->offer->id ? fc_json_text : fc_rdf_json_iri)(w->json, "@id", w->key);
    fc_json_text(w->json, "@type", "Dataset");
    write_about(w);
    enum fc_dsp_outcome outcome = write_policies(w, default_policy);
    if (outcome == FC_DSP_DATASET && w->err == FC_OK)
        outcome = fc_dsp_write_distributions(w) ? FC_DSP_DATASET : FC_DSP_NO_ENDPOINT;
    if (outcome == FC_DSP_DATASET)
        write_rest(w);
    return outcome;
}

/* A policy that is an entry of its own. */
static const struct fc_dsp_value *find_policy(void *ctx, const char *id)
{
    struct fc_dsp_writing *w = ctx;
    const struct fc_dsp_entries *entries = w->offer->entries;
    const struct fc_statements_options options = {.strict = false};
    struct fc_statements statements;
    struct fc_buf content = {0};
    enum fc_err err = entries ? entries->content(entries->ctx, id, &content) : FC_E_MISSING;
    if (err == FC_OK) {
        err = fc_statements_read(fc_buf_span(&content), &options, &w->scratch.arena, &statements,
                                 NULL);
    }
    fc_buf_finish(&content);
    w->scratch.failed = w->scratch.failed || err == FC_E_NOMEM;
    return err == FC_OK ? fc_dsp_policy_frame(&w->scratch, &statements, id) : NULL;
}

static bool shares_policy(void *ctx, const char *id, bool kept)
{
    const struct fc_dsp_writing *w = ctx;
    const struct fc_dsp_entries *entries = w->offer->entries;
    return entries && entries->shares && entries->shares(entries->ctx, id, kept);
}

/* What the document calls it, so that a policy about that is about the dataset. */
static struct fc_dsp_own own_of(const struct fc_dsp_writing *w,
                                const char *ids[FC_DOCUMENT_SUBJECTS_MAX + 2])
{
    const struct fc_document *document = &w->offer->document;
    struct fc_dsp_own own = {.ids = ids};
    ids[own.count++] = document->key ? document->key : "";
    ids[own.count++] = w->node->id ? w->node->id : "";
    for (uint32_t i = 0; i < document->subject_count; i++)
        ids[own.count++] = document->subjects[i];
    return own;
}

static enum fc_err finish(struct fc_dsp_writing *w, enum fc_dsp_outcome outcome, struct fc_buf *out)
{
    struct fc_buf made = {0};
    enum fc_err err = w->scratch.failed ? FC_E_NOMEM : w->err;
    if (err == FC_OK && outcome == FC_DSP_DATASET)
        err = fc_json_write(w->json, &made);
    if (err == FC_OK && outcome == FC_DSP_DATASET) {
        fc_buf_append(out, made.data, made.len);
        err = fc_buf_check(out);
    }
    if (err == FC_OK && outcome == FC_DSP_DATASET && w->offer->services)
        err = fc_dsp_services_add(w->offer->services, w->services);
    fc_buf_finish(&made);
    return err;
}

enum fc_err fc_dsp_dataset_write(const struct fc_dsp_offer *offer, struct fc_span default_policy,
                                 bool root, struct fc_buf *out, enum fc_dsp_outcome *outcome)
{
    const char *ids[FC_DOCUMENT_SUBJECTS_MAX + 2];
    const struct fc_document *document = &offer->document;
    struct fc_dsp_writing w = {.offer = offer, .json = fc_json_create(), .room = REST_BYTES_MAX};
    *outcome = FC_DSP_OTHER;
    w.key = offer->id ? offer->id : fc_dsp_scratch_span(&w.scratch, offer->key);
    w.node =
        fc_dsp_frame(&w.scratch, &document->statements, document->about.node, FC_DSP_FRAME_ONCE);
    if (w.node) {
        w.own = own_of(&w, ids);
        w.own.find = find_policy;
        w.own.shares = shares_policy;
        w.own.ctx = &w;
        *outcome = write_dataset(&w, default_policy, root);
    }
    enum fc_err err = finish(&w, *outcome, out);
    fc_dsp_scratch_finish(&w.scratch);
    fc_json_destroy(w.left_out);
    fc_json_destroy(w.json);
    return err;
}
