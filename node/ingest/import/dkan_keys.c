/* Each record's key begins with `catalogue->dkan_prefix`, which names its portal. Its legacy key
 * has FC_DKAN_DEFAULT_PREFIX instead. The record is renamed to that if the feed has an entry there
 * that came from this portal. The evidence is, in order: the sources' key lists, the entry's link
 * to its data.json, and shared traits (hashes of properties such as the landing page). */
#include "node/ingest/import/dkan_keys.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "node/formats/convert/data_json.h"
#include "node/formats/dcat_import/record_linkage.h"
#include "node/ingest/import/unnamed_keys.h"
#include "node/ingest/publish/existing_entries.h"
#include "store/rdf/graph/names.h"

struct matcher {
    const struct fc_publisher *publisher;
    const struct fc_key_owners *owners;
    const struct fc_rdf *records;
    struct fc_rdf *entry; /* the statements of one entry of the feed */
};

static bool share_trait(const struct fc_dcat_traits *a, const struct fc_dcat_traits *b,
                        enum fc_dcat_trait trait)
{
    return a->hashes[trait] != 0 && a->hashes[trait] == b->hashes[trait];
}

/* Whether two datasets with the same identifier are the same dataset. The identifier alone proves
 * nothing, since it may be as plain as "budget". A hash of 0 means that the dataset lacks the
 * trait. */
static bool is_same_dataset(const struct fc_dcat_traits *a, const struct fc_dcat_traits *b)
{
    if (share_trait(a, b, FC_TRAIT_PAGE) || share_trait(a, b, FC_TRAIT_FIRST_FILE) ||
        share_trait(a, b, FC_TRAIT_LAST_FILE))
        return true;
    if (a->hashes[FC_TRAIT_PUBLISHER] != 0 && b->hashes[FC_TRAIT_PUBLISHER] != 0)
        return share_trait(a, b, FC_TRAIT_PUBLISHER);
    return share_trait(a, b, FC_TRAIT_TITLE) || share_trait(a, b, FC_TRAIT_DESCRIPTION);
}

/* The host of the data.json that a dataset links to as its original; empty if there is none. */
static struct fc_span portal_of(const struct fc_rdf *rdf, fc_rdf_id dataset)
{
    const fc_rdf_id original = fc_rdf_object(rdf, dataset, FC_FOAF "isPrimaryTopicOf");
    const char *url =
        original == FC_RDF_NONE ? "" : (const char *)fc_rdf_term(rdf, original).text.data;
    const char *host = strstr(url, "://");
    /* The host "dkan" is a placeholder, and names no portal. */
    if (!host || strncmp(host, "://dkan/", 8) == 0)
        return fc_span_str("");
    return fc_span(host + 3, strcspn(host + 3, ":/?#"));
}

/* Whether the feed's entry was imported from this record. */
static bool came_from(const struct matcher *matcher, fc_rdf_id entry, fc_rdf_id record)
{
    const struct fc_span portal = portal_of(matcher->entry, entry);
    if (portal.len > 0)
        return fc_span_eq(portal, portal_of(matcher->records, record));
    const struct fc_dcat_traits published = fc_dcat_traits_of(matcher->entry, entry);
    const struct fc_dcat_traits listed = fc_dcat_traits_of(matcher->records, record);
    return is_same_dataset(&published, &listed);
}

/* Sets `*found` to whether the feed has the record under `key`. */
static enum fc_err feed_has_record(struct matcher *matcher, const char *key, fc_rdf_id record,
                                   bool *found)
{
    const struct fc_key_owners *owners = matcher->owners;
    const struct fc_hash key_hash = fc_key_hash(fc_span_str(key));
    *found = fc_harvest_keys_have(owners->own_public, &key_hash) ||
             fc_harvest_keys_have(owners->own_restricted, &key_hash);
    if (*found || fc_harvest_keys_have(owners->others, &key_hash))
        return FC_OK;
    struct fc_buf document = {};
    fc_rdf_id entry;
    enum fc_err err = fc_held_content_anywhere(matcher->publisher, &key_hash, &document);
    if (err == FC_OK)
        err = fc_imported_read(matcher->entry, key, FC_OK, fc_buf_span(&document), &entry);
    if (err == FC_OK)
        *found = came_from(matcher, entry, record);
    fc_buf_finish(&document);
    /* If a takedown has withheld the document, its origin cannot be checked. Assume that it is this
     * record, because a new key would publish the record again. */
    *found = *found || err == FC_E_WITHHELD;
    return err == FC_E_MISSING || err == FC_E_WITHHELD || err == FC_E_DENIED ? FC_OK : err;
}

/* Sets `*name` to the legacy key if the feed has the record under that key. Otherwise leaves
 * `*name` unchanged. */
static enum fc_err choose_name(struct matcher *matcher, struct fc_catalogue *catalogue,
                               fc_rdf_id record, fc_rdf_id *name)
{
    const struct fc_rdf_term term = fc_rdf_term(catalogue->rdf, record);
    const struct fc_span prefix = fc_span_str(catalogue->dkan_prefix);
    char *key = nullptr;
    bool keeps = false;
    if (term.kind != FC_RDF_IRI || !fc_span_begins(term.text, prefix))
        return FC_OK;
    if (asprintf(&key, FC_DKAN_DEFAULT_PREFIX "%s", (const char *)term.text.data + prefix.len) < 0)
        return FC_E_NOMEM;
    enum fc_err err = feed_has_record(matcher, key, record, &keeps);
    if (err == FC_OK && keeps)
        err = fc_rdf_intern_iri(catalogue->rdf, key, name);
    free(key);
    return err;
}

enum fc_err fc_dkan_keys_keep(const struct fc_publisher *publisher,
                              const struct fc_key_owners *owners, struct fc_catalogue *catalogue)
{
    if (!catalogue->dkan_prefix[0])
        return FC_OK;
    struct matcher matcher = {publisher, owners, catalogue->rdf, nullptr};
    const uint32_t terms = fc_rdf_term_count(catalogue->rdf);
    fc_rdf_id *names = malloc(((size_t)terms + 1) * sizeof *names);
    enum fc_err err = names ? fc_rdf_create(&matcher.entry) : FC_E_NOMEM;
    for (fc_rdf_id id = 0; id < terms && err == FC_OK; id++) {
        names[id] = FC_RDF_NONE;
        err = choose_name(&matcher, catalogue, id, &names[id]);
    }
    if (err == FC_OK) {
        fc_rdf_rename(catalogue->rdf, names);
        fc_rdf_sort(catalogue->rdf);
    }
    fc_rdf_destroy(matcher.entry);
    free(names);
    return err;
}
