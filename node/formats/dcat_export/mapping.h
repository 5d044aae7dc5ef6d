/* Mapping of an entry's description to DCAT-AP, for entries in other vocabularies. */
#ifndef FC_NODE_FORMATS_DCAT_EXPORT_MAPPING_H
#define FC_NODE_FORMATS_DCAT_EXPORT_MAPPING_H

#include "store/model/description/description.h"
#include "store/rdf/graph/rdf.h"

/* Adds statements about `key` for the description `about`, and leaves out values that RDF cannot
 * express. Fails only with FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_dcat_map(struct fc_rdf *rdf, const char *key,
                                    const struct fc_description *about);

/* Like fc_dcat_map, but adds only the name and description that the entry's own sorted graph,
 * `own`, lacks because no context defines their properties. */
FC_MUST_USE enum fc_err fc_dcat_map_missing(struct fc_rdf *rdf, const char *key,
                                            const struct fc_description *about,
                                            const struct fc_rdf *own);

#endif
