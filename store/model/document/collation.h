/* Collation: language-specific sorting of names (CLDR rules, through ICU). "Öl" sorts under O in
 * German and after Z in Swedish. Accents are significant, case is not. */
#ifndef FC_STORE_MODEL_DOCUMENT_COLLATION_H
#define FC_STORE_MODEL_DOCUMENT_COLLATION_H

#include "store/util/bytes.h"

enum { FC_COLLATED_BYTES_MAX = 255 }; /* how much of a text is compared; the rest is ignored */

struct fc_collation; /* not thread-safe */

/* Creates the collation for a language tag, such as "de" or "sv-SE". An invalid tag, or a language
 * without rules of its own, gets CLDR's default rules, the "root" collation. The caller destroys
 * the result. Fails with FC_E_NOMEM. */
enum fc_err fc_collation_create(const char *language, struct fc_collation **collation);
void fc_collation_destroy(struct fc_collation *collation); /* NULL is fine */

/* Makes comparisons faster, which pays from a few thousand on. Fails with FC_E_NOMEM. */
enum fc_err fc_collation_prepare(struct fc_collation *collation);

/* Compares two texts, like strcmp. */
int fc_collation_compare(const struct fc_collation *collation, struct fc_span a, struct fc_span b);

#endif
