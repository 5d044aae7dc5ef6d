/* Maps entries in other vocabularies, such as Gaia-X's, to DCAT-AP. The input is an entry's
 * description (struct fc_description): its title, publisher, files and so on, in a form that is the
 * same for all vocabularies. */
#ifndef FC_NODE_FORMATS_DCAT_EXPORT_MAPPING_H
#define FC_NODE_FORMATS_DCAT_EXPORT_MAPPING_H

#include "store/model/description/description.h"
#include "store/rdf/graph/rdf.h"

/* Adds statements about `key` for the description `about`, and leaves out values that RDF cannot
 * express. Fails only with FC_E_NOMEM. */
enum fc_err fc_dcat_map(struct fc_rdf *rdf, const char *key, const struct fc_description *about);

/* What an entry that is already DCAT does not state, as happens if no JSON-LD context defines the
 * property. */
struct fc_dcat_missing {
    bool is_agent;
    bool name; /* an agent's foaf:name, or any other entry's dct:title */
    bool description;
};

/* `own` is the sorted graph of the entry's own statements. */
struct fc_dcat_missing fc_dcat_find_missing(const struct fc_rdf *own, fc_rdf_id entry);

/* Takes the missing texts from `about`, and adds them to `rdf`. */
enum fc_err fc_dcat_map_missing(struct fc_rdf *rdf, const char *key,
                                const struct fc_description *about, struct fc_dcat_missing missing);

#endif
