/* Caches three lookups that describing a document makes again and again: the meaning of an RDF
 * property's name, the meaning of a class's name, and the code (codes.h) that a text names. A cache
 * belongs to one thread. It never changes a result, and every function accepts NULL for it. */
#ifndef FC_STORE_MODEL_DESCRIPTION_CACHE_H
#define FC_STORE_MODEL_DESCRIPTION_CACHE_H

#include "store/model/codes/codes.h"
#include "store/model/vocabulary/vocabulary.h"

enum { FC_DESC_CACHE_SLOTS = 512, FC_DESC_CACHE_TEXT_BYTES = 118 };

/* Initialise it with zeros. It needs no cleanup. */
struct fc_desc_cache {
    struct fc_desc_cache_slot {
        union {
            struct fc_property_meaning property;
            enum fc_term_class class;
            const struct fc_code *code;
        };
        /* `kind` says which lookup the slot answers, and is 0 if it is free. `len` is that of
         * `text`. */
        uint8_t kind, len;
        char text[FC_DESC_CACHE_TEXT_BYTES];
    } slots[FC_DESC_CACHE_SLOTS];
};

/* Cached versions of fc_vocabulary_property, fc_vocabulary_class and fc_code_find. */
struct fc_property_meaning fc_desc_cache_property(struct fc_desc_cache *cache,
                                                  const struct fc_stmt_name *name);
enum fc_term_class fc_desc_cache_class(struct fc_desc_cache *cache,
                                       const struct fc_stmt_name *name);
const struct fc_code *fc_desc_cache_code(struct fc_desc_cache *cache, enum fc_code_list list,
                                         struct fc_span text);

#endif
