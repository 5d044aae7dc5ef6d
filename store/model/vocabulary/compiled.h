/* The lookup tables for the RDF vocabularies that fedcat understands. compile.c generates them
 * during the build, and lookup.c searches them.
 *
 * A vocabulary's source table consists of rows, each with one meaning and the synonyms that have
 * it. The hash table here has a slot for each of those names, without its namespace. A name such as
 * "title" has one slot for each vocabulary that defines it. */
#ifndef FC_STORE_MODEL_VOCABULARY_COMPILED_H
#define FC_STORE_MODEL_VOCABULARY_COMPILED_H

#include "store/util/bytes.h"

enum {
    FC_VOCABULARY_SLOTS = 2048, /* open addressing with linear probing */
    /* the number of positions in a row; further synonyms share the last */
    FC_VOCABULARY_RANKS = 64,
};

struct fc_vocabulary_slot {
    const char *name; /* NULL if the slot is free */
    uint32_t hash;
    /* The name's length, its vocabulary as an index into FC_VOCABULARIES (tables.h), and its
     * meaning as an enum fc_property or enum fc_term_class (terms.h). */
    uint8_t len, vocabulary, meaning;
    uint8_t position; /* among the synonyms in its row; the lowest is preferred */
};

struct fc_vocabulary_namespace {
    const char *text; /* without the scheme, as in "//schema.org/"; NULL ends the list */
    uint8_t len, vocabulary;
    bool versioned; /* anything may follow the text */
};

extern const struct fc_vocabulary_slot fc_vocabulary_slots[FC_VOCABULARY_SLOTS];
extern const struct fc_vocabulary_namespace fc_vocabulary_namespaces[];

static inline bool fc_vocabulary_is_separator(char c)
{
    return c == '_' || c == '-';
}

/* Hashes a name, ignoring separators and case (bit 0x20). The last multiplication mixes the result
 * into the upper bits, which choose the slot. The lowest bit is set for a class and clear for a
 * property, so that the two never have the same hash. */
static inline uint32_t fc_vocabulary_hash(const char *name, size_t len, bool is_class)
{
    uint32_t hash = 0;
    for (size_t i = 0; i < len; i++)
        if (!fc_vocabulary_is_separator(name[i]))
            hash = (hash * 33) + ((uint8_t)name[i] | 0x20U);
    return ((hash * 0x9e3779b1U) & ~1U) | is_class;
}

static inline size_t fc_vocabulary_first_slot(uint32_t hash)
{
    return (hash >> 16) % FC_VOCABULARY_SLOTS;
}

#endif
