#include "node/ingest/import/unnamed_keys.h"

#include <stdlib.h>
#include <string.h>

#include "node/formats/dcat_export/fast_path.h"
#include "node/formats/dcat_import/record_linkage.h"
#include "node/ingest/import/import_run.h"
#include "node/ingest/publish/existing_entries.h"
#include "store/util/list.h"
#include "store/util/os/spill.h"

struct key {
    char text[FC_DCAT_UNNAMED_BYTES];
};
struct matching {
    const struct fc_harvest *harvest;
    struct fc_rdf *rdf;
    struct fc_dcat_generated generated;
    struct key *keys; /* of the feed's entries, in the order of `before` */
    size_t key_count, key_cap;
    struct fc_harvest_keys hashes; /* likewise */
    struct fc_harvest_keys taken;  /* all generated keys in the feed, whoever published them */
    bool any_gone;                 /* one of `keys` was not generated this time */
    struct fc_rdf *document;
    struct fc_dcat_traits_list before, now;
};

static bool is_generated(const struct matching *matching, fc_rdf_id id)
{
    return id >= matching->generated.first &&
           id - matching->generated.first < matching->generated.count;
}

static enum fc_err note_entry(void *ctx, const struct fc_message_entry *entry)
{
    struct matching *matching = ctx;
    const struct fc_harvest *harvest = matching->harvest;
    const struct fc_hash *hash = &entry->entry.key_hash;
    struct key key = {""};
    if (entry->entry.key.len != sizeof key.text - 1 ||
        !fc_span_begins(entry->entry.key, fc_span_str(FC_DCAT_UNNAMED)))
        return FC_OK;
    memcpy(key.text, entry->entry.key.data, entry->entry.key.len);
    fc_rdf_id id = fc_rdf_find_iri(matching->rdf, key.text);
    enum fc_err err = fc_harvest_keys_add(&matching->taken, hash);
    if (err != FC_OK || !fc_harvesting_has(harvest, entry->entry.key) ||
        (harvest->mine && !fc_harvest_keys_have(harvest->mine, hash)) ||
        (id != FC_RDF_NONE && !is_generated(matching, id))) /* the catalogue itself uses this IRI */
        return err;
    if (!fc_list_room(matching->keys, matching->key_count, matching->key_cap))
        return FC_E_NOMEM;
    matching->keys[matching->key_count++] = key;
    matching->any_gone = matching->any_gone || id == FC_RDF_NONE;
    return fc_harvest_keys_add(&matching->hashes, hash);
}

enum fc_err fc_imported_read(struct fc_rdf *document, const char *key, enum fc_err code,
                             struct fc_span content, fc_rdf_id *entry)
{
    struct fc_error fault;
    bool done = code == FC_E_MISSING || code == FC_E_WITHHELD;
    enum fc_err err = done || code == FC_OK ? fc_rdf_empty(document) : code;
    if (err == FC_OK && !done)
        err = fc_dcat_written_read(document, fc_span_str(key), content, &done);
    if (err == FC_OK && !done) {
        err = fc_rdf_empty(document);
        if (err == FC_OK)
            err = fc_rdf_read(document, FC_RDF_JSON_LD, content, NULL, NULL, &fault);
        if (err == FC_E_FORMAT || err == FC_E_BOUND)
            err = fc_rdf_empty(document);
    }
    if (err == FC_OK)
        err = fc_rdf_intern_iri(document, key, entry);
    if (err == FC_OK)
        fc_rdf_sort(document);
    return err;
}

static enum fc_err read_entry(void *ctx, size_t index, enum fc_err code, struct fc_span content)
{
    struct matching *matching = ctx;
    fc_rdf_id id;
    enum fc_err err =
        fc_imported_read(matching->document, matching->keys[index].text, code, content, &id);
    if (err == FC_OK)
        matching->before.list[index] = fc_dcat_traits_of(matching->document, id);
    return err;
}

static enum fc_err prepare_traits(struct matching *matching)
{
    struct fc_dcat_traits_list *before = &matching->before, *now = &matching->now;
    before->count = matching->key_count;
    before->list = calloc(before->count, sizeof *before->list);
    now->count = matching->generated.count;
    now->list = calloc(now->count, sizeof *now->list);
    if (!before->list || !now->list)
        return FC_E_NOMEM;
    for (uint32_t i = 0; i < matching->generated.count; i++)
        now->list[i] = fc_dcat_traits_of(matching->rdf, matching->generated.first + i);
    return fc_rdf_create(&matching->document);
}

static enum fc_err read_traits(struct matching *matching)
{
    const struct fc_publisher *publisher = matching->harvest->publisher;
    const struct fc_client_wanted wanted = {&publisher->participant, matching->hashes.list,
                                            matching->hashes.count, matching, read_entry};
    const enum fc_err err = prepare_traits(matching);
    return err == FC_OK ? fc_held_contents(publisher, &wanted) : err;
}

/* A new entry whose generated IRI is now another entry's key needs an unused one. */
static enum fc_err find_unused(struct matching *matching, fc_rdf_id id, fc_rdf_id *name)
{
    struct key key;
    struct fc_hash hash = fc_key_hash(fc_rdf_term(matching->rdf, id).text);
    do {
        fc_dcat_unnamed_iri(&hash, key.text);
        hash = fc_key_hash(fc_span_str(key.text));
    } while (fc_harvest_keys_have(&matching->taken, &hash) ||
             fc_rdf_find_iri(matching->rdf, key.text) != FC_RDF_NONE);
    return fc_rdf_intern_iri(matching->rdf, key.text, name);
}

static enum fc_err choose_names(struct matching *matching, fc_rdf_id *names)
{
    enum fc_err err = FC_OK;
    fc_harvest_keys_sort(&matching->hashes);
    fc_harvest_keys_sort(&matching->taken);
    for (uint32_t i = 0; i < matching->generated.count && err == FC_OK; i++) {
        fc_rdf_id id = matching->generated.first + i;
        size_t partner = matching->now.list[i].partner;
        struct fc_hash hash = fc_key_hash(fc_rdf_term(matching->rdf, id).text);
        if (partner != FC_TRAITS_UNPAIRED)
            err = fc_rdf_intern_iri(matching->rdf, matching->keys[partner].text, &names[id]);
        else if (fc_harvest_keys_have(&matching->hashes, &hash))
            err = find_unused(matching, id, &names[id]);
    }
    return err;
}

static enum fc_err rename_entries(struct matching *matching)
{
    size_t bytes = ((size_t)fc_rdf_term_count(matching->rdf) + 1) * sizeof(fc_rdf_id);
    fc_rdf_id *names = fc_spill_alloc(bytes);
    if (!names)
        return FC_E_NOMEM;
    memset(names, 0xff, bytes); /* FC_RDF_NONE */
    enum fc_err err = choose_names(matching, names);
    if (err == FC_OK)
        fc_rdf_rename(matching->rdf, names);
    fc_spill_free(names, bytes);
    fc_rdf_sort(matching->rdf);
    return err;
}

static void finish(struct matching *matching)
{
    fc_rdf_destroy(matching->document);
    free(matching->before.list);
    free(matching->now.list);
    free(matching->keys);
    free(matching->hashes.list);
    free(matching->taken.list);
}

enum fc_err fc_unnamed_keys_keep(const struct fc_harvest *harvest, struct fc_catalogue *catalogue,
                                 bool whole)
{
    const struct fc_publisher *publisher = harvest->publisher;
    struct matching matching = {
        .harvest = harvest, .rdf = catalogue->rdf, .generated = catalogue->generated};
    if (matching.generated.count == 0)
        return FC_OK;
    enum fc_err err = fc_held_entries(publisher, note_entry, &matching);
    if (err == FC_E_MISSING) /* nothing was published yet */
        err = FC_OK;
    if (err == FC_OK && matching.any_gone) {
        err = read_traits(&matching);
        if (err == FC_OK)
            err = fc_dcat_traits_pair(matching.before, matching.now, whole);
        if (err == FC_OK)
            err = rename_entries(&matching);
    }
    finish(&matching);
    return err;
}

static enum fc_err read_restricted(struct matching *matching)
{
    struct fc_buf content = {0};
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < matching->key_count && err == FC_OK; i++) {
        fc_buf_clear(&content);
        const enum fc_err code = fc_held_content_anywhere(matching->harvest->publisher,
                                                          &matching->hashes.list[i], &content);
        err = read_entry(matching, i, code, fc_buf_span(&content));
    }
    fc_buf_finish(&content);
    return err;
}

enum fc_err fc_unnamed_find_restricted(const struct fc_harvest *harvest,
                                       struct fc_catalogue *catalogue,
                                       char key[FC_DCAT_UNNAMED_BYTES])
{
    struct matching matching = {
        .harvest = harvest, .rdf = catalogue->rdf, .generated = catalogue->generated};
    key[0] = '\0';
    enum fc_err err = matching.generated.count == 0
                          ? FC_OK
                          : fc_held_for_others(harvest->publisher, note_entry, &matching);
    if (err == FC_OK && matching.key_count > 0) {
        err = prepare_traits(&matching);
        if (err == FC_OK)
            err = read_restricted(&matching);
        if (err == FC_OK)
            err = fc_dcat_traits_pair(matching.before, matching.now, true);
    }
    for (size_t i = 0; i < matching.before.count && err == FC_OK; i++)
        if (matching.before.list[i].partner != FC_TRAITS_UNPAIRED)
            memcpy(key, matching.keys[i].text, sizeof matching.keys[i].text);
    finish(&matching);
    return err;
}
