/* A stream lists its members with tree:member, and declares which property gives a member's time
 * (ldes:timestampPath) and which its resource (ldes:versionOfPath). A member has one of two forms:
 *
 * - An activity, as in DCAT-AP Feeds. The resource is described in a graph named after the member.
 * - A version, such as <trees/v2> of <trees>. Its own statements describe the resource.
 *
 * The first pass finds each resource's newest member. The second copies that member's graph, or its
 * statements under the resource's IRI, and leaves out older members and the stream's own metadata.
 * The builder's arrays are indexed by term id. */
#include "node/ingest/harvesters/ldes_state.h"

#include <stdlib.h>
#include <string.h>

#include "node/formats/dcat_ap/ldes_names.h"
#include "node/formats/dcat_import/origins.h"
#include "store/rdf/graph/names.h"
#include "store/util/date.h"

enum { TERM_SET_MAX = 8 }; /* a source may have several streams */

/* The state of a term as a stream member. */
enum member_status { NO_MEMBER, NEWEST, SUPERSEDED, DELETED };

/* A small set of terms. */
struct term_set {
    fc_rdf_id list[TERM_SET_MAX];
    size_t count;
};

struct builder {
    struct fc_rdf *stream, *state; /* the input and the output */
    /* The properties that give a member's time and its resource, and the types that mark a
     * deletion. */
    struct term_set times, version_paths, deletion_types;
    uint8_t *statuses;        /* an enum member_status for each term */
    fc_rdf_id *resource;      /* per member: the resource it is about */
    fc_rdf_id *newest_member; /* per resource: its newest member so far, or FC_RDF_NONE */
    bool *names_graph;        /* whether a graph has this name */
    fc_rdf_id *new_ids;       /* ids in the new graph; FC_RDF_NONE: not copied yet */
};

/* -- finding the newest member ----------------------------------------------------------------- */

static void term_set_add(struct term_set *set, fc_rdf_id id)
{
    for (size_t i = 0; i < set->count; i++)
        if (set->list[i] == id)
            return;
    if (set->count < TERM_SET_MAX)
        set->list[set->count++] = id;
}

static bool term_set_has(const struct term_set *set, fc_rdf_id id)
{
    for (size_t i = 0; i < set->count; i++)
        if (set->list[i] == id)
            return true;
    return false;
}

/* Returns the member's first value for any property in the set, or FC_RDF_NONE. */
static fc_rdf_id object_of(const struct builder *builder, fc_rdf_id member,
                           const struct term_set *set)
{
    size_t count;
    const struct fc_rdf_triple *properties = fc_rdf_of(builder->stream, member, &count);
    for (size_t i = 0; i < count; i++)
        if (term_set_has(set, properties[i].p))
            return properties[i].o;
    return FC_RDF_NONE;
}

static bool is_deletion(const struct builder *builder, fc_rdf_id member)
{
    size_t count;
    const struct fc_rdf_triple *properties = fc_rdf_of(builder->stream, member, &count);
    for (size_t i = 0; i < count; i++)
        if (fc_rdf_is(builder->stream, properties[i].p, FC_RDF_TYPE) &&
            term_set_has(&builder->deletion_types, properties[i].o))
            return true;
    return false;
}

/* Compares by time, and by lexical form if the times are equal to the millisecond. */
static int compare_times(const struct builder *builder, fc_rdf_id a, fc_rdf_id b)
{
    uint64_t a_ms = 0, b_ms = 0;
    fc_rdf_id times[2] = {object_of(builder, a, &builder->times),
                          object_of(builder, b, &builder->times)};
    const char *texts[2] = {"", ""};
    for (size_t i = 0; i < 2; i++)
        if (times[i] != FC_RDF_NONE)
            texts[i] = (const char *)fc_rdf_term(builder->stream, times[i]).text.data;
    bool both_parsed = fc_time_read(texts[0], &a_ms) && fc_time_read(texts[1], &b_ms);
    if (both_parsed && a_ms != b_ms)
        return a_ms < b_ms ? -1 : 1;
    return strcmp(texts[0], texts[1]);
}

/* Compares a member with the newest one found so far for the same resource. The older of the two
 * becomes SUPERSEDED. The newer becomes NEWEST, or DELETED if it announces a deletion. */
static void add_member(struct builder *builder, fc_rdf_id member)
{
    fc_rdf_id resource = object_of(builder, member, &builder->version_paths);
    if (builder->statuses[member] != NO_MEMBER) /* repeated on several pages */
        return;
    if (resource == FC_RDF_NONE || fc_rdf_term(builder->stream, resource).kind == FC_RDF_LITERAL)
        resource = member;

    fc_rdf_id before = builder->newest_member[resource];
    bool newest = before == FC_RDF_NONE || compare_times(builder, before, member) <= 0;
    builder->resource[member] = resource;
    if (!newest) {
        builder->statuses[member] = SUPERSEDED;
        return;
    }
    builder->statuses[member] = is_deletion(builder, member) ? DELETED : NEWEST;
    if (before != FC_RDF_NONE)
        builder->statuses[before] = SUPERSEDED;
    builder->newest_member[resource] = member;
}

static void find_newest_members(struct builder *builder)
{
    size_t count;
    const struct fc_rdf_triple *triples = fc_rdf_all(builder->stream, &count);
    term_set_add(&builder->deletion_types, fc_rdf_find_iri(builder->stream, FC_AS "Delete"));
    for (size_t i = 0; i < count; i++)
        if (fc_rdf_is(builder->stream, triples[i].p, FC_LDES "timestampPath"))
            term_set_add(&builder->times, triples[i].o);
        else if (fc_rdf_is(builder->stream, triples[i].p, FC_LDES "versionOfPath"))
            term_set_add(&builder->version_paths, triples[i].o);
        else if (fc_rdf_is(builder->stream, triples[i].p, FC_LDES "versionDeleteObject"))
            term_set_add(&builder->deletion_types, triples[i].o);

    fc_rdf_id link = fc_rdf_find_iri(builder->stream, FC_TREE "member");
    for (size_t i = 0; i < count && link != FC_RDF_NONE; i++)
        if (triples[i].p == link)
            add_member(builder, triples[i].o);
}

/* -- copying statements ------------------------------------------------------------------------ */

/* Adds a term to the new graph, and stores its id there in `*out`. A newest member without its own
 * graph is a version of the resource, and is replaced by the resource's IRI. */
static enum fc_err copy_term(struct builder *builder, fc_rdf_id id, fc_rdf_id *out)
{
    if (builder->statuses[id] == NEWEST && !builder->names_graph[id])
        id = builder->resource[id];
    if (builder->new_ids[id] == FC_RDF_NONE) {
        struct fc_rdf_term term = fc_rdf_term(builder->stream, id);
        enum fc_err err = fc_rdf_intern(builder->state, &term, &builder->new_ids[id]);
        if (err != FC_OK)
            return err;
    }
    *out = builder->new_ids[id];
    return FC_OK;
}

static enum fc_err copy_triple(struct builder *builder, const struct fc_rdf_triple *triple)
{
    fc_rdf_id subject, predicate, object;
    enum fc_err err = copy_term(builder, triple->s, &subject);
    if (err == FC_OK)
        err = copy_term(builder, triple->p, &predicate);
    if (err == FC_OK)
        err = copy_term(builder, triple->o, &object);
    if (err != FC_OK)
        return err;
    return fc_rdf_add_ids(builder->state, subject, predicate, object);
}

static bool is_in_namespace(const struct builder *builder, fc_rdf_id id, const char *ns)
{
    struct fc_rdf_term term = fc_rdf_term(builder->stream, id);
    return term.kind == FC_RDF_IRI && fc_span_begins(term.text, fc_span_str(ns));
}

/* Whether a statement of the default graph describes the stream instead of a current resource, and
 * is therefore left out. */
static bool is_stream_metadata(const struct builder *builder, const struct fc_rdf_triple *triple)
{
    uint8_t status = builder->statuses[triple->s];
    /* The subject is an outdated member, a deletion, or an activity. An activity describes its
     * resource only in its named graph. */
    if (status == SUPERSEDED || status == DELETED ||
        (status == NEWEST && builder->names_graph[triple->s]))
        return true;

    /* The statement links a version to its resource. In the copy, the resource would link to
     * itself. */
    if (status == NEWEST && term_set_has(&builder->version_paths, triple->p))
        return true;

    /* The statement uses a class or a property of the TREE or LDES vocabulary. */
    fc_rdf_id term = fc_rdf_is(builder->stream, triple->p, FC_RDF_TYPE) ? triple->o : triple->p;
    return is_in_namespace(builder, term, FC_TREE) || is_in_namespace(builder, term, FC_LDES);
}

/* An origin statement names a federation that an entry has passed through. A member's graph may
 * state origins only for the member's own resource. Returns true for an origin statement about any
 * other subject. */
static bool is_foreign_origin(const struct builder *builder, const struct fc_rdf_quad *quad)
{
    return builder->statuses[quad->graph] == NEWEST &&
           quad->triple.s != builder->resource[quad->graph] &&
           fc_dcat_is_origin(builder->stream, &quad->triple);
}

/* Gives each current resource the origin statements of its stream. The outer loop finds the
 * statements STREAM tree:member MEMBER, and the inner loop copies the origins of STREAM to the
 * resource of MEMBER. */
static enum fc_err copy_origins(struct builder *builder)
{
    size_t count, property_count;
    const struct fc_rdf_triple *triples = fc_rdf_all(builder->stream, &count);
    fc_rdf_id link = fc_rdf_find_iri(builder->stream, FC_TREE "member");
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < count && link != FC_RDF_NONE && err == FC_OK; i++) {
        if (triples[i].p != link || builder->statuses[triples[i].o] != NEWEST)
            continue;
        const struct fc_rdf_triple *properties =
            fc_rdf_of(builder->stream, triples[i].s, &property_count);
        for (size_t k = 0; k < property_count && err == FC_OK; k++) {
            struct fc_rdf_triple origin = {builder->resource[triples[i].o], properties[k].p,
                                           properties[k].o};
            if (fc_dcat_is_origin(builder->stream, &properties[k]))
                err = copy_triple(builder, &origin);
        }
    }
    return err;
}

static enum fc_err copy_all(struct builder *builder)
{
    size_t count;
    const struct fc_rdf_triple *triples = fc_rdf_all(builder->stream, &count);
    enum fc_err err = FC_OK;
    for (size_t i = 0; i < count && err == FC_OK; i++)
        if (!is_stream_metadata(builder, &triples[i]))
            err = copy_triple(builder, &triples[i]);
    /* Merge the named graphs, except those of superseded members and of deletions. */
    const struct fc_rdf_quad *named = fc_rdf_named(builder->stream, &count);
    for (size_t i = 0; i < count && err == FC_OK; i++) {
        uint8_t status = builder->statuses[named[i].graph];
        if ((status == NO_MEMBER || status == NEWEST) && !is_foreign_origin(builder, &named[i]))
            err = copy_triple(builder, &named[i].triple);
    }
    if (err != FC_OK)
        return err;
    return copy_origins(builder);
}

static void report_deletions(const struct builder *builder, struct fc_inventory *inventory)
{
    for (fc_rdf_id member = 0; member < fc_rdf_term_count(builder->stream); member++)
        if (builder->statuses[member] == DELETED)
            fc_inventory_report_deletion(
                inventory,
                (const char *)fc_rdf_term(builder->stream, builder->resource[member]).text.data);
}

enum fc_err fc_ldes_state_build(struct fc_rdf *stream, struct fc_rdf **state,
                                struct fc_inventory *inventory)
{
    size_t terms = (size_t)fc_rdf_term_count(stream) + 1, count;
    struct builder builder = {.stream = stream,
                              .statuses = calloc(terms, sizeof *builder.statuses),
                              .resource = malloc(terms * sizeof *builder.resource),
                              .newest_member = malloc(terms * sizeof *builder.newest_member),
                              .names_graph = calloc(terms, sizeof *builder.names_graph),
                              .new_ids = malloc(terms * sizeof *builder.new_ids)};
    bool allocated = builder.statuses && builder.resource && builder.newest_member &&
                     builder.names_graph && builder.new_ids;
    enum fc_err err = allocated ? fc_rdf_create(&builder.state) : FC_E_NOMEM;
    if (err == FC_OK) {
        /* Fill both with FC_RDF_NONE. */
        memset(builder.newest_member, 0xff, terms * sizeof *builder.newest_member);
        memset(builder.new_ids, 0xff, terms * sizeof *builder.new_ids);
        fc_rdf_sort(stream);
        const struct fc_rdf_quad *named = fc_rdf_named(stream, &count);
        for (size_t i = 0; i < count; i++)
            builder.names_graph[named[i].graph] = true;
        find_newest_members(&builder);
        report_deletions(&builder, inventory);
        err = copy_all(&builder);
    }

    free(builder.statuses);
    free(builder.resource);
    free(builder.newest_member);
    free(builder.names_graph);
    free(builder.new_ids);
    if (err != FC_OK)
        fc_rdf_destroy(builder.state);
    *state = err == FC_OK ? builder.state : nullptr;
    return err;
}
