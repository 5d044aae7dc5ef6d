/* In which language a text is that does not say so: its small words tell ("für", "avec"), and those
 * that catalogues are about. */
#ifndef FC_STORE_INDEX_THESAURUS_LANGUAGE_H
#define FC_STORE_INDEX_THESAURUS_LANGUAGE_H

#include "store/document/stem.h"

struct fc_language_guess { /* all zero: nothing was read */
    uint32_t scores[FC_STEM_LANGUAGES];
    uint32_t words;
};
void fc_language_guess_add(struct fc_language_guess *guess, struct fc_span text);
/* As fc_stem_language; that of texts which do not say where nothing speaks for another. */
int fc_language_guess_end(const struct fc_language_guess *guess);

#endif
