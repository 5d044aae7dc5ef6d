/* The places that an entry covers, their bounding box, and where its data is stored. */
#include "store/model/codes/gazetteer.h"
#include "store/model/description/describer.h"
#include "store/model/document/country.h"
#include "store/model/document/text.h"
#include "store/util/ascii.h"

struct extent {
    struct fc_bbox box;
    bool known;
};

static double smaller(double a, double b)
{
    return a < b ? a : b;
}

static double larger(double a, double b)
{
    return a > b ? a : b;
}

/* False: the text is not a geometry. */
static bool extend(struct extent *extent, const char *text)
{
    struct fc_bbox box;
    if (!text || !fc_bbox_parse(fc_span_str(text), &box))
        return false;
    if (extent->known) {
        const struct fc_bbox *old = &extent->box;
        bool one_crosses = (box.west > box.east) != (old->west > old->east);
        box = (struct fc_bbox){
            one_crosses ? -180 : smaller(box.west, old->west), smaller(box.south, old->south),
            one_crosses ? 180 : larger(box.east, old->east), larger(box.north, old->north)};
    }
    *extent = (struct extent){box, true};
    return true;
}

static bool extend_by_point(struct fc_describer *d, struct extent *extent, const char *longitude,
                            const char *latitude)
{
    return longitude && latitude &&
           extend(extent, fc_desc_printf(d, "POINT(%s %s)", longitude, latitude));
}

/* DCAT-US, as ArcGIS writes it: "west,south,east,north". */
static bool extend_by_corners(struct fc_describer *d, struct extent *extent, const char *text)
{
    const char *parts[4];
    if (!text || text[strspn(text, "-.0123456789, ")] != '\0')
        return false;
    for (size_t i = 0; i < 4; i++) {
        size_t len = strcspn(text, ",");
        parts[i] = fc_desc_copy(d, text, len);
        if (!parts[i] || (text[len] == '\0') != (i == 3))
            return false;
        text += len + 1;
    }
    return extend(extent, fc_desc_printf(d, "%s %s %s %s", parts[1], parts[0], parts[3], parts[2]));
}

static bool is_number(const struct fc_desc_object *object)
{
    return object->text && object->text[0] &&
           object->text[strspn(object->text, "-+.0123456789eE")] == '\0';
}

/* NOLINTNEXTLINE(misc-no-recursion): bounded by the levels */
static bool extend_by_node(struct fc_describer *d, struct extent *extent,
                           const struct fc_desc_node *node, unsigned levels)
{
    struct fc_desc_objects objects = fc_desc_all(d, node, FC_PROP_GEOMETRY);
    bool found = extend_by_point(d, extent, fc_desc_first(d, node, FC_PROP_LONGITUDE),
                                 fc_desc_first(d, node, FC_PROP_LATITUDE));
    for (uint32_t i = 0; i < objects.count; i++) {
        struct fc_desc_object *object = &objects.items[i];
        object->taken = true;
        if (object->node) {
            found = (levels > 0 && extend_by_node(d, extent, object->node, levels - 1)) || found;
        } else if (!is_number(object)) {
            found = extend(extent, object->text) || found;
        } else if (object->position > 0 && objects.count % 2 == 0 &&
                   i % 2 == 1) { /* GeoJSON's arrays */
            found = extend_by_point(d, extent, object[-1].text, object->text) || found;
        }
    }
    const char *centroid = fc_desc_first(d, node, FC_PROP_CENTROID);
    return found || extend(extent, centroid);
}

/* Puts the code of a country before its labels, and names a known city that has no label. */
static void add_country(struct fc_describer *d, struct fc_desc_value *place)
{
    struct fc_gazetteer_place known =
        place->iri ? fc_gazetteer_find(place->iri) : (struct fc_gazetteer_place){0};
    if (known.name) {
        struct fc_desc_text *name = place->labels.count == 0 ? fc_desc_take(d, sizeof *name) : NULL;
        if (name) {
            *name = (struct fc_desc_text){known.name, NULL};
            place->labels = (struct fc_desc_texts){name, 1};
        }
        return;
    }
    const char *code = known.is_country ? known.country : NULL;
    if (!code && place->iri)
        code = fc_country_find(fc_span_str(place->iri));
    /* With an IRI of another kind, Luxembourg may be the city. */
    bool by_label =
        !place->iri || strstr(place->iri, "geonames.org") || strstr(place->iri, "ountr");
    if (!code && by_label && place->labels.count > 0)
        code = fc_country_find(fc_span_str(place->labels.items[0].text));
    struct fc_desc_list labels = {0};
    if (code) {
        fc_desc_append(d, &labels, &(struct fc_desc_text){code, NULL}, sizeof(struct fc_desc_text));
        for (uint32_t i = 0; i < place->labels.count; i++)
            fc_desc_append(d, &labels, &place->labels.items[i], sizeof(struct fc_desc_text));
        d->budget -= place->labels.count;
        place->labels = fc_desc_texts_of(d, &labels);
    }
}

static void describe_coverage(struct fc_describer *d)
{
    struct fc_desc_objects objects = fc_desc_all(d, d->main, FC_PROP_PLACE);
    struct fc_desc_list places = {0};
    struct extent extent = {0};
    for (uint32_t i = 0; i < objects.count && d->budget > 0; i++) {
        struct fc_desc_object *object = &objects.items[i];
        const struct fc_desc_node *node = fc_desc_node_of(d, object);
        struct fc_desc_value place;
        if (!node &&
            (extend_by_corners(d, &extent, object->text) || extend(&extent, object->text))) {
            object->taken = true;
            continue;
        }
        bool drawn = node && extend_by_node(d, &extent, node, 2);
        if (!fc_desc_value(d, object, FC_DESC_NO_CODES, &place))
            continue;
        add_country(d, &place);
        /* The IRI that a portal gives to a mere geometry names no place. */
        if (place.labels.count > 0 || !drawn)
            fc_desc_append(d, &places, &place, sizeof place);
    }
    if (!extent.known)
        extend_by_node(d, &extent, d->main, 2);
    struct fc_bbox *box = extent.known ? fc_desc_take(d, sizeof *box) : NULL;
    if (box)
        *box = extent.box;
    d->about->bbox = box;
    d->about->places = fc_desc_values_of(d, &places);
}

static const char *location_of(struct fc_describer *d, struct fc_desc_object *object)
{
    const struct fc_desc_node *node = fc_desc_node_of(d, object);
    const char *text = node ? fc_desc_country(d, node) : fc_desc_scalar(d, object);
    for (const enum fc_property *p = FC_PROPS(FC_PROP_COUNTRY, FC_PROP_LOCALITY, FC_PROP_TITLE);
         !text && *p; p++) {
        text = fc_desc_first(d, node, *p);
    }
    const char *code = text ? fc_country_find(fc_span_str(text)) : NULL;
    if (code || (!node && object->node))
        return code; /* a reference that names no country says nothing */
    return text;
}

static bool add_locations(struct fc_describer *d, struct fc_desc_node *node, void *ctx)
{
    struct fc_desc_list *list = ctx;
    uint32_t before = list->count;
    for (const enum fc_property *p = FC_PROPS(FC_PROP_HOSTING, FC_PROP_LOCATION, FC_PROP_COUNTRY);
         *p && list->count == before; p++) {
        struct fc_desc_objects objects = fc_desc_all(d, node, *p);
        for (uint32_t i = 0; i < objects.count; i++)
            fc_desc_add_string(d, list, location_of(d, &objects.items[i]));
    }
    return list->count > before;
}

void fc_describe_places(struct fc_describer *d)
{
    struct fc_desc_list hosting = {0};
    describe_coverage(d);
    if (fc_document_is_offer(fc_span_str(d->about->kind))) {
        fc_desc_search_resources(
            d, &(struct fc_desc_search){FC_PROPS(FC_PROP_HOSTED_ON, FC_PROP_PART, FC_PROP_SERVICE),
                                        add_locations, &hosting, 3, true});
        d->about->hosting = fc_desc_strings_of(d, &hosting);
    }
}
