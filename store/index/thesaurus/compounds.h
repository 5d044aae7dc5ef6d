/* Compound splitting: "Krankenhausverzeichnis" is "Krankenhaus" and "Verzeichnis". The parts
 * must be in the thesaurus for that language, which avoids false splits. */
#ifndef FC_STORE_INDEX_THESAURUS_COMPOUNDS_H
#define FC_STORE_INDEX_THESAURUS_COMPOUNDS_H

#include "store/model/document/stem.h"

enum { FC_COMPOUND_PARTS_MAX = 3, FC_COMPOUND_BYTES_MIN = 8 };

/* Whether a language forms compounds at all. */
bool fc_language_forms_compounds(int language);

/* Splits a folded word into two or more parts, which point into it and exclude linking elements.
 * Returns their number, or 0 if the word is not a compound, or is itself a known word. */
size_t fc_compound_parts(struct fc_stemmer *stemmer, int language, struct fc_span word,
                         struct fc_span parts[FC_COMPOUND_PARTS_MAX]);

/* Like fc_compound_parts, but it also splits known words, and words of which only a long enough
 * beginning or ending is known. Such parts are less certain. */
size_t fc_compound_split_loosely(struct fc_stemmer *stemmer, int language, struct fc_span word,
                                 struct fc_span parts[FC_COMPOUND_PARTS_MAX]);

#endif
