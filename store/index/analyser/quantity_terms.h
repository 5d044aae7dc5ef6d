/* Index terms for a short number and the word after it, such as "8 vCPU" or "2020 census". In a
 * price list, nearly every entry has both words of such a phrase, so a search could not read them
 * all to find the few that have the phrase. */
#ifndef FC_STORE_INDEX_ANALYSER_QUANTITY_TERMS_H
#define FC_STORE_INDEX_ANALYSER_QUANTITY_TERMS_H

#include "store/util/text/words.h"

enum { FC_QUANTITY_DIGITS_MAX = 4 };

/* Writes the term for two neighbouring words and returns its length, or 0 if they have none. */
size_t fc_quantity_term(const struct fc_word *number, const struct fc_word *unit,
                        uint8_t out[FC_WORD_BYTES_MAX]);

/* Calls `each` with the term of every such pair in the text. */
void fc_quantity_terms_each(struct fc_span text, void (*each)(void *ctx, struct fc_span term),
                            void *ctx);

#endif
