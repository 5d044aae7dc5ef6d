/* Ranks the types of a document's subjects, to decide which subject gives the entry its key. A
 * document may describe a service and its provider, for example. The service has the lower rank, so
 * the key is derived from it. The ranking never changes. */
#ifndef FC_STORE_MODEL_DOCUMENT_KEY_RANK_H
#define FC_STORE_MODEL_DOCUMENT_KEY_RANK_H

#include "store/util/json/view.h"

/* The subject whose type has the lowest rank gives the entry its key. */
struct fc_key_rank {
    const char *type; /* a class name without its namespace; case is ignored */
    uint8_t rank;
    bool matches_suffix; /* any name that ends with `type` matches too */
    bool is_dcat_class;  /* it is one of DCAT's classes, so a catalogue can list it */
};

/* The rank of compliance credentials, and the rank of any type that is not in the table. */
enum { FC_KEY_RANK_COMPLIANCE = 8, FC_KEY_RANK_OTHER = 9 };

/* Looks up a class name, given without its namespace. Returns NULL if it is not in the table. */
const struct fc_key_rank *fc_key_rank_of_type(const char *local);

/* Returns the table's row for whichever of a JSON object's types has the lowest rank. A type that
 * is not in the table competes with the rank FC_KEY_RANK_OTHER. Returns NULL if such a type wins,
 * or if the object has no types. */
const struct fc_key_rank *fc_key_rank_of(const struct fc_json_view *object);

#endif
