/* The layout of the compiled code lists. compile.c generates three arrays, which codes.c includes.
 * `rows` has the items of all lists. `keys` has the phrases, which are the known ways to write each
 * item, normalised and NUL-terminated. `slots` is a hash table that leads from a phrase to its
 * row. */
#ifndef FC_STORE_MODEL_CODES_TABLE_H
#define FC_STORE_MODEL_CODES_TABLE_H

#include "store/model/codes/codes.h"
#include "store/util/quick_hash.h"

/* What a phrase contributes to the name in which it occurs. */
enum fc_code_role {
    FC_CODE_VALUE,   /* names a code */
    FC_CODE_FILLER,  /* has no meaning: "licence", an authority's namespace */
    FC_CODE_VERSION, /* a licence's version or a scheme's edition: "4.0" */
    FC_CODE_PORT,    /* a licence's national adaptation: "DE" */
    FC_CODE_ELEMENT, /* of Creative Commons: CC, BY, NC, ND or SA */
    FC_CODE_LEVEL,   /* of a certification scheme: "type-2" */
};

struct fc_code_row {
    struct fc_code code;
    enum fc_code_role role;
};

struct fc_code_slot {
    uint32_t key; /* the offset of its key in `keys`, or 0 if the slot is empty */
    uint16_t row; /* an index into `rows` */
    uint8_t list; /* enum fc_code_list */
};

enum { FC_CODE_SLOTS = 1 << 14 };

/* Where linear probing starts, from the FNV-1a hash of a key. */
static inline size_t fc_code_slot_of(uint64_t hash, enum fc_code_list list)
{
    return (size_t)(((hash + list) * 0x9e3779b97f4a7c15U) >> 40) % FC_CODE_SLOTS;
}

/* A text reduced to its folded letters and digits, so that "CC BY 4.0", "cc-by-4.0" and "CC_BY_4_0"
 * are equal. A phrase may end where a word does, and between a letter and a digit. */
enum { FC_CODE_KEY_BYTES = 256 };

struct fc_code_key {
    size_t len;
    char text[FC_CODE_KEY_BYTES];
    bool ends[FC_CODE_KEY_BYTES]; /* a phrase may end with this byte */
};

/* Makes the key of a text, dropping a URL's scheme and "www.". Returns false if the text has no
 * words or is too long. */
bool fc_code_key_make(struct fc_span text, struct fc_code_key *key);

/* Whether the text has a sign that may qualify it, such as "?", "*", "✗" or a trailing dash. A key
 * drops signs. */
bool fc_code_has_sign(struct fc_span text);

#endif
