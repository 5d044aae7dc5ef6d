#include "node/ingest/harvesters/ldes_state.h"

#include <stdlib.h>
#include <string.h>

#include "node/formats/dcat_ap/ldes_names.h"
#include "node/formats/dcat_import/origins.h"
#include "store/rdf/graph/names.h"
#include "store/util/date.h"

enum { PATHS_MAX = 8 }; /* a source may have several streams */

/* The state of a term as a stream member. */
enum fate { NO_MEMBER, LAST, SUPERSEDED, DELETED };

struct paths {
    fc_rdf_id list[PATHS_MAX];
    size_t count;
};
struct settling {
    struct fc_rdf *stream, *state;
    struct paths times, things, deletions;
    uint8_t *fates;     /* per term */
    fc_rdf_id *thing;   /* per member: the resource it is about */
    fc_rdf_id *last;    /* per resource: its newest member so far, or FC_RDF_NONE */
    bool *graphs;       /* whether a graph has this name */
    fc_rdf_id *renamed; /* ids in the new graph; FC_RDF_NONE: not copied yet */
};

/* -- finding the newest member ----------------------------------------------------------------- */

static void add_path(struct paths *paths, fc_rdf_id id)
{
    for (size_t i = 0; i < paths->count; i++)
        if (paths->list[i] == id)
            return;
    if (paths->count < PATHS_MAX)
        paths->list[paths->count++] = id;
}

static bool has_path(const struct paths *paths, fc_rdf_id id)
{
    for (size_t i = 0; i < paths->count; i++)
        if (paths->list[i] == id)
            return true;
    return false;
}

static fc_rdf_id object_of(const struct settling *s, fc_rdf_id member, const struct paths *paths)
{
    size_t count;
    const struct fc_rdf_triple *of = fc_rdf_of(s->stream, member, &count);
    for (size_t i = 0; i < count; i++)
        if (has_path(paths, of[i].p))
            return of[i].o;
    return FC_RDF_NONE;
}

static bool is_deletion(const struct settling *s, fc_rdf_id member)
{
    size_t count;
    const struct fc_rdf_triple *of = fc_rdf_of(s->stream, member, &count);
    for (size_t i = 0; i < count; i++)
        if (fc_rdf_is(s->stream, of[i].p, FC_RDF_TYPE) && has_path(&s->deletions, of[i].o))
            return true;
    return false;
}

/* Compares by time, and by lexical form if the times are equal to the millisecond. */
static int compare_times(const struct settling *s, fc_rdf_id a, fc_rdf_id b)
{
    uint64_t a_ms = 0, b_ms = 0;
    fc_rdf_id times[2] = {object_of(s, a, &s->times), object_of(s, b, &s->times)};
    const char *texts[2] = {"", ""};
    for (size_t i = 0; i < 2; i++)
        if (times[i] != FC_RDF_NONE)
            texts[i] = (const char *)fc_rdf_term(s->stream, times[i]).text.data;
    bool read = fc_time_read(texts[0], &a_ms) && fc_time_read(texts[1], &b_ms);
    return read && a_ms != b_ms ? (a_ms < b_ms ? -1 : 1) : strcmp(texts[0], texts[1]);
}

static void take_member(struct settling *s, fc_rdf_id member)
{
    fc_rdf_id thing = object_of(s, member, &s->things);
    if (s->fates[member] != NO_MEMBER) /* repeated on several pages */
        return;
    if (thing == FC_RDF_NONE || fc_rdf_term(s->stream, thing).kind == FC_RDF_LITERAL)
        thing = member;
    fc_rdf_id before = s->last[thing];
    bool newest = before == FC_RDF_NONE || compare_times(s, before, member) <= 0;
    s->thing[member] = thing;
    s->fates[member] = !newest ? SUPERSEDED : is_deletion(s, member) ? DELETED : LAST;
    if (newest && before != FC_RDF_NONE)
        s->fates[before] = SUPERSEDED;
    if (newest)
        s->last[thing] = member;
}

static void take_members(struct settling *s)
{
    size_t count;
    const struct fc_rdf_triple *all = fc_rdf_all(s->stream, &count);
    add_path(&s->deletions, fc_rdf_find_iri(s->stream, FC_AS "Delete"));
    for (size_t i = 0; i < count; i++)
        if (fc_rdf_is(s->stream, all[i].p, FC_LDES "timestampPath"))
            add_path(&s->times, all[i].o);
        else if (fc_rdf_is(s->stream, all[i].p, FC_LDES "versionOfPath"))
            add_path(&s->things, all[i].o);
        else if (fc_rdf_is(s->stream, all[i].p, FC_LDES "versionDeleteObject"))
            add_path(&s->deletions, all[i].o);
    fc_rdf_id link = fc_rdf_find_iri(s->stream, FC_TREE "member");
    for (size_t i = 0; i < count && link != FC_RDF_NONE; i++)
        if (all[i].p == link)
            take_member(s, all[i].o);
}

/* -- copying statements ------------------------------------------------------------------------ */

/* A member without its own graph is a version of the resource, and takes the resource's IRI. */
static enum fc_err copy_term(struct settling *s, fc_rdf_id id, fc_rdf_id *out)
{
    if (s->fates[id] == LAST && !s->graphs[id])
        id = s->thing[id];
    if (s->renamed[id] == FC_RDF_NONE) {
        struct fc_rdf_term term = fc_rdf_term(s->stream, id);
        enum fc_err err = fc_rdf_intern(s->state, &term, &s->renamed[id]);
        if (err != FC_OK)
            return err;
    }
    *out = s->renamed[id];
    return FC_OK;
}

static enum fc_err copy(struct settling *s, const struct fc_rdf_triple *triple)
{
    fc_rdf_id subject, predicate, object;
    enum fc_err err = copy_term(s, triple->s, &subject);
    if (err == FC_OK)
        err = copy_term(s, triple->p, &predicate);
    if (err == FC_OK)
        err = copy_term(s, triple->o, &object);
    return err == FC_OK ? fc_rdf_add_ids(s->state, subject, predicate, object) : err;
}

static bool is_of(const struct settling *s, fc_rdf_id id, const char *ns)
{
    struct fc_rdf_term term = fc_rdf_term(s->stream, id);
    return term.kind == FC_RDF_IRI && fc_span_begins(term.text, fc_span_str(ns));
}

/* Whether a statement is metadata of the stream or of its members. */
static bool is_frame(const struct settling *s, const struct fc_rdf_triple *triple)
{
    uint8_t fate = s->fates[triple->s];
    if (fate == SUPERSEDED || fate == DELETED || (fate == LAST && s->graphs[triple->s]))
        return true;
    if (fate == LAST && has_path(&s->things, triple->p))
        return true;
    fc_rdf_id word = fc_rdf_is(s->stream, triple->p, FC_RDF_TYPE) ? triple->o : triple->p;
    return is_of(s, word, FC_TREE) || is_of(s, word, FC_LDES);
}

/* Only a resource's own member may state its origins. */
static bool is_foreign_origin(const struct settling *s, const struct fc_rdf_quad *quad)
{
    return s->fates[quad->graph] == LAST && quad->triple.s != s->thing[quad->graph] &&
           fc_dcat_is_origin(s->stream, &quad->triple);
}

/* Resources inherit the origin of their stream. */
static enum fc_err copy_origins(struct settling *s)
{
    size_t count, about;
    const struct fc_rdf_triple *all = fc_rdf_all(s->stream, &count);
    fc_rdf_id link = fc_rdf_find_iri(s->stream, FC_TREE "member");
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < count && link != FC_RDF_NONE && err == FC_OK; i++) {
        if (all[i].p != link || s->fates[all[i].o] != LAST)
            continue;
        const struct fc_rdf_triple *of = fc_rdf_of(s->stream, all[i].s, &about);
        for (size_t k = 0; k < about && err == FC_OK; k++) {
            struct fc_rdf_triple origin = {s->thing[all[i].o], of[k].p, of[k].o};
            if (fc_dcat_is_origin(s->stream, &of[k]))
                err = copy(s, &origin);
        }
    }
    return err;
}

static enum fc_err copy_all(struct settling *s)
{
    size_t count;
    const struct fc_rdf_triple *all = fc_rdf_all(s->stream, &count);
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < count && err == FC_OK; i++)
        if (!is_frame(s, &all[i]))
            err = copy(s, &all[i]);
    const struct fc_rdf_quad *named = fc_rdf_named(s->stream, &count);
    for (size_t i = 0; i < count && err == FC_OK; i++) {
        uint8_t fate = s->fates[named[i].graph];
        if ((fate == NO_MEMBER || fate == LAST) && !is_foreign_origin(s, &named[i]))
            err = copy(s, &named[i].triple);
    }
    return err == FC_OK ? copy_origins(s) : err;
}

static void report_deletions(const struct settling *s, struct fc_inventory *inventory)
{
    for (fc_rdf_id member = 0; member < fc_rdf_term_count(s->stream); member++)
        if (s->fates[member] == DELETED)
            fc_inventory_deleted(inventory,
                                 (const char *)fc_rdf_term(s->stream, s->thing[member]).text.data);
}

enum fc_err fc_ldes_state(struct fc_rdf *stream, struct fc_rdf **state,
                          struct fc_inventory *inventory)
{
    size_t terms = (size_t)fc_rdf_term_count(stream) + 1, count;
    struct settling s = {.stream = stream,
                         .fates = calloc(terms, sizeof *s.fates),
                         .thing = malloc(terms * sizeof *s.thing),
                         .last = malloc(terms * sizeof *s.last),
                         .graphs = calloc(terms, sizeof *s.graphs),
                         .renamed = malloc(terms * sizeof *s.renamed)};
    bool room = s.fates && s.thing && s.last && s.graphs && s.renamed;
    enum fc_err err = room ? fc_rdf_create(&s.state) : FC_E_NOMEM;
    if (err == FC_OK) {
        memset(s.last, 0xff, terms * sizeof *s.last); /* FC_RDF_NONE */
        memset(s.renamed, 0xff, terms * sizeof *s.renamed);
        fc_rdf_sort(stream);
        const struct fc_rdf_quad *named = fc_rdf_named(stream, &count);
        for (size_t i = 0; i < count; i++)
            s.graphs[named[i].graph] = true;
        take_members(&s);
        report_deletions(&s, inventory);
        err = copy_all(&s);
    }
    free(s.fates);
    free(s.thing);
    free(s.last);
    free(s.graphs);
    free(s.renamed);
    if (err != FC_OK)
        fc_rdf_destroy(s.state);
    *state = err == FC_OK ? s.state : NULL;
    return err;
}
