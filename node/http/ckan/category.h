/* The categories that CKAN sorts packages into. Participants appear as organisations, themes as
 * groups, and keywords as tags. */
#ifndef FC_NODE_HTTP_CKAN_CATEGORY_H
#define FC_NODE_HTTP_CKAN_CATEGORY_H

#include "node/http/ckan/id.h"
#include "store/util/json/json.h"

struct fc_ckan_organization {
    struct fc_hash participant;
    /* `id` is a UUID, and `name` is the slug by which URLs name the organisation. */
    char id[FC_CKAN_ID_BYTES], name[FC_CKAN_NAME_BYTES];
    struct fc_span title, country, url; /* borrowed from the ledger */
};

/* Describes a participant as an organisation. For an unknown one, the spans are empty. */
void fc_ckan_organization(const struct fc_ledger *ledger, const struct fc_hash *participant,
                          struct fc_ckan_organization *out);

/* These three write the members of an object that the caller has opened. */
void fc_ckan_organization_write(struct fc_json *json,
                                const struct fc_ckan_organization *organization);
void fc_ckan_group_write(struct fc_json *json, const char *name, const char *title);
void fc_ckan_tag_write(struct fc_json *json, const char *name);

/* The fields that packages are filtered and counted by. */
enum fc_ckan_facet {
    FC_CKAN_ORGANIZATION,
    FC_CKAN_TAGS,
    FC_CKAN_GROUPS,
    FC_CKAN_FORMAT,
    FC_CKAN_LICENSE,
    FC_CKAN_FACETS,
};

/* Returns the facet with this field name, or FC_CKAN_FACETS if there is none. */
enum fc_ckan_facet fc_ckan_facet_find(const char *field);

/* Derives a CKAN group from a theme, which is given as the search index stores it. Writes the
 * group's slug to `name`. Returns the group's title: the theme's English name, a static string, if
 * one is known, and otherwise `theme` itself. */
const char *fc_ckan_group_name(const char *theme, char name[FC_CKAN_NAME_BYTES]);

#endif
