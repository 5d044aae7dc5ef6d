/* Record linkage for entries without an IRI: pairs the entries of a catalogue with those of its
 * previous import by their traits, so that they keep their keys when they are edited. */
#ifndef FC_NODE_FORMATS_DCAT_IMPORT_RECORD_LINKAGE_H
#define FC_NODE_FORMATS_DCAT_IMPORT_RECORD_LINKAGE_H

#include "store/rdf/graph/rdf.h"

enum fc_dcat_trait {
    FC_TRAIT_KEY,
    FC_TRAIT_CONTENT,
    FC_TRAIT_IDENTIFIER,
    FC_TRAIT_TITLE,
    FC_TRAIT_DESCRIPTION,
    FC_TRAIT_PUBLISHER,
    FC_TRAIT_PAGE,
    FC_TRAIT_FILES, /* all download, access and endpoint URLs */
    /* The URLs with the lowest and the highest hash. One of them likely survives a change to the
     * list. */
    FC_TRAIT_FIRST_FILE,
    FC_TRAIT_LAST_FILE,
    FC_TRAITS,
};

#define FC_TRAITS_UNPAIRED SIZE_MAX

struct fc_dcat_traits {
    uint64_t hashes[FC_TRAITS]; /* a hash of each trait; 0 if the entry does not have it */
    size_t partner;             /* index in the other list, or FC_TRAITS_UNPAIRED */
};

struct fc_dcat_traits_list {
    struct fc_dcat_traits *list;
    size_t count;
};

/* Reads the traits of an entry in a sorted graph. */
struct fc_dcat_traits fc_dcat_traits_of(const struct fc_rdf *rdf, fc_rdf_id entry);

/* Sets the partners in both lists. Traits that several entries share pair none of them. Unless
 * `now` is the complete catalogue (`is_complete`), an entry that is missing from it may still
 * exist, so a title alone is not enough. Identical entries are paired in the order of the lists.
 * May return FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_dcat_traits_pair(struct fc_dcat_traits_list before,
                                            struct fc_dcat_traits_list now, bool is_complete);

#endif
