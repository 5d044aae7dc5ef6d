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

char *fc_ldes_root_url(const struct fc_ldes_stream *stream, char out[FC_LDES_URL_BYTES])
{
    snprintf(out, FC_LDES_URL_BYTES, "%s/ldes/feed.%s", stream->base, stream->extension);
    return out;
}

char *fc_ldes_range_url(const struct fc_ldes_stream *stream, enum fc_activity_level level,
                        uint64_t from_ms, uint64_t after_us, char out[FC_LDES_URL_BYTES])
{
    char query[32] = "";
    if (after_us > 0)
        snprintf(query, sizeof query, "?after=%" PRIu64, after_us);
    snprintf(out, FC_LDES_URL_BYTES, "%s/ldes/%s/%" PRIu64 ".%s%s", stream->base,
             level == FC_ACTIVITY_VOLUME ? "volumes" : "parts", from_ms, stream->extension, query);
    return out;
}

/* The stream's IRI, which is the same in all formats. */
static char *stream_iri(const struct fc_ldes_stream *stream, char out[FC_LDES_URL_BYTES])
{
    snprintf(out, FC_LDES_URL_BYTES, "%s/ldes#feed", stream->base);
    return out;
}

/* -- statements -------------------------------------------------------------------------------- */

/* Adds triples about one subject. After the first error, further additions do nothing. */
struct triple_writer {
    struct fc_rdf *rdf;
    const char *subject;
    enum fc_err err;
};

static void add_iri(struct triple_writer *writer, const char *predicate, const char *object)
{
    if (writer->err == FC_OK)
        writer->err = fc_dcat_say_iri(writer->rdf, writer->subject, predicate, object);
}

static void add_literal(struct triple_writer *writer, const char *predicate, const char *object,
                        const char *datatype)
{
    if (writer->err == FC_OK)
        writer->err = fc_dcat_say_text(writer->rdf, writer->subject, predicate, fc_span_str(object),
                                       datatype, nullptr);
}

/* Writes a time such as "2026-03-01T12:00:00.000010Z". */
static void format_time(uint64_t time_us, char out[48])
{
    char seconds[32];
    fc_time_text((int64_t)(time_us / 1000000), seconds);
    snprintf(out, 48, "%.*s.%06uZ", (int)strcspn(seconds, "Z"), seconds,
             (unsigned)(time_us % 1000000));
}

enum fc_err fc_ldes_describe_stream(struct fc_ldes_stream *stream, struct fc_span title)
{
    char self[FC_LDES_URL_BYTES], root[FC_LDES_URL_BYTES], origin[FC_DCAT_ORIGIN_BYTES];
    struct triple_writer writer = {stream->rdf, stream_iri(stream, self), FC_OK};
    if (!fc_iri_ok(self))
        return FC_E_FORMAT;

    add_iri(&writer, FC_RDF_TYPE, FC_LDES "EventStream");
    add_iri(&writer, FC_TREE "shape", shape);
    add_iri(&writer, FC_LDES "timestampPath", FC_AS "published");
    add_iri(&writer, FC_LDES "versionOfPath", FC_AS "object");
    add_iri(&writer, FC_LDES "versionCreateObject", FC_AS "Create");
    add_iri(&writer, FC_LDES "versionUpdateObject", FC_AS "Update");
    add_iri(&writer, FC_LDES "versionDeleteObject", FC_AS "Delete");
    add_iri(&writer, FC_TREE "view", fc_ldes_root_url(stream, root));
    if (!fc_hash_is_zero(&stream->federation))
        add_iri(&writer, FC_PROV "wasInfluencedBy", fc_dcat_origin(&stream->federation, origin));
    if (writer.err == FC_OK)
        writer.err = fc_dcat_say_text(writer.rdf, self, FC_DCT "title", title, nullptr, nullptr);

    /* ldes-client tries to fetch a shape that is not described here, and stops if that fails. */
    writer.subject = shape;
    add_iri(&writer, FC_RDF_TYPE, "http://www.w3.org/ns/shacl#NodeShape");
    return writer.err;
}

enum fc_err fc_ldes_describe_retention(struct fc_ldes_stream *stream, uint64_t seconds)
{
    char root[FC_LDES_URL_BYTES], duration[32];
    struct triple_writer writer = {stream->rdf, fc_ldes_root_url(stream, root), FC_OK};
    snprintf(duration, sizeof duration, "PT%" PRIu64 "S", seconds);
    add_iri(&writer, FC_RDF_TYPE, FC_LDES "EventSource");
    add_iri(&writer, FC_LDES "retentionPolicy", "_:retention");
    writer.subject = "_:retention";
    add_iri(&writer, FC_RDF_TYPE, FC_LDES "LatestVersionSubset");
    add_literal(&writer, FC_LDES "amount", "1", FC_XSD "integer");
    add_literal(&writer, FC_LDES "versionAmount", "1", FC_XSD "integer");
    add_literal(&writer, FC_LDES "versionDeleteDuration", duration, FC_XSD "duration");
    return writer.err;
}

/* Adds a tree:Relation from `page` to `target_url`. Its `type` says whether the members there are
 * from before or after `time_ms`. */
static enum fc_err add_time_relation(struct fc_ldes_stream *stream, const char *page,
                                     const char *type, uint64_t time_ms, const char *target_url)
{
    char label[64], time[48];
    struct triple_writer writer = {stream->rdf, page, FC_OK};
    /* The relation is a blank node, labelled with its type and time: "_:LessThanRelation123". */
    snprintf(label, sizeof label, "_:%s%" PRIu64, strrchr(type, '#') + 1, time_ms);
    format_time(time_ms * 1000, time);
    add_iri(&writer, FC_TREE "relation", label);
    writer.subject = label;
    add_iri(&writer, FC_RDF_TYPE, type);
    add_iri(&writer, FC_TREE "path", FC_AS "published");
    add_literal(&writer, FC_TREE "value", time, FC_XSD "dateTime");
    add_iri(&writer, FC_TREE "node", target_url);
    return writer.err;
}

enum fc_err fc_ldes_link_range(struct fc_ldes_stream *stream, const char *page,
                               enum fc_activity_level level, const struct fc_activity_range *range)
{
    char target_url[FC_LDES_URL_BYTES];
    fc_ldes_range_url(stream, level, range->from_ms, 0, target_url);
    enum fc_err err = add_time_relation(stream, page, FC_TREE "GreaterThanOrEqualToRelation",
                                        range->from_ms, target_url);
    if (err == FC_OK && range->to_ms != UINT64_MAX)
        err = add_time_relation(stream, page, FC_TREE "LessThanRelation", range->to_ms, target_url);
    return err;
}

enum fc_err fc_ldes_link_next_page(struct fc_ldes_stream *stream, const char *page,
                                   uint64_t from_ms, uint64_t after_us)
{
    char target_url[FC_LDES_URL_BYTES];
    fc_ldes_range_url(stream, FC_ACTIVITY_PART, from_ms, after_us, target_url);
    return add_time_relation(stream, page, FC_TREE "GreaterThanOrEqualToRelation", after_us / 1000,
                             target_url);
}

/* -- members ----------------------------------------------------------------------------------- */

/* Sets `*supported` if the resource `key` has a class that DCAT-AP Feeds allow. A series is given
 * the class Dataset as well, because the vocabulary defines it as a kind of dataset. */
static enum fc_err check_class(struct fc_rdf *rdf, const char *key, bool *supported)
{
    static const char *const classes[] = {
        FC_DCAT "Catalog",     FC_DCAT "Dataset", FC_DCAT "Distribution",
        FC_DCAT "DataService", FC_FOAF "Agent",
    };
    fc_rdf_id main_node = fc_rdf_find_iri(rdf, key);
    *supported = false;
    if (main_node == FC_RDF_NONE)
        return FC_OK;
    for (size_t i = 0; i < sizeof classes / sizeof classes[0]; i++)
        *supported = *supported || fc_rdf_has_type(rdf, main_node, classes[i]);

    if (*supported || !fc_rdf_has_type(rdf, main_node, FC_DCAT "DatasetSeries"))
        return FC_OK;
    *supported = true;
    enum fc_err err = fc_dcat_say_iri(rdf, key, FC_RDF_TYPE, FC_DCAT "Dataset");
    fc_rdf_sort(rdf);
    return err;
}

/* Copies a term from another graph. A blank node gets a label that includes the current member's
 * number, so that the blank nodes of different members stay distinct. */
static enum fc_err copy_term(struct fc_ldes_stream *stream, const struct fc_rdf *from, fc_rdf_id id,
                             fc_rdf_id *out)
{
    struct fc_rdf_term term = fc_rdf_term(from, id);
    char *label = nullptr;
    if (term.kind != FC_RDF_BLANK)
        return fc_rdf_intern(stream->rdf, &term, out);
    if (asprintf(&label, "m%ub%u", stream->member_count, id) < 0)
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
    const struct fc_rdf_triple *triples = fc_rdf_all(from, &count);
    fc_rdf_id graph, s, p, o;
    enum fc_err err = fc_rdf_intern_iri(stream->rdf, name, &graph);
    for (size_t i = 0; i < count && err == FC_OK; i++) {
        err = copy_term(stream, from, triples[i].s, &s);
        if (err == FC_OK)
            err = copy_term(stream, from, triples[i].p, &p);
        if (err == FC_OK)
            err = copy_term(stream, from, triples[i].o, &o);
        if (err == FC_OK)
            err = fc_rdf_add_in(stream->rdf, graph, s, p, o);
    }
    return err;
}

/* Converts the entry to DCAT and, if its class is supported, adds it as the graph called `name`. */
static enum fc_err add_entry_graph(struct fc_ldes_stream *stream, const char *name, const char *key,
                                   const struct fc_dcat_entry *entry, bool *supported)
{
    struct fc_dcat_conformed repairs = {};
    struct fc_rdf *rdf = nullptr;
    enum fc_err err = fc_rdf_create(&rdf);
    if (err == FC_OK)
        err = fc_dcat_entry_describe(rdf, entry, stream->contexts);
    if (err == FC_OK) {
        fc_rdf_sort(rdf);
        /* Give dates, numbers and IRIs the form that DCAT-AP requires. `repairs` only counts the
         * corrections. */
        err = fc_dcat_tidy(rdf, &repairs);
    }
    if (err == FC_OK)
        err = check_class(rdf, key, supported);
    if (err == FC_OK && *supported)
        err = copy_graph(stream, rdf, name);
    fc_rdf_destroy(rdf);
    return err;
}

static enum fc_err add_activity(struct fc_ldes_stream *stream, const struct fc_activity *activity,
                                const char *name, const char *key)
{
    static const char *const types[] = {
        [FC_ACTIVITY_CREATE] = FC_AS "Create",
        [FC_ACTIVITY_UPDATE] = FC_AS "Update",
        [FC_ACTIVITY_DELETE] = FC_AS "Delete",
    };
    char self[FC_LDES_URL_BYTES], time[48];
    struct triple_writer writer = {stream->rdf, stream_iri(stream, self), FC_OK};
    add_iri(&writer, FC_TREE "member", name);
    writer.subject = name;
    format_time(activity->time_us, time);
    add_iri(&writer, FC_RDF_TYPE, types[activity->kind]);
    add_iri(&writer, FC_AS "object", key);
    add_literal(&writer, FC_AS "published", time, FC_XSD "dateTime");
    return writer.err;
}

enum fc_err fc_ldes_add_member(struct fc_ldes_stream *stream, const struct fc_activity *activity,
                               const struct fc_dcat_entry *entry)
{
    char name[FC_LDES_URL_BYTES];
    char *key = (char *)fc_span_dup(activity->key);
    enum fc_err err = key ? FC_OK : FC_E_NOMEM;
    bool supported = key && fc_iri_ok(key);
    snprintf(name, sizeof name, "%s/ldes#%" PRIu64, stream->base, activity->time_us);
    stream->member_count++;
    if (err == FC_OK && supported && activity->kind != FC_ACTIVITY_DELETE)
        err = add_entry_graph(stream, name, key, entry, &supported);
    if (err == FC_OK && supported)
        err = add_activity(stream, activity, name, key);
    free(key);
    return err;
}
