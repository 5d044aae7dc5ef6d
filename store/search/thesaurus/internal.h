/* The tables of a loaded thesaurus. */
#ifndef FC_STORE_SEARCH_THESAURUS_INTERNAL_H
#define FC_STORE_SEARCH_THESAURUS_INTERNAL_H

#include "store/search/thesaurus/thesaurus.h"

/* A label: one name of a concept in one language. */
struct fc_label_row {
    uint32_t text;         /* an offset in `texts` */
    uint32_t concept;      /* an index in `concepts` */
    uint8_t len, language; /* the text's bytes; a stemmer language or FC_LABEL_UNTAGGED */
    /* Whether it is a preferred name (skos:prefLabel), and whether it is an acronym, which a query
     * must spell exactly. */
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
    struct fc_hash_table keys;  /* hash of a label's stems and language -> index in `labels` */
    struct fc_hash_table words; /* hash of a folded word -> bit mask of its languages */
    struct fc_thesaurus_counts counts;
    /* State while the thesaurus is built: the vocabulary of the concept that is being added, and
     * whether that concept has a row yet. It gets one with its first label. */
    uint32_t next_scheme;
    bool concept_open;
};

#endif
