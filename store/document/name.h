/* Member names with a precomputed hash, which is compared before the characters. */
#ifndef FC_STORE_DOCUMENT_NAME_H
#define FC_STORE_DOCUMENT_NAME_H

#include <stdint.h>
#include <string.h>

struct fc_name {
    const char *text; /* NULL: none */
    uint32_t mark;    /* hash of its length and its first, middle and last characters */
};

static inline uint32_t fc_name_mark(const char *text, size_t len)
{
    if (len == 0)
        return 0;
    return (uint32_t)(uint8_t)len << 24 | (uint32_t)(uint8_t)text[0] << 16 |
           (uint32_t)(uint8_t)text[len / 2] << 8 | (uint8_t)text[len - 1];
}
static inline struct fc_name fc_name(const char *text)
{
    return (struct fc_name){text, fc_name_mark(text, strlen(text))};
}

/* The same for a non-empty literal, computed at compile time for tables. */
#define FC_NAME(literal)                                                                           \
    {                                                                                              \
        literal, ((sizeof(literal) - 1) & 255) << 24 | (literal)[0] << 16 |                        \
                     (literal)[(sizeof(literal) - 1) / 2] << 8 | (literal)[sizeof(literal) - 2]    \
    }

#endif
