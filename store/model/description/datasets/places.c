/* The places that an entry covers. A document may name a place (by IRI or label), give its
 * geometry, or both. Names go into the description's `places`. Geometries become `areas`: one
 * bounding box for each polygon, line or point. */
#include "store/model/codes/gazetteer.h"
#include "store/model/description/describer.h"
#include "store/model/document/country.h"
#include "store/model/document/text.h"
#include "store/util/ascii.h"

enum { GEOMETRY_LEVELS = 2 }; /* how deeply a geometry may be nested within a place */

/* Adds a box for each part of a geometry. Like add_point, add_corners and add_coordinates, it
 * returns false if the input is not a geometry. */
static bool add_geometry(struct fc_describer *describer, struct fc_desc_list *areas,
                         const char *text)
{
    /* Most geometries have one part. One with more is parsed again, once their number is known. */
    struct fc_bbox single;
    const size_t count = text ? fc_bbox_parts(fc_span_str(text), &single, 1) : 0;
    struct fc_bbox *parts = count > 1 ? fc_desc_alloc(describer, count * sizeof *parts) : &single;
    if (count > 1 && parts)
        (void)fc_bbox_parts(fc_span_str(text), parts, count);
    for (size_t i = 0; parts && i < count; i++)
        fc_desc_append(describer, areas, &parts[i], sizeof *parts);
    describer->budget -= (int64_t)count;
    return count > 0;
}

static bool add_point(struct fc_describer *describer, struct fc_desc_list *areas,
                      const char *longitude, const char *latitude)
{
    return longitude && latitude &&
           add_geometry(describer, areas,
                        fc_desc_printf(describer, "POINT(%s %s)", longitude, latitude));
}

/* Adds a DCAT-US box as ArcGIS writes it: "west,south,east,north". */
static bool add_corners(struct fc_describer *describer, struct fc_desc_list *areas,
                        const char *text)
{
    const char *parts[4];
    if (!text || text[strspn(text, "-.0123456789, ")] != '\0')
        return false;
    for (size_t i = 0; i < 4; i++) {
        size_t len = strcspn(text, ",");
        parts[i] = fc_desc_copy(describer, text, len);
        const char terminator = i < 3 ? ',' : '\0';
        if (!parts[i] || text[len] != terminator)
            return false;
        text += len + 1;
    }
    /* Rewrite it as a schema.org box: "south west north east". */
    return add_geometry(
        describer, areas,
        fc_desc_printf(describer, "%s %s %s %s", parts[1], parts[0], parts[3], parts[2]));
}

static bool is_number(const struct fc_desc_object *object)
{
    return object->text && object->text[0] &&
           object->text[strspn(object->text, "-+.0123456789eE")] == '\0';
}

/* Adds GeoJSON coordinates that were written as JSON arrays, not within a string. Reading the
 * document has flattened them to x, y, x, y and so on. They are rewritten as "BOX(x y,x y,...)" for
 * fc_bbox_parts, which takes two positions as corners, and splits a longer list wherever a ring
 * closes. */
static bool add_coordinates(struct fc_describer *describer, struct fc_desc_list *areas,
                            struct fc_desc_objects numbers)
{
    struct fc_desc_list positions = {};
    for (uint32_t i = 0; numbers.count % 2 == 0 && i < numbers.count; i += 2) {
        const struct fc_desc_object *pair = &numbers.items[i];
        if (pair->position > 0) /* only ordered numbers can be paired */
            fc_desc_add_string(describer, &positions,
                               fc_desc_printf(describer, "%s %s", pair[0].text, pair[1].text));
    }
    const char *list =
        fc_desc_join(describer, (struct fc_desc_strings){positions.items, positions.count}, ",");
    return list && add_geometry(describer, areas, fc_desc_printf(describer, "BOX(%s)", list));
}

/* Whether `box` is a single box that encloses several `parts`. A place often states both, and the
 * parts are more precise. */
static bool is_box_around(const struct fc_desc_list *box, const struct fc_desc_list *parts)
{
    const double tolerance_degrees = 0.1;
    if (box->count != 1 || parts->count < 2)
        return false;
    const struct fc_bbox *outer = box->items, inner = fc_bbox_around(parts->items, parts->count);
    return outer->south <= inner.south + tolerance_degrees &&
           outer->north >= inner.north - tolerance_degrees &&
           outer->west <= inner.west + tolerance_degrees &&
           outer->east >= inner.east - tolerance_degrees;
}

static void add_areas(struct fc_describer *describer, struct fc_desc_list *areas,
                      const struct fc_desc_list *more)
{
    const struct fc_bbox *boxes = more->items;
    for (uint32_t i = 0; i < more->count; i++)
        fc_desc_append(describer, areas, &boxes[i], sizeof *boxes);
}

/* Adds the areas of a node, and returns whether it has any. A node may state its geometry under
 * several synonymous properties, such as dcat:bbox and locn:geometry. Each round of the outer loop
 * reads the objects of one synonym, so that a box that only encloses the parts of another can be
 * dropped. The centroid is the last resort. */
/* NOLINTNEXTLINE(misc-no-recursion): bounded by the levels */
static bool add_node_geometry(struct fc_describer *describer, struct fc_desc_list *areas,
                              const struct fc_desc_node *node, unsigned levels)
{
    struct fc_desc_objects objects = fc_desc_objects_of(describer, node, FC_PROP_GEOMETRY);
    struct fc_desc_list kept = {};
    for (uint32_t i = 0, end; i < objects.count && describer->budget > 0; i = end) {
        struct fc_desc_list found = {};
        uint32_t numbers = 0;
        for (end = i; end < objects.count &&
                      objects.items[end].synonym_rank == objects.items[i].synonym_rank;
             end++) {
            struct fc_desc_object *object = &objects.items[end];
            object->is_used = true;
            if (is_number(object))
                numbers++;
            else if (!object->node)
                add_geometry(describer, &found, object->text);
            else if (levels > 0)
                add_node_geometry(describer, &found, object->node, levels - 1);
        }
        /* If all the property's values are numbers, they are the coordinates of one geometry. */
        if (numbers == end - i)
            add_coordinates(describer, &found,
                            (struct fc_desc_objects){objects.items + i, numbers});

        /* If either the earlier areas or the new ones are just a box around the others, keep only
         * the others. */
        if (is_box_around(&kept, &found))
            kept.count = 0;
        if (!is_box_around(&found, &kept))
            add_areas(describer, &kept, &found);
    }
    add_areas(describer, areas, &kept);

    const bool has_point =
        add_point(describer, areas, fc_desc_first_scalar(describer, node, FC_PROP_LONGITUDE),
                  fc_desc_first_scalar(describer, node, FC_PROP_LATITUDE));
    const char *centroid = fc_desc_first_scalar(describer, node, FC_PROP_CENTROID);
    return kept.count > 0 || has_point || add_geometry(describer, areas, centroid);
}

static int compare_areas(const void *a, const void *b)
{
    return memcmp(a, b, sizeof(struct fc_bbox));
}

/* Adds a label that the document leaves implicit. A city that the gazetteer knows by its IRI gets
 * its name, if it has no label. A country gets its code, such as "DE", in front of its other
 * labels. */
static void complete_labels(struct fc_describer *describer, struct fc_desc_value *place)
{
    struct fc_gazetteer_place known =
        place->iri ? fc_gazetteer_find(place->iri) : (struct fc_gazetteer_place){};
    if (known.name) {
        struct fc_desc_text *name =
            place->labels.count == 0 ? fc_desc_alloc(describer, sizeof *name) : nullptr;
        if (name) {
            *name = (struct fc_desc_text){known.name, nullptr};
            place->labels = (struct fc_desc_texts){name, 1};
        }
        return;
    }

    const char *country = known.is_country ? known.country : nullptr;
    if (!country && place->iri)
        country = fc_country_find(fc_span_str(place->iri));
    /* Trust the label only without an IRI, or with one from GeoNames or a list of countries
     * ("ountr" matches both "Country" and "countries"). With any other, Luxembourg may be the
     * city. */
    bool trust_label =
        !place->iri || strstr(place->iri, "geonames.org") || strstr(place->iri, "ountr");
    if (!country && trust_label && place->labels.count > 0)
        country = fc_country_find(fc_span_str(place->labels.items[0].text));

    struct fc_desc_list labels = {};
    if (country) {
        fc_desc_append(describer, &labels, &(struct fc_desc_text){country, nullptr},
                       sizeof(struct fc_desc_text));
        for (uint32_t i = 0; i < place->labels.count; i++)
            fc_desc_append(describer, &labels, &place->labels.items[i],
                           sizeof(struct fc_desc_text));
        describer->budget -= place->labels.count;
        place->labels = fc_desc_dedup_texts(describer, &labels);
    }
}

/* Reads one stated place. A text that is a geometry only adds to `areas`. Anything else may add a
 * name to `places`, and a node may add its geometries too. */
static void add_place(struct fc_describer *describer, struct fc_desc_object *object,
                      struct fc_desc_list *places, struct fc_desc_list *areas)
{
    const struct fc_desc_node *node = fc_desc_node_of(describer, object);
    struct fc_desc_value place;
    if (!node && (add_corners(describer, areas, object->text) ||
                  add_geometry(describer, areas, object->text))) {
        object->is_used = true;
        return;
    }
    bool has_geometry = node && add_node_geometry(describer, areas, node, GEOMETRY_LEVELS);
    if (!fc_desc_value(describer, object, FC_DESC_NO_CODES, &place))
        return;
    complete_labels(describer, &place);
    /* The IRI that a portal gives to a mere geometry names no place. */
    if (place.labels.count > 0 || !has_geometry)
        fc_desc_append(describer, places, &place, sizeof place);
}

/* Gaia-X's scope is an address, or prose that only sometimes is a country's name. */
static bool scope_is_place(const struct fc_desc_object *scope)
{
    return scope->node || (scope->text && fc_country_of_site(fc_span_str(scope->text)));
}

void fc_describe_places(struct fc_describer *describer)
{
    const struct fc_desc_objects objects =
        fc_desc_objects_of(describer, describer->subject, FC_PROP_PLACE);
    const struct fc_desc_objects scopes =
        fc_desc_objects_of(describer, describer->subject, FC_PROP_SCOPE);
    struct fc_desc_list places = {};
    struct fc_desc_list areas = {};
    for (uint32_t i = 0; i < objects.count && describer->budget > 0; i++)
        add_place(describer, &objects.items[i], &places, &areas);
    for (uint32_t i = 0; i < scopes.count && describer->budget > 0; i++)
        if (scope_is_place(&scopes.items[i]))
            add_place(describer, &scopes.items[i], &places, &areas);
    if (areas.count == 0)
        add_node_geometry(describer, &areas, describer->subject, GEOMETRY_LEVELS);

    fc_desc_dedup(describer, &areas, sizeof(struct fc_bbox), compare_areas);
    struct fc_bbox *box = areas.count > 0 ? fc_desc_alloc(describer, sizeof *box) : nullptr;
    if (box)
        *box = fc_bbox_around(areas.items, areas.count);
    describer->result->areas = areas.items;
    describer->result->area_count = areas.count;
    describer->result->bbox = box;
    describer->result->places = fc_desc_dedup_values(describer, &places);
}
