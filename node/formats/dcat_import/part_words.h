/* Word lists for the parts into which a large dataset is split (parts.h). They are added to the
 * dataset's entry so that searches find it by the text of its parts. */
#ifndef FC_NODE_FORMATS_DCAT_IMPORT_PART_WORDS_H
#define FC_NODE_FORMATS_DCAT_IMPORT_PART_WORDS_H

#include "store/rdf/graph/rdf.h"
#include "store/util/hash_map.h"

struct fc_part_word {
    struct fc_span language, text; /* original spelling */
};

/* The words collected for one dataset. Set `bytes_left`; the rest starts as zero. */
struct fc_part_words {
    struct fc_part_word *list; /* working space: the words of the graph being read */
    size_t count, cap;
    struct fc_hash_map known; /* set of 8-byte digests of words */
    size_t bytes_left;        /* bytes of words that may still be collected */
};

/* Collects the words of the titles, descriptions and keywords in `rdf`, and marks them as known.
 * The words that were not known before are sorted and joined into one text per language. Each text
 * is added to the graph `to`, as a dct:description of the IRI `node`.
 *
 * Pass NULL for `to` to only mark the words, so that later calls omit them. May return
 * FC_E_NOMEM. */
enum fc_err fc_part_words_collect(struct fc_part_words *words, const struct fc_rdf *rdf,
                                  struct fc_rdf *to, const char *node);

/* Frees the memory, but not the struct itself. */
void fc_part_words_finish(struct fc_part_words *words);

#endif
