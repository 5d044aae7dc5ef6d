/* The response is first normalised to JSON-LD with full IRIs. The put_* functions then rewrite each
 * dataset with its key and provider, and the resulting JSON-LD is added to the catalogue.
 *
 * The rewrite is needed because a connector's ids may be any strings, such as "my-asset", while RDF
 * needs IRIs. Such an id moves from "@id" to the property odrl:uid, and the dataset gets a key like
 * https://provider.example/api/dsp#my-asset. Services that the catalogue describes once are copied
 * into each dataset that refers to them.
 *
 * A put_* function writes to `json` under the member name `name`, which is NULL within an array. */
#include "node/formats/convert/dsp_to_dcat.h"

#include <string.h>

#include "node/formats/convert/json_map/skim.h"
#include "node/formats/dcat_import/lost_keys.h"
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
struct scope {
    const struct scope *outer;
    /* the catalogue, and its own or inherited participantId */
    const struct fc_json_value *node, *participant;
    struct fc_span connector; /* empty if it is unknown */
};

struct reader {
    struct fc_catalogue *catalogue;
    const struct scope *scope; /* current catalogue */
    struct fc_buf datasets;    /* comma-separated JSON */
    bool from_file;            /* read from a file, not harvested */
    const char *base;          /* of that file; may be NULL */
    enum fc_err err;
};

static void keep_first_error(struct reader *reader, enum fc_err err)
{
    if (reader->err == FC_OK)
        reader->err = err;
}

const char *fc_dsp_to_dcat_endpoint(const struct fc_json_value *service)
{
    static const char *const names[] = {"endpointURL", "endpointUrl"};
    for (size_t i = 0; i < 2; i++) {
        const struct fc_json_value *value = fc_dsp_member(service, names[i]);
        const char *text = fc_json_as_text(value);
        if (!text)
            text = fc_json_get_text(value, "@value");
        if (!text)
            text = fc_json_get_text(value, "@id");
        if (text)
            return text;
    }
    return nullptr;
}

/* -- values ------------------------------------------------------------------------------------ */

/* What a value is, going by its property. An OFFER or SERVICE stores its id as odrl:uid, while an
 * OTHER_NODE keeps an "@id" that is valid in RDF. A TERM is a word from a vocabulary, such as an
 * action or a format. */
enum role { OTHER_NODE, TERM, OFFER, SERVICE };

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
    return OTHER_NODE;
}

static void put_value(struct reader *reader, struct fc_json *json, const char *name,
                      const struct fc_json_value *value, enum role role);

/* Copies a literal unchanged. */
static void put_literal(struct reader *reader, struct fc_json *json, const char *name,
                        const struct fc_json_value *value)
{
    struct fc_buf text = {};
    keep_first_error(reader, fc_json_dump(value, &text));
    fc_json_made(json, name, fc_buf_span(&text)); /* inserts JSON that is already serialised */
    fc_buf_finish(&text);
}

/* Non-standard names that the Eclipse Dataspace Connector (EDC) used for the endpoint URL until
 * 2025. */
static const char legacy_endpoint_names[][40] = {FC_DCAT "endpointUrl", FC_DCT "endpointUrl"};

static bool is_legacy_endpoint(const char *property)
{
    return strcmp(property, legacy_endpoint_names[0]) == 0 ||
           strcmp(property, legacy_endpoint_names[1]) == 0;
}

static void put_ordered(struct reader *reader, struct fc_json *json, const char *name,
                        const struct fc_json_value *array);

/* Writes a node's type and properties, but not its id. A legacy name for the endpoint URL is
 * replaced with the standard one. */
static void put_members(struct reader *reader, struct fc_json *json,
                        const struct fc_json_value *node)
{
    const char *endpoint = fc_dsp_to_dcat_endpoint(node);
    const struct fc_json_value *value;
    void *cursor = nullptr;
    for (const char *name; (name = fc_json_next(node, &cursor, &value));)
        if (strcmp(name, "@type") == 0)
            put_literal(reader, json, name, value);
        else if (fc_dsp_upstream_is_ordered(name) && fc_dsp_item_count(value) > 1)
            put_ordered(reader, json, name, value);
        else if (name[0] != '@' && !is_legacy_endpoint(name))
            put_value(reader, json, name, value, role_of(name));
    if (endpoint && !fc_json_get(node, FC_DCAT "endpointURL"))
        fc_json_text(json, FC_DCAT "endpointURL", endpoint);
}

/* Returns `id`, or NULL for a service whose id is not a globally unique IRI (the test of
 * fc_dsp_upstream_is_key). Connectors generate such an id anew for each response, so keeping it
 * would change the entry at every harvest. */
static const char *stable_id(const char *id, enum role role)
{
    return role == SERVICE && id && !fc_dsp_upstream_is_key(id) ? nullptr : id;
}

static constexpr size_t no_position = SIZE_MAX;

/* Each node gets a separate writer, so that the depth is not limited. */
static void put_node(struct reader *reader, struct fc_json *json, const char *name,
                     const struct fc_json_value *node, enum role role, size_t position)
{
    struct fc_json *writer = fc_json_create();
    struct fc_buf text = {};
    const char *id = stable_id(fc_json_get_text(node, "@id"), role);
    bool is_rdf_id = role == OTHER_NODE && id && (fc_iri_ok(id) || strncmp(id, "_:", 2) == 0);
    fc_json_object(writer, nullptr);
    if (id)
        fc_json_text(writer, is_rdf_id ? "@id" : uid, id);
    if (position != no_position)
        fc_json_uint(writer, FC_DSP_UPSTREAM_POSITION, position);
    put_members(reader, writer, node);
    fc_json_end(writer);
    keep_first_error(reader, fc_json_write(writer, &text));
    fc_json_made(json, name, fc_buf_span(&text));
    fc_buf_finish(&text);
    fc_json_destroy(writer);
}

/* Writes several rules or constraints, each with its position (node/formats/dsp/upstream_ids.h).
 * One that has an id gets none, because other policies may list it at other positions. */
static void put_ordered(struct reader *reader, struct fc_json *json, const char *name,
                        const struct fc_json_value *array)
{
    fc_json_array(json, name);
    for (size_t i = 0; i < fc_json_count(array); i++) {
        const struct fc_json_value *item = fc_json_at(array, i);
        if (fc_json_kind(item) == FC_JSON_OBJECT && !fc_json_get(item, "@id") &&
            !fc_json_get(item, "@value") && !fc_json_get(item, "@list"))
            put_node(reader, json, nullptr, item, OTHER_NODE, i);
        else
            put_value(reader, json, nullptr, item, OTHER_NODE);
    }
    fc_json_end(json);
}

/* A service's description in the enclosing catalogues; NULL if only its id is known. */
static const struct fc_json_value *find_service(const struct reader *reader, const char *id)
{
    for (const struct scope *scope = reader->scope; scope; scope = scope->outer) {
        const struct fc_json_value *list = fc_json_get(scope->node, FC_DCAT "service");
        for (size_t i = 0; i < fc_dsp_item_count(list); i++) {
            const struct fc_json_value *service = fc_dsp_item(list, i);
            const char *service_id = fc_json_get_text(service, "@id");
            if (service_id && strcmp(service_id, id) == 0)
                return service;
        }
    }
    return nullptr;
}

/* Writes a value that is given only by its id. A known service is written in full. A term that is
 * not an IRI has meaning only between two connectors, and becomes a string. */
static void put_reference(struct reader *reader, struct fc_json *json, const char *name,
                          const char *id, enum role role)
{
    const struct fc_json_value *service = role == SERVICE ? find_service(reader, id) : nullptr;
    if (service) {
        put_node(reader, json, name, service, role, no_position);
    } else if (role == TERM && !fc_iri_ok(id)) {
        fc_json_text(json, name, id);
    } else {
        bool is_rdf_id = fc_iri_ok(id) || strncmp(id, "_:", 2) == 0;
        fc_json_object(json, name);
        fc_json_text(json, is_rdf_id ? "@id" : uid, id);
        fc_json_end(json);
    }
}

static bool is_reference(const struct fc_json_value *node)
{
    const struct fc_json_value *value;
    void *cursor = nullptr;
    const char *name = fc_json_next(node, &cursor, &value);
    return name && strcmp(name, "@id") == 0 && !fc_json_next(node, &cursor, &value);
}

/* Writes any JSON-LD value: an array, a list, a literal, a reference or a node. `role` comes from
 * the value's property, and decides what becomes of its id. */
static void put_value(struct reader *reader, struct fc_json *json, const char *name,
                      const struct fc_json_value *value, enum role role)
{
    const struct fc_json_value *list = fc_json_get(value, "@list");
    const char *text = fc_json_as_text(value);
    const char *type = role == TERM ? fc_json_get_text(value, FC_ODRL "type") : nullptr;
    if (fc_json_kind(value) == FC_JSON_ARRAY) {
        fc_json_array(json, name);
        for (size_t i = 0; i < fc_json_count(value); i++)
            put_value(reader, json, nullptr, fc_json_at(value, i), role);
        fc_json_end(json);
    } else if (list) {
        fc_json_object(json, name);
        put_value(reader, json, "@list", list, OTHER_NODE);
        fc_json_end(json);
    } else if (type) { /* old connectors write an action as {"odrl:type": "USE"} */
        put_reference(reader, json, name, strcmp(type, "USE") == 0 ? FC_ODRL "use" : type, role);
    } else if (text && role == SERVICE) { /* the newest protocol gives a service's id as a string */
        put_reference(reader, json, name, text, role);
    } else if (fc_json_kind(value) != FC_JSON_OBJECT || fc_json_get(value, "@value")) {
        put_literal(reader, json, name, value);
    } else if (is_reference(value)) {
        put_reference(reader, json, name, fc_json_get_text(value, "@id"), role);
    } else {
        put_node(reader, json, name, value, role, no_position);
    }
}

/* -- datasets ---------------------------------------------------------------------------------- */

/* Marks a key as used, by interning a literal for it in the graph. Returns false if it was used
 * before: pages may overlap, which would duplicate blank nodes. */
static bool claim_key(struct reader *reader, struct fc_span key)
{
    struct fc_rdf *rdf = reader->catalogue->rdf;
    const struct fc_rdf_term mark = {
        .kind = FC_RDF_LITERAL, .text = key, .datatype = fc_span_str(FC_DCAT "Dataset")};
    fc_rdf_id id;
    if (fc_rdf_find(rdf, &mark) != FC_RDF_NONE)
        return false;
    keep_first_error(reader, fc_rdf_intern(rdf, &mark, &id));
    return true;
}

/* Copies the catalogue's participant id to a dataset that has none. An IRI is also the default
 * publisher. */
static void put_participant(struct reader *reader, struct fc_json *json,
                            const struct fc_json_value *node)
{
    const struct fc_json_value *participant = reader->scope->participant;
    const char *id = fc_json_get_text(participant, "@id");
    if (!participant || fc_dsp_member(node, "participantId"))
        return;
    /* Newer contexts make the id a reference even if it is a plain name, such as a business partner
     * number. The role TERM turns such a name back into a string. */
    put_value(reader, json, participant_id, participant, TERM);
    if (id && fc_iri_ok(id) && !fc_json_get(node, FC_DCT "publisher"))
        put_value(reader, json, FC_DCT "publisher", participant, OTHER_NODE);
}

/* A service's URL without its protocol version; empty if it has none. */
static struct fc_span connector_of_service(const struct fc_json_value *service)
{
    const char *address = fc_dsp_to_dcat_endpoint(service);
    if (!address || !fc_iri_ok(address))
        return fc_span("", 0);
    return fc_span(address, fc_dsp_to_dcat_connector_len(address));
}

/* Appends the id itself if it is globally unique, else CONNECTOR#ID. If the catalogue names no
 * connector, that of the dataset's first distribution is used. Appends nothing if there is none. */
static void make_key(const struct reader *reader, const struct fc_json_value *node, const char *id,
                     struct fc_buf *key)
{
    struct fc_span connector = reader->scope->connector;
    if (fc_dsp_upstream_is_key(id)) {
        fc_buf_append(key, id, strlen(id));
        return;
    }
    if (connector.len == 0) {
        const struct fc_json_value *first = fc_dsp_item(fc_dsp_member(node, "distribution"), 0);
        connector = connector_of_service(fc_dsp_item(fc_dsp_member(first, "accessService"), 0));
    }
    if (connector.len == 0)
        return;
    fc_buf_append(key, connector.data, connector.len);
    fc_buf_append(key, "#", 1);
    fc_dsp_upstream_part(id, key);
}

/* Chooses a dataset's key, writes it to `key` and marks it as used. Returns whether to add the
 * dataset, which is false if the key is already taken.
 *
 * Normally make_key supplies the key. If it cannot, `key` stays empty, and the dataset is added
 * only if it comes from a file.
 *
 * In a file with a base URL, a local id is first resolved against that URL, as in any other import,
 * so that existing entries keep their keys. */
static bool assign_key(struct reader *reader, const struct fc_json_value *node, const char *id,
                       struct fc_buf *key)
{
    if (reader->base && id && !fc_dsp_upstream_is_key(id)) {
        fc_iri_resolve(fc_span_str(reader->base), fc_span_str(id), key);
        const bool is_free = !key->failed && claim_key(reader, fc_buf_span(key));
        /* Fall back on make_key only if the key is taken and the dataset is in a nested catalogue.
         * Such catalogues may come from different connectors that use the same id. */
        if (is_free || key->failed || !reader->scope->outer)
            return is_free;
        fc_buf_clear(key);
    }

    if (id)
        make_key(reader, node, id, key);
    if (key->failed)
        return false;
    if (key->len == 0)
        return reader->from_file;
    return claim_key(reader, fc_buf_span(key));
}

/* Rewrites a dataset and appends it to `reader->datasets`. If it has no key, the importer later
 * generates one, as for any dataset without an IRI. */
static void put_dataset(struct reader *reader, const struct fc_json_value *node)
{
    const char *id = fc_json_get_text(node, "@id");
    struct fc_json *json = fc_json_create();
    struct fc_buf key = {};
    const bool should_add = assign_key(reader, node, id, &key);
    keep_first_error(reader, fc_buf_check(&key));
    if (reader->err == FC_OK && should_add) {
        fc_json_object(json, nullptr);
        if (key.len > 0)
            fc_json_span(json, "@id", fc_buf_span(&key));
        if (id && !fc_dsp_upstream_is_key(id))
            fc_json_text(json, uid, id);
        if (reader->from_file && !fc_json_get(node, "@type"))
            fc_json_text(json, "@type", FC_DCAT "Dataset");
        put_members(reader, json, node);
        put_participant(reader, json, node);
        fc_json_end(json);
        if (reader->datasets.len > 0)
            fc_buf_append(&reader->datasets, ",", 1);
        keep_first_error(reader, fc_json_write(json, &reader->datasets));
    }
    fc_json_destroy(json);
    fc_buf_finish(&key);
}

/* -- catalogues -------------------------------------------------------------------------------- */

size_t fc_dsp_to_dcat_connector_len(const char *address)
{
    size_t len = strlen(address);
    while (len > 0 && address[len - 1] == '/')
        len--;
    const char *slash = memrchr(address, '/', len);
    /* A version starts with a year, as in "/2025-1". */
    bool version = slash && strspn(slash + 1, "0123456789") == 4 && slash[5] == '-';
    return version ? (size_t)(slash - address) : len;
}

/* A catalogue may specify its own connector. */
static struct fc_span connector_of_catalogue(const struct fc_json_value *node,
                                             struct fc_span otherwise)
{
    const struct fc_span own =
        connector_of_service(fc_dsp_item(fc_json_get(node, FC_DCAT "service"), 0));
    return own.len > 0 ? own : otherwise;
}

static void read_catalogue(struct reader *reader, const struct scope *scope);

static void read_children(struct reader *reader, const struct scope *outer, const char *property)
{
    const struct fc_json_value *list = fc_json_get(outer->node, property);
    for (size_t i = 0; i < fc_dsp_item_count(list); i++) {
        const struct fc_json_value *node = fc_dsp_item(list, i);
        if (fc_dsp_has_type(node, "Catalog")) {
            const struct fc_json_value *participant = fc_dsp_member(node, "participantId");
            const struct scope scope = {outer, node, participant ? participant : outer->participant,
                                        connector_of_catalogue(node, outer->connector)};
            read_catalogue(reader, &scope);
            reader->scope = outer;
        } else {
            put_dataset(reader, node);
        }
    }
}

static void read_catalogue(struct reader *reader, const struct scope *scope)
{
    reader->scope = scope;
    read_children(reader, scope, FC_DCAT "dataset");
    read_children(reader, scope, FC_DCAT "catalog");
}

/* -- the response ------------------------------------------------------------------------------ */

static enum fc_err load_context(void *ctx, struct fc_span address, struct fc_buf *text)
{
    const struct fc_catalogue *catalogue = ctx;
    return fc_contexts_find(&catalogue->contexts, address, text);
}

/* Copies a warning of the JSON-LD processor to the catalogue's diagnostics (`odds`). The codes from
 * FC_LD_PREFIX on are not reported, except for a key that a missing context may define. */
static enum fc_err report_diagnostic(void *ctx, const struct fc_ld_odd *warning)
{
    struct fc_catalogue *catalogue = ctx;
    if (warning->code == FC_LD_LOADING_CONTEXT)
        (void)fc_rdf_diagnostics_add(&catalogue->odds, FC_RDF_DIAGNOSTIC_CONTEXT, warning->name,
                                     fc_span("", 0));
    else if (warning->code == FC_LD_KEY && fc_catalogue_lacks_context(catalogue))
        (void)fc_rdf_diagnostics_add(&catalogue->odds, FC_RDF_DIAGNOSTIC_KEY, warning->name,
                                     fc_span("", 0));
    else if (warning->code < FC_LD_PREFIX)
        (void)fc_rdf_diagnostics_add(&catalogue->odds, FC_RDF_DIAGNOSTIC_PLACE, warning->name,
                                     fc_span_str(warning->text));
    return FC_OK;
}

/* Expands the response as JSON-LD, then compacts it with an empty context, so that all names are
 * full IRIs. The caller frees `*value`. */
static enum fc_err expand(struct fc_catalogue *catalogue, struct fc_span response,
                          struct fc_json_value **value, struct fc_error *error)
{
    const struct fc_ld_options options = {
        .ctx = catalogue, .load = load_context, .odd = report_diagnostic};
    const struct fc_ld_items *items;
    struct fc_ld *ld;
    struct fc_buf text = {};
    enum fc_err err = fc_ld_create(&options, &ld);
    if (err == FC_OK)
        err = fc_ld_expand(ld, response, nullptr, &items);
    if (err == FC_OK)
        err = fc_ld_compact(ld, items, fc_span_str("{}"), &text);
    if (err == FC_E_FORMAT || err == FC_E_BOUND) {
        (void)fc_error_set(error, err, "%s", fc_ld_fault(ld)->text);
        error->line = fc_ld_fault(ld)->line;
    }
    if (err == FC_OK)
        err = fc_json_parse(fc_buf_span(&text), value, nullptr);
    fc_ld_destroy(ld);
    fc_buf_finish(&text);
    return err;
}

static enum fc_err add_datasets(struct fc_catalogue *catalogue, const char *name,
                                struct fc_span datasets, struct fc_error *error)
{
    static const char before[] = "{\"@graph\":[", after[] = "]}";
    struct fc_error found = {};
    struct fc_buf text = {};
    fc_buf_append(&text, before, sizeof before - 1);
    fc_buf_append(&text, datasets.data, datasets.len);
    fc_buf_append(&text, after, sizeof after - 1);
    enum fc_err err = fc_buf_check(&text);
    if (err == FC_OK)
        err =
            fc_catalogue_add(catalogue, name, FC_RDF_JSON_LD, fc_buf_span(&text), nullptr, &found);
    if (err != FC_OK && found.text[0])
        (void)fc_error_set(error, err, "%s", found.text);
    fc_buf_finish(&text);
    return err;
}

/* Expands a response, rewrites its datasets and adds them to the catalogue. In `reader`, the caller
 * sets only `catalogue`, `from_file` and `base`. If `connector` is empty, the response's first
 * service supplies it. */
static enum fc_err read_response(struct reader reader, const char *name, struct fc_span connector,
                                 struct fc_span response, struct fc_error *error)
{
    struct fc_catalogue *catalogue = reader.catalogue;
    struct fc_json_value *value = nullptr;
    reader.err = catalogue->rdf ? FC_OK : fc_rdf_create(&catalogue->rdf);
    catalogue->odds.file = name;
    if (reader.err != FC_OK)
        return reader.err;
    const struct fc_lost_keys_mark before = fc_lost_keys_mark(catalogue);
    reader.err = expand(catalogue, response, &value, error);
    if (reader.err == FC_OK && !fc_dsp_has_type(value, "Catalog")) {
        reader.err =
            fc_error_set(error, FC_E_FORMAT, "the response is not a Dataspace Protocol catalogue");
    }
    if (reader.err == FC_OK) {
        const struct scope scope = {nullptr, value, fc_dsp_member(value, "participantId"),
                                    connector.len > 0 ? connector
                                                      : connector_of_catalogue(value, connector)};
        read_catalogue(&reader, &scope);
    }
    if (reader.err == FC_OK)
        reader.err = add_datasets(catalogue, name, fc_buf_span(&reader.datasets), error);
    if (reader.err == FC_OK)
        reader.err = fc_lost_keys_check(catalogue, &before, error);
    fc_buf_finish(&reader.datasets);
    fc_json_free(value);
    return reader.err;
}

enum fc_err fc_dsp_to_dcat_read(struct fc_catalogue *catalogue, const char *name,
                                const char *connector, struct fc_span response,
                                struct fc_error *error)
{
    const struct reader reader = {.catalogue = catalogue};
    return read_response(reader, name, fc_span_str(connector), response, error);
}

/* -- saved responses --------------------------------------------------------------------------- */

/* Any DCAT catalogue may declare the protocol's prefix, so only its context documents count. */
static bool names_protocol_context(struct fc_span context)
{
    return fc_span_contains(context, "w3id.org/dspace/2025/1/context.json") ||
           fc_span_contains(context, "w3id.org/dspace/2024/1/context.json") ||
           fc_span_contains(context, "w3id.org/dspace/v0.8/context.json");
}

bool fc_dsp_to_dcat_detect(struct fc_span text)
{
    struct fc_json_skim skim;
    struct fc_span name, value;
    bool catalogue = false, protocol = false;
    if (!fc_json_skim_open(&skim, text) || !skim.is_object)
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

enum fc_err fc_dsp_to_dcat_read_saved(struct fc_catalogue *catalogue,
                                      const struct fc_catalogue_file *file, struct fc_error *error)
{
    const struct reader reader = {.catalogue = catalogue, .from_file = true, .base = file->base};
    const enum fc_err err = read_response(reader, file->name, fc_span_str(""), file->bytes, error);
    if (err == FC_OK && catalogue->strict && fc_rdf_diagnostics_any(&catalogue->odds))
        return FC_E_FORMAT;
    return err;
}
