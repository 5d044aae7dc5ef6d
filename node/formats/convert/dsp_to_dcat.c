#include "node/formats/convert/dsp_to_dcat.h"

#include <string.h>

#include "node/formats/convert/json_map/skim.h"
#include "node/formats/dsp/message.h"
#include "node/formats/dsp/upstream_ids.h"
#include "node/formats/dsp/vocabulary.h"
#include "store/model/document/text.h"
#include "store/rdf/graph/iri.h"
#include "store/rdf/graph/names.h"
#include "store/rdf/jsonld/jsonld.h"

static const char uid[] = FC_ODRL "uid"; /* node/formats/dsp/upstream_ids.h */
static const char participant_id[] = "https://w3id.org/dspace/2025/1/participantId";

/* A catalogue and its enclosing catalogues. */
struct part {
    const struct part *outer;
    const struct fc_json_value *node, *participant;
    struct fc_span connector; /* empty if it is unknown */
};
struct reading {
    struct fc_catalogue *catalogue;
    const struct part *part; /* current catalogue */
    struct fc_buf datasets;  /* comma-separated JSON */
    bool saved;              /* read from a file, not harvested */
    const char *base;        /* of that file; may be NULL */
    enum fc_err err;
};

static void note(struct reading *r, enum fc_err err)
{
    r->err = r->err == FC_OK ? err : r->err;
}

const char *fc_offered_endpoint(const struct fc_json_value *service)
{
    static const char *const names[] = {"endpointURL", "endpointUrl"};
    for (size_t i = 0; i < 2; i++) {
        const struct fc_json_value *value = fc_dsp_member(service, names[i]);
        const char *text = fc_json_as_text(value);
        text = text ? text : fc_json_get_text(value, "@value");
        text = text ? text : fc_json_get_text(value, "@id");
        if (text)
            return text;
    }
    return NULL;
}

/* -- values ------------------------------------------------------------------------------------ */

/* Offers and services store their ids as odrl:uid; other nodes keep their own. */
enum role { THING, TERM, OFFER, SERVICE };

static enum role role_of(const char *property)
{
    static const struct {
        const char *property;
        enum role role;
    } roles[] = {{FC_ODRL "hasPolicy", OFFER},  {FC_DCAT "accessService", SERVICE},
                 {FC_ODRL "leftOperand", TERM}, {FC_ODRL "operator", TERM},
                 {FC_ODRL "action", TERM},      {FC_DCT "format", TERM}};
    for (size_t i = 0; i < sizeof roles / sizeof roles[0]; i++)
        if (strcmp(property, roles[i].property) == 0)
            return roles[i].role;
    return THING;
}

static void put_value(struct reading *r, struct fc_json *json, const char *key,
                      const struct fc_json_value *value, enum role role);

/* Copies a literal unchanged. */
static void put_literal(struct reading *r, struct fc_json *json, const char *key,
                        const struct fc_json_value *value)
{
    struct fc_buf text = {0};
    note(r, fc_json_dump(value, &text));
    fc_json_made(json, key, fc_buf_span(&text));
    fc_buf_finish(&text);
}

/* Non-standard names that EDC used for the endpoint URL until 2025. */
static const char misprints[][40] = {FC_DCAT "endpointUrl", FC_DCT "endpointUrl"};

static bool is_misprint(const char *property)
{
    return strcmp(property, misprints[0]) == 0 || strcmp(property, misprints[1]) == 0;
}

static void put_members(struct reading *r, struct fc_json *json, const struct fc_json_value *node)
{
    const char *endpoint = fc_offered_endpoint(node);
    const struct fc_json_value *value;
    void *cursor = NULL;
    for (const char *key; (key = fc_json_next(node, &cursor, &value));)
        if (strcmp(key, "@type") == 0)
            put_literal(r, json, key, value);
        else if (key[0] != '@' && !is_misprint(key))
            put_value(r, json, key, value, role_of(key));
    if (endpoint && !fc_json_get(node, FC_DCAT "endpointURL"))
        fc_json_text(json, FC_DCAT "endpointURL", endpoint);
}

/* Drops a service id that is not stable: connectors generate one for each response. */
static const char *lasting(const char *id, enum role role)
{
    return role == SERVICE && id && !fc_dsp_upstream_is_key(id) ? NULL : id;
}

/* Each node gets a separate writer, so that the depth is not limited. */
static void put_node(struct reading *r, struct fc_json *json, const char *key,
                     const struct fc_json_value *node, enum role role)
{
    struct fc_json *own = fc_json_create();
    struct fc_buf text = {0};
    const char *id = lasting(fc_json_get_text(node, "@id"), role);
    bool named = role == THING && id && (fc_iri_ok(id) || strncmp(id, "_:", 2) == 0);
    fc_json_object(own, NULL);
    if (id)
        fc_json_text(own, named ? "@id" : uid, id);
    put_members(r, own, node);
    fc_json_end(own);
    note(r, fc_json_write(own, &text));
    fc_json_made(json, key, fc_buf_span(&text));
    fc_buf_finish(&text);
    fc_json_destroy(own);
}

/* A service's description in the enclosing catalogues; NULL if only its id is known. */
static const struct fc_json_value *find_service(const struct reading *r, const char *id)
{
    for (const struct part *part = r->part; part; part = part->outer) {
        const struct fc_json_value *list = fc_json_get(part->node, FC_DCAT "service");
        for (size_t i = 0; i < fc_dsp_item_count(list); i++) {
            const struct fc_json_value *service = fc_dsp_item(list, i);
            const char *own = fc_json_get_text(service, "@id");
            if (own && strcmp(own, id) == 0)
                return service;
        }
    }
    return NULL;
}

/* A term that has meaning only between two connectors becomes a string. */
static void put_reference(struct reading *r, struct fc_json *json, const char *key, const char *id,
                          enum role role)
{
    const struct fc_json_value *service = role == SERVICE ? find_service(r, id) : NULL;
    if (service) {
        put_node(r, json, key, service, role);
    } else if (role == TERM && !fc_iri_ok(id)) {
        fc_json_text(json, key, id);
    } else {
        bool named = fc_iri_ok(id) || strncmp(id, "_:", 2) == 0;
        fc_json_object(json, key);
        fc_json_text(json, named ? "@id" : uid, id);
        fc_json_end(json);
    }
}

static bool is_reference(const struct fc_json_value *node)
{
    const struct fc_json_value *value;
    void *cursor = NULL;
    const char *key = fc_json_next(node, &cursor, &value);
    return key && strcmp(key, "@id") == 0 && !fc_json_next(node, &cursor, &value);
}

static void put_value(struct reading *r, struct fc_json *json, const char *key,
                      const struct fc_json_value *value, enum role role)
{
    const struct fc_json_value *list = fc_json_get(value, "@list");
    const char *text = fc_json_as_text(value);
    const char *type = role == TERM ? fc_json_get_text(value, FC_ODRL "type") : NULL;
    if (fc_json_kind(value) == FC_JSON_ARRAY) {
        fc_json_array(json, key);
        for (size_t i = 0; i < fc_json_count(value); i++)
            put_value(r, json, NULL, fc_json_at(value, i), role);
        fc_json_end(json);
    } else if (list) {
        fc_json_object(json, key);
        put_value(r, json, "@list", list, THING);
        fc_json_end(json);
    } else if (type) { /* an action, in the form of old releases */
        put_reference(r, json, key, strcmp(type, "USE") == 0 ? FC_ODRL "use" : type, role);
    } else if (text && role == SERVICE) { /* its id, in the newest form */
        put_reference(r, json, key, text, role);
    } else if (fc_json_kind(value) != FC_JSON_OBJECT || fc_json_get(value, "@value")) {
        put_literal(r, json, key, value);
    } else if (is_reference(value)) {
        put_reference(r, json, key, fc_json_get_text(value, "@id"), role);
    } else {
        put_node(r, json, key, value, role);
    }
}

/* -- datasets ---------------------------------------------------------------------------------- */

/* Pages may overlap, which would duplicate blank nodes. */
static bool is_new(struct reading *r, struct fc_span key)
{
    struct fc_rdf *rdf = r->catalogue->rdf;
    const struct fc_rdf_term mark = {
        .kind = FC_RDF_LITERAL, .text = key, .datatype = fc_span_str(FC_DCAT "Dataset")};
    fc_rdf_id id;
    if (fc_rdf_find(rdf, &mark) != FC_RDF_NONE)
        return false;
    note(r, fc_rdf_intern(rdf, &mark, &id));
    return true;
}

static void put_participant(struct reading *r, struct fc_json *json,
                            const struct fc_json_value *node)
{
    const struct fc_json_value *who = r->part->participant;
    const char *id = fc_json_get_text(who, "@id");
    if (!who || fc_dsp_member(node, "participantId"))
        return;
    /* Newer contexts make it a reference, even if it is a plain name such as a BPN. */
    put_value(r, json, participant_id, who, TERM);
    if (id && fc_iri_ok(id) && !fc_json_get(node, FC_DCT "publisher"))
        put_value(r, json, FC_DCT "publisher", who, THING);
}

/* A service's URL without its protocol version; empty if it has none. */
static struct fc_span connector_at(const struct fc_json_value *service)
{
    const char *address = fc_offered_endpoint(service);
    if (!address || !fc_iri_ok(address))
        return fc_span("", 0);
    return fc_span(address, fc_offered_connector(address));
}

/* Appends nothing if the id is no IRI and the connector is unknown. */
static void make_key(const struct reading *r, const struct fc_json_value *node, const char *id,
                     struct fc_buf *key)
{
    struct fc_span connector = r->part->connector;
    if (fc_dsp_upstream_is_key(id)) {
        fc_buf_append(key, id, strlen(id));
        return;
    }
    if (connector.len == 0) {
        const struct fc_json_value *first = fc_dsp_item(fc_dsp_member(node, "distribution"), 0);
        connector = connector_at(fc_dsp_item(fc_dsp_member(first, "accessService"), 0));
    }
    if (connector.len == 0)
        return;
    fc_buf_append(key, connector.data, connector.len);
    fc_buf_append(key, "#", 1);
    fc_dsp_upstream_part(id, key);
}

/* Sets the key, and returns whether it is new. A file's base resolves ids as in any import, so that
 * keys stay what they were, unless a nested catalogue repeats an id. */
static bool take_key(struct reading *r, const struct fc_json_value *node, const char *id,
                     struct fc_buf *key)
{
    if (r->base && id && !fc_dsp_upstream_is_key(id)) {
        fc_iri_resolve(fc_span_str(r->base), fc_span_str(id), key);
        const bool is_free = !key->failed && is_new(r, fc_buf_span(key));
        if (is_free || key->failed || !r->part->outer)
            return is_free;
        fc_buf_clear(key);
    }
    if (id)
        make_key(r, node, id, key);
    return !key->failed && (key->len > 0 ? is_new(r, fc_buf_span(key)) : r->saved);
}

/* A file's dataset without a key is kept, and named later like any that has no IRI. */
static void put_dataset(struct reading *r, const struct fc_json_value *node)
{
    const char *id = fc_json_get_text(node, "@id");
    struct fc_json *json = fc_json_create();
    struct fc_buf key = {0};
    const bool is_taken = take_key(r, node, id, &key);
    note(r, fc_buf_check(&key));
    if (r->err == FC_OK && is_taken) {
        fc_json_object(json, NULL);
        if (key.len > 0)
            fc_json_span(json, "@id", fc_buf_span(&key));
        if (id && !fc_dsp_upstream_is_key(id))
            fc_json_text(json, uid, id);
        if (r->saved && !fc_json_get(node, "@type"))
            fc_json_text(json, "@type", FC_DCAT "Dataset");
        put_members(r, json, node);
        put_participant(r, json, node);
        fc_json_end(json);
        if (r->datasets.len > 0)
            fc_buf_append(&r->datasets, ",", 1);
        note(r, fc_json_write(json, &r->datasets));
    }
    fc_json_destroy(json);
    fc_buf_finish(&key);
}

/* -- catalogues -------------------------------------------------------------------------------- */

size_t fc_offered_connector(const char *address)
{
    size_t len = strlen(address);
    while (len > 0 && address[len - 1] == '/')
        len--;
    const char *slash = memrchr(address, '/', len);
    bool version = slash && strspn(slash + 1, "0123456789") == 4 && slash[5] == '-';
    return version ? (size_t)(slash - address) : len;
}

/* A catalogue may specify its own connector. */
static struct fc_span connector_of(const struct fc_json_value *node, struct fc_span otherwise)
{
    const struct fc_span own = connector_at(fc_dsp_item(fc_json_get(node, FC_DCAT "service"), 0));
    return own.len > 0 ? own : otherwise;
}

static void read_catalogue(struct reading *r, const struct part *part);

static void read_inner(struct reading *r, const struct part *outer, const char *property)
{
    const struct fc_json_value *list = fc_json_get(outer->node, property);
    for (size_t i = 0; i < fc_dsp_item_count(list); i++) {
        const struct fc_json_value *node = fc_dsp_item(list, i);
        if (fc_dsp_has_type(node, "Catalog")) {
            const struct fc_json_value *who = fc_dsp_member(node, "participantId");
            const struct part part = {outer, node, who ? who : outer->participant,
                                      connector_of(node, outer->connector)};
            read_catalogue(r, &part);
            r->part = outer;
        } else {
            put_dataset(r, node);
        }
    }
}

static void read_catalogue(struct reading *r, const struct part *part)
{
    r->part = part;
    read_inner(r, part, FC_DCAT "dataset");
    read_inner(r, part, FC_DCAT "catalog");
}

/* -- the response ------------------------------------------------------------------------------ */

static enum fc_err load(void *ctx, struct fc_span address, struct fc_buf *text)
{
    const struct fc_catalogue *catalogue = ctx;
    return fc_contexts_find(&catalogue->contexts, address, text);
}

static enum fc_err tell(void *ctx, const struct fc_ld_odd *odd)
{
    struct fc_catalogue *catalogue = ctx;
    if (odd->code == FC_LD_LOADING_CONTEXT)
        (void)fc_rdf_diagnostics_add(&catalogue->odds, FC_RDF_DIAGNOSTIC_CONTEXT, odd->name,
                                     fc_span("", 0));
    else if (odd->code < FC_LD_PREFIX)
        (void)fc_rdf_diagnostics_add(&catalogue->odds, FC_RDF_DIAGNOSTIC_PLACE, odd->name,
                                     fc_span_str(odd->text));
    return FC_OK;
}

/* Expands the response as JSON-LD. */
static enum fc_err expand(struct fc_catalogue *catalogue, struct fc_span answer,
                          struct fc_json_value **value, struct fc_error *fault)
{
    const struct fc_ld_options options = {.ctx = catalogue, .load = load, .odd = tell};
    const struct fc_ld_items *items;
    struct fc_ld *ld;
    struct fc_buf text = {0};
    enum fc_err err = fc_ld_create(&options, &ld);
    if (err == FC_OK)
        err = fc_ld_expand(ld, answer, NULL, &items);
    if (err == FC_OK)
        err = fc_ld_compact(ld, items, fc_span_str("{}"), &text);
    if (err == FC_E_FORMAT || err == FC_E_BOUND) {
        fc_error_set(fault, err, "%s", fc_ld_fault(ld)->text);
        fault->line = fc_ld_fault(ld)->line;
    }
    if (err == FC_OK)
        err = fc_json_parse(fc_buf_span(&text), value, NULL);
    fc_ld_destroy(ld);
    fc_buf_finish(&text);
    return err;
}

static enum fc_err add(struct fc_catalogue *catalogue, const char *name, struct fc_span datasets,
                       struct fc_error *fault)
{
    static const char before[] = "{\"@graph\":[", after[] = "]}";
    struct fc_error found = {0};
    struct fc_buf text = {0};
    fc_buf_append(&text, before, sizeof before - 1);
    fc_buf_append(&text, datasets.data, datasets.len);
    fc_buf_append(&text, after, sizeof after - 1);
    enum fc_err err = fc_buf_check(&text);
    if (err == FC_OK)
        err = fc_catalogue_add(catalogue, name, FC_RDF_JSON_LD, fc_buf_span(&text), NULL, &found);
    if (err != FC_OK && found.text[0])
        fc_error_set(fault, err, "%s", found.text);
    fc_buf_finish(&text);
    return err;
}

/* `r` has only its catalogue, `saved` and `base` set. */
static enum fc_err read_response(struct reading r, const char *name, struct fc_span connector,
                                 struct fc_span answer, struct fc_error *fault)
{
    struct fc_catalogue *catalogue = r.catalogue;
    struct fc_json_value *value = NULL;
    r.err = catalogue->rdf ? FC_OK : fc_rdf_create(&catalogue->rdf);
    catalogue->odds.file = name;
    if (r.err == FC_OK)
        r.err = expand(catalogue, answer, &value, fault);
    if (r.err == FC_OK && !fc_dsp_has_type(value, "Catalog")) {
        r.err =
            fc_error_set(fault, FC_E_FORMAT, "the response is not a Dataspace Protocol catalogue");
    }
    if (r.err == FC_OK) {
        const struct part part = {NULL, value, fc_dsp_member(value, "participantId"),
                                  connector.len > 0 ? connector : connector_of(value, connector)};
        read_catalogue(&r, &part);
    }
    if (r.err == FC_OK)
        r.err = add(catalogue, name, fc_buf_span(&r.datasets), fault);
    fc_buf_finish(&r.datasets);
    fc_json_free(value);
    return r.err;
}

enum fc_err fc_offered_read(struct fc_catalogue *catalogue, const char *name, const char *connector,
                            struct fc_span answer, struct fc_error *fault)
{
    const struct reading r = {.catalogue = catalogue};
    return read_response(r, name, fc_span_str(connector), answer, fault);
}

/* -- saved responses --------------------------------------------------------------------------- */

/* Any DCAT catalogue may declare the protocol's prefix, so only its context documents count. */
static bool names_protocol_context(struct fc_span context)
{
    return fc_span_contains(context, "w3id.org/dspace/2025/1/context.json") ||
           fc_span_contains(context, "w3id.org/dspace/2024/1/context.json") ||
           fc_span_contains(context, "w3id.org/dspace/v0.8/context.json");
}

bool fc_offered_is(struct fc_span text)
{
    struct fc_json_skim skim;
    struct fc_span name, value;
    bool catalogue = false, protocol = false;
    if (!fc_json_skim_open(&skim, text) || !skim.object)
        return false;
    while (fc_json_skim_next(&skim, &name, &value))
        if (fc_span_eq(name, fc_span_str("@type")))
            catalogue =
                fc_span_contains(value, "Catalog\"") && !fc_span_contains(value, "DataCatalog");
        else if (fc_span_eq(name, fc_span_str("@context")))
            protocol |= names_protocol_context(value);
        else
            protocol |= fc_span_ends(name, "participantId");
    return catalogue && protocol && !skim.broken;
}

enum fc_err fc_offered_read_saved(struct fc_catalogue *catalogue,
                                  const struct fc_catalogue_file *file, struct fc_error *fault)
{
    const struct reading r = {.catalogue = catalogue, .saved = true, .base = file->base};
    const enum fc_err err = read_response(r, file->name, fc_span_str(""), file->bytes, fault);
    if (err == FC_OK && catalogue->strict && fc_rdf_diagnostics_any(&catalogue->odds))
        return FC_E_FORMAT;
    return err;
}
