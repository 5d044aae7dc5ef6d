/* The rule that a new document has only one offer, because an entry lists only one. It applies
 * where documents are published. Entries that are in a feed already are read as they are. */
#ifndef FC_STORE_MODEL_DESCRIPTION_COMPOSE_ONE_OFFER_H
#define FC_STORE_MODEL_DESCRIPTION_COMPOSE_ONE_OFFER_H

#include "store/model/description/document.h"

/* The warning in the description of a document with unrelated offers. */
#define FC_ONE_OFFER_WARNING                                                                       \
    "it describes several offers, but an entry lists only one; publish each as a document with "   \
    "its own \"@id\", or use fedcat import for datasets"

/* Returns FC_E_FORMAT, with the remedy in `error`, if the document has unrelated offers. A signed
 * document passes, because splitting it would break its signature.
 *
 * `document` was read from `bytes`. If it was only identified, this function describes `bytes`
 * itself, and can then also fail with FC_E_NOMEM. `cache` may be NULL. */
enum fc_err fc_one_offer_check(struct fc_desc_cache *cache, struct fc_span bytes,
                               const struct fc_document *document, struct fc_error *error);

#endif
