/* The texts and coded values of which a description (description.h) is made. */
#ifndef FC_STORE_MODEL_DESCRIPTION_VALUES_H
#define FC_STORE_MODEL_DESCRIPTION_VALUES_H

#include "store/model/codes/codes.h"

struct fc_desc_text {
    const char *text;
    const char *language; /* a normalised tag, such as "de" or "pt-BR"; NULL if untagged */
};

struct fc_desc_texts {
    const struct fc_desc_text *items;
    uint32_t count;
};

struct fc_desc_strings {
    const char *const *items;
    uint32_t count;
};

/* A licence, format, theme, place or the like. At least one member is set. */
struct fc_desc_value {
    const struct fc_code *code;  /* its entry in the code list, if there is one */
    const char *iri;             /* as the document gives it */
    struct fc_desc_texts labels; /* as the document gives them */
};

struct fc_desc_values {
    const struct fc_desc_value *items;
    uint32_t count;
};

#endif
