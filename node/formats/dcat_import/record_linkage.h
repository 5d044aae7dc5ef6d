/* Record linkage for entries without an IRI: pairs the entries of a catalogue with those of its
 * previous import by their traits, so that they keep their keys when they are edited. */
#ifndef FC_NODE_FORMATS_DCAT_IMPORT_RECORD_LINKAGE_H
#define FC_NODE_FORMATS_DCAT_IMPORT_RECORD_LINKAGE_H

#include "store/rdf/graph/rdf.h"

/* A trait is a feature by which an entry can be recognised. */
enum fc_dcat_trait {
    FC_TRAIT_KEY,     /* the IRI that was generated for it */
    FC_TRAIT_CONTENT, /* all its statements */
    FC_TRAIT_IDENTIFIER,
    FC_TRAIT_TITLE,
    FC_TRAIT_DESCRIPTION,
    FC_TRAIT_PUBLISHER,
    FC_TRAIT_PAGE,  /* its landing page */
    FC_TRAIT_FILES, /* all download, access and endpoint URLs */
    /* The URLs with the lowest and the highest hash. One of them likely survives a change to the
     * list. */
    FC_TRAIT_FIRST_FILE,
    FC_TRAIT_LAST_FILE,
    FC_TRAITS,
};

static constexpr size_t FC_TRAITS_UNPAIRED = SIZE_MAX;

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

/* Pairs the entries of the previous import, `before`, with those of the current one, `now`, and
 * sets `partner` in both lists. A match must be unambiguous, except that identical entries are
 * paired in the order of the lists.
 *
 * `is_complete` says that `now` is the whole catalogue. If it is not, an old entry may still exist
 * on another page, so weak evidence such as a title alone is not accepted. May return
 * FC_E_NOMEM. */
enum fc_err fc_dcat_traits_pair(struct fc_dcat_traits_list before, struct fc_dcat_traits_list now,
                                bool is_complete);

#endif
