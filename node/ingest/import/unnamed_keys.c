/* An entry without an IRI gets one that is generated from its identifier, landing page or content,
 * so an edit can change it. That would look like a deletion and a new entry. So if a generated key
 * of the feed was not generated again, the feed's entries (`feed_traits`) are paired with the
 * catalogue's (`catalogue_traits`) by their traits: hashes of properties such as the title. Each
 * paired entry is renamed to its partner's key. */
#include "node/ingest/import/unnamed_keys.h"

#include <stdlib.h>
#include <string.h>

#include "node/formats/dcat_import/record_linkage.h"
#include "node/ingest/import/import_run.h"
#include "node/ingest/publish/existing_entries.h"
#include "store/rdf/parse/read.h"
#include "store/util/list.h"
#include "store/util/os/spill.h"

struct key {
    char text[FC_DCAT_UNNAMED_BYTES];
};

struct matcher {
    const struct fc_harvest *harvest;
    struct fc_rdf *rdf;                 /* the catalogue */
    struct fc_dcat_generated generated; /* the range of term ids in `rdf` that are generated IRIs */
    /* The generated keys in the feed that belong to this catalogue, in the order of
     * `feed_traits`. */
    struct key *keys;
    size_t key_count, key_cap;
    struct fc_harvest_keys hashes; /* the hashes of `keys` */
    struct fc_harvest_keys taken;  /* all generated keys in the feed, whoever published them */
    bool any_gone;                 /* one of `keys` was not generated this time */
    struct fc_rdf *document;       /* scratch graph for one entry of the feed */
    /* traits of the feed's entries, and of the catalogue's */
    struct fc_dcat_traits_list feed_traits, catalogue_traits;
};

static bool is_generated(const struct matcher *matcher, fc_rdf_id id)
{
    return id >= matcher->generated.first &&
           id - matcher->generated.first < matcher->generated.count;
}

/* Called for each entry of the feed. Adds its key to `keys` if the key is a generated IRI that
 * belongs to this catalogue. */
static enum fc_err collect_generated_key(void *ctx, const struct fc_message_entry *entry)
{
    struct matcher *matcher = ctx;
    const struct fc_harvest *harvest = matcher->harvest;
    const struct fc_hash *hash = &entry->entry.key_hash;
    struct key key = {""};
    if (entry->entry.key.len != sizeof key.text - 1 ||
        !fc_span_begins(entry->entry.key, fc_span_str(FC_DCAT_UNNAMED)))
        return FC_OK;

    memcpy(key.text, entry->entry.key.data, entry->entry.key.len);
    fc_rdf_id id = fc_rdf_find_iri(matcher->rdf, key.text);
    enum fc_err err = fc_harvest_keys_add(&matcher->taken, hash);
    if (err != FC_OK)
        return err;
    /* The key must have the import's prefix. If the keys that this catalogue published are known
     * (`mine`), it must also be among them. */
    bool is_ours = fc_harvesting_has(harvest, entry->entry.key) &&
                   (!harvest->mine || fc_harvest_keys_have(harvest->mine, hash));
    bool is_explicit_iri =
        id != FC_RDF_NONE && !is_generated(matcher, id); /* the catalogue itself uses it */
    if (!is_ours || is_explicit_iri)
        return FC_OK;

    if (!fc_list_room(matcher->keys, matcher->key_count, matcher->key_cap))
        return FC_E_NOMEM;
    matcher->keys[matcher->key_count++] = key;
    matcher->any_gone = matcher->any_gone || id == FC_RDF_NONE;
    return fc_harvest_keys_add(&matcher->hashes, hash);
}

/* Parses an entry of the feed into the graph `document`. */
enum fc_err fc_imported_read(struct fc_rdf *document, const char *key, enum fc_err lookup_err,
                             struct fc_span content, fc_rdf_id *entry)
{
    struct fc_error error;
    const bool has_no_content = lookup_err == FC_E_MISSING || lookup_err == FC_E_WITHHELD;
    enum fc_err err = has_no_content || lookup_err == FC_OK ? fc_rdf_empty(document) : lookup_err;
    if (err == FC_OK && !has_no_content) {
        err = fc_rdf_read(document, FC_RDF_JSON_LD, content, nullptr, nullptr, &error);
        if (err == FC_E_FORMAT || err == FC_E_BOUND)
            err = fc_rdf_empty(document);
    }
    if (err == FC_OK)
        err = fc_rdf_intern_iri(document, key, entry);
    if (err == FC_OK)
        fc_rdf_sort(document);
    return err;
}

static enum fc_err read_entry(void *ctx, size_t index, enum fc_err lookup_err,
                              struct fc_span content)
{
    struct matcher *matcher = ctx;
    fc_rdf_id id;
    enum fc_err err =
        fc_imported_read(matcher->document, matcher->keys[index].text, lookup_err, content, &id);
    if (err == FC_OK)
        matcher->feed_traits.list[index] = fc_dcat_traits_of(matcher->document, id);
    return err;
}

/* Computes the traits of the catalogue's entries. Those of the feed's entries are only allocated;
 * read_entry fills them in. */
static enum fc_err prepare_traits(struct matcher *matcher)
{
    struct fc_dcat_traits_list *feed_traits = &matcher->feed_traits,
                               *catalogue_traits = &matcher->catalogue_traits;
    feed_traits->count = matcher->key_count;
    feed_traits->list = calloc(feed_traits->count, sizeof *feed_traits->list);
    catalogue_traits->count = matcher->generated.count;
    catalogue_traits->list = calloc(catalogue_traits->count, sizeof *catalogue_traits->list);
    if (!feed_traits->list || !catalogue_traits->list)
        return FC_E_NOMEM;
    for (uint32_t i = 0; i < matcher->generated.count; i++)
        catalogue_traits->list[i] = fc_dcat_traits_of(matcher->rdf, matcher->generated.first + i);
    return fc_rdf_create(&matcher->document);
}

static enum fc_err read_traits(struct matcher *matcher)
{
    const struct fc_publisher *publisher = matcher->harvest->publisher;
    const struct fc_client_wanted wanted = {&publisher->participant, matcher->hashes.list,
                                            matcher->hashes.count, matcher, read_entry};
    const enum fc_err err = prepare_traits(matcher);
    if (err != FC_OK)
        return err;
    return fc_held_contents(publisher, &wanted);
}

/* A new entry whose generated IRI is now another entry's key needs an unused one. This hashes the
 * IRI repeatedly until it finds one. */
static enum fc_err generate_unused_iri(struct matcher *matcher, fc_rdf_id id, fc_rdf_id *name)
{
    struct key key;
    struct fc_hash hash = fc_key_hash(fc_rdf_term(matcher->rdf, id).text);
    do {
        fc_dcat_unnamed_iri(&hash, key.text);
        hash = fc_key_hash(fc_span_str(key.text));
    } while (fc_harvest_keys_have(&matcher->taken, &hash) ||
             fc_rdf_find_iri(matcher->rdf, key.text) != FC_RDF_NONE);
    return fc_rdf_intern_iri(matcher->rdf, key.text, name);
}

/* Fills in the table for fc_rdf_rename. A catalogue entry with a partner in the feed takes the
 * partner's key. An entry without a partner is new, and keeps its generated IRI unless that is one
 * of `keys`. */
static enum fc_err choose_names(struct matcher *matcher, fc_rdf_id *names)
{
    enum fc_err err = FC_OK;
    fc_harvest_keys_sort(&matcher->hashes);
    fc_harvest_keys_sort(&matcher->taken);
    for (uint32_t i = 0; i < matcher->generated.count && err == FC_OK; i++) {
        fc_rdf_id id = matcher->generated.first + i;
        size_t partner = matcher->catalogue_traits.list[i].partner;
        struct fc_hash hash = fc_key_hash(fc_rdf_term(matcher->rdf, id).text);
        if (partner != FC_TRAITS_UNPAIRED)
            err = fc_rdf_intern_iri(matcher->rdf, matcher->keys[partner].text, &names[id]);
        else if (fc_harvest_keys_have(&matcher->hashes, &hash))
            err = generate_unused_iri(matcher, id, &names[id]);
    }
    return err;
}

static enum fc_err rename_entries(struct matcher *matcher)
{
    size_t bytes = ((size_t)fc_rdf_term_count(matcher->rdf) + 1) * sizeof(fc_rdf_id);
    fc_rdf_id *names = fc_spill_alloc(bytes);
    if (!names)
        return FC_E_NOMEM;
    memset(names, 0xff, bytes); /* FC_RDF_NONE */
    enum fc_err err = choose_names(matcher, names);
    if (err == FC_OK)
        fc_rdf_rename(matcher->rdf, names);
    fc_spill_free(names, bytes);
    fc_rdf_sort(matcher->rdf);
    return err;
}

static void matcher_finish(struct matcher *matcher)
{
    fc_rdf_destroy(matcher->document);
    free(matcher->feed_traits.list);
    free(matcher->catalogue_traits.list);
    free(matcher->keys);
    free(matcher->hashes.list);
    free(matcher->taken.list);
}

/* Renames the catalogue's entries without an IRI of their own to the keys that they already have in
 * the feed. */
enum fc_err fc_unnamed_keys_keep(const struct fc_harvest *harvest, struct fc_catalogue *catalogue,
                                 bool is_complete)
{
    const struct fc_publisher *publisher = harvest->publisher;
    struct matcher matcher = {
        .harvest = harvest, .rdf = catalogue->rdf, .generated = catalogue->generated};
    if (matcher.generated.count == 0)
        return FC_OK;
    enum fc_err err = fc_held_entries(publisher, collect_generated_key, &matcher);
    if (err == FC_E_MISSING) /* nothing was published yet */
        err = FC_OK;
    if (err == FC_OK && matcher.any_gone) {
        err = read_traits(&matcher);
        if (err == FC_OK)
            err = fc_dcat_traits_pair(matcher.feed_traits, matcher.catalogue_traits, is_complete);
        if (err == FC_OK)
            err = rename_entries(&matcher);
    }
    matcher_finish(&matcher);
    return err;
}

static enum fc_err read_restricted(struct matcher *matcher)
{
    struct fc_buf content = {};
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < matcher->key_count && err == FC_OK; i++) {
        fc_buf_clear(&content);
        const enum fc_err lookup_err = fc_held_content_anywhere(matcher->harvest->publisher,
                                                                &matcher->hashes.list[i], &content);
        err = read_entry(matcher, i, lookup_err, fc_buf_span(&content));
    }
    fc_buf_finish(&content);
    return err;
}

enum fc_err fc_unnamed_find_restricted(const struct fc_harvest *harvest,
                                       struct fc_catalogue *catalogue,
                                       char key[FC_DCAT_UNNAMED_BYTES])
{
    struct matcher matcher = {
        .harvest = harvest, .rdf = catalogue->rdf, .generated = catalogue->generated};
    key[0] = '\0';
    enum fc_err err = matcher.generated.count == 0
                          ? FC_OK
                          : fc_held_for_others(harvest->publisher, collect_generated_key, &matcher);
    if (err == FC_OK && matcher.key_count > 0) {
        err = prepare_traits(&matcher);
        if (err == FC_OK)
            err = read_restricted(&matcher);
        if (err == FC_OK)
            err = fc_dcat_traits_pair(matcher.feed_traits, matcher.catalogue_traits, true);
    }
    for (size_t i = 0; i < matcher.feed_traits.count && err == FC_OK; i++)
        if (matcher.feed_traits.list[i].partner != FC_TRAITS_UNPAIRED)
            memcpy(key, matcher.keys[i].text, sizeof matcher.keys[i].text);
    matcher_finish(&matcher);
    return err;
}
