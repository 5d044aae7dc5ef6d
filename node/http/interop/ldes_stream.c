#include "node/http/interop/ldes_stream.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "node/formats/dcat_ap/ldes_names.h"
#include "node/formats/dcat_export/entry.h"
#include "node/formats/dcat_import/origins.h"
#include "store/model/document/text.h"
#include "store/rdf/graph/names.h"
#include "store/util/date.h"

static const char shape[] = "https://semiceu.github.io/LDES-DCAT-AP-feeds/shape.ttl#ActivityShape";

char *fc_ldes_root_address(const struct fc_ldes_stream *stream, char out[FC_LDES_ADDRESS_BYTES])
{
    snprintf(out, FC_LDES_ADDRESS_BYTES, "%s/ldes/feed.%s", stream->base, stream->ending);
    return out;
}

char *fc_ldes_range_address(const struct fc_ldes_stream *stream, enum fc_activity_level level,
                            uint64_t from_ms, uint64_t after_us, char out[FC_LDES_ADDRESS_BYTES])
{
    char query[32] = "";
    if (after_us > 0)
        snprintf(query, sizeof query, "?after=%" PRIu64, after_us);
    snprintf(out, FC_LDES_ADDRESS_BYTES, "%s/ldes/%s/%" PRIu64 ".%s%s", stream->base,
             level == FC_ACTIVITY_VOLUME ? "volumes" : "parts", from_ms, stream->ending, query);
    return out;
}

/* The stream's IRI, which is the same in all formats. */
static char *stream_iri(const struct fc_ldes_stream *stream, char out[FC_LDES_ADDRESS_BYTES])
{
    snprintf(out, FC_LDES_ADDRESS_BYTES, "%s/ldes#feed", stream->base);
    return out;
}

/* -- statements -------------------------------------------------------------------------------- */

struct saying {
    struct fc_rdf *rdf;
    const char *s;
    enum fc_err err;
};

static void iri(struct saying *say, const char *p, const char *o)
{
    if (say->err == FC_OK)
        say->err = fc_dcat_say_iri(say->rdf, say->s, p, o);
}

static void text(struct saying *say, const char *p, const char *o, const char *datatype)
{
    if (say->err == FC_OK)
        say->err = fc_dcat_say_text(say->rdf, say->s, p, fc_span_str(o), datatype, NULL);
}

/* "2026-03-01T12:00:00.000010Z" */
static void time_text(uint64_t time_us, char out[48])
{
    char seconds[32];
    fc_time_text((int64_t)(time_us / 1000000), seconds);
    snprintf(out, 48, "%.*s.%06uZ", (int)strcspn(seconds, "Z"), seconds,
             (unsigned)(time_us % 1000000));
}

enum fc_err fc_ldes_say_stream(struct fc_ldes_stream *stream, struct fc_span title)
{
    char self[FC_LDES_ADDRESS_BYTES], root[FC_LDES_ADDRESS_BYTES], origin[FC_DCAT_ORIGIN_BYTES];
    struct saying say = {stream->rdf, stream_iri(stream, self), FC_OK};
    if (!fc_iri_ok(self))
        return FC_E_FORMAT;
    iri(&say, FC_RDF_TYPE, FC_LDES "EventStream");
    iri(&say, FC_TREE "shape", shape);
    iri(&say, FC_LDES "timestampPath", FC_AS "published");
    iri(&say, FC_LDES "versionOfPath", FC_AS "object");
    iri(&say, FC_LDES "versionCreateObject", FC_AS "Create");
    iri(&say, FC_LDES "versionUpdateObject", FC_AS "Update");
    iri(&say, FC_LDES "versionDeleteObject", FC_AS "Delete");
    iri(&say, FC_TREE "view", fc_ldes_root_address(stream, root));
    if (!fc_hash_is_zero(&stream->federation))
        iri(&say, FC_PROV "wasInfluencedBy", fc_dcat_origin(&stream->federation, origin));
    if (say.err == FC_OK)
        say.err = fc_dcat_say_text(say.rdf, self, FC_DCT "title", title, NULL, NULL);
    /* ldes-client tries to fetch a shape that is not described here, and stops if that fails. */
    say.s = shape;
    iri(&say, FC_RDF_TYPE, "http://www.w3.org/ns/shacl#NodeShape");
    return say.err;
}

enum fc_err fc_ldes_say_retention(struct fc_ldes_stream *stream, uint64_t seconds)
{
    char root[FC_LDES_ADDRESS_BYTES], duration[32];
    struct saying say = {stream->rdf, fc_ldes_root_address(stream, root), FC_OK};
    snprintf(duration, sizeof duration, "PT%" PRIu64 "S", seconds);
    iri(&say, FC_RDF_TYPE, FC_LDES "EventSource");
    iri(&say, FC_LDES "retentionPolicy", "_:retention");
    say.s = "_:retention";
    iri(&say, FC_RDF_TYPE, FC_LDES "LatestVersionSubset");
    text(&say, FC_LDES "amount", "1", FC_XSD "integer");
    text(&say, FC_LDES "versionAmount", "1", FC_XSD "integer");
    text(&say, FC_LDES "versionDeleteDuration", duration, FC_XSD "duration");
    return say.err;
}

static enum fc_err say_bound(struct fc_ldes_stream *stream, const char *page, const char *type,
                             uint64_t time_ms, const char *node)
{
    char label[64], time[48];
    struct saying say = {stream->rdf, page, FC_OK};
    snprintf(label, sizeof label, "_:%s%" PRIu64, strrchr(type, '#') + 1, time_ms);
    time_text(time_ms * 1000, time);
    iri(&say, FC_TREE "relation", label);
    say.s = label;
    iri(&say, FC_RDF_TYPE, type);
    iri(&say, FC_TREE "path", FC_AS "published");
    text(&say, FC_TREE "value", time, FC_XSD "dateTime");
    iri(&say, FC_TREE "node", node);
    return say.err;
}

enum fc_err fc_ldes_say_relation(struct fc_ldes_stream *stream, const char *page,
                                 enum fc_activity_level level,
                                 const struct fc_activity_range *range)
{
    char node[FC_LDES_ADDRESS_BYTES];
    fc_ldes_range_address(stream, level, range->from_ms, 0, node);
    enum fc_err err =
        say_bound(stream, page, FC_TREE "GreaterThanOrEqualToRelation", range->from_ms, node);
    if (err == FC_OK && range->to_ms != UINT64_MAX)
        err = say_bound(stream, page, FC_TREE "LessThanRelation", range->to_ms, node);
    return err;
}

enum fc_err fc_ldes_say_rest(struct fc_ldes_stream *stream, const char *page, uint64_t from_ms,
                             uint64_t after_us)
{
    char node[FC_LDES_ADDRESS_BYTES];
    fc_ldes_range_address(stream, FC_ACTIVITY_PART, from_ms, after_us, node);
    return say_bound(stream, page, FC_TREE "GreaterThanOrEqualToRelation", after_us / 1000, node);
}

/* -- members ----------------------------------------------------------------------------------- */

/* The vocabulary defines a series as a kind of dataset. */
static enum fc_err class_fits(struct fc_rdf *rdf, const char *key, bool *fits)
{
    static const char *const classes[] = {
        FC_DCAT "Catalog",     FC_DCAT "Dataset", FC_DCAT "Distribution",
        FC_DCAT "DataService", FC_FOAF "Agent",
    };
    fc_rdf_id main = fc_rdf_find_iri(rdf, key);
    *fits = false;
    if (main == FC_RDF_NONE)
        return FC_OK;
    for (size_t i = 0; i < sizeof classes / sizeof classes[0]; i++)
        *fits = *fits || fc_rdf_has_type(rdf, main, classes[i]);
    if (*fits || !fc_rdf_has_type(rdf, main, FC_DCAT "DatasetSeries"))
        return FC_OK;
    *fits = true;
    enum fc_err err = fc_dcat_say_iri(rdf, key, FC_RDF_TYPE, FC_DCAT "Dataset");
    fc_rdf_sort(rdf);
    return err;
}

/* Copies a term from another graph. Blank nodes are scoped to their member and named after it. */
static enum fc_err intern(struct fc_ldes_stream *stream, const struct fc_rdf *from, fc_rdf_id id,
                          fc_rdf_id *out)
{
    struct fc_rdf_term term = fc_rdf_term(from, id);
    char *label = NULL;
    if (term.kind != FC_RDF_BLANK)
        return fc_rdf_intern(stream->rdf, &term, out);
    if (asprintf(&label, "m%ub%u", stream->graphs, id) < 0)
        return FC_E_NOMEM;
    term = fc_rdf_blank(label);
    enum fc_err err = fc_rdf_intern(stream->rdf, &term, out);
    free(label);
    return err;
}

static enum fc_err copy_graph(struct fc_ldes_stream *stream, const struct fc_rdf *from,
                              const char *name)
{
    size_t count;
    const struct fc_rdf_triple *all = fc_rdf_all(from, &count);
    fc_rdf_id graph, s, p, o;
    enum fc_err err = fc_rdf_intern_iri(stream->rdf, name, &graph);
    for (size_t i = 0; i < count && err == FC_OK; i++) {
        err = intern(stream, from, all[i].s, &s);
        if (err == FC_OK)
            err = intern(stream, from, all[i].p, &p);
        if (err == FC_OK)
            err = intern(stream, from, all[i].o, &o);
        if (err == FC_OK)
            err = fc_rdf_add_in(stream->rdf, graph, s, p, o);
    }
    return err;
}

static enum fc_err say_entry(struct fc_ldes_stream *stream, const char *name, const char *key,
                             const struct fc_dcat_entry *entry, bool *fits)
{
    struct fc_dcat_conformed done = {0};
    struct fc_rdf *rdf = NULL;
    enum fc_err err = fc_rdf_create(&rdf);
    if (err == FC_OK)
        err = fc_dcat_entry_describe(rdf, entry, stream->contexts);
    if (err == FC_OK) {
        fc_rdf_sort(rdf);
        err = fc_dcat_tidy(rdf, &done);
    }
    if (err == FC_OK)
        err = class_fits(rdf, key, fits);
    if (err == FC_OK && *fits)
        err = copy_graph(stream, rdf, name);
    fc_rdf_destroy(rdf);
    return err;
}

static enum fc_err say_activity(struct fc_ldes_stream *stream, const struct fc_activity *activity,
                                const char *name, const char *key)
{
    static const char *const types[] = {
        [FC_ACTIVITY_CREATE] = FC_AS "Create",
        [FC_ACTIVITY_UPDATE] = FC_AS "Update",
        [FC_ACTIVITY_DELETE] = FC_AS "Delete",
    };
    char self[FC_LDES_ADDRESS_BYTES], time[48];
    struct saying say = {stream->rdf, stream_iri(stream, self), FC_OK};
    iri(&say, FC_TREE "member", name);
    say.s = name;
    time_text(activity->time_us, time);
    iri(&say, FC_RDF_TYPE, types[activity->kind]);
    iri(&say, FC_AS "object", key);
    text(&say, FC_AS "published", time, FC_XSD "dateTime");
    return say.err;
}

enum fc_err fc_ldes_say_member(struct fc_ldes_stream *stream, const struct fc_activity *activity,
                               const struct fc_dcat_entry *entry)
{
    char name[FC_LDES_ADDRESS_BYTES];
    char *key = (char *)fc_span_dup(activity->key);
    enum fc_err err = key ? FC_OK : FC_E_NOMEM;
    bool fits = key && fc_iri_ok(key);
    snprintf(name, sizeof name, "%s/ldes#%" PRIu64, stream->base, activity->time_us);
    stream->graphs++;
    if (err == FC_OK && fits && activity->kind != FC_ACTIVITY_DELETE)
        err = say_entry(stream, name, key, entry, &fits);
    if (err == FC_OK && fits)
        err = say_activity(stream, activity, name, key);
    free(key);
    return err;
}
