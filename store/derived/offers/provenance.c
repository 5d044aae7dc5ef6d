/* Collects what says who speaks in an offer (store/model/description/origin.h). It is read at each
 * request and never stored, so that checking a list again touches none of its offers. */
#include "store/derived/offers/lookup.h"
#include "store/derived/offers/run.h"
#include "store/model/description/origin.h"

static enum fc_err read_list_entry(struct fc_replica *replica, const struct fc_hash *participant,
                                   const struct fc_hash *key_hash, struct fc_buf *out)
{
    struct fc_buf storage = {};
    struct fc_entry entry;
    enum fc_err err = fc_replica_entry(replica, participant, key_hash, &storage, &entry);
    if (err == FC_OK && entry.status == FC_STATUS_ACTIVE &&
        fc_span_eq(entry.media_type, fc_span_str(FC_LIST_MEDIA_TYPE)))
        err = fc_replica_content(replica, participant, key_hash, out);
    fc_buf_finish(&storage);
    return err;
}

enum fc_err fc_offer_list_entry(struct fc_replica *replica, const struct fc_hash *participant,
                                const char *key, struct fc_buf *out)
{
    const struct fc_hash key_hash = fc_key_hash(fc_span_str(key));
    enum fc_err err = read_list_entry(replica, participant, &key_hash, out);
    if (err == FC_E_MISSING && replica->derived && replica->source)
        err = read_list_entry(replica->source, participant, &key_hash, out);
    return err == FC_E_NOMEM ? err : FC_OK;
}

/* The supplement has only what this replica's readers may see, and no statements of a service that
 * is taken down. */
static bool find_service(struct fc_span supplement, struct fc_linked_entry *out)
{
    while (fc_supplement_next(&supplement, out))
        if (out->is_service && out->statements.len > 0)
            return true;
    return false;
}

/* A size that is read without its service also has a party of an unknown country. */
static bool states_law(const struct fc_description *about)
{
    for (uint32_t i = 0; i < about->jurisdictions.count; i++)
        if (about->jurisdictions.items[i].country)
            return true;
    return false;
}

struct service_document {
    struct fc_buf content;
    struct fc_document document;
    bool is_read;
};

static enum fc_err read_service(struct fc_replica *replica, const struct fc_hash *participant,
                                const struct fc_linked_entry *service, struct service_document *out)
{
    const struct fc_hash key_hash = fc_key_hash(service->key);
    if (replica->derived && !service->is_restricted)
        replica = replica->source;
    enum fc_err err = fc_replica_content(replica, participant, &key_hash, &out->content);
    if (err == FC_OK)
        err = fc_document_index_cached(nullptr, fc_buf_span(&out->content), nullptr, &out->document,
                                       nullptr, nullptr);
    out->is_read = err == FC_OK;
    return err == FC_E_NOMEM ? err : FC_OK;
}

enum fc_err fc_offer_provenance_get(struct fc_replica *replica, const struct fc_hash *participant,
                                    struct fc_span content, struct fc_offer_extras *out)
{
    struct fc_participant who;
    struct fc_document document = {};
    struct fc_buf list_entry = {};
    struct fc_identities identities = {};
    struct fc_origin_marks marks;
    struct fc_linked_entry service;
    struct service_document parent = {};
    enum fc_err err = FC_OK;
    fc_buf_clear(&out->provenance);
    const bool is_member = fc_ledger_participant(replica->ledger, participant, &who) == FC_OK;
    const struct fc_certificate *certificate =
        is_member ? &who.certificate->certificate : &(struct fc_certificate){};
    const bool is_size = find_service(fc_buf_span(&out->supplement), &service);
    const bool is_read =
        (is_size || fc_span_contains(content, FC_LIST_KEY_PREFIX)) &&
        fc_document_index_cached(nullptr, content, nullptr, &document, nullptr, nullptr) == FC_OK;
    if (is_size)
        err = read_service(replica, participant, &service, &parent);

    /* A size that names no list inherits its service's, as it does in the search index. */
    const char *list = is_read ? document.about.list : nullptr;
    if (!list && parent.is_read)
        list = parent.document.about.list;
    if (err == FC_OK && list)
        err = fc_offer_list_entry(replica, participant, list, &list_entry);
    if (err == FC_OK)
        err = fc_identities_refresh(replica->derived ? replica->source : replica, &identities);
    fc_identities_signer_marks(&identities, replica->ledger, certificate, &marks);
    fc_provenance_pack(&out->provenance, certificate->name, &marks, fc_buf_span(&list_entry));
    if (parent.is_read)
        fc_provenance_pack_sources(&out->provenance, service.key, &parent.document.about);
    if (is_size && is_read && states_law(&document.about))
        fc_provenance_pack_sources(&out->provenance, fc_span_str(""), &document.about);
    fc_identities_finish(&identities);
    fc_document_finish(&parent.document);
    fc_buf_finish(&parent.content);
    fc_document_finish(&document);
    fc_buf_finish(&list_entry);
    return err == FC_OK ? fc_buf_check(&out->provenance) : err;
}
