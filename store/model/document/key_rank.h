/* The fixed ranking of types that decides which of several subjects gives an entry its key. */
#ifndef FC_STORE_MODEL_DOCUMENT_KEY_RANK_H
#define FC_STORE_MODEL_DOCUMENT_KEY_RANK_H

#include "store/util/json/view.h"

/* The subject whose type has the lowest rank gives the entry its key. */
struct fc_key_rank {
    const char *type; /* a local name, in any case */
    uint8_t rank;
    bool suffix; /* `type` is only the end of the name */
    bool dcat;   /* a catalogue can list it */
};

enum { FC_KEY_RANK_COMPLIANCE = 8, FC_KEY_RANK_OTHER = 9 };

/* Returns NULL if the type is not ranked. */
const struct fc_key_rank *fc_key_rank_of_type(const char *local);

/* Returns the best of an object's types. An unranked one counts as FC_KEY_RANK_OTHER, and gives
 * NULL, as does an object without types. */
const struct fc_key_rank *fc_key_rank_of(const struct fc_json_view *object);

#endif
