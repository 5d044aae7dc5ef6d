/* The tables of a loaded thesaurus. */
#ifndef FC_STORE_SEARCH_THESAURUS_INTERNAL_H
#define FC_STORE_SEARCH_THESAURUS_INTERNAL_H

#include "store/search/thesaurus/thesaurus.h"

struct fc_label_row {
    uint32_t text; /* an offset in `texts` */
    uint32_t concept;
    uint8_t len, language;
    bool preferred, acronym;
};

struct fc_concept_row {
    uint32_t first;  /* the index of its first label; the others follow it */
    uint32_t scheme; /* the hash of its vocabulary's name */
};

struct fc_thesaurus {
    struct fc_buf texts; /* of all labels, concatenated */
    struct fc_label_row *labels;
    struct fc_concept_row *concepts;
    size_t label_cap, concept_cap;
    struct fc_hash_table keys;  /* lookup key and language -> label */
    struct fc_hash_table words; /* folded word -> languages */
    struct fc_thesaurus_counts counts;
    uint32_t next_scheme; /* for the concept that is being added */
    bool concept_open;    /* that concept has a label, and therefore a row */
};

#endif
