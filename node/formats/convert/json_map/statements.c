/* The mapper's output: nodes, statements, reports and temporary strings. */
#include <stdarg.h>
#include <stdio.h>

#include "node/formats/convert/json_map/json_map.h"
#include "store/rdf/graph/iri.h"
#include "store/util/url.h"

/* Creates the catalogue's graph if need be. Returns false after any error. */
static bool ensure_graph(struct fc_json_map *map)
{
    if (map->err == FC_OK && !map->catalogue->rdf)
        map->err = fc_rdf_create(&map->catalogue->rdf);
    return map->err == FC_OK;
}

enum fc_err fc_json_map_finish(struct fc_json_map *map)
{
    (void)ensure_graph(map); /* a page without records still has a graph */
    fc_arena_finish(&map->arena);
    map->record = nullptr;
    return map->err;
}

const char *fc_json_map_sprintf(struct fc_json_map *map, const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    int len = vsnprintf(nullptr, 0, format, arguments);
    va_end(arguments);
    char *text = len < 0 ? nullptr : fc_arena_alloc(&map->arena, (size_t)len + 1);
    if (!text) {
        map->err = FC_E_NOMEM;
        return "";
    }
    va_start(arguments, format);
    (void)vsnprintf(text, (size_t)len + 1, format, arguments);
    va_end(arguments);
    return text;
}

const char *fc_json_map_escape(struct fc_json_map *map, const char *text)
{
    struct fc_buf escaped = {};
    fc_percent_encode(fc_span_str(text), &escaped);
    fc_buf_append(&escaped, "", 1);
    if (escaped.failed)
        map->err = FC_E_NOMEM;
    text = escaped.failed ? "" : fc_json_map_sprintf(map, "%s", (const char *)escaped.data);
    fc_buf_finish(&escaped);
    return text;
}

void fc_json_map_report(struct fc_json_map *map, const char *problem)
{
    (void)fc_rdf_diagnostics_add(&map->catalogue->odds, FC_RDF_DIAGNOSTIC_PLACE,
                                 fc_span_str(map->record ? map->record : "a record"),
                                 fc_span_str(problem));
}

const struct fc_json_view *fc_json_map_load(struct fc_json_map *map, struct fc_span text,
                                            const char *place)
{
    const struct fc_json_view *record = nullptr;
    struct fc_error error;
    fc_arena_clear(&map->arena);
    map->record = fc_json_map_sprintf(map, "%s", place);
    if (!ensure_graph(map))
        return nullptr;
    enum fc_err err = fc_json_view_load(&map->arena, text, false, &record, &error);
    if (err == FC_E_NOMEM)
        map->err = err;
    else if (err != FC_OK)
        fc_json_map_report(map, fc_json_map_sprintf(map, "the record is skipped: %s", error.text));
    else if (!fc_json_view_is_object(record))
        fc_json_map_report(map, "the record is skipped: it is not a JSON object");
    else
        return record;
    return nullptr;
}

fc_rdf_id fc_json_map_node(struct fc_json_map *map, const char *iri)
{
    char label[24];
    fc_rdf_id node = FC_RDF_NONE;
    if (!ensure_graph(map))
        return node;
    struct fc_rdf *rdf = map->catalogue->rdf;
    const struct fc_span text = fc_span_str(iri ? iri : "");
    bool named =
        text.len < FC_RDF_TERM_BYTES_MAX && fc_iri_is_absolute(text) && fc_rdf_iri_ok(text);
    /* The term count grows with each new term, so it makes the label unique. */
    (void)snprintf(label, sizeof label, "json/%u", fc_rdf_term_count(rdf));
    const struct fc_rdf_term term = named ? fc_rdf_iri(iri) : fc_rdf_blank(label);
    map->err = fc_rdf_intern(rdf, &term, &node);
    return node;
}

void fc_json_map_link(struct fc_json_map *map, fc_rdf_id subject, const char *property,
                      fc_rdf_id object)
{
    fc_rdf_id predicate = FC_RDF_NONE;
    if (ensure_graph(map))
        map->err = fc_rdf_intern_iri(map->catalogue->rdf, property, &predicate);
    if (map->err == FC_OK) {
        map->err = fc_rdf_add_ids(map->catalogue->rdf, subject, predicate, object);
        map->statements++;
    }
}

void fc_json_map_add_term(struct fc_json_map *map, fc_rdf_id subject, const char *property,
                          const struct fc_rdf_term *value)
{
    fc_rdf_id object = FC_RDF_NONE;
    if (!ensure_graph(map))
        return;
    bool fits = value->text.len + value->datatype.len + value->language.len < FC_RDF_TERM_BYTES_MAX;
    enum fc_err err = fits ? fc_rdf_intern(map->catalogue->rdf, value, &object) : FC_E_FORMAT;
    if (err == FC_E_FORMAT) {
        fc_json_map_report(map, fc_json_map_sprintf(map, "a value of <%s> is skipped: it is %s",
                                                    property, fits ? "invalid" : "over 1 MiB"));
        return;
    }
    map->err = err;
    fc_json_map_link(map, subject, property, object);
}
