/* Reads the town and the coordinates of a site. */
#include <math.h>

#include "store/model/description/describer.h"
#include "store/util/ascii.h"
#include "store/util/decimal.h"

enum { TOWN_BYTES = 80 };

static struct fc_desc_object *find_member(const struct fc_desc_node *node, const char *name)
{
    for (uint32_t i = 0; node && i < node->objects.count; i++)
        if (strcmp(node->objects.items[i].name->local, name) == 0)
            return &node->objects.items[i];
    return nullptr;
}

static bool read_number(struct fc_describer *describer, struct fc_desc_object *object, double *out)
{
    const char *text = object ? fc_desc_scalar(describer, object) : nullptr;
    return text && fc_decimal_read(fc_span_str(text), out);
}

/* Gaia-X writes an angle as degrees, with either minutes and seconds or decimals. */
static bool read_angle(struct fc_describer *describer, struct fc_desc_object *object, double *out)
{
    static const struct {
        const char *name;
        double degrees;
    } parts[] = {{"minutes", 1.0 / 60}, {"seconds", 1.0 / 3600}, {"decimals", 1}};
    const struct fc_desc_node *node = object ? object->node : nullptr;
    if (!find_member(node, "degrees"))
        return read_number(describer, object, out);
    if (!read_number(describer, find_member(node, "degrees"), out))
        return false;
    double fraction = 0, number;
    for (size_t i = 0; i < sizeof parts / sizeof parts[0]; i++)
        if (read_number(describer, find_member(node, parts[i].name), &number))
            fraction += number * parts[i].degrees;
    *out += copysign(fraction, *out);
    return fraction >= 0 && fraction < 1;
}

/* Reads "51.34, 12.37". */
static bool read_pair(const char *text, struct fc_point *out)
{
    struct fc_span rest = fc_span_str(text ? text : "");
    const struct fc_span first = fc_span_take(&rest, ',');
    return fc_decimal_read(fc_ascii_trim(first), &out->latitude) &&
           fc_decimal_read(fc_ascii_trim(rest), &out->longitude);
}

/* Forms leave zeros where nothing was filled in. */
static bool read_point(struct fc_describer *describer, const struct fc_desc_node *node,
                       struct fc_point *out)
{
    if (!fc_desc_has(node, FC_PROP_GEOMETRY) && !fc_desc_has(node, FC_PROP_OTHER) &&
        !fc_desc_has(node, FC_PROP_LATITUDE))
        return false;
    struct fc_desc_object *link = find_member(node, "geo");
    if (!link)
        link = find_member(node, "gps");
    const struct fc_desc_node *holder = link ? fc_desc_node_of(describer, link) : node;
    bool is_read;
    if (holder)
        is_read = read_angle(describer, find_member(holder, "latitude"), &out->latitude) &&
                  read_angle(describer, find_member(holder, "longitude"), &out->longitude);
    else
        is_read = read_pair(fc_desc_scalar(describer, link), out);
    return is_read && fabs(out->latitude) <= 90 && fabs(out->longitude) <= 180 &&
           (out->latitude != 0 || out->longitude != 0);
}

struct fc_desc_site fc_desc_read_site(struct fc_describer *describer,
                                      const struct fc_desc_node *place,
                                      const struct fc_desc_node *holder, struct fc_desc_site site)
{
    const struct fc_desc_objects addresses = fc_desc_objects_of(describer, place, FC_PROP_ADDRESS);
    const struct fc_desc_node *const nodes[] = {
        place, addresses.count == 1 ? fc_desc_node_of(describer, addresses.items) : nullptr,
        holder};
    for (size_t i = 0; i < sizeof nodes / sizeof nodes[0]; i++) {
        if (!site.town && fc_desc_has(nodes[i], FC_PROP_LOCALITY))
            site.town = fc_desc_first_scalar(describer, nodes[i], FC_PROP_LOCALITY);
        site.has_point = site.has_point || read_point(describer, nodes[i], &site.point);
    }
    if (!site.town)
        return site;
    site.town = fc_summary_truncate(describer, site.town, TOWN_BYTES);
    const struct fc_town town = fc_town_find(fc_span_str(site.town ? site.town : ""), site.country);
    /* Of several towns with one name, the largest might put the site where it is not. */
    if (!site.has_point && town.country && (site.country || !town.is_ambiguous)) {
        site.has_point = true;
        site.point = town.point;
    }
    return site;
}
