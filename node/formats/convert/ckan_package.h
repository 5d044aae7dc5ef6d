/* CKAN packages as DCAT-AP datasets. Field names are those of CKAN, of the DCAT, scheming, fluent
 * and spatial extensions, and common variants; a field may also be one of the package's extras. */
#ifndef FC_NODE_FORMATS_CONVERT_CKAN_PACKAGE_H
#define FC_NODE_FORMATS_CONVERT_CKAN_PACKAGE_H

#include "node/formats/convert/converter.h"
#include "node/formats/convert/json_map/json_map.h"

/* Adds a package (CKAN's word for a dataset) to the graph of `map->catalogue`, and lists it in that
 * catalogue's inventory of records. Packages that are not public datasets, or were added before,
 * are left out.
 *
 * `site` is the portal's URL without a trailing slash, or empty if it is unknown. The entry's key
 * is SITE/dataset/ID, as in CKAN's DCAT extension. Without a site, the key is a URN. */
void fc_ckan_package_add(struct fc_json_map *map, struct fc_span site,
                         const struct fc_json_view *package);

/* The part of an action's URL before "/api/"; empty if it is not the URL of an action. */
struct fc_span fc_ckan_site(const char *url);

/* Whether a response comes from DKAN, another portal software that imitates CKAN's API. */
bool fc_ckan_is_dkan(struct fc_span response);

/* Saved responses of the action API, and dumps: an array of packages, or one on each line. */
extern const struct fc_converter fc_ckan_converter;

#endif
