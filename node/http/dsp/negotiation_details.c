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

/* Returns a JSON-LD value as text: a string itself, or an object's "@id" or "@value". Of an array
 * it takes the first item. Returns NULL if there is no text. */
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
    struct fc_span url = known ? participant.certificate->certificate.url : fc_span(nullptr, 0);
    return fc_span_begins(url, fc_span_str("did:")) ? url : fc_span(nullptr, 0);
}

/* Returns the participantId property of the dataset that the document describes, or NULL. */
static const char *stated_participant_id(const struct fc_document *document)
{
    return fc_stmt_text(fc_stmt_values_named(document->about.node, "participantId"));
}

/* Returns a credential's issuer if the issuer is the provider, and otherwise NULL. An issuer may be
 * a third party that merely vouches for the offer. So it counts only if it is the did:web of the
 * provider's host, such as did:web:example.org for https://example.org/about. */
static const char *issuer_if_provider(const struct fc_document *document)
{
    static const char method[] = "did:web:";
    const char *issuer = document->issuer;
    if (!issuer || !document->provider || strncmp(issuer, method, strlen(method)) != 0)
        return nullptr;
    struct fc_span host = fc_url_host(fc_span_str(document->provider));
    return fc_span_eq(host, fc_span_str(issuer + strlen(method))) ? issuer : nullptr;
}

/* Returns the id by which connectors know the provider. They identify each other by DIDs, so the
 * order of preference is:
 * 1. The document's explicit participantId.
 * 2. The first DID among the offer's assigner, the provider and the credential's issuer.
 * 3. `publisher`, the DID of the participant that published the entry.
 * 4. The first name in 2, even though it is no DID. */
static struct fc_span choose_participant_id(const struct fc_json_value *dataset,
                                            const struct fc_document *document,
                                            struct fc_span publisher)
{
    const struct fc_json_value *offer = fc_dsp_item(fc_json_get(dataset, "hasPolicy"), 0);
    const char *stated = stated_participant_id(document);
    const char *names[] = {text_of(fc_json_get(offer, "assigner")), document->provider,
                           issuer_if_provider(document)};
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

/* Returns the id by which the provider's connector knows the asset. This is normally the dataset's
 * "@id". But a credential's entry key is the id of the credential, while the asset is the
 * credential's subject. So if "@id" is just the key, written as a valid IRI, and the document has a
 * subject, the subject is returned. */
static const char *choose_asset_id(const struct fc_json_value *dataset,
                                   const struct fc_document *document)
{
    const char *id = fc_json_get_text(dataset, "@id");
    struct fc_buf iri_buf = {};
    const bool id_is_entry_key =
        document->key && document->subject && id &&
        fc_span_eq(fc_span_str(id), fc_iri_strict(fc_span_str(document->key), &iri_buf));
    fc_buf_finish(&iri_buf);
    return id_is_entry_key ? document->subject : id;
}

/* -- connector URL ----------------------------------------------------------------------------- */

static const char *first_endpoint(const struct fc_json_value *dataset)
{
    const struct fc_json_value *list = fc_json_get(dataset, "distribution");
    const char *endpoint = nullptr;
    for (size_t i = 0; i < fc_json_count(list) && !endpoint; i++) {
        endpoint =
            fc_json_get_text(fc_json_get(fc_json_at(list, i), "accessService"), "endpointURL");
    }
    return endpoint;
}

/* Whether the dataset came from a connector. Only connectors state a participantId, or use offer
 * ids that are not IRIs. fc_dsp_upstream_is_key is the test for an IRI. */
static bool is_from_connector(const struct fc_json_value *dataset,
                              const struct fc_document *document)
{
    const char *offers[] = {text_of(fc_json_get(dataset, "hasPolicy")), document->about.offer_id};
    if (stated_participant_id(document))
        return true;
    for (size_t i = 0; i < sizeof offers / sizeof offers[0]; i++)
        if (offers[i] && !fc_dsp_upstream_is_key(offers[i]))
            return true;
    return false;
}

/* Returns the connector's URL, or NULL. The dataset must have a service endpoint. A connector that
 * the document names is preferred; the endpoint itself counts only if the dataset came from a
 * connector. */
static const char *choose_connector_url(const struct fc_json_value *dataset,
                                        const struct fc_document *document)
{
    const char *endpoint = first_endpoint(dataset);
    if (!endpoint)
        return nullptr;
    if (document->about.connector)
        return document->about.connector;
    return is_from_connector(dataset, document) ? endpoint : nullptr;
}

/* -- output ------------------------------------------------------------------------------------ */

static enum fc_err write_details(const struct fc_json_value *dataset,
                                 const struct fc_document *document, struct fc_span publisher,
                                 struct fc_buf *out)
{
    const struct fc_json_value *offers = fc_json_get(dataset, "hasPolicy");
    const char *connector = choose_connector_url(dataset, document);
    const struct fc_span participant = choose_participant_id(dataset, document, publisher);
    if (!connector)
        return FC_OK;
    struct fc_json *json = fc_json_create();
    fc_json_object(json, nullptr);
    fc_json_text(json, "connector", connector);
    fc_show_span_json(json, "participant_id", participant);
    fc_json_text(json, "asset_id", choose_asset_id(dataset, document));
    fc_json_array(json, "offer_ids");
    for (size_t i = 0; i < fc_json_count(offers); i++)
        fc_json_text(json, nullptr, fc_json_get_text(fc_json_at(offers, i), "@id"));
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
    /* The conversion uses `sharing` to detect policy ids that several datasets share. */
    struct fc_dsp_sharing sharing = {.index = fc_interop_policy_index(interop),
                                     .until_us = fc_clock_mono_us() + FC_HTTP_SLICE_US};
    struct fc_buf content = {}, dataset_json = {};
    struct fc_json_value *dataset = nullptr;
    struct fc_document document = {.key = nullptr};
    fc_dsp_sharing_use(&sharing, readable);
    enum fc_err err =
        fc_dsp_dataset_of(&sharing, from, participant, entry, &content, &dataset_json);
    fc_dsp_sharing_finish(&sharing);

    if (err == FC_OK)
        err = fc_json_parse(fc_buf_span(&dataset_json), &dataset, nullptr);
    if (err == FC_OK)
        err = fc_document_describe(fc_buf_span(&content), &document, nullptr);
    if (err == FC_OK)
        err = write_details(dataset, &document, publisher_did(readable->replica, participant), out);

    fc_document_finish(&document);
    fc_json_free(dataset);
    fc_buf_finish(&content);
    fc_buf_finish(&dataset_json);
    /* FC_E_MISSING means that the entry is not a protocol dataset. */
    return err == FC_E_MISSING ? FC_OK : err;
}
