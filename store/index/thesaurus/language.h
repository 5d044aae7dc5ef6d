/* Language detection for untagged text, from its stop words ("für", "avec") and thesaurus words. */
#ifndef FC_STORE_INDEX_THESAURUS_LANGUAGE_H
#define FC_STORE_INDEX_THESAURUS_LANGUAGE_H

#include "store/model/document/stem.h"

struct fc_language_guess { /* all zero: nothing was read */
    uint32_t scores[FC_STEM_LANGUAGES];
    uint32_t words;
};
void fc_language_guess_add(struct fc_language_guess *guess, struct fc_span text);
/* Counts one word that exists in this set of languages. */
void fc_language_guess_count(struct fc_language_guess *guess, uint32_t languages);
/* As fc_stem_language; the default language if there is no evidence for another. */
int fc_language_guess_end(const struct fc_language_guess *guess);

#endif
