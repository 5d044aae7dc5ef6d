/* The hash table over the local names of all vocabularies, which is generated during the build. */
#ifndef FC_STORE_MODEL_VOCABULARY_COMPILED_H
#define FC_STORE_MODEL_VOCABULARY_COMPILED_H

#include "store/util/bytes.h"

enum {
    FC_VOCABULARY_SLOTS = 2048, /* open addressing with linear probing */
    FC_VOCABULARY_RANKS = 64,   /* synonyms in one row that get ranks of their own */
};

struct fc_vocabulary_slot {
    const char *name; /* NULL if the slot is free */
    uint32_t hash;
    /* `vocabulary` is an index into FC_VOCABULARIES, and `meaning` is that of the name's row. */
    uint8_t len, vocabulary, meaning;
    uint8_t position; /* among the synonyms in its row */
};

struct fc_vocabulary_namespace {
    const char *text; /* NULL ends the list */
    uint8_t len, vocabulary;
    bool versioned; /* anything may follow the text */
};

extern const struct fc_vocabulary_slot fc_vocabulary_slots[FC_VOCABULARY_SLOTS];
extern const struct fc_vocabulary_namespace fc_vocabulary_namespaces[];

static inline bool fc_vocabulary_is_separator(char c)
{
    return c == '_' || c == '-';
}

/* Ignores case and separators. The lowest bit tells classes from properties. */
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
