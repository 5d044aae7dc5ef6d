/* Conversion of schema.org datasets to DCAT, within a catalogue's graph. Properties are recognised
 * by their meaning in store/model/vocabulary. Those that DCAT has no counterpart for stay as they
 * are, and so do datasets that already have a DCAT class. */
#ifndef FC_NODE_FORMATS_CONVERT_SCHEMA_ORG_H
#define FC_NODE_FORMATS_CONVERT_SCHEMA_ORG_H

#include "node/formats/dcat_import/catalogue.h"

/* Call after the last page, before fc_catalogue_close. May return FC_E_BOUND or FC_E_NOMEM. */
enum fc_err fc_schema_org_to_dcat(struct fc_catalogue *catalogue);

/* Whether a statement makes its subject a schema.org dataset. */
bool fc_schema_org_is_dataset(const struct fc_rdf *rdf, const struct fc_rdf_triple *triple);

#endif
