/* Compound words taken apart: "Krankenhausverzeichnis" is a Krankenhaus and a Verzeichnis. Only
 * where each part is a word of the table of concepts in that language, so that nothing is invented.
 */
#ifndef FC_STORE_INDEX_THESAURUS_COMPOUNDS_H
#define FC_STORE_INDEX_THESAURUS_COMPOUNDS_H

#include "store/document/stem.h"

enum { FC_COMPOUND_PARTS_MAX = 3, FC_COMPOUND_BYTES_MIN = 8 };

/* Whether words of a language are written together at all. */
bool fc_language_compounds(int language);
/* The parts of a folded word, two or more, without what binds them; 0: it is none, or known as it
 * is. */
size_t fc_compound_parts(struct fc_stemmer *stemmer, int language, struct fc_span word,
                         struct fc_span parts[FC_COMPOUND_PARTS_MAX]);

#endif
