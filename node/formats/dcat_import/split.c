#include "node/formats/dcat_import/split.h"

#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "node/formats/dcat_export/statements.h"
#include "node/formats/dcat_import/listed.h"
#include "node/formats/dcat_import/parts.h"
#include "store/rdf/graph/names.h"
#include "store/rdf/write/write.h"
#include "store/util/limits.h"
#include "store/util/list.h"
#include "store/util/os/resident_budget.h"
#include "store/util/os/spill.h"
#include "store/util/thread_pool.h"

enum {
    SURELY_LARGE = 4 * FC_CONTENT_BYTES_MAX, /* as it is measured: no such document fits */
    AHEAD_BYTES_MAX = 8 * 1024 * 1024,       /* of documents that wait for their turn */
    PLAIN_BYTES_MAX = 128 * 1024, /* few values fit in more than readers of documents take */
};

struct job {
    fc_rdf_id entry;
    bool begun; /* else there was too much work before it to do it ahead */
    bool known; /* without its text */
    enum fc_err err;
    char *text;
    size_t len;
    struct fc_dcat_source source;
    fc_rdf_id *nameless; /* entries without an IRI that are in its document */
    size_t nameless_count;
    void *made;
};
struct tools {
    struct fc_dcat_cut cut;
    struct fc_rdf *part; /* for one entry after the other */
};
struct splitting {
    const struct fc_dcat_split *split;
    const uint8_t *kinds;
    struct fc_dcat_backlinks backlinks;
    struct fc_dcat_cut cut;    /* what was done in order; of parts */
    atomic_uint_fast64_t work; /* of all that is done, in whatever order */
    struct tools *late;        /* for what was not made ahead; NULL: nothing yet */
    struct job jobs[FC_THREAD_POOL_JOBS];
};

/* -- making documents, on any thread ----------------------------------------------------------- */

static void put_away(void *ctx, void *given)
{
    struct tools *tools = given;
    (void)ctx;
    fc_dcat_cut_finish(&tools->cut);
    fc_rdf_destroy(tools->part);
    free(tools);
}

static void *equip(void *ctx)
{
    const struct splitting *all = ctx;
    struct tools *tools = calloc(1, sizeof *tools);
    if (!tools)
        return NULL;
    enum fc_err err = fc_dcat_cut_init(&tools->cut, all->cut.from, all->kinds, &all->backlinks);
    if (err == FC_OK)
        err = fc_rdf_create_part(all->cut.from, &tools->part);
    if (err == FC_OK)
        return tools;
    put_away(ctx, tools);
    return NULL;
}

static enum fc_err note_nameless(const struct fc_dcat_cut *cut, struct job *job)
{
    for (size_t i = 0; i < cut->count; i++) {
        fc_rdf_id node = cut->queue[i].node;
        if (!(cut->kinds[node] & FC_DCAT_IS_ENTRY) || fc_rdf_kind(cut->from, node) != FC_RDF_BLANK)
            continue;
        if (!fc_list_room_of(job->nameless, job->nameless_count))
            return FC_E_NOMEM;
        job->nameless[job->nameless_count++] = node;
    }
    return FC_OK;
}

/* The entry alone, as a graph of its own. */
static enum fc_err cut_out(struct tools *tools, struct job *job)
{
    struct fc_dcat_cut *cut = &tools->cut;
    enum fc_err err = fc_rdf_empty(tools->part);
    cut->to = tools->part;
    if (err == FC_OK)
        err = fc_dcat_cut_node(cut, job->entry);
    if (err == FC_OK && cut->bytes > SURELY_LARGE)
        err = FC_E_BOUND;
    enum fc_err noted = note_nameless(cut, job);
    fc_dcat_cut_next(cut);
    return noted == FC_OK ? err : noted;
}

static bool is_known(const struct fc_dcat_split *split, struct tools *tools, struct job *job,
                     const char *name)
{
    if (job->err != FC_OK || (!split->is_known && !split->ahead))
        return false;
    job->source.statements = fc_rdf_fingerprint(tools->part);
    return split->is_known && split->is_known(split->ctx, name, &job->source);
}

static void write_document(const struct fc_dcat_split *split, struct tools *tools, struct job *job,
                           const char *name)
{
    if (job->err == FC_OK)
        job->err = fc_dcat_cut_write(&tools->cut, tools->part, name, &job->text, &job->len);
    if (job->err == FC_OK && job->len > fc_dcat_split_bytes(split)) {
        job->err = FC_E_BOUND;
        free(job->text);
        job->text = NULL;
    }
    job->source.work = tools->cut.work;
    job->source.plain = job->err == FC_OK && job->len <= PLAIN_BYTES_MAX &&
                        fc_dcat_is_subject(tools->part, fc_rdf_find_iri(tools->part, name));
    if (job->err == FC_OK && split->ahead)
        job->made = split->ahead(split->ctx, name, fc_span(job->text, job->len), &job->source);
}

static void make(struct splitting *all, struct tools *tools, struct job *job)
{
    const char *name = (const char *)fc_rdf_term(all->cut.from, job->entry).text.data;
    fc_resident_step();
    job->begun = true;
    tools->cut.work = 0;
    job->err = cut_out(tools, job);
    job->known = is_known(all->split, tools, job, name);
    if (!job->known)
        write_document(all->split, tools, job, name);
    atomic_fetch_add(&all->work, job->source.work);
}

static size_t make_ahead(void *ctx, void *tools, void *given)
{
    struct splitting *all = ctx;
    struct job *job = given;
    if (atomic_load(&all->work) < all->cut.work_max)
        make(all, tools, job);
    return job->made ? 2 * job->len : job->len;
}

/* -- giving them, in order --------------------------------------------------------------------- */

static void clear(const struct fc_dcat_split *split, struct job *job)
{
    if (job->made)
        split->forget(job->made);
    free(job->text);
    free(job->nameless);
    *job = (struct job){0};
}

static enum fc_err give(struct splitting *all, struct job *job)
{
    const struct fc_dcat_split *split = all->split;
    struct fc_dcat_cut *cut = &all->cut;
    const char *name = (const char *)fc_rdf_term(cut->from, job->entry).text.data;
    struct fc_span document = fc_span(job->text, job->len);
    void *made = job->made;
    if (fc_dcat_cut_spent(cut)) {
        split->fault(split->ctx, name,
                     "the entries repeat too much shared data from the catalogue: see \"Shared "
                     "descriptions\" in limits.md");
        return FC_OK;
    }
    cut->work += job->source.work;
    for (size_t i = 0; i < job->nameless_count; i++)
        fc_dcat_cut_hold(cut, job->nameless[i]);
    if (job->err == FC_E_BOUND)
        return fc_dcat_parts_give(cut, job->entry, split);
    if (job->err != FC_OK)
        return job->err;
    if (job->known)
        return split->each_known(split->ctx, name);
    job->made = NULL;
    return made ? split->each_with(split->ctx, name, document, made)
                : split->each(split->ctx, name, document);
}

/* Nobody made it ahead where there was too much work already, some of it for those behind it. */
static enum fc_err make_late(struct splitting *all, struct job *job)
{
    if (job->begun || fc_dcat_cut_spent(&all->cut))
        return FC_OK;
    if (!all->late)
        all->late = equip(all);
    if (!all->late)
        return FC_E_NOMEM;
    make(all, all->late, job);
    return FC_OK;
}

static enum fc_err give_all(struct splitting *all, const fc_rdf_id *entries, size_t count)
{
    const struct fc_thread_pool_plan plan = {.ctx = all,
                                             .bytes_max = AHEAD_BYTES_MAX,
                                             .equip = equip,
                                             .put_away = put_away,
                                             .work = make_ahead};
    struct fc_thread_pool *crew = NULL;
    size_t put = 0;
    enum fc_err err = fc_thread_pool_create(&plan, &crew);
    for (size_t i = 0; i < count && err == FC_OK; i++) {
        for (; put < count && !fc_thread_pool_full(crew); put++) {
            struct job *job = &all->jobs[put % FC_THREAD_POOL_JOBS];
            job->entry = entries[put];
            fc_thread_pool_put(crew, job);
        }
        struct job *job = fc_thread_pool_take(crew);
        err = make_late(all, job);
        if (err == FC_OK)
            err = give(all, job);
        clear(all->split, job);
    }
    fc_thread_pool_destroy(crew);
    for (size_t i = 0; i < FC_THREAD_POOL_JOBS; i++)
        clear(all->split, &all->jobs[i]);
    if (all->late)
        put_away(all, all->late);
    return err;
}

static int by_iri(const void *a, const void *b, void *ctx)
{
    const struct fc_rdf *rdf = ctx;
    struct fc_rdf_term left = fc_rdf_term(rdf, *(const fc_rdf_id *)a);
    struct fc_rdf_term right = fc_rdf_term(rdf, *(const fc_rdf_id *)b);
    return fc_rdf_term_cmp(&left, &right);
}

static void tell_nameless(const struct fc_rdf *rdf, fc_rdf_id id, const struct fc_dcat_split *split)
{
    fc_rdf_id title = fc_rdf_object(rdf, id, FC_DCT "title");
    char name[160];
    snprintf(name, sizeof name, "\"%.120s\"",
             title == FC_RDF_NONE ? "" : (const char *)fc_rdf_term(rdf, title).text.data);
    split->fault(split->ctx, name, "has no IRI, so it cannot be identified in later imports");
}

/* Entries without an IRI that are in no document of another, those first that a catalogue lists;
 * what such an entry leads to is lost with it, and not told once more. */
static enum fc_err tell_lost(struct fc_dcat_cut *cut, const struct fc_dcat_split *split)
{
    size_t count;
    const struct fc_rdf_triple *all = fc_rdf_all(cut->from, &count);
    const struct fc_dcat_lists lists = fc_dcat_lists_in(cut->from);
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < 2 * count && err == FC_OK; i++) {
        const struct fc_rdf_triple *triple = &all[i < count ? i : i - count];
        bool listed = i < count;
        fc_rdf_id id = listed ? triple->o : triple->s;
        if ((listed && !fc_dcat_lists(&lists, triple)) || !(cut->kinds[id] & FC_DCAT_IS_ENTRY) ||
            (cut->held[id / 8] & (1u << (id % 8))) || fc_rdf_kind(cut->from, id) != FC_RDF_BLANK)
            continue;
        tell_nameless(cut->from, id, split);
        if (!fc_dcat_cut_spent(cut))
            err = fc_dcat_cut_node(cut, id);
        fc_dcat_cut_next(cut);
        fc_dcat_cut_hold(cut, id);
        err = err == FC_E_BOUND ? FC_OK : err;
    }
    return err;
}

static enum fc_err list_entries(const struct fc_rdf *rdf, const uint8_t *kinds, fc_rdf_id **entries,
                                size_t *entry_count)
{
    for (fc_rdf_id id = 0; id < fc_rdf_term_count(rdf); id++) {
        if (!(kinds[id] & FC_DCAT_IS_ENTRY) || fc_rdf_kind(rdf, id) != FC_RDF_IRI)
            continue;
        if (!fc_list_room_of(*entries, *entry_count))
            return FC_E_NOMEM;
        (*entries)[(*entry_count)++] = id;
    }
    if (*entry_count > 1)
        qsort_r(*entries, *entry_count, sizeof **entries, by_iri, (void *)(uintptr_t)rdf);
    return FC_OK;
}

enum fc_err fc_dcat_split(const struct fc_rdf *rdf, const struct fc_dcat_split *split)
{
    struct splitting *all = calloc(1, sizeof *all);
    fc_rdf_id *entries = NULL;
    size_t count = 0;
    uint8_t *kinds = all ? fc_dcat_kinds(rdf) : NULL;
    enum fc_err err = kinds ? fc_dcat_backlinks_find(rdf, kinds, &all->backlinks) : FC_E_NOMEM;
    if (err == FC_OK)
        err = fc_dcat_cut_init(&all->cut, rdf, kinds, &all->backlinks);
    if (err == FC_OK) {
        all->split = split;
        all->kinds = kinds;
        err = list_entries(rdf, kinds, &entries, &count);
    }
    if (err == FC_OK)
        err = give_all(all, entries, count);
    if (err == FC_OK)
        err = tell_lost(&all->cut, split);
    free(entries);
    if (all) {
        fc_dcat_cut_finish(&all->cut);
        fc_dcat_backlinks_finish(&all->backlinks);
    }
    free(all);
    fc_spill_free(kinds, (size_t)fc_rdf_term_count(rdf) + 1);
    return err;
}

bool fc_dcat_has(const struct fc_rdf *rdf, const char *iri)
{
    fc_rdf_id id = fc_rdf_find_iri(rdf, iri);
    return id != FC_RDF_NONE && fc_dcat_is_entry(rdf, id);
}

size_t fc_dcat_count(const struct fc_rdf *rdf)
{
    struct fc_dcat_names names;
    size_t count, run, entries = 0;
    const struct fc_rdf_triple *all = fc_rdf_all(rdf, &count);
    fc_dcat_names_find(rdf, &names);
    for (size_t i = 0; i < count; i += run) {
        for (run = 1; i + run < count && all[i + run].s == all[i].s;)
            run++;
        entries += (fc_dcat_kind_of(rdf, &names, &all[i], run) & FC_DCAT_IS_ENTRY) &&
                   fc_rdf_kind(rdf, all[i].s) == FC_RDF_IRI;
    }
    return entries;
}

bool fc_dcat_is_split(struct fc_span document)
{
    size_t head;
    return fc_rdf_json_begins(document, &head) && document.len > head;
}

/* -- the subject of a document ----------------------------------------------------------------- */

#define SKOS "http://www.w3.org/2004/02/skos/core#"
#define ADMS "http://www.w3.org/ns/adms#"
#define SPDX "http://spdx.org/rdf/terms#"

/* Classes that are preferred as a document's subject. */
static bool is_offer(struct fc_span class)
{
    static const char *const names[] = {FC_DCAT "Dataset", FC_DCAT "DatasetSeries",
                                        FC_DCAT "DataService", NULL};
    return fc_span_is_one_of(class, names);
}

/* Classes that are never the subject. */
static bool is_detail(struct fc_span class)
{
    static const char *const names[] = {
        FC_DCAT "Distribution",
        FC_DCT "PeriodOfTime",
        FC_DCT "Location",
        FC_FOAF "Organization",
        FC_FOAF "Agent",
        FC_FOAF "Person",
        FC_VCARD "Organization",
        FC_VCARD "Kind",
        FC_VCARD "Individual",
        SKOS "Concept",
        FC_DCT "RightsStatement",
        FC_DCT "LicenseDocument",
        FC_DCT "MediaTypeOrExtent",
        FC_DCT "Standard",
        FC_DCT "ProvenanceStatement",
        FC_DCT "Frequency",
        FC_DCT "LinguisticSystem",
        FC_FOAF "Document",
        SPDX "Checksum",
        ADMS "Identifier",
        FC_PROV "Attribution",
        NULL,
    };
    return fc_span_is_one_of(class, names);
}

bool fc_dcat_is_subject(const struct fc_rdf *rdf, fc_rdf_id entry)
{
    struct fc_span iri = fc_rdf_term(rdf, entry).text;
    fc_rdf_id type = fc_rdf_find_iri(rdf, FC_RDF_TYPE), before = FC_RDF_NONE;
    size_t count;
    const struct fc_rdf_triple *all = fc_rdf_all(rdf, &count);
    bool offer = false;
    /* Other schemes may be read as a prefix of the context, or as a DID. */
    const bool is_key = fc_span_has_at(iri, 0, "urn:") || fc_span_has_at(iri, 0, "oai:") ||
                        (fc_span_has_at(iri, 0, "http") && fc_span_contains(iri, "://"));
    if (!is_key || iri.len > FC_KEY_BYTES_MAX)
        return false;
    for (size_t i = 0; i < count; before = all[i++].p) {
        struct fc_span class = fc_rdf_term(rdf, all[i].o).text;
        if (all[i].p != before && fc_dcat_is_credential_property(fc_rdf_term(rdf, all[i].p).text))
            return false;
        if (all[i].p != type)
            continue;
        bool own = all[i].s == entry && is_offer(class);
        if (!own && !is_detail(class))
            return false;
        offer = offer || own;
    }
    return offer;
}
