/* The entry is converted to a protocol dataset in JSON (`dataset`), and also read as it was
 * published (`document`). Each detail is then picked from those two. */
#include "node/http/dsp/negotiation_details.h"

#include <string.h>

#include "node/control/render/show.h"
#include "node/formats/dsp/message.h"
#include "node/formats/dsp/upstream_ids.h"
#include "node/http/dsp/scan.h"
#include "node/http/server/http.h"
#include "node/os/clock.h"
#include "store/rdf/graph/iri.h"
#include "store/rdf/graph/strict.h"
#include "store/util/url.h"

/* A value's string, or the id that it references. */
static const char *text_of(const struct fc_json_value *value)
{
    value = fc_dsp_item(value, 0);
    const char *text = fc_json_as_text(value);
    if (!text)
        text = fc_json_get_text(value, "@id");
    return text ? text : fc_json_get_text(value, "@value");
}

/* -- participant id ---------------------------------------------------------------------------- */

/* Returns the URL in a participant's certificate if it is a DID, or else an empty span. */
static struct fc_span publisher_did(struct fc_replica *replica, const struct fc_hash *id)
{
    struct fc_participant participant;
    bool known = fc_ledger_participant(fc_replica_ledger(replica), id, &participant) == FC_OK;
    struct fc_span url = known ? participant.certificate->certificate.url : fc_span(NULL, 0);
    return fc_span_begins(url, fc_span_str("did:")) ? url : fc_span(NULL, 0);
}

static const char *stated_participant(const struct fc_document *document)
{
    return fc_stmt_text(fc_stmt_values_named(document->about.node, "participantId"));
}

/* A credential's issuer may only vouch for the offer. It counts as the provider only if it is the
 * did:web of the provider's whole domain. */
static const char *issuing_provider(const struct fc_document *document)
{
    static const char method[] = "did:web:";
    const char *issuer = document->issuer;
    if (!issuer || !document->provider || strncmp(issuer, method, strlen(method)) != 0)
        return NULL;
    struct fc_span host = fc_url_host(fc_span_str(document->provider));
    return fc_span_eq(host, fc_span_str(issuer + strlen(method))) ? issuer : NULL;
}

/* Returns the id by which connectors know the provider. They identify each other by DIDs, so the
 * order of preference is:
 * 1. The document's explicit participantId.
 * 2. The first DID among the offer's assigner, the provider and the credential's issuer.
 * 3. `publisher`, the DID of the participant that published the entry.
 * 4. The first name in 2, even though it is no DID. */
static struct fc_span participant_of(const struct fc_json_value *dataset,
                                     const struct fc_document *document, struct fc_span publisher)
{
    const struct fc_json_value *offer = fc_dsp_item(fc_json_get(dataset, "hasPolicy"), 0);
    const char *stated = stated_participant(document);
    const char *names[] = {text_of(fc_json_get(offer, "assigner")), document->provider,
                           issuing_provider(document)};
    const size_t count = sizeof names / sizeof names[0];
    if (stated)
        return fc_span_str(stated);

    for (size_t i = 0; i < count; i++)
        if (names[i] && strncmp(names[i], "did:", 4) == 0)
            return fc_span_str(names[i]);
    if (publisher.len > 0)
        return publisher;

    for (size_t i = 0; i < count; i++)
        if (names[i])
            return fc_span_str(names[i]);
    return publisher; /* empty */
}

/* -- asset id ---------------------------------------------------------------------------------- */

/* Returns the id by which the provider's connector knows the asset. For a credential, that is its
 * subject's id, not its own. */
static const char *asset_of(const struct fc_json_value *dataset, const struct fc_document *document)
{
    const char *id = fc_json_get_text(dataset, "@id");
    struct fc_buf iri_buf = {0};
    const bool is_key =
        document->key && document->subject && id &&
        fc_span_eq(fc_span_str(id), fc_iri_strict(fc_span_str(document->key), &iri_buf));
    fc_buf_finish(&iri_buf);
    return is_key ? document->subject : id;
}

/* -- connector URL ----------------------------------------------------------------------------- */

static const char *first_endpoint(const struct fc_json_value *dataset)
{
    const struct fc_json_value *list = fc_json_get(dataset, "distribution");
    const char *endpoint = NULL;
    for (size_t i = 0; i < fc_json_count(list) && !endpoint; i++) {
        endpoint =
            fc_json_get_text(fc_json_get(fc_json_at(list, i), "accessService"), "endpointURL");
    }
    return endpoint;
}

/* Whether the dataset came from a connector: only connectors state a participantId, or use offer
 * ids that are not IRIs. */
static bool is_from_connector(const struct fc_json_value *dataset,
                              const struct fc_document *document)
{
    const char *offers[] = {text_of(fc_json_get(dataset, "hasPolicy")), document->about.offer_id};
    if (stated_participant(document))
        return true;
    for (size_t i = 0; i < sizeof offers / sizeof offers[0]; i++)
        if (offers[i] && !fc_dsp_upstream_is_key(offers[i]))
            return true;
    return false;
}

/* Returns the connector's URL, or NULL. The dataset must have a service endpoint. A connector that
 * the document names is preferred; the endpoint itself counts only if the dataset came from a
 * connector. */
static const char *connector_of(const struct fc_json_value *dataset,
                                const struct fc_document *document)
{
    const char *endpoint = first_endpoint(dataset);
    if (!endpoint)
        return NULL;
    if (document->about.connector)
        return document->about.connector;
    return is_from_connector(dataset, document) ? endpoint : NULL;
}

/* -- output ------------------------------------------------------------------------------------ */

static enum fc_err write_details(const struct fc_json_value *dataset,
                                 const struct fc_document *document, struct fc_span publisher,
                                 struct fc_buf *out)
{
    const struct fc_json_value *offers = fc_json_get(dataset, "hasPolicy");
    const char *connector = connector_of(dataset, document);
    const struct fc_span participant = participant_of(dataset, document, publisher);
    if (!connector)
        return FC_OK;
    struct fc_json *json = fc_json_create();
    fc_json_object(json, NULL);
    fc_json_text(json, "connector", connector);
    fc_show_span_json(json, "participant_id", participant);
    fc_json_text(json, "asset_id", asset_of(dataset, document));
    fc_json_array(json, "offer_ids");
    for (size_t i = 0; i < fc_json_count(offers); i++)
        fc_json_text(json, NULL, fc_json_get_text(fc_json_at(offers, i), "@id"));
    fc_json_end(json);
    fc_json_end(json);
    enum fc_err err = fc_json_write(json, out);
    fc_json_destroy(json);
    return err;
}

enum fc_err fc_dsp_negotiation(struct fc_interop *interop, const struct fc_readable *readable,
                               struct fc_replica *from, const struct fc_hash *participant,
                               const struct fc_entry *entry, struct fc_buf *out)
{
    struct fc_dsp_sharing sharing = {.index = fc_interop_policy_index(interop),
                                     .until_us = fc_clock_mono_us() + FC_HTTP_SLICE_US};
    struct fc_buf content = {0}, text = {0};
    struct fc_json_value *dataset = NULL;
    struct fc_document document = {.key = NULL};
    fc_dsp_sharing_use(&sharing, readable);
    enum fc_err err = fc_dsp_dataset_of(&sharing, from, participant, entry, &content, &text);
    fc_dsp_sharing_finish(&sharing);

    if (err == FC_OK)
        err = fc_json_parse(fc_buf_span(&text), &dataset, NULL);
    if (err == FC_OK)
        err = fc_document_describe(fc_buf_span(&content), &document, NULL);
    if (err == FC_OK)
        err = write_details(dataset, &document, publisher_did(readable->replica, participant), out);

    fc_document_finish(&document);
    fc_json_free(dataset);
    fc_buf_finish(&content);
    fc_buf_finish(&text);
    /* FC_E_MISSING means that the entry is not a protocol dataset. */
    return err == FC_E_MISSING ? FC_OK : err;
}
