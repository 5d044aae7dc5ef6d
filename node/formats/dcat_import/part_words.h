/* Word lists for the parts into which a large dataset is split (parts.h). They are added to the
 * dataset's entry so that searches find it by the text of its parts. */
#ifndef FC_NODE_FORMATS_DCAT_IMPORT_PART_WORDS_H
#define FC_NODE_FORMATS_DCAT_IMPORT_PART_WORDS_H

#include "store/rdf/graph/rdf.h"
#include "store/util/hash_map.h"

struct fc_part_word {
    struct fc_span language, text; /* original spelling */
};

/* The words collected for one dataset. Set `left`; the rest starts as zero. */
struct fc_part_words {
    struct fc_part_word *list; /* words of the current graph */
    size_t count, cap;
    struct fc_hash_map known; /* set of 8-byte digests of words */
    size_t left;              /* bytes of words that may still be collected */
};

/* Collects the words of titles, descriptions and keywords in a graph, once per language. New words
 * become descriptions of `node` in `to`, in a deterministic order. With `to` NULL they are only
 * marked as known. May return FC_E_NOMEM. */
FC_MUST_USE enum fc_err fc_part_words_collect(struct fc_part_words *words, const struct fc_rdf *rdf,
                                              struct fc_rdf *to, const char *node);

/* Frees the memory, but not the struct itself. */
void fc_part_words_finish(struct fc_part_words *words);

#endif
