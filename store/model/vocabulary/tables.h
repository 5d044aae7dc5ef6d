/* The list of vocabularies. To add one, write its table and name it here. */
#ifndef FC_STORE_MODEL_VOCABULARY_TABLES_H
#define FC_STORE_MODEL_VOCABULARY_TABLES_H

#include "store/model/vocabulary/vocabulary.h"

/* In order of preference. Where namespaces overlap, the more specific one comes first. */
/* clang-format off */
#define FC_VOCABULARIES(X) \
    X(simpl) \
    X(gaia_x) \
    X(dcat) \
    X(dcat_profiles) \
    X(dublin_core) \
    X(schema_org) \
    X(croissant) \
    X(credentials) \
    X(tm_forum) \
    X(odrl) \
    X(foaf) \
    X(vcard) \
    X(skos) \
    X(rdf) \
    X(adms) \
    X(locations) \
    X(time) \
    X(provenance) \
    X(checksums) \
    X(ocean) \
    X(envited_x) \
    X(fallback)

/* clang-format on */

#define FC_VOCABULARY_DECLARE(name) extern const struct fc_vocabulary fc_vocabulary_##name;
FC_VOCABULARIES(FC_VOCABULARY_DECLARE)
#undef FC_VOCABULARY_DECLARE

#endif
